// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// declaration is an action that spec.acknowledgement, spec.completion or spec.lastAction describes. Unlike a bare change
// of the spec, it can name the user and have a note.
type declaration struct {
	action v1alpha1.ActionRecord
	// id changes whenever the field does.
	id v1alpha1.ActionDigest
	// isApplied is false if the action has not taken effect, for example if lastAction is Cancelled but spec.state is not.
	isApplied bool
}

// recordActions adds the user actions since the last status write to a history, returns them, and updates h.Observed.
// The plugin and the pages record theirs in spec.recentActions. All others are found by comparing the spec with h.Observed.
func recordActions(h *v1alpha1.History, item *v1alpha1.WorkItem, now time.Time) []v1alpha1.ActionRecord {
	calendar := deadline.CalendarOf(item)
	// The snooze is read from the spec, because no user acts when it lapses or applies again.
	nextObserved := v1alpha1.ObservedSpec{
		DueTime: deadline.CurrentDueTime(item), SnoozedUntil: deadline.RequestedSnoozeEnd(item), Title: item.Spec.Title,
		Priority: cmp.Or(item.Spec.Priority, v1alpha1.PriorityNormal), TimeZone: calendar.ZoneName(), AllDay: calendar.IsAllDay,
		ActionNumber: item.Spec.LastActionNumber(),
	}
	known := newKnownState(item, &h.Observed)
	copied := copyRecent(h, item, known)

	// Then add the declarations: the actions that spec.acknowledgement, spec.completion and spec.lastAction describe.
	var others []v1alpha1.ActionRecord
	for _, declared := range listDeclarations(item, known.due) {
		// A declaration is marked as observed even if it has not taken effect. If it stays in the spec, a later change is
		// then not attributed to its user.
		nextObserved.Recorded = append(nextObserved.Recorded, declared.id)
		wasObserved := slices.Contains(h.Observed.Recorded, declared.id)
		if wasObserved || !declared.isApplied || isCopiedIn(copied, &declared.action) {
			continue
		}
		if recorded := findChangedAcknowledgement(h, &declared.action); recorded != nil {
			recorded.Until = declared.action.Until // The user has only shortened or extended an acknowledgement.
			continue
		}
		others = append(others, splitReassignment(declared.action, item)...)
	}
	if deadline.RequestedSnoozeEnd(item) == nil && slices.ContainsFunc(others, canEndSnooze) {
		known.snoozedUntil = nil // The snooze has ended as part of that action, and no one has reopened the item.
	}
	// Then add the changes that no new declaration describes, such as a due time edited in a manifest. Their user is
	// unknown.
	for _, change := range listChanges(item, known, now) {
		isDeclared := slices.ContainsFunc(others, func(action v1alpha1.ActionRecord) bool { return describes(&action, &change) })
		if !isDeclared {
			others = append(others, change)
		}
	}
	if item.Spec.State == v1alpha1.StateActive {
		others = append(others, listImpliedReopening(slices.Concat(h.Actions, copied), others)...)
	}
	for i := range others {
		if others[i].Type == v1alpha1.ActionAssigned {
			others[i].PreviousAssignee = known.assignee
		}
	}

	added := merge(copied, others, now)
	for i := range added {
		added[i].RecordedTime = apiutil.Timestamp(now)
		added[i].Note = apiutil.Shorten(added[i].Note, v1alpha1.MaxRecordedNoteLength)
	}
	if len(added) > 0 {
		newUndoable(item, h).classify(added, deadline.Of(item).Origin == deadline.Renewed)
	}
	h.Actions = keepLatest(append(h.Actions, added...), MaxActions, &h.DroppedActions)
	h.Observed = nextObserved
	return added
}

// merge orders new records. The copied ones keep their order, whatever their users' clocks showed.
func merge(copied, others []v1alpha1.ActionRecord, now time.Time) []v1alpha1.ActionRecord {
	timeOf := func(action v1alpha1.ActionRecord) time.Time { return cmp.Or(action.Time, apiutil.Timestamp(now)).Time }
	slices.SortStableFunc(others, func(a, b v1alpha1.ActionRecord) int { return timeOf(a).Compare(timeOf(b)) })
	first := slices.IndexFunc(copied, func(action v1alpha1.ActionRecord) bool { return action.Time != nil })
	older := 0
	for first >= 0 && older < len(others) && others[older].Time.Before(copied[first].Time) {
		older++
	}
	return slices.Insert(others, older, copied...)
}

