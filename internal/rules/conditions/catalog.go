// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// The Ready condition of a WorkItem. Arguments are lists of names.
var (
	UpToDate           = Message{"the status is up to date with the spec", "the status answers to the spec"}
	OutboxNameConflict = Message{
		"the outbox name is in use by another object, which must be deleted: $1",
		"another object has the name of the outbox, delete it: $1",
	}
	OutboxCreateDenied = Message{"the API server denied the creation of the outbox $1", "the API server refuses to create the outbox $1"}
	AwaitingProviders  = Message{"waiting for the NotificationProvider to be created: $1"}
)

// The ProviderMissing condition of a WorkItem. The argument is a list of providers.
var (
	MissingProviderIsDue = Message{
		"NotificationProvider not found: $1; create it to send the pending notifications, or fix the provider name in the WorkItem",
		"nobody was notified through $1: this namespace has no such NotificationProvider; create it, or correct its name in the item",
	}
	MissingProvider = Message{
		"NotificationProvider $1 not found; create it before the item is due, or fix the provider name in the WorkItem",
		"this namespace has no NotificationProvider $1; create it before the item is due, or correct its name in the item",
	}
)

// The IncidentUnresolved condition of a WorkItem: the incident, one cause with its remedy, and the alternative.
var (
	IncidentOpen          = Message{"the incident with the dedup_key $1 may still be open: "}
	ResolveFailed         = Message{"its resolve through $1 failed; fix the cause and run `$2`"}
	ResolveAwaitsProvider = Message{"the NotificationProvider $1 is missing, not shared or of another type; restore it"}
	ResolveDelayed        = Message{"its resolve through $1 is delayed; fix the cause that `$2` shows"}
	AbandonResolve        = Message{", or resolve the incident manually and run `$1`"}
	MoreIncidentsOpen     = Message{"; other unresolved incidents: $1"}
)

// DeletionResolveMissing is the message of the WorkItem condition with that name. The argument is the API server's error.
var DeletionResolveMissing = Message{
	"deleting the item would leave an incident open, so complete or cancel it first; failed to create the outbox that resolves it: $1",
}

// The Misleading condition of a WorkItem. Arguments are times, except a period such as 3m for ReminderInMinutes and commands
// in backquotes.
var (
	ReminderInMinutes  = Message{"the reminder $1 is in minutes, not months; write $1o for months, or 0h$1 to confirm minutes"}
	NotRenewed         = Message{"the item has spec.renewal, but was completed without a next due time; run `$1`, or remove spec.renewal"}
	CompletionOutdated = Message{
		"the item was completed for $1, but stays active because it was rescheduled to $2; to complete that due time, upgrade the kubectl plugin and run `$3`",
	}
	DueTimeCompleted = Message{
		"spec.dueTime $1 is not after the last completed due time, so the item stays due at $2; update its manifest or spreadsheet",
	}
)

// The DueTimeDropped condition of a WorkItem: the dropped time, and the remedies.
var (
	DueTimeDropped = Message{"a change of spec.dueTime has dropped the due time $1 that a user set, so that time sends no notification"}
	RenewAgain     = Message{"; to set the next due time again, run `$1`"}
	RestoreDueTime = Message{"; to restore it, run `$1`"}
	ReopenFirst    = Message{"; to restore it, first run `$1`"}
	ConfirmDueTime = Message{"; to confirm the current due time instead, reschedule the item to that time"}
)

// The Overdue and Acknowledged conditions of a WorkItem. Arguments are times, except the user of AcknowledgedBy.
var (
	DueAt             = Message{"due at $1"}
	SnoozedUntil      = Message{"due at $1, snoozed until $2"}
	NoDueTime         = Message{"the item has no dueTime"}
	Completed         = Message{"the item is completed"}
	Cancelled         = Message{"the item is cancelled"}
	Acknowledged      = Message{"acknowledged", "somebody has it"}
	AcknowledgedBy    = Message{"acknowledged by $1", "$1 has it"}
	AcknowledgedUntil = Message{" until $1"}
)

