// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// applyDayEnd sends one repeat when the day of an overdue all-day item has ended, because the messages until then say "due
// today". The repeat is planned during that day, so an upgrade sends none for earlier days.
func applyDayEnd(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	calendar := deadline.CalendarOf(item)
	if !calendar.IsAllDay {
		return
	}
	nextDay := calendar.End(deadline.CurrentDueTime(item).Time).Add(time.Second)
	targets := listAnswerable(d, item)
	if every, isSet := parseRepeatEvery(item); isSet && every <= 24*time.Hour {
		targets = omitTargets(targets, findLatestTargets(d, item))
	}
	targets = omitNotified(d, item, targets, func(in *v1alpha1.Intent) bool {
		return intent.IsAboutOverdue(in, d.Occurrence) && !apiutil.TimeOf(in.TransitionTime).Before(nextDay)
	})
	if len(targets) == 0 {
		return
	}
	if now.Before(nextDay) {
		d.DayEndTime = apiutil.Timestamp(nextDay)
		d.checkAgainAt(nextDay)
		return
	}
	if item.Status.DayEndTime != nil && !d.IsAcknowledged { // The end of an acknowledgement has its own repeat.
		fireRepeat(d, item, ordinaryRepeat, targets)
	}
}
