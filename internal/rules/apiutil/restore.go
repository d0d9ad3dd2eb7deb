// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// RestoreWait is how long a restored object waits for its status. Velero writes the status in the request after the one
// that creates the object. If the status never arrives, the item's notifications are late by this much.
const RestoreWait = time.Minute

// RestoreDeadline returns the time until which a restored item or schedule waits for its status, or the zero time if the
// object does not wait. A restore tool creates the object first, and writes the status from the backup afterwards.
func RestoreDeadline(obj metav1.Object, observedGeneration int64) time.Time {
	if observedGeneration > 0 {
		// The object already has a status. The admission policy in config/policy/records.yaml uses the same test.
		return time.Time{}
	}
	if obj.GetLabels()[v1alpha1.LabelRestoreName] == "" {
		return time.Time{} // The object was not created by a restore tool.
	}
	return obj.GetCreationTimestamp().Add(RestoreWait)
}
