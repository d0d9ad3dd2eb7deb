// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package display

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// FormatDue returns the due time, or the end of a snooze, relative to now. It returns None for a completed or
// cancelled item.
func FormatDue(item *v1alpha1.WorkItem, now time.Time) string {
	if !lifecycle.IsActive(item) {
		return None
	}
	at := item.DueAt()
	if at != nil && apiutil.IsSnoozedAt(item, now) {
		return RelativeTime(at, now) + ", snoozed"
	}
	return RelativeTime(at, now)
}

// TransitionLabels names upcoming notifications. Overdue has no label, because the due time is shown anyway.
var TransitionLabels = map[v1alpha1.Transition]string{
	v1alpha1.TransitionReminder: "reminder", v1alpha1.TransitionEscalated: "step", v1alpha1.TransitionRepeated: "repeat",
}

// AcknowledgedBy returns the user who acknowledged the item, or None if no acknowledgement is in effect.
func AcknowledgedBy(item *v1alpha1.WorkItem, now time.Time) string {
	if !lifecycle.Evaluate(item, nil, now).IsAcknowledged {
		return None
	}
	return UserName(item.Spec.Acknowledgement.By)
}
