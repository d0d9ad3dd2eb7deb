// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// buildHistory returns the user actions and finished notifications of an item, newest first.
func (b *server) buildHistory(item *v1alpha1.WorkItem) ui.History {
	now := b.Clock.Now()
	recorded := history.Of(item, now)
	out := ui.History{Calendar: deadline.CalendarOf(item)}
	if dropped := int(recorded.DroppedActions) + int(recorded.DroppedDeliveries); dropped > 0 {
		out.Limits = apiutil.Pluralize(dropped, "older record was", "older records were") + " dropped."
	}
	// Actions come first, so that a notification follows the action that has caused it in the same second.
	for i := range recorded.Actions {
		record := b.describeAction(recorded.Actions, i, out.Calendar)
		if missed := int(recorded.Actions[i].MissedBefore); missed > 0 {
			summary := apiutil.Pluralize(missed, "action", "actions") + " could not be recorded while the operator was down"
			out.Records = append(out.Records, ui.Record{At: record.At, Summary: summary})
		}
		if !history.IsImpliedMove(&recorded.Actions[i]) {
			out.Records = append(out.Records, record)
		}
	}
	for i := range recorded.Deliveries {
		sent := &recorded.Deliveries[i]
		out.Records = append(out.Records, ui.Record{
			At:      apiutil.TimeOf(sent.Time).Local(),
			Summary: report.NewNotification(sent).Describe(out.Calendar, apiutil.TimeOf(sent.DueTime)),
			Due:     apiutil.TimeOf(sent.DueTime).Local(),
		})
	}
	for i, record := range out.Records {
		out.Records[i].InZone = ui.DescribeInZone(record.At, out.Calendar.Zone)
	}
	// Sort oldest first and then reverse, instead of sorting newest first. Two actions in the same second have equal times, and
	// reversing puts the one that was recorded later on top.
	slices.SortStableFunc(out.Records, func(a, b ui.Record) int { return a.At.Compare(b.At) })
	slices.Reverse(out.Records)
	return out
}

var historyLayout = deadline.Layout{Day: "2 Jan 2006", Time: "2 Jan 2006, 15:04"}

// describeAction returns the line for actions[i].
func (b *server) describeAction(actions []v1alpha1.ActionRecord, i int, calendar deadline.Calendar) ui.Record {
	zone := b.Clock.Now().Location()
	formatTime := func(at time.Time) string {
		shown := at.In(zone)
		return shown.Format(historyLayout.Time) + ui.DescribeInZone(shown, calendar.Zone)
	}
	formatDue := func(due time.Time) string { return calendar.Format(due, zone, historyLayout) }
	reported := report.NewAction(actions, i)
	reported.By = b.describeUser(reported.By)

	return ui.Record{
		At:      apiutil.TimeOf(history.TimeOf(&actions[i])).Local(),
		Summary: reported.Describe(formatTime, formatDue),
		Note:    reported.Note,
		Due:     apiutil.TimeOf(actions[i].DueTime).Local(),
	}
}
