// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// IsDigest reports whether an item is a summary that a schedule with spec.digest created, rather than a task. The label
// alone is not proof: a user may add it to a task, and a stored item may have it from its template.
func IsDigest(item metav1.Object) bool {
	return item.GetLabels()[v1alpha1.LabelDigest] == "true" && item.GetAnnotations()[v1alpha1.AnnotationDigestTime] != ""
}

// IsTask reports whether an item stands for work. The board, reports and digests list only those.
func IsTask(item metav1.Object) bool {
	return !IsDigest(item) && item.GetLabels()[v1alpha1.LabelHeartbeat] != "true"
}
