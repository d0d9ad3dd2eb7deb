// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// NewTimeline returns all deadlines of an item: past, skipped, current and projected.
func NewTimeline(item *v1alpha1.WorkItem, now time.Time) itemquery.Timeline {
	records := lifecycle.HistoryOf(item, now).Deadlines
	return newTimeline(item, records, listDeadlines(item, records, now), now)
}

// FindEnded returns the ended or skipped deadline of an item that has a due time, without its actions, or nil.
func FindEnded(item *v1alpha1.WorkItem, due, now time.Time) *Deadline {
	for _, d := range listDeadlines(item, lifecycle.HistoryOf(item, now).Deadlines, now) {
		if _, hasEnded := phasesByOutcome[d.Outcome]; hasEnded && d.DueTime.Equal(due) {
			return &d
		}
	}
	return nil
}

var phasesByOutcome = map[Outcome]v1alpha1.WorkItemPhase{
	OutcomeCompletedOnTime: v1alpha1.PhaseCompleted,
	OutcomeCompletedLate:   v1alpha1.PhaseCompleted,
	OutcomeCompleted:       v1alpha1.PhaseCompleted,
	OutcomeCancelled:       v1alpha1.PhaseCancelled,
	OutcomeMissed:          itemquery.PhaseMissed,
	OutcomeExtended:        itemquery.PhaseExtended,
	OutcomeSkipped:         itemquery.PhaseSkipped,
	OutcomeRescheduled:     itemquery.PhaseUnknown,
	OutcomeUnknown:         itemquery.PhaseUnknown,
}

// newTimeline returns a timeline whose entries have the indexes of deadlines, the result of listDeadlines.
func newTimeline(item *v1alpha1.WorkItem, records *v1alpha1.Deadlines, deadlines []Deadline, now time.Time) itemquery.Timeline {
	t := itemquery.NewTimeline(item, now)
	t.Start = toUTC(records.Current.StartTime)
	t.GapEnd = toUTC(records.GapEndTime)
	t.Past = make([]itemquery.Entry, len(deadlines)-1)
	for i := range t.Past {
		d := &deadlines[i]
		t.Past[i] = itemquery.Entry{
			Item: item, Kind: itemquery.Past, Index: i, Phase: phasesByOutcome[d.Outcome], Due: d.DueTime,
			Title: d.Title, Assignee: describeAssignee(d.Assignee, d.IsAssigneeUnknown), IsCompletedLate: d.Outcome == OutcomeCompletedLate,
			Ended: &itemquery.Ended{Calendar: d.Calendar, Priority: d.Priority},
		}
	}
	current := &deadlines[len(t.Past)]
	t.Current.Index = len(t.Past)
	t.Current.Due = cmp.Or(t.Current.Due, current.DueTime) // A finished item may have lost its date.
	t.Current.Assignee = describeAssignee(current.Assignee, current.IsAssigneeUnknown)
	t.Current.IsCompletedLate = current.Outcome == OutcomeCompletedLate
	return t
}

// findDeadline returns the deadline of a timeline's entry. deadlines is the result of listDeadlines.
func findDeadline(e itemquery.Entry, records *v1alpha1.Deadlines, deadlines []Deadline) Deadline {
	if e.Index < len(deadlines) {
		return deadlines[e.Index]
	}
	current := &deadlines[len(deadlines)-1]
	if e.IsScheduled() {
		return current.repeatAt(e.Due, outcomeScheduled, &records.Current)
	}
	return current.repeatAt(e.Due, OutcomeSkipped, &records.Current)
}
