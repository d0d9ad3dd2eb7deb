// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// snoozeUntilDue is the option that silences the remaining reminders.
const snoozeUntilDue = "due"

// morningHour is when a snooze until a day ends.
const morningHour = int(datetime.DefaultTimeOfDay / time.Hour)

// snoozeOption is a snooze duration that the form offers.
type snoozeOption struct {
	value, label string
	// hasTimeOfDay is true if the label contains a time of day and therefore needs a time zone.
	hasTimeOfDay bool
	// until returns the end of a snooze that starts at now, which is in the time zone of the item's days. It is nil for snoozeUntilDue.
	until func(now time.Time) time.Time
}

var snoozeOptions = []snoozeOption{
	{"hour", "1 hour", false, func(now time.Time) time.Time { return now.Add(time.Hour) }},
	{"tomorrow", "Tomorrow, 09:00", true, func(now time.Time) time.Time {
		return time.Date(now.Year(), now.Month(), now.Day()+1, morningHour, 0, 0, 0, now.Location())
	}},
	{"week", "1 week", false, func(now time.Time) time.Time { return now.AddDate(0, 0, 7) }},
	{snoozeUntilDue, "Until it is due", false, nil},
}

// endTime returns the end of a snooze that starts at now. zone decides when "Tomorrow, 09:00" is. Except for
// snoozeUntilDue, the end is rounded down to the minute: one hour from 10:00:45 ends at 11:00:00.
func (s snoozeOption) endTime(item *v1alpha1.WorkItem, now time.Time, zone *time.Location) time.Time {
	if s.value == snoozeUntilDue {
		return apiutil.TimeOf(deadline.CurrentDueTime(item))
	}
	return s.until(now.In(zone)).UTC().Truncate(time.Minute)
}

// findSnoozeEnd returns the end of the submitted snooze, if it starts at now. The text of an error is shown to the user.
func (a submission) findSnoozeEnd(item *v1alpha1.WorkItem, now time.Time) (time.Time, error) {
	zone := deadline.DayZone(item, a.zone)
	if option, isPredefined := a.findSnoozeOption(); isPredefined {
		if a.fields.Get(fieldUntil) != "" {
			return time.Time{}, fmt.Errorf("you entered one, but chose “%s”. Select “Snooze”, or clear the date", option.label)
		}
		return option.endTime(item, now, zone), nil
	}

	date, err := a.parseDate(fieldUntil)
	if err != nil {
		return time.Time{}, err
	}
	until := date.Time
	if date.IsDay {
		until = time.Date(until.Year(), until.Month(), until.Day(), morningHour, 0, 0, 0, zone)
	}
	if !until.After(now) {
		return time.Time{}, fmt.Errorf("%s%s is in the past", until.In(zone).Format("2 January 2006, 15:04"), nameOwnZone(item))
	}
	return until.UTC().Truncate(time.Second), nil
}

// listSnoozes returns the buttons for the snooze options that would have an effect, in two groups. A late snooze ends after
// a due time that is still ahead, and the page lists such snoozes under their own heading. All other snoozes are ordinary.
func listSnoozes(item *v1alpha1.WorkItem, who actor, now time.Time) (ordinary, late []ui.Snooze) {
	for _, option := range snoozeOptions {
		// The browser sends its time zone only with a submitted form, so the server's stands in for it.
		until := option.endTime(item, now, deadline.DayZone(item, time.Local))
		tried := who.try(item, action.Snooze{Until: &metav1.Time{Time: until}}, now)
		if tried.Refusal != action.NotRefused {
			continue
		}
		// Offer "Until it is due" only as an alternative to a late snooze. This option comes last in snoozeOptions, so all
		// late snoozes have been collected at this point.
		if option.value == snoozeUntilDue && len(late) == 0 {
			continue
		}
		button := ui.Snooze{Value: option.value, Label: option.label}
		if option.hasTimeOfDay && hasOwnZone(item) {
			button.Label += nameOwnZone(item)
		} else if option.hasTimeOfDay {
			button.Zone, _ = until.Local().Zone()
		}
		if tried.HasWarning(action.PostponesDueTime) {
			late = append(late, button)
		} else {
			ordinary = append(ordinary, button)
		}
	}
	return ordinary, late
}

// nameOwnZone returns a suffix such as " in Australia/Sydney", or "" if an item's days are in the user's time zone.
func nameOwnZone(item *v1alpha1.WorkItem) string {
	if !hasOwnZone(item) {
		return ""
	}
	return " in " + deadline.DayZone(item, time.Local).String()
}

// describeInOwnZone is ui.DescribeInZone for the user's page and the time zone of an item's days.
func (a submission) describeInOwnZone(item *v1alpha1.WorkItem, at time.Time) string {
	return ui.DescribeInZone(at.In(a.zone), deadline.DayZone(item, nil))
}

// findNextNotificationTime returns when an item that is not due yet notifies next.
func findNextNotificationTime(item *v1alpha1.WorkItem, now time.Time) time.Time {
	return cmp.Or(lifecycle.NextNotification(item, nil, now).At, apiutil.TimeOf(deadline.Of(item).AlertTime))
}
