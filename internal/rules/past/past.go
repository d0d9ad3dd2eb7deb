// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package past maintains the records of an item's deadlines. It reads no clock and performs no I/O.
//
// Package history turns each edit into actions. This package applies each of them once, in the status write that records it, so
// that nothing has to reconstruct the past later. docs/reference/import-and-export.md has the table of what each action records.
package past

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// Edit is what has happened to an item since its last status write.
type Edit struct {
	// Item is the item with its committed status.
	Item *v1alpha1.WorkItem
	// Actions are the new actions. One without a Time and a RecordedTime happened at an unknown time up to Now.
	Actions []v1alpha1.ActionRecord
	// State is the state that the item has after them.
	State v1alpha1.WorkItemState
	Now   time.Time
}

// Apply returns an item's deadlines after an edit. The result may be the stored value, and must not be modified.
func Apply(e Edit) *v1alpha1.Deadlines {
	l := newLedger(e)
	isFinished := e.State != v1alpha1.StateActive
	if len(l.actions) == 0 && l.isFinished() == isFinished {
		return l.Deadlines
	}
	l.Deadlines = l.DeepCopy()
	for i := range l.actions {
		l.apply(i)
	}
	l.settle()
	l.addRenewalFromSpec()
	l.trim()
	return l.Deadlines
}

// Next returns the value of status.history.deadlines after an edit. It is nil for an item without a past.
func Next(e Edit) *v1alpha1.Deadlines {
	next := Apply(e)
	if equality.Semantic.DeepEqual(next, firstDeadline(e.Item, next.Current.DueTime, e.Now)) {
		return nil
	}
	return next
}

// firstDeadline returns the deadlines of an item without a past.
func firstDeadline(item *v1alpha1.WorkItem, due *metav1.Time, now time.Time) *v1alpha1.Deadlines {
	start := now
	if h := item.Status.History; h != nil {
		start = apiutil.TimeOf(h.StartTime) // A restore keeps it, and resets the creation time.
	}
	start = apiutil.Earlier(start, item.CreationTimestamp.Time)
	return &v1alpha1.Deadlines{Current: v1alpha1.DeadlineRecord{DueTime: due, StartTime: apiutil.Timestamp(start)}}
}

// ledger is an item's deadlines while actions are applied to them.
type ledger struct {
	*v1alpha1.Deadlines

	edit Edit
	// actions are those to apply.
	actions []v1alpha1.ActionRecord
	// observed is the item before the edit.
	observed v1alpha1.ObservedSpec
	// due and assignee are those of the item after the actions so far. A finished deadline keeps its own. assignee is nil if it
	// is unknown.
	due      *metav1.Time
	assignee *string
	// presentDue is the due time after the edit.
	presentDue *metav1.Time
	// resumed is the record that has last become current again, or nil. Its due time can be from before a change of the zone.
	resumed *v1alpha1.DeadlineRecord
	// doubtfulDue is a due time whose completion may be among lost actions, or nil.
	doubtfulDue *metav1.Time
	// hasLeftFinished is true if the latest move has left a finished deadline, which is then the last of Ended.
	hasLeftFinished bool
}

func newLedger(e Edit) *ledger {
	if lacksRecords(e.Item) {
		return newLedgerFromTraces(e)
	}
	h := e.Item.Status.History
	l := &ledger{Deadlines: h.Deadlines, edit: e, actions: e.Actions, observed: h.Observed, due: h.Observed.DueTime}
	l.presentDue = deadline.CurrentDueTime(e.Item)
	l.assignee = new(e.Item.Status.Assignee)
	if l.Deadlines == nil {
		l.Deadlines = firstDeadline(e.Item, l.due, e.Now)
	}
	l.addFormerDueTimes()
	return l
}

func (l *ledger) apply(i int) {
	action := &l.actions[i]
	if action.MissedBefore > 0 {
		l.doubtfulDue = l.due
		l.markGapBefore(action, cmp.Or(action.NewDueTime, action.DueTime)) // A move may stand for the missed renewals.
	}
	switch action.Type {
	case v1alpha1.ActionCompleted, v1alpha1.ActionCancelled:
		l.applyMoveTo(action.DueTime, i)
		l.finish(action)
	case v1alpha1.ActionReopened:
		l.reopen(action)
	case v1alpha1.ActionRescheduled:
		l.move(i)
	case v1alpha1.ActionAssigned:
		l.assign(action)
	case v1alpha1.ActionAcknowledged, v1alpha1.ActionSnoozed, v1alpha1.ActionEdited:
	}
}

// applyMoveTo applies a manifest's move to a due time early, if it was recorded together with actions[i]. A commit that sets a date
// and completes it has no order of its own.
func (l *ledger) applyMoveTo(due *metav1.Time, i int) {
	for j := i + 1; j < history.EndOfWrite(l.actions, i); j++ {
		move := &l.actions[j]
		if move.Origin == v1alpha1.MovedByManifest && move.DueTime.Equal(l.due) && move.NewDueTime.Equal(due) {
			l.move(j)
		}
	}
}

func (l *ledger) assign(action *v1alpha1.ActionRecord) {
	at := cmp.Or(history.TimeOf(action), apiutil.Timestamp(l.edit.Now))
	former := &l.Current.FormerAssignees
	if !l.isFinished() && l.isLate(at.Time) && len(*former) < v1alpha1.MaxFormerAssignees {
		*former = append(*former, v1alpha1.FormerAssignee{Name: l.assignee, Until: at})
	}
	l.assignee = new(action.Assignee)
}

