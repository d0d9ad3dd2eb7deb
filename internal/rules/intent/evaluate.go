// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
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
	// Routing maps assignees to recipients.
	Routing apiutil.Routing
	// Quiet is the provider's spec.quiet.
	Quiet *v1alpha1.QuietHours
	// WasResolvedByDeletion is true if the item has just been restored, and its deletion has resolved an incident.
	WasResolvedByDeletion bool
	// HasUnknownRecipients is true if the provider may have recipients, but is missing.
	HasUnknownRecipients bool
}

// CapabilitiesOf returns the capabilities of a provider. One that opens incidents or edits messages gets follow-ups by
// default.
func CapabilitiesOf(p *v1alpha1.NotificationProvider) Capabilities {
	traits := apiutil.TraitsOf(p.Spec.Type)
	editsMessages := apiutil.EditsMessages(p)
	followsUpByDefault := traits.OpensIncidents || editsMessages
	capabilities := Capabilities{
		OpensIncidents:    traits.OpensIncidents,
		UpdatesInPlace:    traits.HasTickets || editsMessages,
		SendsResolved:     followsUpByDefault,
		SendsAcknowledged: followsUpByDefault,
		Routing:           apiutil.RoutingOf(p),
		Quiet:             p.Spec.Quiet,
	}
	if p.Spec.OnEnd != "" {
		capabilities.SendsResolved = p.Spec.OnEnd == v1alpha1.EndTell
	}
	if p.Spec.OnAcknowledge != "" {
		capabilities.SendsAcknowledged = p.Spec.OnAcknowledge == v1alpha1.AcknowledgeNotify
	}
	return capabilities
}

// Facts is the input of Evaluate. Start from NewFacts.
type Facts struct {
	Item *v1alpha1.WorkItem
	Now  time.Time
	// Occurrence and IsAcknowledged come from the item's status, or from a status that is about to be committed.
	Occurrence     int32
	IsAcknowledged bool

	// The remaining fields describe the delivery. Only the dispatcher sets them.

	Provider Capabilities
	// IsReplayed is true if a user has requested the delivery manually.
	IsReplayed bool
	// MustBeCurrent is true if the receiver has no use for the notification of an occurrence that has ended.
	MustBeCurrent bool
}

// NewFacts returns the facts of an item's committed status.
func NewFacts(item *v1alpha1.WorkItem, now time.Time) Facts {
	return Facts{Item: item, Now: now, Occurrence: item.Status.Occurrence, IsAcknowledged: IsAcknowledged(item)}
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
	v1alpha1.TransitionOverdue:      {checkActive, checkOccurrence, checkResumed, checkOvertaken},
	v1alpha1.TransitionEscalated:    {checkActive, checkOccurrence, checkUnacknowledged, checkOvertaken},
	v1alpha1.TransitionRepeated:     {checkActive, checkOccurrence, checkUnacknowledged, checkRepeat, checkOvertaken},
	v1alpha1.TransitionAcknowledged: {checkActive, checkAcknowledged, checkOvertaken},
	v1alpha1.TransitionCleared:      {}, // The incident stays open until this is sent.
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
	// A snooze that ends before the due time only delays a reminder.
	until := f.Item.Spec.SnoozedUntil
	isSnoozed := until != nil && f.Now.Before(until.Time)
	if in.Transition == v1alpha1.TransitionReminder && isSnoozed {
		return Result{Action: Wait, Until: until.Time}
	}
	return Result{Action: Send}
}

// IsSuppressed reports whether Evaluate suppresses a notification for the item's committed status.
func IsSuppressed(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return Evaluate(NewFacts(item, time.Time{}), in).Action == Suppress
}

func checkActive(f Facts, _ *v1alpha1.Intent) string {
	switch f.Item.Wanted() {
	case v1alpha1.StateCompleted:
		return v1alpha1.ReasonWorkItemCompleted
	case v1alpha1.StateCancelled:
		return v1alpha1.ReasonWorkItemCancelled
	case v1alpha1.StateActive:
	}
	return ""
}

func checkOvertaken(f Facts, in *v1alpha1.Intent) string {
	if f.Occurrence-in.Occurrence >= MaxOccurrencesBehind {
		return v1alpha1.ReasonOvertaken
	}
	return ""
}

func checkReminder(f Facts, in *v1alpha1.Intent) string {
	st := &f.Item.Status
	isCleared := IsCleared(st.Notifications, in)
	// A user can replay any reminder, unless nothing would resolve it afterwards.
	wouldStayUnresolved := f.Provider.SendsResolved && (isCleared || !Applies(f.Item, in))
	if f.IsReplayed && !wouldStayUnresolved {
		return ""
	}
	if isCleared {
		return v1alpha1.ReasonLapsed
	}
	if !isReminderOfDueTime(f.Item, in) {
		return v1alpha1.ReasonLapsed
	}
	isUpcoming := in.Occurrence > st.Occurrence
	if f.IsAcknowledged && isUpcoming {
		return v1alpha1.ReasonLapsed
	}
	if !IsTargeted(f.Item, in) {
		return v1alpha1.ReasonNoLongerNotified
	}
	if IsReplaced(st.Notifications, in) {
		return v1alpha1.ReasonOutdated
	}
	return ""
}

