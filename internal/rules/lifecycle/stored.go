// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// The format fcd4b56 has no Acknowledged and Cleared notifications. If that commit rewrote a newer status, it has left incidents
// open, superseded a Cleared, and dropped the field that links a Cleared to its trigger. The next three functions repair this.

// wasLeftOpen reports whether fcd4b56 may have ended an occurrence without resolving its incident.
func wasLeftOpen(inc *incident) bool {
	if inc.provider.OpensIncidents && inc.hasOutbox {
		return true // It records no incident key, so only the provider and the outbox show that there is an incident.
	}
	return slices.ContainsFunc(inc.followUps, isDroppedClearing)
}

// isDroppedClearing reports whether an intent is a Cleared that fcd4b56 has superseded. The reason shows
// this: only that commit supersedes a Cleared because of the item's state, such as a completion.
func isDroppedClearing(in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionCleared {
		return false
	}
	return in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason)
}

// restoreClearings repairs the Cleared intents from which fcd4b56 has dropped the field Cleared. That
// field holds the reason for clearing and, in the resolve of an incident, the name of the trigger. The original name is
// lost, so a resolve gets the first trigger of its provider and occurrence that no other resolve names.
func restoreClearings(f Facts, d Decision, intents []v1alpha1.Intent) {
	isUnlinkedTrigger := func(in *v1alpha1.Intent) bool {
		if intent.IsFollowUp(in.Transition) {
			return false
		}
		return !slices.ContainsFunc(intents, func(other v1alpha1.Intent) bool {
			return other.Cleared != nil && other.Cleared.OutboxName == in.OutboxName
		})
	}
	for i := range intents {
		cleared := &intents[i]
		if cleared.Transition != v1alpha1.TransitionCleared || cleared.Cleared != nil {
			continue
		}
		cleared.Cleared = &v1alpha1.Clearing{Reason: clearReason(f.Item, d)}
		provider := f.Providers[cleared.ProviderName]
		if !provider.OpensIncidents || !provider.SendsResolved {
			continue // Only the resolve of an incident names its trigger.
		}
		first := slices.IndexFunc(intents, func(in v1alpha1.Intent) bool {
			return intent.RefersTo(cleared, &in) && isUnlinkedTrigger(&in)
		})
		if first >= 0 {
			cleared.Cleared.OutboxName = intents[first].OutboxName
		}
	}
}

// matchesHash reports whether the status refers to the acknowledgement with this hash. The format 0e26efe has no
// hash, so a status without one matches every acknowledgement.
func matchesHash(st *v1alpha1.WorkItemStatus, hash string) bool {
	return st.AcknowledgementDigest == "" || st.AcknowledgementDigest == hash
}

// isStoredWithoutEnd reports whether an acknowledgement without an end already applies to an overdue item. The formats up to bccaab6f
// let it last, and upgrading the operator must not send notifications.
func isStoredWithoutEnd(item *v1alpha1.WorkItem) bool {
	if item.Status.Phase != v1alpha1.PhaseOverdue || !intent.IsAcknowledged(item) {
		return false
	}
	if h := item.Status.History; h != nil {
		return slices.Contains(h.Observed.Recorded, v1alpha1.DigestOf(item.Spec.Acknowledgement))
	}
	return !isEdited(item)
}

// lacksUID reports whether a status has the format fcd4b56 or 0e26efe. Upgrading the operator must
// not send notifications, but three gaps in such a status look like reasons to notify:
//   - The status has no assignee, so an assigned item seems to have been reassigned.
//   - The status does not record that the expiry of an acknowledgement was handled, so the expiry seems new.
//   - Repeats were skipped while an incident was unacknowledged, so a repeat seems to be due.
func lacksUID(st *v1alpha1.WorkItemStatus) bool { return st.UID == "" }

// omitSkippedRepeats keeps an operator upgrade from sending the repeats that a status without a UID has skipped: those to
// a provider whose incident is still alerting. The result omits these providers from the targets.
func omitSkippedRepeats(
	d *Decision, item *v1alpha1.WorkItem, providers Providers, targets []v1alpha1.NotifyTarget,
) []v1alpha1.NotifyTarget {
	if !lacksUID(&item.Status) {
		return targets
	}
	view := newIncidents(Facts{Item: item, Providers: providers}, *d, item.Status.Notifications)
	return slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool {
		return view.findAlerting(d.Occurrence, t.ProviderName) != nil
	})
}

// lacksDue reports whether a status has one of the formats up to f88c4f5c, and needs a write to show its due time.
func lacksDue(item *v1alpha1.WorkItem) bool {
	return item.Status.Due == "" && deadline.CurrentDueTime(item) != nil
}

// lacksRecords reports whether a status has one of the formats up to bccaab6f, and needs a write to keep its past. The records must be
// built before an edit changes the spec from which they take the zone and the interval.
func lacksRecords(item *v1alpha1.WorkItem) bool {
	h := item.Status.History
	if h == nil || !deadline.LacksRecords(h) {
		return false
	}
	return slices.ContainsFunc(h.Actions, func(action v1alpha1.ActionRecord) bool {
		return action.Type == v1alpha1.ActionRescheduled || action.Type == v1alpha1.ActionCompleted || action.Type == v1alpha1.ActionCancelled
	})
}

