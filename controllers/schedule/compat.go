// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// setExtendedSyntax marks an active schedule on which release 2 stalls. That version removes status.startTime but keeps
// this condition, from which recurrence.Decide recovers the time. The previous release does so too, and would add a missing
// condition or backfill from an outdated one. Remove this function once the previous release neither sets nor reads the condition.
func (p *reconciliation) setExtendedSyntax(st *v1alpha1.WorkItemScheduleStatus) {
	const kind = v1alpha1.ConditionExtendedSyntax
	if !p.plan.IsExtended || st.StartTime == nil {
		meta.RemoveStatusCondition(&st.Conditions, kind)
		return
	}
	meta.SetStatusCondition(&st.Conditions, metav1.Condition{
		Type: kind, Status: metav1.ConditionTrue, Reason: kind, ObservedGeneration: p.schedule.Generation,
		Message: "the schedule uses spec.recurrence or a cron extension, so it stalls after a rollback to an operator that lacks them",
	})
	// SetStatusCondition keeps the time of an existing condition, but it must follow each new start time.
	condition := meta.FindStatusCondition(st.Conditions, kind)
	condition.LastTransitionTime = *st.StartTime
}
