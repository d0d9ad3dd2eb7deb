// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package past

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// finish applies a completion or a cancellation.
func (l *ledger) finish(action *v1alpha1.ActionRecord) {
	l.UnfinishedDueTime = nil
	due := action.DueTime
	hasLeftDue := due != nil && (l.due == nil || due.Before(l.due))
	if hasLeftDue && !l.isFor(&l.Current, due) {
		l.finishFormer(action)
		return
	}
	if l.isFinished() && due.Equal(l.due) && !l.isFor(&l.Current, due) {
		l.beginNext(l.due, apiutil.TimeOf(l.Current.StartTime)) // The item has stayed finished with another date, which this action names.
		l.hasLeftFinished = true
	}
	if l.hasLeftFinished && isRedated(&l.Ended[len(l.Ended)-1], action) {
		l.resume(len(l.Ended) - 1)
		l.clearOutcome()
	}
	if i := l.findOwnFinish(); i >= 0 && !l.isFinished() {
		l.resume(i)
	}
	if l.isFinished() {
		formerTime := l.Current.OutcomeTime
		correct(&l.Current, action)
		if !l.Current.OutcomeTime.Equal(formerTime) {
			l.Current.Skipped = deadline.Skipped(l.edit.Item, &l.Current, l.edit.Now)
		}
		return
	}
	l.describe(&l.Current, action)
	setFinish(&l.Current, action)
	l.Current.Skipped = deadline.Skipped(l.edit.Item, &l.Current, l.edit.Now)
	if action.Type == v1alpha1.ActionCompleted {
		l.removeSameWork(&l.Current)
		l.CompletedFormerDueTime = nil
	}
	l.hasLeftFinished = false
}

// isRedated reports whether an action is a record's own completion for an earlier date, as when a sheet corrects 11 May to 3 May.
func isRedated(record *v1alpha1.DeadlineRecord, action *v1alpha1.ActionRecord) bool {
	isSameCompletion := action.Type == v1alpha1.ActionCompleted && record.By == action.By && record.OutcomeTime.Equal(action.Time)
	return record.Outcome.IsCompletion() && isSameCompletion && action.DueTime.Before(record.DueTime)
}

// finishFormer records the end of a due time that the item has already left, as when a user runs the command from an old message.
func (l *ledger) finishFormer(action *v1alpha1.ActionRecord) {
	due := action.DueTime
	if i := l.findFinished(due); i >= 0 {
		l.finishAgain(&l.Ended[i], action)
		return
	}
	var record v1alpha1.DeadlineRecord
	if i := l.findPostponed(due); i >= 0 {
		record = l.Ended[i] // That record stays, and counts again after an undo.
	} else {
		record = l.splitOff(due)
		l.describe(&record, action)
	}
	record.NewDueTime = nil
	if l.hasLeft(due) { // Otherwise the action is older than the history, or its date is mistyped.
		record.NewDueTime = l.due
	}
	setFinish(&record, action)
	l.removeSameWork(&record)
	l.Ended = append(l.Ended, record)
	l.CompletedFormerDueTime = due
	l.hasLeftFinished = !l.isFinished()
}

// finishAgain applies another completion or cancellation to an earlier deadline.
func (l *ledger) finishAgain(record *v1alpha1.DeadlineRecord, action *v1alpha1.ActionRecord) {
	renewed := RenewalBefore(l.Deadlines, l.due)
	isRenewed := renewed != nil && renewed.DueTime.Equal(record.DueTime)
	isNewAction := action.Time != nil && !action.Time.Equal(record.OutcomeTime)
	if isNewAction && !isRenewed {
		record.NewDueTime = l.due // The item has left that date without renewing it.
	}
	correct(record, action)
}

// splitOff makes a former due time of the current deadline a deadline of its own.
func (l *ledger) splitOff(due *metav1.Time) v1alpha1.DeadlineRecord {
	current := &l.Current
	record := v1alpha1.DeadlineRecord{
		DueTime: due, StartTime: current.StartTime, AnchorTime: current.AnchorTime, RenewedDueTime: current.RenewedDueTime,
	}
	if l.isFinished() {
		return record
	}
	setFirstDueTime(&record, current.FirstDueTime)
	current.AnchorTime = l.anchorOf(current, due)
	current.FirstDueTime = nil
	return record
}

// removeSameWork removes the completion of a former due time if a new record repeats it.
func (l *ledger) removeSameWork(record *v1alpha1.DeadlineRecord) {
	if l.CompletedFormerDueTime == nil || !record.Outcome.IsCompletion() {
		return
	}
	i := l.findFinished(l.CompletedFormerDueTime)
	if i >= 0 && l.Ended[i].Outcome.IsCompletion() && l.isSameWork(&l.Ended[i], record) {
		l.rejoin(i, record)
	}
}

