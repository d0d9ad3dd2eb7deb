// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

const actionRestore = "Restore"

// AwaitRestore returns how much longer an object waits for its restored status, or 0. It reports the wait in an Event,
// because even writing a condition would make the restore tool's status write conflict.
func (r Recorder) AwaitRestore(obj client.Object, observedGeneration int64, now time.Time) time.Duration {
	deadline := apiutil.RestoreDeadline(obj, observedGeneration)
	if !now.Before(deadline) {
		return 0
	}
	r.Eventf(obj, nil, corev1.EventTypeNormal, v1alpha1.ReasonAwaitingRestore, actionRestore,
		"Waiting until %s for the restore %s to write the status",
		deadline.UTC().Format(time.RFC3339), obj.GetLabels()[v1alpha1.LabelRestoreName])
	return deadline.Sub(now)
}

// WarnIfNotRestored reports that a controller has written the first status of an object that waited for a restored one.
// observedGeneration is the value before that write.
func (r Recorder) WarnIfNotRestored(obj client.Object, observedGeneration int64) {
	hasWaited := !apiutil.RestoreDeadline(obj, observedGeneration).IsZero()
	if !hasWaited {
		return
	}
	r.Eventf(obj, nil, corev1.EventTypeWarning, v1alpha1.ReasonStatusNotRestored, actionRestore,
		"The restore %s did not write the status in time, so the object is treated as new. "+
			"To keep its status, delete it and restore it with the status",
		obj.GetLabels()[v1alpha1.LabelRestoreName])
}
