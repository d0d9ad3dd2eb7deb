// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// MaxOccurrencesBehind is the number of later occurrences after which an unsent notification is suppressed. It bounds
// status.notifications while a provider is down.
const MaxOccurrencesBehind = 8

// Capabilities describes how a provider handles the notifications of an item. The zero value also stands for a
// provider that the caller cannot read.
type Capabilities struct {
	// OpensIncidents is true if each notification opens an incident, which alerts until it is acknowledged.
	OpensIncidents bool
	// UpdatesInPlace is true if a notification can change the ticket or message of an earlier one, by its receipt.
	UpdatesInPlace bool
	// SendsResolved is true if the provider gets a Cleared notification when its notifications no longer apply.
	SendsResolved bool
	// SendsAcknowledged is true if the provider gets an Acknowledged notification when a user acknowledges the item.
	SendsAcknowledged bool
	// Routing maps assignees and namespaces to recipients.
	Routing apiutil.Routing
	// Quiet is the provider's spec.quiet.
	Quiet *v1alpha1.QuietHours
	// HasTickets is true if a notification creates or updates a ticket.
	HasTickets bool
	// CommentsOnTickets is true if each update adds a comment, and the ticket stays open until its deadline ends.
	CommentsOnTickets bool
	// WasResolvedByDeletion is true if the item was deleted and has just been restored, and the deletion may have
	// resolved an incident or closed a ticket at this provider that the item still needs.
	WasResolvedByDeletion bool
	// HasUnknownSettings is true if the provider is missing and is not known to open incidents. It may map assignees to
	// recipients, or keep tickets.
	HasUnknownSettings bool
}

// CapabilitiesOf returns the capabilities of a provider. A provider that opens incidents, edits messages or comments
// on tickets gets follow-ups by default. spec.onEnd and spec.onAcknowledge override the default.
func CapabilitiesOf(provider *v1alpha1.NotificationProvider) Capabilities {
	traits := apiutil.TraitsOf(provider.Spec.Type)
	editsMessages := apiutil.EditsMessages(provider)
	commentsOnTickets := apiutil.CommentsOnTickets(provider)
	followsUpByDefault := traits.OpensIncidents || editsMessages || commentsOnTickets
	capabilities := Capabilities{
		OpensIncidents:    traits.OpensIncidents,
		UpdatesInPlace:    traits.HasTickets || editsMessages,
		SendsResolved:     followsUpByDefault,
		SendsAcknowledged: followsUpByDefault,
		HasTickets:        traits.HasTickets,
		CommentsOnTickets: commentsOnTickets,
		Routing:           apiutil.RoutingOf(provider),
		Quiet:             provider.Spec.Quiet,
	}
	if provider.Spec.OnEnd != "" {
		capabilities.SendsResolved = provider.Spec.OnEnd.Notifies()
	}
	if provider.Spec.OnAcknowledge != "" {
		capabilities.SendsAcknowledged = provider.Spec.OnAcknowledge == v1alpha1.AcknowledgeNotify
	}
	return capabilities
}

// Facts is the input of Evaluate. Start from NewFacts.
type Facts struct {
	Item *v1alpha1.WorkItem
	Now  time.Time
	// Deadline, Occurrence and IsAcknowledged come from the item's status, or from a status that is about to be committed.
	Deadline       int32
	Occurrence     int32
	IsAcknowledged bool

	// The remaining fields describe the delivery. Only the dispatcher sets them.

	Provider Capabilities
	// IsReplayedEvent is true if a user has replayed a notification to a webhook, which gets it even if it is out of date.
	IsReplayedEvent bool
	// MustBeCurrent is true if the notification is sent only while its occurrence lasts. It is false for a webhook, which
	// may get it later, unless quiet hours have delayed it or it has failed for a day.
	MustBeCurrent bool
}

// NewFacts returns the facts of an item's committed status.
func NewFacts(item *v1alpha1.WorkItem, now time.Time) Facts {
	st := &item.Status
	f := Facts{Item: item, Now: now, Deadline: st.Deadline, Occurrence: st.Occurrence, IsAcknowledged: IsAcknowledged(item)}
	if deadline.Classify(item, now).Kind == deadline.Renewal {
		f.Deadline++ // Like a completion, a renewal stops notifications before the controller has seen it.
	}
	return f
}

// Action is what to do with a notification that has not been delivered.
type Action int

