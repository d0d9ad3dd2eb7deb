// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// The formats up to bccaab6f store neither the origin of a move nor what an action undid, and bccaab6f drops both if it leads again.

// classifyStored adds them to all actions of a history.
func classifyStored(h *v1alpha1.History) {
	actions := h.Actions
	lacksOrigin := func(action v1alpha1.ActionRecord) bool {
		return action.Type == v1alpha1.ActionRescheduled && action.Origin == ""
	}
	if !deadline.LacksRecords(h) && !slices.ContainsFunc(actions, lacksOrigin) {
		return
	}
	state := &undoable{}
	for start := 0; start < len(actions); {
		end := EndOfWrite(actions, start)
		state.classify(actions[start:end], true)
		start = end
	}
}

// EndOfWrite returns the index after the last action that was recorded together with actions[i].
func EndOfWrite(actions []v1alpha1.ActionRecord, i int) int {
	end := i + 1
	for end < len(actions) && actions[end].RecordedTime.Equal(actions[i].RecordedTime) {
		end++
	}
	return end
}

// addStoredFinishes stands in for the records of deadlines, which those formats lack too.
func (s *undoable) addStoredFinishes(actions []v1alpha1.ActionRecord) {
	replayed := &undoable{}
	for i := range actions {
		replayed.apply(&actions[i])
	}
	s.finishes = replayed.finishes
	s.hasFormerCompletion = replayed.hasFormerCompletion
}

// The formats up to f88c4f5c have no status.movedActions, so only their history shows that an action silences another deadline.
// The next functions find such actions, and ignore those that the field lists.

// FindMoveAfterFinishing reports whether a completed or cancelled item has a due time that its user never saw, and that sends
// no notification. finishedDue is the due time for which the item was finished, or nil if it had none.
func FindMoveAfterFinishing(item *v1alpha1.WorkItem, now time.Time) (finishedDue *metav1.Time, hasMoved bool) {
	d := deadline.Of(item)
	if d.IsActive() || d.Due == nil || deadline.FindMovedAction(item, v1alpha1.ActionType(item.Spec.State)) != nil {
		return nil, false
	}
	if d.Completion != nil && d.Due.Equal(d.Completion.DueTime) {
		return nil, false
	}
	if deadline.HasSource(item) {
		return nil, false // The source creates another item for the new date.
	}
	moves := listMovesSinceFinishing(omitReappliedFinishes(item, Of(item, now).Actions))
	if len(moves) == 0 {
		return nil, false
	}
	finishedDue = moves[0].DueTime
	if d.Due.Equal(finishedDue) {
		return nil, false
	}
	if finishedDue != nil && deadline.CalendarOf(item).IsSameDay(finishedDue.Time, d.Due.Time) {
		return nil, false // The user has finished that day.
	}
	hadPassed := !moves[len(moves)-1].RecordedTime.Before(d.Due)
	if hadPassed && !finishedDue.Before(d.Due) {
		return nil, false // This corrects the record of past work, and silences no deadline.
	}
	return finishedDue, true
}

// omitReappliedFinishes removes the records that a163f13e stored if it became the leader again during a rollout. It applied a lapsed
// completion or cancellation again, and recorded that as a new one without a user, although no one had reopened the item.
func omitReappliedFinishes(item *v1alpha1.WorkItem, actions []v1alpha1.ActionRecord) []v1alpha1.ActionRecord {
	finish := deadline.FindAction(item, v1alpha1.ActionType(item.Spec.State))
	if item.Status.Due != "" || finish.DueTime.Equal(deadline.CurrentDueTime(item)) {
		return actions
	}
	var kept []v1alpha1.ActionRecord
	mayHaveLapsed := false
	for _, action := range actions {
		if action.Type == finish.Type && action.Time == nil && mayHaveLapsed {
			continue
		}
		kept = append(kept, action)
		if action.Type == v1alpha1.ActionCompleted || action.Type == v1alpha1.ActionCancelled || action.Type == v1alpha1.ActionReopened {
			// A completion with a record also names its due time, so it has not silenced the next one.
			hasRecord := action.Time != nil || action.By != "" || action.Note != ""
			mayHaveLapsed = action.Type == finish.Type && (action.Type == v1alpha1.ActionCancelled || !hasRecord)
		}
	}
	return kept
}

// listMovesSinceFinishing returns the changes of the due time since the last completion or cancellation, oldest first.
func listMovesSinceFinishing(actions []v1alpha1.ActionRecord) []v1alpha1.ActionRecord {
	var moves []v1alpha1.ActionRecord
	for _, action := range actions {
		if action.Type == v1alpha1.ActionRescheduled {
			moves = append(moves, action)
		}
		if action.Type == v1alpha1.ActionCompleted || action.Type == v1alpha1.ActionCancelled {
			moves = slices.DeleteFunc(moves, func(move v1alpha1.ActionRecord) bool { return !mayFollow(&move, &action) })
		}
	}
	return moves
}

