// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// DescribeUndone returns the words that views show in place of the action type Reopened, such as "Snooze undone".
func DescribeUndone(undone v1alpha1.Undone) string {
	if undone == v1alpha1.UndoneNothing {
		return string(v1alpha1.ActionReopened)
	}
	if undone == v1alpha1.UndoneAcknowledgement {
		return "Acknowledgement released"
	}
	return string(undone) + " undone"
}

// undoable is what a user can undo, while the actions of an edit are classified.
type undoable struct {
	due *metav1.Time
	// finishes has the completions and cancellations that stand, oldest first. If isFinished is true, the last one applies.
	finishes   []finish
	isFinished bool
	// hasFormerCompletion is true if the last one completes a due time that the item had already left.
	hasFormerCompletion   bool
	snoozeEnd, snoozedDue *metav1.Time
	isAcknowledged        bool
	acknowledgedDue       *metav1.Time
}

type finish struct {
	what v1alpha1.Undone
	due  *metav1.Time
}

// newUndoable returns what the status of an item leaves to undo. h is its history before the edit.
func newUndoable(item *v1alpha1.WorkItem, h *v1alpha1.History) *undoable {
	due := h.Observed.DueTime
	s := &undoable{due: due, snoozedDue: due, acknowledgedDue: due, isAcknowledged: intent.IsAcknowledged(item)}
	hasSnoozeLapsed := slices.ContainsFunc(item.Status.MovedActions, func(moved v1alpha1.MovedAction) bool {
		return moved.Type == v1alpha1.ActionSnoozed && moved.IsLapsed()
	})
	if !hasSnoozeLapsed {
		s.snoozeEnd = h.Observed.SnoozedUntil
	}
	if deadline.LacksRecords(h) {
		s.addStoredFinishes(h.Actions)
	}
	if h.Deadlines != nil {
		for _, record := range h.Deadlines.Ended {
			if record.Outcome.IsCompletion() {
				s.addFinish(v1alpha1.UndoneCompletion, record.DueTime)
				s.hasFormerCompletion = due != nil && due.Equal(record.NewDueTime)
			} else if record.Outcome.IsFinish() {
				s.addFinish(v1alpha1.UndoneCancellation, record.DueTime)
			}
		}
	}
	if phase := item.Status.Phase; phase == v1alpha1.PhaseCompleted || phase == v1alpha1.PhaseCancelled {
		s.apply(&v1alpha1.ActionRecord{Type: v1alpha1.ActionType(phase), DueTime: due}) // These phases are named after their actions.
	}
	return s
}

func (s *undoable) apply(action *v1alpha1.ActionRecord) {
	switch action.Type {
	case v1alpha1.ActionAcknowledged:
		s.isAcknowledged = true
		s.acknowledgedDue = action.DueTime
	case v1alpha1.ActionSnoozed:
		s.snoozeEnd = action.Until
		s.snoozedDue = action.DueTime
	case v1alpha1.ActionCancelled:
		s.addFinish(v1alpha1.UndoneCancellation, action.DueTime)
		s.isFinished = true
	case v1alpha1.ActionCompleted:
		s.applyCompletion(action.DueTime)
	case v1alpha1.ActionRescheduled:
		s.applyMove(action)
	case v1alpha1.ActionReopened:
		s.applyUndo(action)
	case v1alpha1.ActionAssigned:
		// Another assignee ends an acknowledgement too, but leaves it in the spec for a user to release.
		isHandover := action.Time != nil && action.Assignee != ""
		onlyPausedReminders := !action.DueTime.Before(s.snoozeEnd)
		if isHandover && onlyPausedReminders {
			s.snoozeEnd = nil // See action.Assign.
		}
	case v1alpha1.ActionEdited:
	}
}

func (s *undoable) addFinish(what v1alpha1.Undone, due *metav1.Time) {
	s.finishes = append(s.finishes, finish{what: what, due: due})
}

func (s *undoable) applyCompletion(due *metav1.Time) {
	isFormer := due.Before(s.due)
	if !isFormer || !due.Before(s.snoozedDue) {
		s.snoozeEnd = nil
	}
	if isFormer && s.findFinish(due) == v1alpha1.UndoneCompletion {
		return // A user has completed it again, for example from an old message.
	}
	s.addFinish(v1alpha1.UndoneCompletion, due)
	s.isFinished = !isFormer
	s.hasFormerCompletion = isFormer
}

func (s *undoable) applyMove(move *v1alpha1.ActionRecord) {
	s.due = move.NewDueTime
	s.hasFormerCompletion = false
	if move.Origin == v1alpha1.MovedByUser {
		s.snoozeEnd = nil
		s.isFinished = false
	}
	if move.DueTime.Before(move.NewDueTime) {
		s.isFinished = false
	}
}

func (s *undoable) applyUndo(reopened *v1alpha1.ActionRecord) {
	s.snoozeEnd = reopened.Until
	s.snoozedDue = reopened.DueTime
	s.isFinished = false
	switch reopened.Undone {
	case v1alpha1.UndoneAcknowledgement:
		s.isAcknowledged = false // In the other cases it may remain: a page ends a snooze without releasing it.
	case v1alpha1.UndoneCompletion, v1alpha1.UndoneRenewal, v1alpha1.UndoneCancellation:
		s.finishes = slices.DeleteFunc(s.finishes, func(f finish) bool { return !f.due.Before(reopened.DueTime) })
		if reopened.Undone != v1alpha1.UndoneCancellation {
			s.hasFormerCompletion = false
		}
	case v1alpha1.UndoneSnooze, v1alpha1.UndoneNothing:
	}
}

// findFinish returns how a due time was last finished, or UndoneNothing.
func (s *undoable) findFinish(due *metav1.Time) v1alpha1.Undone {
	for _, f := range slices.Backward(s.finishes) {
		if f.due.Equal(due) {
			return f.what
		}
	}
	return v1alpha1.UndoneNothing
}

// findUndone returns what a Reopened action undoes without moving the item. Its Until is the snooze that it leaves. One action can undo
// several things, such as a completion and the acknowledgement before it. The result is the one that changes the item most.
func (s *undoable) findUndone(reopened *v1alpha1.ActionRecord) v1alpha1.Undone {
	if s.isFinished {
		return s.finishes[len(s.finishes)-1].what
	}
	wasSnoozed := TimeOf(reopened).Before(s.snoozeEnd)
	if wasSnoozed && !reopened.Until.Equal(s.snoozeEnd) {
		return v1alpha1.UndoneSnooze
	}
	// An edit that only removes an acknowledgement is not recorded, so an action without a time was something else.
	if s.isAcknowledged && reopened.Time != nil && s.acknowledgedDue.Equal(reopened.DueTime) {
		return v1alpha1.UndoneAcknowledgement
	}
	if s.hasFormerCompletion && reopened.Time.Before(reopened.DueTime) {
		return v1alpha1.UndoneCompletion // The move before it stays.
	}
	return s.findFinish(reopened.DueTime) // For example, Git has just returned to a finished date.
}