const (
	// Send means that the notification is due.
	Send Action = iota + 1
	// Wait means that the notification is due at Result.Until.
	Wait
	// Suppress means that the notification must not be sent, for Result.Reason.
	Suppress
)

// Result is the result of Evaluate.
type Result struct {
	Action Action
	Until  time.Time
	Reason string
}

// check returns a reason to suppress a notification, or "".
type check func(Facts, *v1alpha1.Intent) string

// checks lists what suppresses the notifications of each transition. The first reason is reported.
var checks = map[v1alpha1.Transition][]check{
	v1alpha1.TransitionReminder:     {checkActive, checkReminder, checkOvertaken},
	v1alpha1.TransitionOverdue:      {checkActive, checkDeadline, checkOccurrence, checkResumed, checkOvertaken},
	v1alpha1.TransitionEscalated:    {checkActive, checkDeadline, checkOccurrence, checkUnacknowledged, checkOvertaken},
	v1alpha1.TransitionRepeated:     {checkActive, checkDeadline, checkOccurrence, checkUnacknowledged, checkRepeat, checkOvertaken},
	v1alpha1.TransitionAcknowledged: {checkActive, checkAcknowledged, checkOvertaken},
	v1alpha1.TransitionCleared:      {}, // No checks: suppressing a Cleared would leave its incident open.
}

// Evaluate decides whether a notification that has not been delivered is sent, delayed or suppressed. Suppression
// never depends on Facts.Now, so replicas agree on it even if their clocks differ.
func Evaluate(f Facts, in *v1alpha1.Intent) Result {
	if f.Item.DeletionTimestamp != nil {
		return Result{Action: Suppress, Reason: v1alpha1.ReasonWorkItemGone}
	}
	for _, check := range checks[in.Transition] {
		if reason := check(f, in); reason != "" {
			return Result{Action: Suppress, Reason: reason}
		}
	}
	// A reminder waits until the item's snooze ends. This only concerns a snooze that ends by the due time: with a longer
	// snooze, checkReminder has already suppressed the reminder.
	current := deadline.Of(f.Item)
	if in.Transition == v1alpha1.TransitionReminder && current.IsSnoozedAt(f.Now) {
		return Result{Action: Wait, Until: current.SnoozeEnd.Time}
	}
	return Result{Action: Send}
}

// IsSuppressed reports whether Evaluate suppresses a notification for the item's committed status. Suppression does not
// depend on the time, so the zero time is passed.
func IsSuppressed(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return Evaluate(NewFacts(item, time.Time{}), in).Action == Suppress
}

// IsStillTrue reports whether a reminder, an overdue notification, an escalation or a repeat could still be sent to a user,
// whatever the settings of its provider are.
func IsStillTrue(item *v1alpha1.WorkItem, trigger *v1alpha1.Intent) bool {
	f := NewFacts(item, time.Time{})
	f.Provider.SendsResolved = true // Such a provider has the strictest checks.
	return Applies(item, trigger) && Evaluate(f, trigger).Action != Suppress
}

// checkActive suppresses the notifications of an item that is completed or cancelled. It uses Wanted instead of
// spec.state, because an item that was completed for an earlier due time is active again.
func checkActive(f Facts, _ *v1alpha1.Intent) string {
	switch deadline.Wanted(f.Item) {
	case v1alpha1.StateCompleted:
		return v1alpha1.ReasonWorkItemCompleted
	case v1alpha1.StateCancelled:
		return v1alpha1.ReasonWorkItemCancelled
	case v1alpha1.StateActive:
	}
	return ""
}

// checkDeadline suppresses a notification whose deadline the next one has replaced.
func checkDeadline(f Facts, in *v1alpha1.Intent) string {
	if f.IsReplayedEvent || !HasDeadlineEnded(f.Item, f.Deadline, in) {
		return ""
	}
	if deadline.Of(f.Item).Origin == deadline.Renewed || deadline.Classify(f.Item, f.Now).Kind == deadline.Renewal {
		return v1alpha1.ReasonWorkItemCompleted // Undoing the completion revives the notification.
	}
	return v1alpha1.ReasonNotOverdue
}

// checkOvertaken suppresses a notification that is MaxOccurrencesBehind or more occurrences old.
func checkOvertaken(f Facts, in *v1alpha1.Intent) string {
	if f.Occurrence-in.Occurrence >= MaxOccurrencesBehind {
		return v1alpha1.ReasonOvertaken
	}
	return ""
}

