// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/report"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// buildHistory returns the user actions and finished notifications of an item, newest first.
func buildHistory(item *v1alpha1.WorkItem, now time.Time) ui.History {
	h := history.Of(item, now)
	out := ui.History{Limits: report.Notice}
	if dropped := int(h.DroppedActions) + int(h.DroppedDeliveries); dropped > 0 {
		out.Limits += " " + apiutil.Pluralize(dropped, "older record was", "older records were") + " dropped."
	}
	for i := range h.Deliveries {
		d := &h.Deliveries[i]
		out.Records = append(out.Records, ui.Record{
			At: apiutil.TimeOf(d.Time).Local(), Summary: report.NewNotification(d).Summarize(), Due: apiutil.TimeOf(d.DueTime).Local(),
		})
	}
	for i := range h.Actions {
		a := &h.Actions[i]
		summary := report.NewAction(a).Summarize(func(at time.Time) string { return at.Format(time.RFC3339) })
		out.Records = append(out.Records, ui.Record{
			At: apiutil.TimeOf(history.TimeOf(a)).Local(), Summary: summary, Note: a.Note, Due: apiutil.TimeOf(a.DueTime).Local(),
		})
	}
	slices.SortStableFunc(out.Records, func(a, b ui.Record) int { return a.At.Compare(b.At) })
	slices.Reverse(out.Records)
	return out
}
