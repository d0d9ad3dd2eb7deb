// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package printers

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// Age formats the time since t like kubectl's AGE column.
func Age(t metav1.Time, now time.Time) string {
	if t.IsZero() {
		return "<unknown>"
	}
	return duration.HumanDuration(now.Sub(t.Time))
}

// OrNone returns value, or display.None if it is empty.
func OrNone[T ~string](value T) string {
	return cmp.Or(string(value), display.None)
}

// Timestamp formats t as RFC 3339 in UTC. It returns display.None for a nil or zero time.
func Timestamp(t *metav1.Time) string {
	if t.IsZero() {
		return display.None
	}
	return t.UTC().Format(time.RFC3339)
}

// DescribeReadiness returns the STATE and MESSAGE cells of a provider or source. The state is Ready, Suspended or the
// reason of the Ready condition, which can report a problem even if the condition is true.
func DescribeReadiness(obj metav1.Object, conditions []metav1.Condition, isSuspended bool) (state, message string) {
	ready := meta.FindStatusCondition(conditions, v1alpha1.ConditionReady)
	switch {
	case isSuspended:
		return v1alpha1.ReasonSuspended, display.None
	case ready == nil || ready.ObservedGeneration < obj.GetGeneration():
		return display.None, "the operator has not reconciled the current spec yet"
	case ready.Status == metav1.ConditionTrue && ready.Reason == v1alpha1.ReasonReconciled:
		return "Ready", OrNone(ready.Message)
	}
	return ready.Reason, OrNone(ready.Message)
}
