// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package past

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

const (
	// typoWindow is how long a new due time can be replaced without a record.
	typoWindow = time.Hour
	// minExtensionDays is the shortest month, so that a monthly licence is extended each time.
	minExtensionDays = 28
)

// move applies a change of the due time. The first case that matches decides.
func (l *ledger) move(i int) {
	action := &l.actions[i]
	to := action.NewDueTime
	if to.Equal(l.due) {
		return // An undo or applyMoveTo has moved the item already.
	}
	l.leave(action, to)
	at := l.findMoveTime(i)
	if l.isFinished() {
		l.moveFinished(i, at)
		return
	}
	l.hasLeftFinished = false
	if l.isFor(&l.Current, to) {
		l.retime(to)
		return
	}
	if i := l.findContinued(action); i >= 0 {
		l.returnTo(i, to)
		return
	}

	move := &v1alpha1.DeadlineMove{Time: apiutil.Timestamp(at), Origin: action.Origin}
	last := cmp.Or(l.LastMove, &v1alpha1.DeadlineMove{Time: l.Current.StartTime})
	if move.Origin != v1alpha1.MovedByUser || last.Origin != v1alpha1.MovedByUser {
		l.CompletedFormerDueTime = nil
	}
	l.LastMove = move

	isRecent := l.due != nil && at.Sub(last.Time.Time).Abs() < typoWindow
	if isRecent && l.due.After(at) && !l.hasNotified(last.Time) {
		move.FormerDueTime = last.FormerDueTime
		l.revokeExtension(to)
		l.LastMove = move
		l.continueAt(to, at)
		return
	}
	if isRecent && !last.Time.Before(l.due) {
		// The date had passed when it was set. If it hid a missed one, as a wrong year does, that one is now postponed.
		l.due = last.FormerDueTime
		l.Current.DueTime = l.due
		at = last.Time.Time
	}
	outcome := l.findMoveOutcome(action, at)
	if outcome == "" {
		move.FormerDueTime = l.due
		l.continueAt(to, at)
		return
	}
	l.endByMove(action, outcome, at)
}

// revokeExtension continues the deadline that a typo has extended, if the corrected date is no extension. For example, a move by four
// days had a wrong year.
func (l *ledger) revokeExtension(corrected *metav1.Time) {
	if len(l.Ended) == 0 {
		return
	}
	last := l.Ended[len(l.Ended)-1]
	if last.Outcome == v1alpha1.DeadlineExtended && last.NewDueTime.Equal(l.due) && !l.isExtension(last.DueTime, corrected) {
		l.returnTo(len(l.Ended)-1, last.DueTime)
	}
}

func (l *ledger) isExtension(from, to *metav1.Time) bool {
	return to != nil && l.calendarOf(to).DaysUntil(to.Time, from.Time) >= minExtensionDays
}

// findMoveTime returns the latest time at which actions[i] can have happened. A manifest's move is recorded late if no controller
// was running, but precedes the action of a user who has seen it.
func (l *ledger) findMoveTime(i int) time.Time {
	move := &l.actions[i]
	if move.Time != nil {
		return move.Time.Time
	}
	at := apiutil.Earlier(apiutil.TimeOf(move.RecordedTime), l.edit.Now)
	for _, later := range l.actions[i+1 : history.EndOfWrite(l.actions, i)] {
		if later.DueTime.Equal(move.NewDueTime) {
			at = apiutil.Earlier(at, apiutil.TimeOf(later.Time))
		}
	}
	return at
}

// findMoveOutcome returns how a move ends the open deadline, or "" if that continues.
func (l *ledger) findMoveOutcome(move *v1alpha1.ActionRecord, at time.Time) v1alpha1.DeadlineOutcome {
	to := move.NewDueTime
	if l.due == nil || (to != nil && !l.isLate(to.Time)) {
		return "" // An earlier date lets no one escape this one.
	}
	isByManifest := move.Origin == v1alpha1.MovedByManifest
	if isByManifest && l.due.Equal(l.doubtfulDue) {
		return v1alpha1.DeadlineUnknown // The lost actions may have renewed the item.
	}
	if l.isLate(at) {
		if history.TimeOf(move) == nil {
			return v1alpha1.DeadlineRescheduled
		}
		return v1alpha1.DeadlineMissed
	}
	if isByManifest && l.isExtension(l.due, to) {
		return v1alpha1.DeadlineExtended
	}
	return ""
}

// hasNotified reports whether the item has notified a provider of its due time, which it got at the given time.
func (l *ledger) hasNotified(since *metav1.Time) bool {
	st := &l.edit.Item.Status
	if st.History == nil {
		return false
	}
	if slices.ContainsFunc(st.History.Deliveries, func(sent v1alpha1.DeliveryRecord) bool { return sent.DueTime.Equal(l.due) }) {
		return true
	}
	return slices.ContainsFunc(st.Notifications, func(in v1alpha1.Intent) bool {
		_, reminded, isReminder := intent.ParseReminder(&in)
		return isReminder && reminded.Equal(l.due.Time) && !in.TransitionTime.Before(since)
	})
}

