// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// AddSchedule adds the matching items that a schedule has yet to create to the calendar. Call it after all calls of AddItem. The
// error explains why some or all of them are missing.
func (r *Report) AddSchedule(s *v1alpha1.WorkItemSchedule) error {
	query := &r.options.Query
	planned, err := r.existing.ListScheduledItems(s, recurrence.WindowOf(query, r.options.Selector), r.ExportTime)
	for i := range planned {
		item := newItem(&planned[i])
		entry := itemquery.NewPlannedEntry(&planned[i], item.DueTime)
		if !query.IsMatch(entry) || !r.passesFilter(entry) {
			continue
		}
		d := newDeadline(item.calendar, item.DueTime, outcomeScheduled)
		d.Title = item.Title
		d.Priority = item.Priority
		d.Assignee = item.Assignee
		d.eventUID = formatEventUID(&planned[i], "")
		item.schedule = s.Name
		item.Deadlines = []Deadline{d}
		r.upcoming = append(r.upcoming, item)
	}
	return err
}

// MarkUpcomingIncomplete adds a warning to the calendar's description, for readers who do not see the command's output.
func (r *Report) MarkUpcomingIncomplete() { r.lacksUpcoming = true }