// omitNewFields keeps the writes that only add new status fields from delaying transitions after an upgrade. It clears those
// fields in the desired status, which NextStatus then compares with the committed status. The cleared status is never written.
func omitNewFields(desired *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) {
	wasFinished := meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionFinished)
	isFinished := meta.IsStatusConditionTrue(desired.Conditions, v1alpha1.ConditionFinished)
	if isFinished && !wasFinished { // The formats up to 8bcdf6fc lack this condition.
		meta.RemoveStatusCondition(&desired.Conditions, v1alpha1.ConditionFinished)
	}
	if lacksDue(item) {
		desired.Due = ""
		desired.RescheduledTimeZone = ""
	}
	if item.Status.ObservedEscalations == nil { // The formats up to 3b38408 lack this field.
		desired.ObservedEscalations = nil
	}
	if item.Status.Deadline == 0 { // The formats up to 2d021a5c lack this field.
		desired.Deadline = 0
		for i := range desired.Notifications {
			desired.Notifications[i].Deadline = 0
		}
	}
	// Some items need status.uid at once. Without it, the controller
	// ignores a reassignment and the end of an acknowledgement. That matters for an overdue or acknowledged item. A
	// restored item adopts its status by writing its own UID.
	needsNewFields := desired.Phase == v1alpha1.PhaseOverdue || intent.IsAcknowledged(item) || intent.IsRestored(item)
	if lacksUID(&item.Status) && !needsNewFields {
		desired.UID = ""
		desired.Assignee = ""
		if item.Status.CompletedDueTime == nil { // The format fcd4b56 lacks this field.
			desired.CompletedDueTime = nil
		}
	}
}

// omitSkippedEdits takes the providers that an edit has added to an escalation step that has already fired, and returns those
// to notify now. It omits the providers that a status of the formats up to 3b38408 has seen and skipped, because
// upgrading the operator must not send notifications.
func omitSkippedEdits(d *Decision, item *v1alpha1.WorkItem, targets []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	if !d.followsSpecEdits() {
		return nil // An occurrence of the format fcd4b56 ignores all edits.
	}
	// A restored item's generation shows no edit, but its delays can.
	hasOtherDelays := !slices.Equal(listObservedDelays(item), listStepDelays(item))
	if isEdited(item) || hasOtherDelays {
		return targets // The edit is new, so the status has not seen it.
	}
	// Those formats skipped the providers that already had an escalation.
	return omitNotified(d, item, targets, func(in *v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionEscalated
	})
}

// isEdited reports whether the spec has changed since the status was committed. It is false for a restored item, whose
// generation starts again at 1 and cannot be compared with status.observedGeneration.
//
// Upgrading the operator must not send notifications. Callers therefore wait for an edit before they send a notification
// that the format 3b38408 wrongly skipped.
func isEdited(item *v1alpha1.WorkItem) bool {
	return item.Generation != item.Status.ObservedGeneration && !intent.IsRestored(item)
}

// adoptIntents numbers the intents in a status of the formats up to 2d021a5c. Those of the deadline that
// the status describes get its number, so that its threads and tickets continue. The others stay without one.
func adoptIntents(item *v1alpha1.WorkItem, d Decision, intents []v1alpha1.Intent) {
	if item.Status.Deadline != 0 {
		return
	}
	unnumbered := slices.Clone(intents)
	for i := range intents {
		trigger := &unnumbered[i]
		if referenced := intent.ReferencedBy(unnumbered, trigger); intent.IsFollowUp(trigger.Transition) && len(referenced) > 0 {
			trigger = referenced[len(referenced)-1]
		}
		if !mayBeOfEarlierDeadline(item, d.Edit.FormerDue, trigger) {
			intents[i].Deadline = committedDeadline(&item.Status)
		}
	}
}

// mayBeOfEarlierDeadline reports whether a trigger without a number may be about an earlier deadline than the committed
// one, whose due time is given. In doubt it is, because a new ticket does less harm than reopening a completed one.
func mayBeOfEarlierDeadline(item *v1alpha1.WorkItem, due *metav1.Time, trigger *v1alpha1.Intent) bool {
	st := &item.Status
	if trigger.Occurrence < st.Occurrence {
		return true
	}
	hasOccurrenceEnded := trigger.Occurrence == st.Occurrence && st.Phase != v1alpha1.PhaseOverdue
	if hasOccurrenceEnded && st.OccurrenceTime.Before(due) {
		return true // The item was renewed or moved after it had been overdue.
	}
	_, reminded, isReminder := intent.ParseReminder(trigger)
	if !isReminder || due == nil || reminded.Equal(due.Time) {
		return false
	}

	// The reminder names another due time, which was either moved or replaced by the next one.
	completion := deadline.LastCompletion(item)
	if completion != nil && completion.DueTime.Before(due) && !reminded.After(completion.DueTime.Time) {
		return true
	}
	if deadline.HasSource(item) {
		return reminded.Before(due.Time)
	}
	return due.Sub(reminded) > deadline.MaxPostponement
}