// checkOccurrence applies to all notifications about an overdue item.
func checkOccurrence(f Facts, in *v1alpha1.Intent) string {
	st := &f.Item.Status
	isLatest := in.Occurrence == st.Occurrence
	isOngoing := IsOngoing(st, in.Occurrence)
	// A recorded reason becomes permanent when its occurrence ends, because the next one notifies everyone again.
	wasWithdrawn := !isOngoing && (IsTerminalReason(in.Reason) || in.Reason == v1alpha1.ReasonSnoozed)
	wasRemoved := !isLatest && in.Reason == v1alpha1.ReasonNoLongerNotified
	if (wasWithdrawn || wasRemoved) && !f.IsReplayed {
		return in.Reason
	}
	if IsSnoozed(f.Item) {
		return v1alpha1.ReasonSnoozed
	}
	if !isOngoing && (f.Provider.SendsResolved || f.MustBeCurrent) {
		// It could arrive after its Cleared and leave an incident open, or call recipients to an item that is not overdue.
		return v1alpha1.ReasonNotOverdue
	}
	if f.Provider.SendsResolved && IsCleared(st.Notifications, in) {
		return v1alpha1.ReasonOutdated // A newer incident has replaced this one, and nothing would resolve it again.
	}
	followsSpecEdits := isLatest && st.NotifyOccurrence == in.Occurrence
	if followsSpecEdits && !IsTargeted(f.Item, in) {
		return v1alpha1.ReasonNoLongerNotified
	}
	return ""
}

// checkResumed treats the first notification of a resumed occurrence as a repeat, which an acknowledgement stops.
func checkResumed(f Facts, in *v1alpha1.Intent) string {
	if f.IsAcknowledged && IsSameOverduePeriod(f.Item, in.Occurrence-1, f.Item.Status.Occurrence) {
		return v1alpha1.ReasonLapsed
	}
	return ""
}

func checkUnacknowledged(f Facts, in *v1alpha1.Intent) string {
	ack := f.Item.Spec.Acknowledgement
	if isHandover(in) && ack != nil && !IsByAssignee(f.Item, ack) {
		return "" // Another user's acknowledgement does not stop the notification of the new assignee.
	}
	if f.IsAcknowledged && in.Occurrence == f.Item.Status.Occurrence {
		return v1alpha1.ReasonLapsed
	}
	return ""
}

// isHandover reports whether a repeat has to reach a new assignee. Once the status records a reason to suppress it, it
// is an ordinary repeat. 3b38408 treats it as one from the start, so both versions agree on what that one has written.
func isHandover(in *v1alpha1.Intent) bool {
	return in.Cause == v1alpha1.RepeatReassigned && in.Reason == ""
}

func checkAcknowledged(f Facts, _ *v1alpha1.Intent) string {
	if !f.IsAcknowledged {
		return v1alpha1.ReasonLapsed
	}
	return ""
}

func checkRepeat(f Facts, in *v1alpha1.Intent) string {
	st := &f.Item.Status
	if !IsOngoing(st, in.Occurrence) {
		return v1alpha1.ReasonLapsed
	}
	if IsReplaced(st.Notifications, in) {
		return v1alpha1.ReasonOutdated
	}
	if f.Provider.SendsResolved && st.Notification(in.OutboxName) == nil {
		return v1alpha1.ReasonOutdated // It was pruned, so a replay could open an incident that is never resolved.
	}
	return ""
}

// IsReplaced reports whether a later notification to the same provider replaces a reminder or a repeat. At most one
// of them therefore waits for a provider that is down.
func IsReplaced(all []v1alpha1.Intent, in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionReminder && in.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	return hasLater(all, in, func(later *v1alpha1.Intent) bool {
		if isHandover(in) && later.Cause != in.Cause {
			return false // An acknowledgement could still stop the later one, and the new assignee would get neither.
		}
		return !IsFollowUp(later.Transition) && later.Phase != v1alpha1.NotificationSuperseded
	})
}

// hasLater reports whether a later notification to the same provider matches.
func hasLater(all []v1alpha1.Intent, in *v1alpha1.Intent, matches func(*v1alpha1.Intent) bool) bool {
	own := slices.IndexFunc(all, func(other v1alpha1.Intent) bool { return other.OutboxName == in.OutboxName })
	if own < 0 {
		return false
	}
	return slices.ContainsFunc(all[own+1:], func(later v1alpha1.Intent) bool {
		return later.ProviderName == in.ProviderName && matches(&later)
	})
}
