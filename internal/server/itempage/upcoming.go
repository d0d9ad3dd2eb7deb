// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// listUpcoming lists the notifications that follow if no user acts. A repeat is listed only if it comes next. A last entry
// gives the interval of the repeats.
func listUpcoming(item *v1alpha1.WorkItem, now time.Time) []ui.Event {
	var events []ui.Event
	for upcoming := range lifecycle.Forecast(item, nil, now) {
		isNext := len(events) == 0
		if isNext || upcoming.Transition != v1alpha1.TransitionRepeated {
			events = append(events, describeUpcoming(item, upcoming))
		}
	}
	if len(events) == 0 {
		return nil
	}
	if repeatEvery, err := datetime.ParsePeriod(item.Settings().RepeatEvery); err == nil {
		interval := strings.TrimPrefix(datetime.DescribePeriod(repeatEvery), "1 ") // "every day", not "every 1 day".
		return append(events, ui.Event{Description: "The latest notification repeats every " + interval + "."})
	}
	return events
}

// isDueToday reports whether an all-day item is due on the day of the given time.
func isDueToday(item *v1alpha1.WorkItem, at time.Time) bool {
	return deadline.CalendarOf(item).IsDueToday(apiutil.TimeOf(deadline.CurrentDueTime(item)), at)
}

// listSteps lists the overdue notification and the escalations that follow if no user acts.
func listSteps(item *v1alpha1.WorkItem, now time.Time) []ui.Event {
	var events []ui.Event
	for upcoming := range lifecycle.Forecast(item, nil, now) {
		if intent.IsStep(upcoming.Transition) {
			events = append(events, describeUpcoming(item, upcoming))
		}
	}
	return events
}

// describeUpcoming returns the entry for a future notification, which names its providers as the recipients.
func describeUpcoming(item *v1alpha1.WorkItem, upcoming lifecycle.Upcoming) ui.Event {
	at := upcoming.At.Local()
	label := describeTransition(item, upcoming.Transition, upcoming.At)
	if len(upcoming.Notify) == 0 {
		return ui.Event{At: at, Description: label + " (no recipients configured)"}
	}
	var providers []string
	for _, target := range upcoming.Notify {
		providers = append(providers, target.ProviderName)
	}
	return ui.Event{At: at, Recipient: strings.Join(providers, ", "), Description: label}
}