// marksNoStall reports whether no intent is marked as stalled, as in a status of a163f13e. Its NotDelivered condition stays as it
// is until the new leader has observed the stall itself, instead of disappearing for that minute.
func marksNoStall(st *v1alpha1.WorkItemStatus) bool {
	return !slices.ContainsFunc(st.Notifications, func(in v1alpha1.Intent) bool { return in.Problem == v1alpha1.IntentStalled })
}

// maxReopenedAge is how long ago a silenced due time may have passed for an upgrade to reopen its item. An older one has
// probably been dealt with.
const maxReopenedAge = 30 * 24 * time.Hour

// reopenSilenced adds the actions that silence another deadline in a status of the formats up to f88c4f5c, which have no
// movedActions.
func reopenSilenced(item *v1alpha1.WorkItem, now time.Time) *v1alpha1.WorkItem {
	due := deadline.CurrentDueTime(item)
	if due == nil || now.Sub(due.Time) > maxReopenedAge {
		return item
	}
	bind := func(actionType v1alpha1.ActionType, actionDue *metav1.Time) {
		action := deadline.FindAction(item, actionType)
		action.DueTime = actionDue
		action.State = v1alpha1.MovedActionHolding
		reopenTime := item.Status.ReopenTime
		if !actionDue.Equal(due) {
			action.State = v1alpha1.MovedActionLapsed
			reopenTime = apiutil.Timestamp(now) // Otherwise every escalation step could fire at once.
		}
		actions := append(slices.Clone(item.Status.MovedActions), *action)
		slices.SortFunc(actions, func(a, b v1alpha1.MovedAction) int { return cmp.Compare(a.Type, b.Type) })
		item = replaceMovedActions(item, actions, reopenTime)
	}
	if finishedDue, hasMoved := history.FindMoveAfterFinishing(item, now); hasMoved {
		if !isFinished(item.Status.Phase) {
			// The status has the move but not the action, so the action came later. The history cannot order one second's edits.
			finishedDue = due
		}
		bind(v1alpha1.ActionType(item.Spec.State), finishedDue)
	}
	if snoozedDue, hasMoved := history.FindMoveAfterSnoozing(item, now); hasMoved {
		bind(v1alpha1.ActionSnoozed, snoozedDue)
	}
	return item
}

// listSilenced returns the problems of an item that reopenSilenced leaves silent.
func listSilenced(item *v1alpha1.WorkItem, now time.Time) []Problem {
	d := deadline.Of(item)
	// A dropped date is the same change, and its remedy also restores that date.
	if finishedDue, hasMoved := history.FindMoveAfterFinishing(item, now); hasMoved && !d.HasDroppedDay() {
		state := strings.ToLower(string(d.StateAt(now)))
		message := conditions.MovedWhileFinished.With(cmp.Or(apiutil.FormatTimestamp(finishedDue), "none"), state)
		if d.IsCompleted() {
			message += conditions.ConfirmCompletion
		}
		return []Problem{{Reason: v1alpha1.ReasonMovedWhileFinished, Message: message}}
	}
	if _, hasMoved := history.FindMoveAfterSnoozing(item, now); hasMoved {
		return []Problem{{Reason: v1alpha1.ReasonMovedWhileSnoozed, Message: conditions.MovedWhileSnoozed}}
	}
	return nil
}

// recordedState returns the state of an item's current deadline in its records. It is Active if reopenSilenced leaves the item completed,
// although no user has completed its due time.
func recordedState(item *v1alpha1.WorkItem, now time.Time) v1alpha1.WorkItemState {
	state := deadline.Wanted(item)
	if state != v1alpha1.StateCompleted {
		return state
	}
	due := deadline.CurrentDueTime(item)
	if completion := deadline.LastCompletion(item); completion != nil && due.Before(completion.DueTime) {
		return state // For example, 11 May was completed, and was then corrected to 3 May and to 4 May.
	}
	completedDue, hasMoved := history.FindMoveAfterFinishing(item, now)
	if !hasMoved || due.Before(completedDue) {
		return state // An earlier date cannot be the next deadline, so the work is done.
	}
	return v1alpha1.StateActive
}

// problemTime returns the time for which the controller lists problems. MovedWhileSnoozed ends with time, and a replica whose
// clock is behind must not keep restoring it. Only an edit therefore raises it in the last minute of a snooze.
func problemTime(f Facts) time.Time {
	c := meta.FindStatusCondition(f.Item.Status.Conditions, v1alpha1.ConditionDegraded)
	isRaised := c != nil && c.Reason == v1alpha1.ReasonMovedWhileSnoozed
	if isRaised || isEdited(f.Item) {
		return f.Now
	}
	return f.Now.Add(time.Minute)
}