func (l *ledger) isSameWork(first, second *v1alpha1.DeadlineRecord) bool {
	if l.LastMove != nil {
		return deadline.IsSameWork(l.edit.Item, first, second, l.LastMove.Origin)
	}
	// No move has led from the first date, so its user may have mistyped it in a patch.
	if first.OutcomeTime == nil || second.OutcomeTime == nil || l.GapEndTime != nil {
		return false
	}
	return first.By == second.By && second.OutcomeTime.Sub(first.OutcomeTime.Time).Abs() < typoWindow
}

// rejoin undoes finishFormer for Ended[i]. successor is the deadline that followed it.
func (l *ledger) rejoin(i int, successor *v1alpha1.DeadlineRecord) {
	former := l.remove(i)
	if l.LastMove != nil && l.findPostponed(former.DueTime) < 0 {
		setFirstDueTime(successor, cmp.Or(former.FirstDueTime, former.DueTime))
	}
	l.CompletedFormerDueTime = nil
	l.hasLeftFinished = false
}

// correct applies another completion or cancellation to a finished deadline. For example, an import adds a time or a note.
func correct(record *v1alpha1.DeadlineRecord, action *v1alpha1.ActionRecord) {
	isSameType := record.Outcome.IsCompletion() == (action.Type == v1alpha1.ActionCompleted)
	if !isSameType || action.Time != nil {
		setFinish(record, action)
		return
	}
	if action.By != "" || action.Note != "" {
		setAuthor(record, action)
	}
}

// reopen applies an undo.
func (l *ledger) reopen(action *v1alpha1.ActionRecord) {
	if l.precedesStoredRenewal(action) {
		return
	}
	if l.isFinished() {
		l.clearOutcome()
		return
	}
	if action.Undone == v1alpha1.UndoneSnooze || action.Undone == v1alpha1.UndoneAcknowledgement {
		return
	}
	if finished := l.findFinished(action.DueTime); finished >= 0 {
		l.leave(action, action.DueTime)
		l.resume(finished)
		l.due = l.Current.DueTime
		l.clearOutcome()
		if !l.due.Equal(action.DueTime) {
			l.retime(action.DueTime) // The item has got another time zone since.
		}
		return
	}
	former := l.CompletedFormerDueTime
	previous := deadline.Of(l.edit.Item).Previous
	if former == nil || (previous != nil && previous.DueTime.Equal(former)) {
		return
	}
	finished := l.findFinished(former)
	if finished < 0 {
		return
	}
	// Another rescheduling removes the completion from the spec, and so leaves nothing to undo.
	if movedTo := l.Ended[finished].NewDueTime; movedTo == nil || l.isFor(&l.Current, movedTo) {
		l.rejoin(finished, &l.Current)
	}
}

func setFinish(record *v1alpha1.DeadlineRecord, action *v1alpha1.ActionRecord) {
	setAuthor(record, action)
	record.OutcomeTime = history.TimeOf(action)
	if action.Type == v1alpha1.ActionCancelled {
		record.Outcome = v1alpha1.DeadlineCancelled
		return
	}
	record.Outcome = completionOutcome(record, record.OutcomeTime)
	if action.Time == nil && action.Note == apiutil.ImportedCompletionNote {
		// The time of the import shows only that the work was done by then.
		record.OutcomeTime = nil
		if record.Outcome == v1alpha1.DeadlineCompletedLate {
			record.Outcome = v1alpha1.DeadlineCompleted
		}
	}
}

func completionOutcome(record *v1alpha1.DeadlineRecord, at *metav1.Time) v1alpha1.DeadlineOutcome {
	if record.DueTime == nil || at == nil {
		return v1alpha1.DeadlineCompleted
	}
	if CalendarOf(record).IsLate(record.DueTime.Time, at.Time) {
		return v1alpha1.DeadlineCompletedLate
	}
	return v1alpha1.DeadlineCompletedOnTime
}

func setAuthor(record *v1alpha1.DeadlineRecord, action *v1alpha1.ActionRecord) {
	record.By = action.By
	record.LinkUser = action.LinkUser
	record.Note = action.Note
}

// setFirstDueTime omits the first due time of a deadline that has returned to it.
func setFirstDueTime(record *v1alpha1.DeadlineRecord, first *metav1.Time) {
	record.FirstDueTime = first
	if first.Equal(record.DueTime) {
		record.FirstDueTime = nil
	}
}
