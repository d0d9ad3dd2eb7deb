// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// RestoreWait is how long an object may wait for a restored status. Velero writes it with its next request, and an
// item whose status never arrives is late by this much.
const RestoreWait = time.Minute

// RestoreDeadline returns until when an item or a schedule waits for the status from its backup, or the zero time if it
// does not wait.
func RestoreDeadline(obj metav1.Object, observedGeneration int64) time.Time {
	if observedGeneration > 0 {
		return time.Time{} // It has a status. The admission policy in config/policy/records.yaml uses the same test.
	}
	if obj.GetLabels()[v1alpha1.LabelRestoreName] == "" {
		return time.Time{} // No restore tool has marked it.
	}
	return obj.GetCreationTimestamp().Add(RestoreWait)
}
