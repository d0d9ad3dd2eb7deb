// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// findStartTime returns when the recorded rule took effect, or zero if the schedule was suspended or invalid.
//
// 0e26efe stalls on an extended rule and removes status.startTime, which would look like a suspension and skip due times
// without a report. It keeps conditions that it does not know, so ExtendedSyntax holds a copy.
func findStartTime(status *v1alpha1.WorkItemScheduleStatus) time.Time {
	if status.StartTime != nil {
		return status.StartTime.Time
	}
	if extended := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionExtendedSyntax); extended != nil {
		return extended.LastTransitionTime.Time
	}
	return time.Time{}
}
