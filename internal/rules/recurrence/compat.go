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
// The condition ExtendedSyntax holds a copy of status.startTime, because version 0e26efe removes that field when it cannot parse a
// rule. After a rollback and another upgrade, the schedule would seem to have been suspended, and the due times in between would be
// skipped without a report. That version keeps conditions that it does not know.
func findStartTime(status *v1alpha1.WorkItemScheduleStatus) time.Time {
	if status.StartTime != nil {
		return status.StartTime.Time
	}
	if extended := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionExtendedSyntax); extended != nil {
		return extended.LastTransitionTime.Time
	}
	return time.Time{}
}