// listImpliedReopening returns a Reopened record if an added action moves an item back to a due time whose cancellation still
// stands. For example, a user has rescheduled the item, which removes the lapsed cancellation.
func listImpliedReopening(earlier, added []v1alpha1.ActionRecord) []v1alpha1.ActionRecord {
	i := slices.IndexFunc(added, func(action v1alpha1.ActionRecord) bool { return action.Type == v1alpha1.ActionRescheduled })
	if i < 0 {
		return nil
	}
	move := &added[i]
	for _, action := range slices.Backward(slices.Concat(earlier, added)) {
		if action.Type == v1alpha1.ActionCancelled && action.DueTime.Equal(move.NewDueTime) {
			return []v1alpha1.ActionRecord{{
				Type: v1alpha1.ActionReopened, Undone: v1alpha1.UndoneCancellation, By: move.By, Time: move.Time, DueTime: move.NewDueTime,
			}}
		}
		if action.Type == v1alpha1.ActionReopened || action.Type == v1alpha1.ActionCompleted {
			break
		}
	}
	return nil
}

func canEndSnooze(action v1alpha1.ActionRecord) bool {
	return action.Type == v1alpha1.ActionRescheduled || action.Type == v1alpha1.ActionAssigned
}

// findChangedAcknowledgement returns the recorded acknowledgement that has the same time, user and note as an action, but
// another Until. It returns nil if there is none. Such an action only shortens or extends the recorded acknowledgement,
// and needs no record of its own.
func findChangedAcknowledgement(h *v1alpha1.History, action *v1alpha1.ActionRecord) *v1alpha1.ActionRecord {
	if action.Type != v1alpha1.ActionAcknowledged {
		return nil
	}
	if action.Time == nil {
		return nil // Without a time, two acknowledgements of one user cannot be distinguished.
	}
	note := apiutil.Shorten(action.Note, v1alpha1.MaxRecordedNoteLength) // Recorded notes are shortened in the same way.
	for i := range h.Actions {
		recorded := &h.Actions[i]
		if recorded.Type != action.Type || !recorded.Time.Equal(action.Time) {
			continue
		}
		if recorded.By == action.By && recorded.Note == note && !recorded.Until.Equal(action.Until) {
			return recorded
		}
	}
	return nil
}

// describes reports whether a declared action accounts for a change of the spec, which then needs no record of its own.
func describes(declared, change *v1alpha1.ActionRecord) bool {
	if declared.Type == v1alpha1.ActionReopened && change.Type == v1alpha1.ActionSnoozed {
		return true // One action can reopen an item and snooze it.
	}
	return declared.Type == change.Type
}

// listDeclarations returns the actions that spec.acknowledgement, spec.completion and spec.lastAction describe, including
// those that the history already has.
func listDeclarations(item *v1alpha1.WorkItem, knownDue *metav1.Time) []declaration {
	spec := &item.Spec
	due := deadline.CurrentDueTime(item)
	var declarations []declaration
	if ack := spec.Acknowledgement; ack != nil {
		// An acknowledgement with another item's UID was copied from that item, and has no effect here.
		isCopied := ack.UID != "" && !intent.HasUID(item, ack.UID)
		record := v1alpha1.ActionRecord{
			Type: v1alpha1.ActionAcknowledged, By: ack.By, LinkUser: ack.LinkUser, Note: ack.Note, Time: ack.Time,
			DueTime: cmp.Or(ack.DueTime, due), Until: ack.Until,
		}
		declarations = append(declarations, declaration{id: v1alpha1.DigestOf(ack), isApplied: !isCopied, action: record})
	}
	if completion := deadline.LastCompletion(item); completion != nil {
		// A completion of an earlier due time counts in any state: the user did complete the item for that date.
		isApplied := spec.State == v1alpha1.StateCompleted || deadline.Of(item).Previous != nil
		if deadline.HasRestoredCompletion(item) {
			isApplied = false // The history already has it.
		}
		record := v1alpha1.ActionRecord{
			Type: v1alpha1.ActionCompleted, By: completion.By, LinkUser: completion.LinkUser, Note: completion.Note,
			Time: completion.Time, DueTime: cmp.Or(completion.DueTime, due),
		}
		declarations = append(declarations, declaration{id: deadline.CompletionDigest(item), isApplied: isApplied, action: record})
	}
	if spec.LastAction != nil {
		declarations = append(declarations, declareLastAction(item, knownDue))
	}
	return declarations
}

