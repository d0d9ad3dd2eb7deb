// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemfields

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// InferApplied reconstructs the hashes of what a template last set, by field path, for an item of the formats up to 2d021a5c
// that lacks them. creatorPath is a field that only the item's creator writes.
//
// If no user has written a field, the item still has the template's value. If a user has, that value is lost, and the hash of
// the desired value is used instead. That hash differs from the user's value, so the field counts as edited.
//
// managedFields do not show a removed field or list entry, and a restore with kubectl resets them. Such edits are not recognized.
func InferApplied(item, desired *v1alpha1.WorkItem, creatorPath string) map[string]string {
	applied := map[string]string{}
	for path, field := range List(desired, nil) {
		isWrittenByUser := slices.ContainsFunc(item.ManagedFields, func(manager metav1.ManagedFieldsEntry) bool {
			return ownsField(manager, path) && !ownsField(manager, creatorPath)
		})
		if isWrittenByUser {
			applied[path] = field.Hash(desired)
		} else {
			applied[path] = field.Hash(item)
		}
	}
	return applied
}

// ownsField reports whether an entry of managedFields lists a field, such as labels/team.
func ownsField(manager metav1.ManagedFieldsEntry, path string) bool {
	keys := strings.SplitN(path, "/", 2) // The key of a label or an annotation can contain a slash itself.
	if keys[0] != "spec" {
		keys = slices.Insert(keys, 0, "metadata")
	}
	return apiutil.OwnedFields(manager).Has(keys...)
}
