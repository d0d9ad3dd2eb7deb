// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

// NewTimeline returns all deadlines of an item: past, skipped, current and projected.
func NewTimeline(item *v1alpha1.WorkItem, now time.Time) itemquery.Timeline {
	h := history.Of(item, now)
	return newTimeline(item, h, listDeadlines(item, h, now), now)
}

var phasesByOutcome = map[Outcome]v1alpha1.WorkItemPhase{
	OutcomeCompletedOnTime: v1alpha1.PhaseCompleted,
	OutcomeCompletedLate:   v1alpha1.PhaseCompleted,
	OutcomeCompleted:       v1alpha1.PhaseCompleted,
	OutcomeCancelled:       v1alpha1.PhaseCancelled,
	OutcomeMissed:          itemquery.PhaseMissed,
	OutcomeSkipped:         itemquery.PhaseSkipped,
	OutcomeRescheduled:     itemquery.PhaseUnknown,
	OutcomeUnknown:         itemquery.PhaseUnknown,
}

// newTimeline returns a timeline whose entries have the indexes of deadlines, the result of listDeadlines.
func newTimeline(item *v1alpha1.WorkItem, h *v1alpha1.History, deadlines []Deadline, now time.Time) itemquery.Timeline {
	t := itemquery.NewTimeline(item, now)
	t.GapEnd = gapEnd(item, h)
	t.Past = make([]itemquery.Entry, len(deadlines)-1)
	for i := range t.Past {
		d := &deadlines[i]
		t.Past[i] = itemquery.Entry{
			Item: item, Kind: itemquery.Past, Index: i, Phase: phasesByOutcome[d.Outcome], Due: d.DueTime,
			Title: d.Title, Assignee: describeAssignee(d.Assignee, d.IsAssigneeUnknown),
		}
	}
	current := &deadlines[len(t.Past)]
	t.Current.Index = len(t.Past)
	t.Current.Assignee = describeAssignee(current.Assignee, current.IsAssigneeUnknown)
	return t
}

// listSkipped returns the dates of a renewing item that passed before this deadline ended, up to the next of all its deadlines.
func (d *Deadline) listSkipped(item *v1alpha1.WorkItem, all []Deadline) []Deadline {
	if d.OutcomeTime.IsZero() || d.OverdueSeconds == 0 {
		return nil
	}
	series := deadline.SeriesAfter(item, d.DueTime)
	if series == nil {
		return nil
	}
	var next time.Time
	for i := range all {
		if all[i].DueTime.After(d.DueTime) {
			next = apiutil.Earlier(next, all[i].DueTime)
		}
	}
	var skipped []Deadline
	for _, due := range series.ListSkipped(next, d.OutcomeTime, itemquery.MaxRenewals) {
		skipped = append(skipped, d.repeatAt(due, OutcomeSkipped))
	}
	return skipped
}

// repeatAt returns a later date of the same work.
func (d *Deadline) repeatAt(due time.Time, outcome Outcome) Deadline {
	later := newDeadline(d.Calendar, due, outcome)
	later.Title = d.Title
	later.Assignee, later.IsAssigneeUnknown = d.Assignee, d.IsAssigneeUnknown
	later.decideAssigneeWhenDue(d.Assignee, d.Actions)
	return later
}

// findDeadline returns the deadline of a timeline's entry. deadlines is the result of listDeadlines.
func findDeadline(e itemquery.Entry, deadlines []Deadline) Deadline {
	if e.Index < len(deadlines) {
		return deadlines[e.Index]
	}
	current := &deadlines[len(deadlines)-1]
	if e.IsScheduled() {
		return current.repeatAt(e.Due, outcomeScheduled)
	}
	return current.repeatAt(e.Due, OutcomeSkipped)
}
