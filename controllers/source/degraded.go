// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// setDegraded publishes the problem that kubectl shows in the source's row.
func setDegraded(src *v1alpha1.WorkItemSource, ready readiness, sum *summary, now time.Time) {
	if ready.reason == v1alpha1.ReasonReadingObjects {
		return // The summary is incomplete, so the last result stands.
	}
	reason, message := worstProblem(src, ready, sum)
	if reason == "" {
		meta.RemoveStatusCondition(&src.Status.Conditions, v1alpha1.ConditionDegraded)
		return
	}
	setCondition(src, metav1.Condition{Type: v1alpha1.ConditionDegraded, Status: metav1.ConditionTrue, Reason: reason, Message: message}, now)
}

// worstProblem returns why dates may lack an item or notify no one, or empty strings.
func worstProblem(src *v1alpha1.WorkItemSource, ready readiness, sum *summary) (reason, message string) {
	if ready.companion != noCompanion {
		return ready.reason, ready.message
	}
	if ready.reason != v1alpha1.ReasonReconciled {
		return "", "" // The source is suspended, or its optional resource is not installed.
	}
	if len(sum.failed) > 0 {
		return v1alpha1.ConditionObjectsFailed, sum.describeFailures()
	}
	if len(sum.overLimit) > 0 {
		return v1alpha1.ConditionLimitReached, sum.describeLimit(src.Spec.LimitPerNamespace)
	}
	if src.Spec.Prometheus != nil && sum.objects == 0 {
		return v1alpha1.ReasonNoSeries, "the query returns no series; check its spelling, and that Prometheus scrapes the exporter"
	}
	// One object with a date proves that the field is spelled correctly.
	if sum.missingField != "" && sum.undated == sum.objects {
		return v1alpha1.ReasonDateFieldMissing, "the selected objects have " + sum.missingField +
			"; fix spec.dueTimeExpression, or use optional syntax (.?) if the field is set later"
	}
	if sum.classProblem.Reason != "" {
		return sum.classProblem.Reason, sum.classProblem.Message
	}
	if len(sum.hidden) > 0 {
		return v1alpha1.ConditionExpiryHidden, sum.describeHidden()
	}
	return "", ""
}
