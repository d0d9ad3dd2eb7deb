// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// An entry of spec.recentActions says whether it renews an item, moves it or undoes a renewal. A patch, a manifest and the actions that
// bccaab6f stored do not. The controller decides that for them once, and the result is stored with the action.

// classify sets the missing Origin and Undone of actions that one status write records. canRenew is false if the spec shows that a
// manifest has set the next due time.
func (s *undoable) classify(actions []v1alpha1.ActionRecord, canRenew bool) {
	for i := range actions {
		action := &actions[i]
		if i+1 < len(actions) {
			s.pair(action, &actions[i+1], canRenew)
		}
		if action.Type == v1alpha1.ActionReopened && action.Undone == v1alpha1.UndoneNothing {
			action.Undone = s.findUndone(action)
		}
		if action.Type == v1alpha1.ActionRescheduled && action.Origin == "" {
			action.Origin = originOf(action)
		}
		s.apply(action)
	}
}

// originOf returns the origin of a move that belongs to no other action. Only a user's rescheduling comes with a time.
func originOf(move *v1alpha1.ActionRecord) v1alpha1.MoveOrigin {
	if move.Time != nil {
		return v1alpha1.MovedByUser
	}
	return v1alpha1.MovedByManifest
}

// pair marks two adjacent actions if they are a renewal or its undo, and puts the move last.
func (s *undoable) pair(first, second *v1alpha1.ActionRecord, canRenew bool) {
	cause, move := first, second
	if isClockAhead := second.RecordedTime.Before(second.Time); isClockAhead {
		cause, move = second, first // The move has no time of its own, so it was sorted before its cause.
	}
	if move.Type != v1alpha1.ActionRescheduled || move.Origin != "" || move.Time != nil {
		return
	}
	switch {
	case canRenew && isRenewal(cause, move):
		move.Origin = v1alpha1.MovedByRenewal
	case s.isUndoOfRenewal(cause, move):
		move.Origin = v1alpha1.MovedByUndo
		cause.Undone = v1alpha1.UndoneRenewal
	default:
		return
	}
	*first, *second = *cause, *move
}

func isRenewal(cause, move *v1alpha1.ActionRecord) bool {
	return cause.Type == v1alpha1.ActionCompleted && cause.DueTime.Equal(move.DueTime) && move.DueTime.Before(move.NewDueTime)
}

func (s *undoable) isUndoOfRenewal(cause, move *v1alpha1.ActionRecord) bool {
	if cause.Type != v1alpha1.ActionReopened || s.isFinished {
		return false
	}
	movesBack := cause.DueTime.Equal(move.NewDueTime) && move.NewDueTime.Before(move.DueTime)
	return movesBack && s.findFinish(move.NewDueTime) == v1alpha1.UndoneCompletion
}
