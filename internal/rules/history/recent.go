// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// listUnrecorded returns the records in spec.recentActions that an item's stored history lacks.
func listUnrecorded(item *v1alpha1.WorkItem) []v1alpha1.RecentAction {
	observed := findObservedNumber(item)
	return slices.DeleteFunc(slices.Clone(item.Spec.RecentActions), func(recent v1alpha1.RecentAction) bool {
		return recent.Number <= observed && !isSkippedEdit(item.Status.History, &recent)
	})
}

// FirstUnrecordedTime returns the time of the oldest record in spec.recentActions that waits for the controller, or nil.
func FirstUnrecordedTime(item *v1alpha1.WorkItem) *metav1.Time {
	if item.Status.History == nil {
		return nil // The records may come from a backup.
	}
	for _, recent := range listUnrecorded(item) {
		// A corrected note has the time of the completion that the history already has.
		if !hasRecord(item.Status.History.Actions, recent.Type, recent.By, recent.Time) {
			return recent.Time
		}
	}
	return nil
}

func hasRecord(actions []v1alpha1.ActionRecord, actionType v1alpha1.ActionType, by string, at *metav1.Time) bool {
	return slices.ContainsFunc(actions, func(action v1alpha1.ActionRecord) bool {
		return action.Type == actionType && action.By == by && action.Time.Equal(at)
	})
}

// CountMissed returns the number of actions that are missing between those of a history.
func CountMissed(h *v1alpha1.History) (count int32) {
	for _, action := range h.Actions {
		count = addCapped(count, int(action.MissedBefore))
	}
	return count
}

// knownState is an item as its history describes it so far. Each difference to the spec is another action.
type knownState struct {
	due, snoozedUntil *metav1.Time
	// assignee is nil if it is unknown.
	assignee *string
	// phase only shows whether the item is Completed or Cancelled.
	phase v1alpha1.WorkItemPhase
}

func newKnownState(item *v1alpha1.WorkItem, observed *v1alpha1.ObservedSpec) *knownState {
	known := &knownState{due: observed.DueTime, snoozedUntil: observed.SnoozedUntil, phase: item.Status.Phase}
	if item.Status.UID != "" { // Otherwise the status is new, or comes from a version that did not store the assignee.
		known.assignee = new(item.Status.Assignee)
	}
	return known
}

// copyRecent returns the history's records for those in spec.recentActions that it lacks, and advances known past them.
func copyRecent(h *v1alpha1.History, item *v1alpha1.WorkItem, known *knownState) []v1alpha1.ActionRecord {
	var added []v1alpha1.ActionRecord
	previous := findObservedNumber(item)
	if item.Status.History == nil && len(item.Spec.RecentActions) > 0 {
		previous = item.Spec.RecentActions[0].Number - 1
		h.DroppedActions = previous // They are older than the history, as after a restore without the status.
	}
	for _, recent := range listUnrecorded(item) {
		moves := listMoveBefore(&recent, item, known)
		if len(moves) > 0 && len(added) > 0 {
			moves[0].Origin = originOf(&moves[0]) // It does not belong to the action before it, whose record would say so.
		}
		records := slices.Concat(moves, expand(&recent, known))
		records[0].MissedBefore = max(0, recent.Number-previous-1)
		previous = max(previous, recent.Number)
		if recent.Type == v1alpha1.ActionRescheduled {
			move := records[len(records)-1:]
			records = append(records, listImpliedReopening(slices.Concat(h.Actions, added), move)...)
		}
		added = append(added, records...)
		known.apply(&recent, item)
	}
	return added
}

// listMoveBefore returns the move that has given an item the due time on which a user acted, unless the history has it. It comes
// from a manifest, or from a patch that names its user only in spec.lastAction.
func listMoveBefore(recent *v1alpha1.RecentAction, item *v1alpha1.WorkItem, known *knownState) []v1alpha1.ActionRecord {
	if recent.Type == v1alpha1.ActionEdited || recent.DueTime.Equal(known.due) {
		return nil
	}
	move := v1alpha1.ActionRecord{Type: v1alpha1.ActionRescheduled, DueTime: known.due, NewDueTime: recent.DueTime}
	last := item.Spec.LastAction
	if last != nil && last.Type == v1alpha1.ActionRescheduled && last.DueTime.Equal(recent.DueTime) && !isAccountedFor(last, item) {
		move.By, move.Note, move.Time = last.By, last.Note, last.Time
	}
	return []v1alpha1.ActionRecord{move}
}