// checkReminder suppresses a reminder that is out of date, or that the user no longer wants.
func checkReminder(f Facts, reminder *v1alpha1.Intent) string {
	st := &f.Item.Status
	if f.IsReplayedEvent && !f.Provider.SendsResolved {
		return "" // A user has asked for the reminder, and it leaves nothing to resolve.
	}
	isCleared := IsCleared(st.Notifications, reminder)
	if isCleared {
		return v1alpha1.ReasonLapsed // The reminder would arrive after the Cleared that ends it.
	}
	if f.IsReplayedEvent {
		return checkResolvable(f, reminder)
	}
	if !isReminderOfDueTime(f.Item, reminder) {
		return v1alpha1.ReasonLapsed // The due time was moved or removed, or the item is snoozed past it.
	}
	// An acknowledgement pauses reminders. A reminder has the number of the occurrence that it announces, so that number
	// is ahead of the status until the item becomes overdue.
	isBeforeOverdue := reminder.Occurrence > st.Occurrence
	if f.IsAcknowledged && isBeforeOverdue {
		return v1alpha1.ReasonLapsed
	}
	if !IsReminderInSpec(f.Item, reminder) {
		return v1alpha1.ReasonNoLongerNotified
	}
	if IsReplaced(st.Notifications, reminder) {
		return v1alpha1.ReasonOutdated
	}
	return ""
}

// checkResolvable suppresses a reminder that no Cleared would follow. Its due time can still be the current one: for example,
// an overdue item was completed and reopened, and the status has dropped the reminder together with its Cleared.
func checkResolvable(f Facts, reminder *v1alpha1.Intent) string {
	isListed := f.Item.Status.Notification(reminder.OutboxName) != nil
	if !isListed || !Applies(f.Item, reminder) {
		return v1alpha1.ReasonLapsed
	}
	return ""
}

// checkOccurrence returns a reason to suppress an overdue notification, an escalation or a repeat, or "". The end of the
// occurrence is not always such a reason: a webhook may still get the notification, as a record that the item was late.
func checkOccurrence(f Facts, in *v1alpha1.Intent) string {
	st := &f.Item.Status
	// A notification that was suppressed earlier can stay so although the cause is gone. For example, the item was completed
	// and then reopened, and the new occurrence has its own notifications. A replayed event skips this check.
	if hasPermanentReason(st, in) && !f.IsReplayedEvent {
		return in.Reason
	}
	if IsSnoozed(f.Item) {
		return v1alpha1.ReasonSnoozed // Unlike the end of an occurrence, a snooze also stops webhook events.
	}
	hasEnded := !IsOngoing(st, in.Occurrence)
	if hasEnded && f.MustBeCurrent {
		return v1alpha1.ReasonNotOverdue
	}
	if f.Provider.SendsResolved {
		// This provider gets a Cleared when the occurrence ends. A notification that arrived after the Cleared would open
		// an incident that nothing resolves.
		if hasEnded {
			return v1alpha1.ReasonNotOverdue
		}
		if IsCleared(st.Notifications, in) {
			return v1alpha1.ReasonOutdated // The item is still overdue, but a newer incident has replaced the cleared one.
		}
	}
	if hasEnded && !f.IsReplayedEvent && wasCompletedAfter(f.Item, in) {
		return v1alpha1.ReasonWorkItemCompleted
	}
	// Removing a provider from the spec suppresses only its notifications of the latest occurrence. In the format fcd4b56,
	// NotifyOccurrence does not match, and edits of the spec are ignored.
	followsSpecEdits := in.Occurrence == st.Occurrence && in.Occurrence == st.NotifyOccurrence
	if followsSpecEdits && !IsTargeted(f.Item, in) {
		return v1alpha1.ReasonNoLongerNotified
	}
	return ""
}

// wasCompletedAfter reports whether a user has completed an earlier due time since a notification was recorded. For example,
// an overdue item moves from January to February, and a user then completes January. The item stays active.
func wasCompletedAfter(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	previous := deadline.Of(item).Previous
	if previous == nil || previous.Time == nil {
		return false
	}
	return !previous.Time.Before(in.TransitionTime)
}

// hasPermanentReason reports whether a notification was suppressed earlier, and must stay suppressed even if the user
// undoes the cause. For example, a completion suppresses a notification and ends its occurrence. Reopening the item starts
// a new occurrence with its own notifications, so the old notification is not needed again.
func hasPermanentReason(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent) bool {
	switch {
	case IsTerminalReason(in.Reason), in.Reason == v1alpha1.ReasonSnoozed:
		return !IsOngoing(st, in.Occurrence)
	case in.Reason == v1alpha1.ReasonNoLongerNotified:
		return in.Occurrence != st.Occurrence // Adding the provider again affects only the latest occurrence.
	}
	return false
}