// retime gives the open deadline another hour or zone of its day.
func (l *ledger) retime(to *metav1.Time) {
	if anchor := l.Current.AnchorTime; anchor != nil {
		day := l.calendarOf(l.due).In(anchor.Time, nil)
		retimed := datetime.AtTimeOfDay(day, l.calendarOf(to).In(to.Time, nil))
		l.Current.AnchorTime = storableAnchor(apiutil.Timestamp(retimed))
	}
	if l.Current.RenewedDueTime.Equal(l.due) {
		l.Current.RenewedDueTime = to
	}
	l.setDueTime(to)
}

// findContinued returns the index in Ended of the deadline that a move returns to, as after a Git revert, or -1. A move that leaves the
// item active at a cancelled date undoes that cancellation.
func (l *ledger) findContinued(move *v1alpha1.ActionRecord) int {
	to := move.NewDueTime
	staysActive := move.Origin == v1alpha1.MovedByUser || (l.isPresent(to) && l.edit.Item.Spec.State == v1alpha1.StateActive)
	if i := l.findFinished(to); i >= 0 && staysActive && l.Ended[i].Outcome == v1alpha1.DeadlineCancelled {
		return i
	}
	return l.findPostponed(to)
}

// returnTo opens Ended[i] again with a due time.
func (l *ledger) returnTo(i int, to *metav1.Time) {
	l.resume(i)
	l.due = to
	l.clearOutcome()
}

// continueAt gives the open deadline another due time.
func (l *ledger) continueAt(to *metav1.Time, at time.Time) {
	if !l.isLate(at) {
		l.Current.StartTime = apiutil.Timestamp(at)
	}
	l.setDueTime(to)
}

func (l *ledger) setDueTime(to *metav1.Time) {
	first := cmp.Or(l.Current.FirstDueTime, l.due)
	if i := l.findFinished(to); i >= 0 {
		first = l.Ended[i].FirstDueTime // For example, a patch has taken a renewal back.
	}
	l.due = to
	l.Current.DueTime = to
	setFirstDueTime(&l.Current, first)
}

func (l *ledger) endByMove(move *v1alpha1.ActionRecord, outcome v1alpha1.DeadlineOutcome, at time.Time) {
	if i := l.findOwnFinish(); i >= 0 && move.Origin == v1alpha1.MovedByUser {
		l.remove(i) // Git has returned to a completed date, and a user who postpones it shows that the work is not done.
	}
	record := &l.Current
	setFirstDueTime(record, record.FirstDueTime)
	l.describe(record, move)
	record.Outcome = outcome
	if outcome != v1alpha1.DeadlineUnknown {
		setAuthor(record, move)
		record.NewDueTime = move.NewDueTime
		if history.TimeOf(move) != nil {
			record.OutcomeTime = apiutil.Timestamp(at)
		}
	}
	record.Skipped = deadline.Skipped(l.edit.Item, record, l.edit.Now)
	renewedDue := record.RenewedDueTime
	l.beginNext(move.NewDueTime, at)
	l.Current.RenewedDueTime = renewedDue
}

// moveFinished applies a move of a completed or cancelled item.
func (l *ledger) moveFinished(i int, at time.Time) {
	move := &l.actions[i]
	to := move.NewDueTime
	if l.holdsAfter(i, at) {
		l.due = to
		return
	}
	isCompleted := l.Current.Outcome.IsCompletion()
	l.beginNext(to, at)
	l.LastMove = nil
	l.CompletedFormerDueTime = nil
	l.hasLeftFinished = true
	if isCompleted && move.Origin != v1alpha1.MovedByManifest {
		l.Current.RenewedDueTime = to
	}
}

// holdsAfter reports whether a finished item is still finished after the move actions[i]. It is false for the last change of an edit,
// because settle then knows the item's state.
func (l *ledger) holdsAfter(i int, at time.Time) bool {
	move := &l.actions[i]
	isFollowed := slices.ContainsFunc(l.actions[i+1:], func(later v1alpha1.ActionRecord) bool {
		return later.Type == v1alpha1.ActionRescheduled || later.Time != nil
	})
	if move.Origin == v1alpha1.MovedByUser || !isFollowed {
		return false
	}
	to := move.NewDueTime
	if to == nil || l.isFor(&l.Current, to) {
		return true
	}
	return to.Before(l.due) && !to.After(at) // An earlier date that has passed is no new work.
}

// beginNext stores the current deadline, which has ended, and opens the next one.
func (l *ledger) beginNext(due *metav1.Time, at time.Time) {
	ended := l.Current
	l.Ended = append(l.Ended, ended)
	l.due = due
	l.Current = v1alpha1.DeadlineRecord{DueTime: due, StartTime: apiutil.Timestamp(at), AnchorTime: ended.AnchorTime}
}
