// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// findStartTime returns when the rule in the status took effect, or zero if the schedule was suspended or invalid.
//
// A missing status.startTime normally means a suspension. But after a rollback, operator version 0e26efe also removes the field
// from each schedule whose syntax is too new for that version. The condition ExtendedSyntax survives the rollback and holds a
// copy of the time. Without the copy, the planner would silently skip the due times that passed before the next upgrade.
func findStartTime(status *v1alpha1.WorkItemScheduleStatus) time.Time {
	if status.StartTime != nil {
		return status.StartTime.Time
	}
	if extended := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionExtendedSyntax); extended != nil {
		return extended.LastTransitionTime.Time
	}
	return time.Time{}
}
