// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"iter"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/workitem-operator/workitem-operator/internal/cli/manifest"
	"github.com/workitem-operator/workitem-operator/internal/cli/parallel"
	"github.com/workitem-operator/workitem-operator/internal/cli/schema"
)

// dryRun is a document with the result of schema.DryRunCreate.
type dryRun struct {
	*manifest.Document
	stored     *unstructured.Unstructured
	violations field.ErrorList
}

// dryRunAll checks documents against the schema, which takes most of the command's time and needs no other document.
func dryRunAll(documents iter.Seq[*manifest.Document]) iter.Seq[dryRun] {
	return parallel.Map(documents, func(d *manifest.Document) dryRun {
		stored, violations := schema.DryRunCreate(&d.Object)
		return dryRun{Document: d, stored: stored, violations: violations}
	})
}