// mayFollow reports whether a move to an upcoming date may have happened after a completion that the history lists later. For
// example, a user sets spec.state, and Git sets next year's date, while no controller is running.
func mayFollow(move, finish *v1alpha1.ActionRecord) bool {
	if finish.Type != v1alpha1.ActionCompleted || move.Time != nil {
		return false
	}
	return move.RecordedTime.Equal(finish.RecordedTime) && move.RecordedTime.Before(move.NewDueTime)
}

// FindMoveAfterSnoozing reports whether an item's snooze outlasts a due time that was set after it. snoozedDue is the due time
// for which the item was snoozed, or nil if it had none.
func FindMoveAfterSnoozing(item *v1alpha1.WorkItem, now time.Time) (snoozedDue *metav1.Time, hasMoved bool) {
	d := deadline.Of(item)
	if !d.IsSnoozedAt(now) || deadline.FindMovedAction(item, v1alpha1.ActionSnoozed) != nil {
		return nil, false
	}
	if !d.IsSnoozedPastDue() {
		return nil, false // For example, late work is snoozed for a week, and Git gets next year's date.
	}
	snoozedDue, moveTimes := movesSinceSnooze(item, now)
	return snoozedDue, slices.ContainsFunc(moveTimes, func(at time.Time) bool { return d.SnoozeHidesMove(snoozedDue, at) })
}

// movesSinceSnooze returns the due time that a snoozed item had when it was snoozed, and when it has changed since.
func movesSinceSnooze(item *v1alpha1.WorkItem, now time.Time) (seen *metav1.Time, moveTimes []time.Time) {
	end := deadline.Of(item).SnoozeEnd
	for _, action := range slices.Backward(Of(item, now).Actions) {
		if action.Type == v1alpha1.ActionRescheduled {
			seen = action.DueTime // This is the best guess if the history has dropped the snooze.
			moveTimes = append(moveTimes, apiutil.TimeOf(action.RecordedTime))
			continue
		}
		setsSnooze := action.Type == v1alpha1.ActionSnoozed || action.Type == v1alpha1.ActionReopened
		if !setsSnooze || !action.Until.Equal(end) {
			continue
		}
		if len(moveTimes) == 0 {
			// After a restore without the status, only spec.lastAction is left. Any move came between then and now.
			moveTimes = []time.Time{apiutil.TimeOf(TimeOf(&action)), now}
		}
		return action.DueTime, moveTimes
	}
	if last := item.Spec.LastAction; last != nil && last.DueTime != nil && last.Until.Equal(end) {
		seen = last.DueTime
	}
	return seen, moveTimes
}

// The formats up to f88c4f5c have no spec.recentActions. If a163f13e led during a rollout, it recorded the actions of new pages
// from the other fields, and dropped observed.actionNumber.

func mayLackNumber(h *v1alpha1.History) bool {
	return deadline.LacksRecords(h) && h.Observed.ActionNumber == 0
}

// findObservedNumber returns the number of the last record in spec.recentActions that the stored history accounts for, or 0.
func findObservedNumber(item *v1alpha1.WorkItem) int32 {
	h := item.Status.History
	if h == nil {
		return 0
	}
	if !mayLackNumber(h) || len(h.Actions) == 0 {
		return h.Observed.ActionNumber
	}
	lastRecorded := h.Actions[len(h.Actions)-1].RecordedTime
	for _, recent := range slices.Backward(item.Spec.RecentActions) {
		// Copying an older action now would undo, in the history, what has happened since.
		if hasRecord(h.Actions, recent.Type, recent.By, recent.Time) || recent.Time.Before(lastRecorded) {
			return recent.Number
		}
	}
	return 0
}

// isSkippedEdit reports whether findObservedNumber has passed over an edit, which no other field shows. Its place in the history
// does not matter.
func isSkippedEdit(h *v1alpha1.History, recent *v1alpha1.RecentAction) bool {
	if recent.Type != v1alpha1.ActionEdited || h == nil || !mayLackNumber(h) {
		return false
	}
	mayBeDropped := h.DroppedActions > 0 && len(h.Actions) > 0 && recent.Time.Before(h.Actions[0].RecordedTime)
	return !mayBeDropped && !hasRecord(h.Actions, recent.Type, recent.By, recent.Time)
}

// splitReassignment returns two records for a rescheduling that also names a new assignee, and otherwise only the action. The
// board of a163f13e changes both at once, and spec.lastAction has only one type.
func splitReassignment(action v1alpha1.ActionRecord, item *v1alpha1.WorkItem) []v1alpha1.ActionRecord {
	namesAssignee := action.Type == v1alpha1.ActionRescheduled && action.Assignee != ""
	isNewAssignee := action.Assignee == item.Spec.Assignee && action.Assignee != item.Status.Assignee
	if !namesAssignee || !isNewAssignee {
		return []v1alpha1.ActionRecord{action}
	}
	assigned := v1alpha1.ActionRecord{
		Type: v1alpha1.ActionAssigned, By: action.By, Time: action.Time, DueTime: action.NewDueTime, Assignee: action.Assignee,
	}
	action.Assignee = ""
	return []v1alpha1.ActionRecord{action, assigned}
}