// declareLastAction returns the declaration for spec.lastAction. That field has no effect itself, and only describes an
// edit of other fields. The action therefore counts as applied only if the spec shows the edit: Cancelled, for example,
// requires that spec.state is Cancelled. knownDue is the last due time in the history.
func declareLastAction(item *v1alpha1.WorkItem, knownDue *metav1.Time) declaration {
	spec := &item.Spec
	last := spec.LastAction
	current := deadline.Of(item)
	due := current.Due
	record := v1alpha1.ActionRecord{
		Type: last.Type, By: last.By, LinkUser: last.LinkUser, Note: last.Note, Time: last.Time,
		DueTime: cmp.Or(last.DueTime, due), Until: last.Until, Assignee: last.Assignee,
	}
	isApplied := false
	switch last.Type {
	case v1alpha1.ActionCancelled:
		isApplied = spec.State == v1alpha1.StateCancelled
	case v1alpha1.ActionSnoozed:
		isApplied = last.Until != nil && last.Until.Equal(current.SnoozeEnd)
	case v1alpha1.ActionReopened:
		// Reopening can also snooze the item. Without a snooze both times are nil, which counts as equal.
		isApplied = current.IsActive() && last.Until.Equal(current.SnoozeEnd)
	case v1alpha1.ActionAssigned:
		isApplied = last.Assignee == spec.Assignee
	case v1alpha1.ActionRescheduled:
		// The item must have the due time that lastAction names, and must have just moved to it. Otherwise, an edit of only
		// the note in lastAction would be recorded as a move from a date to the same date.
		isApplied = last.DueTime.Equal(due) && !due.Equal(knownDue)
		// The record has the old due time in DueTime and the new one in NewDueTime. lastAction has only the new one.
		record.DueTime = knownDue
		record.NewDueTime = due
	case v1alpha1.ActionAcknowledged, v1alpha1.ActionCompleted, v1alpha1.ActionEdited: // spec.lastAction cannot have these types.
	}
	return declaration{id: v1alpha1.DigestOf(last), isApplied: isApplied, action: record}
}

// listChanges returns a record, without a user, for each difference between the spec and what the history describes.
func listChanges(item *v1alpha1.WorkItem, known *knownState, now time.Time) []v1alpha1.ActionRecord {
	spec := &item.Spec
	due := deadline.CurrentDueTime(item)
	var changes []v1alpha1.ActionRecord
	if !due.Equal(known.due) {
		changes = append(changes, v1alpha1.ActionRecord{Type: v1alpha1.ActionRescheduled, DueTime: known.due, NewDueTime: due})
	}
	if known.assignee != nil && spec.Assignee != *known.assignee {
		changes = append(changes, v1alpha1.ActionRecord{Type: v1alpha1.ActionAssigned, DueTime: due, Assignee: spec.Assignee})
	}
	if actionType := findStateChange(item, known, now); actionType != "" {
		changes = append(changes, v1alpha1.ActionRecord{Type: actionType, DueTime: deadline.FindFinishedDueTime(item, now)})
	}
	if until := deadline.RequestedSnoozeEnd(item); until != nil && !until.Equal(known.snoozedUntil) {
		changes = append(changes, v1alpha1.ActionRecord{Type: v1alpha1.ActionSnoozed, DueTime: due, Until: until})
	}
	return changes
}

// findStateChange returns Completed, Cancelled or Reopened, or "" if the item's state is unchanged. Removing a snooze before it
// ends counts as Reopened.
func findStateChange(item *v1alpha1.WorkItem, known *knownState, now time.Time) v1alpha1.ActionType {
	state := deadline.Wanted(item) // Unlike spec.state, this is Active if the completion was for an earlier due time.
	wasCompleted := known.phase == v1alpha1.PhaseCompleted
	wasCancelled := known.phase == v1alpha1.PhaseCancelled
	if state == v1alpha1.StateCompleted && !wasCompleted {
		return v1alpha1.ActionCompleted
	}
	if state == v1alpha1.StateCancelled && !wasCancelled {
		return v1alpha1.ActionCancelled
	}
	if item.Spec.State != v1alpha1.StateActive {
		// The check uses spec.state, not Wanted. A later due time makes a completed item active while spec.state stays
		// Completed, and that is not a reopening.
		return ""
	}
	isSnoozeRemoved := deadline.RequestedSnoozeEnd(item) == nil && apiutil.TimeOf(known.snoozedUntil).After(now)
	if wasCompleted || wasCancelled || isSnoozeRemoved {
		return v1alpha1.ActionReopened
	}
	return ""
}