// isAccountedFor reports whether spec.lastAction was observed earlier, or has a record in spec.recentActions.
func isAccountedFor(last *v1alpha1.LastAction, item *v1alpha1.WorkItem) bool {
	if h := item.Status.History; h != nil && slices.Contains(h.Observed.Recorded, v1alpha1.DigestOf(last)) {
		return true
	}
	return slices.ContainsFunc(item.Spec.RecentActions, func(recent v1alpha1.RecentAction) bool {
		return recent.Type == last.Type && recent.Time.Equal(last.Time)
	})
}

// expand returns the history's records for one action.
func expand(recent *v1alpha1.RecentAction, known *knownState) []v1alpha1.ActionRecord {
	record := v1alpha1.ActionRecord{
		Type: recent.Type, By: recent.By, LinkUser: recent.LinkUser, Note: recent.Note, Time: recent.Time,
		DueTime: cmp.Or(recent.CompletedDueTime, recent.DueTime), Until: recent.Until, Assignee: recent.Assignee,
	}
	if recent.Type == v1alpha1.ActionRescheduled {
		record.NewDueTime = recent.NewDueTime
		record.Origin = v1alpha1.MovedByUser
		return []v1alpha1.ActionRecord{record}
	}
	if recent.Type == v1alpha1.ActionAssigned {
		record.PreviousAssignee = known.assignee
	}
	if recent.NewDueTime == nil {
		return []v1alpha1.ActionRecord{record}
	}
	// A renewal and its undo have a second record for the move. The undo names the due time to which the item returns.
	move := v1alpha1.ActionRecord{Type: v1alpha1.ActionRescheduled, DueTime: recent.DueTime, NewDueTime: recent.NewDueTime}
	move.Origin = v1alpha1.MovedByRenewal
	if recent.Type == v1alpha1.ActionReopened {
		record.DueTime = recent.NewDueTime
		move.Origin = v1alpha1.MovedByUser // For example, reopening with a snooze has given the item its first due time.
	}
	if deadline.IsUndoOfRenewal(*recent) {
		record.Undone = v1alpha1.UndoneRenewal
		move.Origin = v1alpha1.MovedByUndo
	}
	return []v1alpha1.ActionRecord{record, move}
}

func (s *knownState) apply(recent *v1alpha1.RecentAction, item *v1alpha1.WorkItem) {
	if recent.Type == v1alpha1.ActionEdited {
		return
	}
	s.due = cmp.Or(recent.NewDueTime, recent.DueTime)
	switch recent.Type {
	case v1alpha1.ActionCompleted:
		s.phase = v1alpha1.PhaseCompleted
		if cmp.Or(recent.CompletedDueTime, recent.DueTime).Before(s.due) {
			s.phase = v1alpha1.PhaseOpen
		}
	case v1alpha1.ActionCancelled:
		s.phase = v1alpha1.PhaseCancelled
	case v1alpha1.ActionReopened, v1alpha1.ActionRescheduled:
		s.phase = v1alpha1.PhaseOpen
	case v1alpha1.ActionAssigned:
		s.assignee = new(recent.Assignee)
	case v1alpha1.ActionAcknowledged, v1alpha1.ActionSnoozed, v1alpha1.ActionEdited:
	}

	setsSnooze := recent.Type != v1alpha1.ActionAcknowledged && recent.Until != nil
	if setsSnooze {
		s.snoozedUntil = recent.Until
	} else if deadline.RequestedSnoozeEnd(item) == nil {
		s.snoozedUntil = nil // A completion, a move or a handover can end a snooze, which is then no action of its own.
	}
}

// isCopiedIn reports whether the records from copyRecent account for what a field of the spec declares.
func isCopiedIn(copied []v1alpha1.ActionRecord, declared *v1alpha1.ActionRecord) bool {
	if hasRecord(copied, declared.Type, declared.By, declared.Time) {
		return true
	}
	// A link releases an acknowledgement by moving its end into the past.
	return declared.Type == v1alpha1.ActionAcknowledged && slices.ContainsFunc(copied, func(record v1alpha1.ActionRecord) bool {
		return record.Type == v1alpha1.ActionReopened && declared.Until.Before(record.Time)
	})
}
