// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Undone is what a Reopened action undid. The API has one action type for all of these.
type Undone string

// The things that a user can undo.
const (
	// UndoneUnknown means that the history does not show what was undone, for example because it has dropped that record.
	UndoneUnknown         Undone = ""
	UndoneCompletion      Undone = "Completion"
	UndoneRenewal         Undone = "Renewal"
	UndoneCancellation    Undone = "Cancellation"
	UndoneSnooze          Undone = "Snooze"
	UndoneAcknowledgement Undone = "Acknowledgement"
)

// Describe returns the words that views show in place of the action type, such as "Snooze undone".
func (u Undone) Describe() string {
	switch u {
	case UndoneUnknown:
		return string(v1alpha1.ActionReopened)
	case UndoneAcknowledgement:
		return "Acknowledgement released"
	case UndoneCompletion, UndoneRenewal, UndoneCancellation, UndoneSnooze:
	}
	return string(u) + " undone"
}

// FindUndone returns what actions[i] undid, or UndoneUnknown if it is not a Reopened action. actions must be all actions of
// a history, oldest first, because the result is derived from the earlier ones.
//
// One action can undo several things, such as a completion and the acknowledgement before it. The result is the one that
// changes the item most.
func FindUndone(actions []v1alpha1.ActionRecord, i int) Undone {
	if actions[i].Type != v1alpha1.ActionReopened {
		return UndoneUnknown
	}
	var state undoable
	for j := range i {
		state.apply(&actions[j])
	}
	return state.findUndone(&actions[i])
}

// undoable holds the actions up to some point of a history that a user can still undo.
type undoable struct {
	deadline.Recorded

	isCancelled     bool
	snoozeEnd       *metav1.Time
	snoozedDue      *metav1.Time
	acknowledgement *v1alpha1.ActionRecord
}

func (s *undoable) apply(action *v1alpha1.ActionRecord) {
	if action.Type == v1alpha1.ActionReopened {
		s.applyReopened(action) // What it undoes depends on the state before it.
	}
	s.Add(action)
	switch action.Type {
	case v1alpha1.ActionAcknowledged:
		s.acknowledgement = action
	case v1alpha1.ActionSnoozed:
		s.snoozedDue = action.DueTime
		s.snoozeEnd = action.Until
	case v1alpha1.ActionCancelled:
		s.isCancelled = true
	case v1alpha1.ActionCompleted:
		s.isCancelled = false
		keepsSnooze := s.Relation != deadline.First && action.DueTime.Before(s.snoozedDue)
		if !keepsSnooze {
			s.snoozeEnd = nil
		}
	case v1alpha1.ActionRescheduled:
		if isByUser := action.Time != nil; isByUser {
			s.snoozeEnd = nil
		}
	case v1alpha1.ActionAssigned:
		// Another assignee ends an acknowledgement too, but leaves it in the spec for a user to release.
		isHandover := action.Time != nil && action.Assignee != ""
		onlyPausedReminders := !action.DueTime.Before(s.snoozeEnd)
		if isHandover && onlyPausedReminders {
			s.snoozeEnd = nil // See action.Assign.
		}
	case v1alpha1.ActionReopened, v1alpha1.ActionEdited:
	}
}

func (s *undoable) applyReopened(action *v1alpha1.ActionRecord) {
	undone := s.findUndone(action)
	if undone == UndoneAcknowledgement {
		s.acknowledgement = nil // In the other cases it may remain: a page ends a snooze without releasing it.
	}
	if undone == UndoneCompletion {
		s.Undo()
	}
	s.isCancelled = false
	s.snoozeEnd = action.Until
	s.snoozedDue = action.DueTime
}

// findUndone returns what a Reopened action undoes. Its DueTime and Until are the due time and the snooze that it leaves.
func (s *undoable) findUndone(reopened *v1alpha1.ActionRecord) Undone {
	if s.isCancelled {
		return UndoneCancellation
	}
	if s.IsCompleted(reopened.DueTime) {
		if s.Relation != deadline.First {
			return UndoneRenewal
		}
		return UndoneCompletion
	}
	wasSnoozed := TimeOf(reopened).Before(s.snoozeEnd)
	if wasSnoozed && !reopened.Until.Equal(s.snoozeEnd) {
		return UndoneSnooze
	}
	if reopened.Time == nil {
		return UndoneUnknown // An edit that only removes an acknowledgement is not recorded, so this was something else.
	}
	if s.acknowledgement != nil && s.acknowledgement.DueTime.Equal(reopened.DueTime) {
		return UndoneAcknowledgement
	}
	wasMovedFirst := s.Relation == deadline.Corrected || s.Relation == deadline.NextFromManifest
	if s.Completion != nil && wasMovedFirst && reopened.Time.Before(reopened.DueTime) {
		return UndoneCompletion // The completion named the due time from before a move, which stays.
	}
	return UndoneUnknown
}