// The Notified condition of a WorkItem.
var (
	FinishedBeforeDue = Message{
		"the item was completed or cancelled before an overdue notification or escalation was due",
		"the item was completed or cancelled before any notification was due",
		"the item ended before anybody had to be notified",
	}
	RemindersDoNotCount = Message{
		"waiting for the overdue notification or an escalation; reminders do not count, so see status.notifications for them",
	}
	NoTargets   = Message{"spec.notify and spec.escalations list no providers", "spec.notify and spec.escalations name nobody"}
	NothingDue  = Message{"no notification is due yet", "nobody had to be notified yet"}
	SomePending = Message{"at least one notification is pending", "at least one notification is not finished"}
	AllSent     = Message{"all notifications were sent", "every notification is Sent"}
	SomeNotSent = Message{"at least one notification ended without being sent; see status.notifications"}
)

// The Delivered condition of a blocked NotificationOutbox. The first argument is the provider, except in QuietUntil
// and ClaimDenied.
var (
	NotRequested = Message{
		"no WorkItem requested this outbox, so it will not be sent; only the operator should create outboxes, so delete this one",
		"no WorkItem has an intent for this outbox, so it is never sent; outboxes are made by the operator, not by hand: delete it",
	}
	AwaitingProvider  = Message{"waiting for the NotificationProvider $1 to be created"}
	ProviderSuspended = Message{"the NotificationProvider $1 is suspended"}
	ProviderNotReady  = Message{"the NotificationProvider $1 is not Ready: $2"}
	FormatMismatch    = Message{"the body was rendered for a provider of type $2, and $1 is now of type $3"}
	QuietForever      = Message{"the quiet hours of the NotificationProvider $1 never end"}
	QuietUntil        = Message{"delayed by quiet hours until $1", "quiet hours delay it until $1"}
	ClaimDenied       = Message{"the API server denied the Lease for the claim: $1", "the API server refuses the claim: $1"}
)

// AwaitingOtherOutbox is the Delivered condition of a NotificationOutbox that waits for the named one.
var AwaitingOtherOutbox = Message{"waiting for the NotificationOutbox $1, which is sent to the same provider first"}

// AwaitingTicketDecision is the Delivered condition of a NotificationOutbox that could create a second ticket.
var AwaitingTicketDecision = Message{"waiting for a decision on the held NotificationOutbox $1, which may have created the ticket"}

// PauseNextSteps begins the general advice at the end of the message of a provider's pause.
var PauseNextSteps = Message{". Pending notifications are sent when ", ". Waiting notifications are sent when "}

// askForExemption follows the denial of a resource by an admission policy. Release 4 writes no hint.
var askForExemption = Message{"; ask a cluster administrator to exempt $1 from the admission policy", ""}

// didYouMean lists shared providers that have the name of a missing one. Release 4 writes no hint.
var didYouMean = Message{"; did you mean $1?", ""}

// Hints about a missing provider in another namespace. Release 1 has no shared providers and writes no hint.
var (
	mustBeShared = Message{
		"; a provider in another namespace must also be shared with this namespace",
		"; a provider of another namespace must also be shared with this one",
		"",
	}
	cannotReadNamespaces = Message{
		"; the operator lacks permission to read namespace labels, so it cannot use providers in other namespaces",
		"; this operator may not read the labels of namespaces, so it uses no provider of another one",
		"",
	}
)

// SharingHint returns the suffix for a message about missing providers. The suffix is empty if all the providers are in
// the item's namespace. A provider in another namespace gets the same hint whether it does not exist or is not shared, so
// that the message reveals nothing about the other namespace.
func SharingHint(namespace string, lacksNamespaceAccess bool, providers ...string) Message {
	isCrossNamespace := func(name string) bool { return apiutil.IsCrossNamespace(namespace, name) }
	if !slices.ContainsFunc(providers, isCrossNamespace) {
		return Message{""} // This is one empty wording. Appending a Message without any wording would erase the text.
	}
	if lacksNamespaceAccess {
		return cannotReadNamespaces
	}
	return mustBeShared
}