// settle makes the current deadline agree with the item's state. No action shows that a completion holds for a new due time, or
// applies again after a revert.
func (l *ledger) settle() {
	if l.edit.State == v1alpha1.StateActive {
		if l.isFinished() && l.resumed != nil && l.resumed.Outcome.IsFinish() && l.resumed.DueTime.Equal(l.Current.DueTime) {
			l.Ended = append(l.Ended, *l.resumed) // Git has returned to a finished date and made the item active, which undoes nothing.
		}
		l.clearOutcome()
		return
	}
	if l.isFinished() {
		return
	}
	if l.hasLeftFinished {
		l.resume(len(l.Ended) - 1)
		return
	}
	l.finish(&v1alpha1.ActionRecord{Type: v1alpha1.ActionType(l.edit.State), DueTime: l.due})
}

func (l *ledger) isFinished() bool { return l.Current.Outcome != "" }

// isLate reports whether the item's work is late at a time.
func (l *ledger) isLate(at time.Time) bool {
	return l.due != nil && l.calendarOf(l.due).IsLate(l.due.Time, at)
}

// isPresent reports whether the item has a due time after the edit. An edit that sets the next date can also set a title, a priority
// or a zone, and those belong to that date.
func (l *ledger) isPresent(due *metav1.Time) bool { return due.Equal(l.presentDue) }

func (l *ledger) calendarOf(due *metav1.Time) deadline.Calendar {
	if l.isPresent(due) {
		return deadline.CalendarOf(l.edit.Item)
	}
	if l.resumed != nil && due.Equal(l.resumed.DueTime) {
		return CalendarOf(l.resumed)
	}
	return deadline.RecordedCalendar(l.observed.TimeZone, l.observed.AllDay)
}

// isFor reports whether a record is about a due time.
func (l *ledger) isFor(record *v1alpha1.DeadlineRecord, due *metav1.Time) bool {
	own := CalendarOf(record)
	if record.Outcome == "" {
		own = l.calendarOf(record.DueTime)
	}
	return isOn(record, own, due, l.calendarOf(due))
}

// findFinished returns the index in Ended of the latest completion or cancellation of a due time, or -1.
func (l *ledger) findFinished(due *metav1.Time) int {
	for i, record := range slices.Backward(l.Ended) {
		if record.Outcome.IsFinish() && l.isFor(&record, due) {
			return i
		}
	}
	return -1
}

// findOwnFinish is findFinished for the open deadline, as after a Git revert to last year's date.
func (l *ledger) findOwnFinish() int {
	if l.due != nil && l.due.Equal(l.Current.RenewedDueTime) {
		return -1 // If its day has a record, a user has renewed the item to a later hour of it.
	}
	return l.findFinished(l.due)
}

// findPostponed returns the index in Ended of any other record of a due time, or -1.
func (l *ledger) findPostponed(due *metav1.Time) int {
	return slices.IndexFunc(l.Ended, func(record v1alpha1.DeadlineRecord) bool { return !record.Outcome.IsFinish() && l.isFor(&record, due) })
}

// remove takes a record out of Ended.
func (l *ledger) remove(i int) v1alpha1.DeadlineRecord {
	record := l.Ended[i]
	l.Ended = slices.Delete(l.Ended, i, i+1)
	return record
}

// resume makes an ended deadline the current one again, in place of an open one.
func (l *ledger) resume(i int) {
	l.Current = l.remove(i)
	l.resumed = new(l.Current)
	l.LastMove = nil
	l.CompletedFormerDueTime = nil
	l.hasLeftFinished = false
}

// describe copies the item's properties to the record of a deadline that an action ends.
func (l *ledger) describe(record *v1alpha1.DeadlineRecord, action *v1alpha1.ActionRecord) {
	spec := &l.edit.Item.Spec
	record.Title = l.observed.Title
	record.Priority = l.observed.Priority
	if l.isPresent(record.DueTime) {
		record.Title = spec.Title
		record.Priority = cmp.Or(spec.Priority, v1alpha1.PriorityNormal)
	}
	record.Title = cmp.Or(action.PreviousTitle, record.Title)
	calendar := l.calendarOf(record.DueTime)
	record.TimeZone = calendar.ZoneName()
	record.AllDay = calendar.IsAllDay
	record.Assignee = l.assignee
	record.AnchorTime = l.anchorOf(record, record.DueTime)
}

// anchorOf returns the anchor of a due time that a deadline has or had.
func (l *ledger) anchorOf(record *v1alpha1.DeadlineRecord, due *metav1.Time) *metav1.Time {
	return storableAnchor(deadline.Anchor(l.edit.Item, cmp.Or(record.AnchorTime, record.FirstDueTime), due))
}

// clearOutcome opens the current deadline.
func (l *ledger) clearOutcome() {
	if postponed := l.findPostponed(l.due); postponed >= 0 && l.isFinished() {
		l.remove(postponed) // The completion of a former due time has hidden it.
	}
	ended := l.Current
	l.Current = v1alpha1.DeadlineRecord{
		DueTime: l.due, StartTime: ended.StartTime, FirstDueTime: ended.FirstDueTime, RenewedDueTime: ended.RenewedDueTime,
		FormerAssignees: ended.FormerAssignees,
	}
	if !ended.AnchorTime.Equal(ended.DueTime) {
		l.Current.AnchorTime = ended.AnchorTime
	}
}
