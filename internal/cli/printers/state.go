// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package printers

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// DescribeReadiness returns the STATE and MESSAGE cells of a provider or source. The state is Ready, Suspended or the
// reason of the Ready condition, which can report a problem even if the condition is true.
func DescribeReadiness(obj metav1.Object, conditions []metav1.Condition, isSuspended bool) (state, message string) {
	ready := meta.FindStatusCondition(conditions, v1alpha1.ConditionReady)
	switch {
	case isSuspended:
		return v1alpha1.ReasonSuspended, None
	case ready == nil || ready.ObservedGeneration < obj.GetGeneration():
		return None, "the operator has not reconciled the current spec yet"
	case ready.Status == metav1.ConditionTrue && ready.Reason == v1alpha1.ReasonReconciled:
		return "Ready", OrNone(ready.Message)
	}
	return ready.Reason, OrNone(ready.Message)
}
