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

// RestoreDeadline returns until when an item or a schedule waits for the status from its backup. It returns zero if no
// restore tool has marked the object, or if it has a status. The records policy defines that in the same way.
func RestoreDeadline(obj metav1.Object, observedGeneration int64) time.Time {
	if observedGeneration > 0 || obj.GetLabels()[v1alpha1.LabelRestoreName] == "" {
		return time.Time{}
	}
	return obj.GetCreationTimestamp().Add(RestoreWait)
}
