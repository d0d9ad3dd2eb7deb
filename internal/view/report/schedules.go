// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// maxUpcoming limits the due times of one schedule. A year of a daily schedule fits.
const maxUpcoming = 400

// AddSchedule adds the items that a schedule has yet to create to the calendar. A period without an end lasts a year. Call it after
// all calls of AddItem. The error explains why some or all of them are missing.
func (r *Report) AddSchedule(s *v1alpha1.WorkItemSchedule) error {
	period := r.options.Period.in(r.options.Now.Location())
	if period.To.IsZero() {
		period.To = datetime.Later(period.From, r.ExportTime).AddDate(1, 0, 0)
	}
	window := recurrence.Window{
		Selector: r.options.Selector,
		From:     period.From,
		To:       period.To.Add(-time.Nanosecond), // A Period excludes its end.
		Limit:    maxUpcoming * len(recurrence.Entries(s)),
	}
	items, err := r.existing.ListScheduledItems(s, window, r.ExportTime)
	for i := range items {
		item := newItem(&items[i])
		d := &Deadline{DueTime: item.DueTime, Title: item.Title, Outcome: OutcomeOpen, Assignee: item.Assignee, IsCurrent: true}
		if !r.passesFilter(&items[i], d) {
			continue
		}
		item.schedule = s.Name
		r.upcoming = append(r.upcoming, item)
	}
	return err
}

// MarkUpcomingIncomplete adds a warning to the calendar's description, for readers who do not see the command's output.
func (r *Report) MarkUpcomingIncomplete() { r.lacksUpcoming = true }