// checkResumed suppresses the overdue notification of an acknowledged item that its source or an undo has resumed
// (see IsSameOverduePeriod). Resuming starts a new occurrence, but the recipients already know that the item is overdue.
// For them the notification would be a repeat, and an acknowledgement stops repeats.
func checkResumed(f Facts, in *v1alpha1.Intent) string {
	// The period must reach from the occurrence before the notification's own up to the latest one.
	previous := in.Occurrence - 1
	if f.IsAcknowledged && IsSameOverduePeriod(f.Item, previous, f.Item.Status.Occurrence) {
		return v1alpha1.ReasonLapsed
	}
	return ""
}

// checkUnacknowledged suppresses an escalation or a repeat while its occurrence is acknowledged. A handover, which is the
// repeat that notifies a new assignee, is stopped only by the assignee's own acknowledgement.
func checkUnacknowledged(f Facts, in *v1alpha1.Intent) string {
	ack := f.Item.Spec.Acknowledgement
	if isHandover(in) && ack != nil && !IsByAssignee(f.Item, ack) {
		return "" // For example, Ada has acknowledged the item, and Bob is the new assignee.
	}
	// A webhook may still get an escalation of an earlier occurrence. The acknowledgement does not stop that one.
	if f.IsAcknowledged && in.Occurrence == f.Item.Status.Occurrence {
		return v1alpha1.ReasonLapsed
	}
	return ""
}

// isHandover reports whether an intent is a handover: the repeat that notifies a new assignee.
//
// A handover that has a reason, because it was suppressed, counts as an ordinary repeat. The previous release agrees, and
// would supersede the outbox again if this version revived it. Remove that exception once the previous release leaves a
// revived handover pending.
func isHandover(in *v1alpha1.Intent) bool {
	return in.Cause == v1alpha1.RepeatReassigned && (in.Reason == "" || HasFailed(in))
}

// checkAcknowledged suppresses an Acknowledged notification once the acknowledgement has ended.
func checkAcknowledged(f Facts, _ *v1alpha1.Intent) string {
	if !f.IsAcknowledged {
		return v1alpha1.ReasonLapsed
	}
	return ""
}

// checkRepeat suppresses a repeat whose occurrence has ended, or that a later notification has replaced.
func checkRepeat(f Facts, in *v1alpha1.Intent) string {
	st := &f.Item.Status
	if !IsOngoing(st, in.Occurrence) {
		return v1alpha1.ReasonLapsed
	}
	if IsReplaced(st.Notifications, in) {
		return v1alpha1.ReasonOutdated
	}
	if f.Provider.SendsResolved && st.Notification(in.OutboxName) == nil {
		// The repeat has an outbox, but the item's status no longer lists it. Replaying the outbox could open an incident
		// that the item does not track and so never resolves.
		return v1alpha1.ReasonOutdated
	}
	return ""
}

// IsReplaced reports whether an intent is a reminder or a repeat, and a later notification to the same provider takes its
// place. This keeps reminders and repeats from piling up while a provider is down.
func IsReplaced(intents []v1alpha1.Intent, in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionReminder && in.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	return hasLater(intents, in, func(later *v1alpha1.Intent) bool {
		if isHandover(in) && later.Cause != in.Cause {
			// Only a later handover can replace a handover (the repeat that notifies a new assignee). An ordinary repeat,
			// for example, is stopped by any user's acknowledgement, so the new assignee might never be notified.
			return false
		}
		// A follow-up only updates earlier notifications, and a superseded notification is not sent, so neither is a substitute.
		return !IsFollowUp(later.Transition) && later.Phase != v1alpha1.NotificationSuperseded
	})
}

// hasLater reports whether an intent is followed by one for the same provider that satisfies the predicate.
func hasLater(intents []v1alpha1.Intent, in *v1alpha1.Intent, matches func(*v1alpha1.Intent) bool) bool {
	index := slices.IndexFunc(intents, func(other v1alpha1.Intent) bool { return other.OutboxName == in.OutboxName })
	if index < 0 {
		return false
	}
	return slices.ContainsFunc(intents[index+1:], func(later v1alpha1.Intent) bool {
		return later.ProviderName == in.ProviderName && matches(&later)
	})
}
