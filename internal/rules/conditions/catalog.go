// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions

import (
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// The Ready condition of a WorkItem. Arguments are lists of names.
const (
	UpToDate           = "the status is up to date with the spec"
	OutboxNameConflict = Template("the outbox name is in use by another object, which must be deleted: $1")
	OutboxCreateDenied = Template("the API server denied the creation of the outbox $1")
	AwaitingProviders  = Template("waiting for the NotificationProvider to be created: $1")
)

// The ProviderMissing condition of a WorkItem. The argument is a list of providers.
const (
	MissingProviderIsDue = Template("NotificationProvider not found: $1; create it to send the pending notifications, or fix the provider name in the WorkItem")
	MissingProvider      = Template("NotificationProvider $1 not found; create it before the item is due, or fix the provider name in the WorkItem")
)

// The IncidentUnresolved condition of a WorkItem: the incident, one cause with its remedy, and the alternative.
const (
	IncidentOpen          = Template("the incident with the dedup_key $1 may still be open: ")
	ResolveFailed         = Template("its resolve through $1 failed; fix the cause and run `$2`")
	ResolveAwaitsProvider = Template("the NotificationProvider $1 is missing, not shared or of another type; restore it")
	ResolveDelayed        = Template("its resolve through $1 is delayed; fix the cause that `$2` shows")
	AbandonResolve        = Template(", or resolve the incident manually and run `$1`")
	MoreIncidentsOpen     = Template("; other unresolved incidents: $1")
)

// DeletionResolveMissing is the message of the WorkItem condition with that name. The argument is the API server's error.
const DeletionResolveMissing = Template("deleting the item would leave an incident open, so complete or cancel it first; failed to create the outbox that resolves it: $1")

// The Misleading condition of a WorkItem. Arguments are times, except a period such as 3m for ReminderInMinutes and commands
// in backquotes.
const (
	ReminderInMinutes  = Template("the reminder $1 is in minutes, not months; write $1o for months, or 0h$1 to confirm minutes")
	NotRenewed         = Template("the item has spec.renewal, but was completed without a next due time; run `$1`, or remove spec.renewal")
	CompletionOutdated = Template("the item was completed for $1, but stays active because it was rescheduled to $2; to complete that due time, run `$3`")
	DueTimeCompleted   = Template("spec.$1 $2 is not after the last completed due time, so the item stays due at $3; update its manifest or spreadsheet")
)

// The DueTimeDropped condition of a WorkItem: the dropped time, and the remedies.
const (
	DueTimeDropped = Template("a change of spec.$1 has dropped the due time $2 that a user set, so that time sends no notification")
	RenewAgain     = Template("; to set the next due time again, run `$1`")
	RestoreDueTime = Template("; to restore it, run `$1`")
	ReopenFirst    = Template("; to restore it, first run `$1`")
	ConfirmDueTime = "; to confirm the current due time instead, reschedule the item to that time"
)

// The Overdue and Acknowledged conditions of a WorkItem. Arguments are times, except the user of AcknowledgedBy.
const (
	DueAt             = Template("due at $1")
	SnoozedUntil      = Template("due at $1, snoozed until $2")
	NoDueTime         = "the item has no dueTime"
	Completed         = "the item is completed"
	Cancelled         = "the item is cancelled"
	Acknowledged      = "acknowledged"
	AcknowledgedBy    = Template("acknowledged by $1")
	AcknowledgedUntil = Template(" until $1")
)

// The Notified condition of a WorkItem.
const (
	FinishedBeforeDue   = "the item was completed or cancelled before an overdue notification or escalation was due"
	RemindersDoNotCount = "waiting for the overdue notification or an escalation; reminders do not count, so see status.notifications for them"
	NoTargets           = "spec.notify and spec.escalations list no providers"
	NothingDue          = "no notification is due yet"
	SomePending         = "at least one notification is pending"
	AllSent             = "all notifications were sent"
	SomeNotSent         = "at least one notification ended without being sent; see status.notifications"
)

// The Delivered condition of a blocked NotificationOutbox. The first argument is the provider, except in QuietUntil
// and ClaimDenied.
//
// Do not reword these, or the hints that follow them. Every replica dispatches, so during a rolling update each version would
// restore its own text, and each write would wake the other.
const (
	NotRequested      = "no WorkItem requested this outbox, so it will not be sent; only the operator should create outboxes, so delete this one"
	AwaitingProvider  = Template("waiting for the NotificationProvider $1 to be created")
	ProviderSuspended = Template("the NotificationProvider $1 is suspended")
	ProviderNotReady  = Template("the NotificationProvider $1 is not Ready: $2")
	FormatMismatch    = Template("the body was rendered for a provider of type $2, and $1 is now of type $3")
	QuietForever      = Template("the quiet hours of the NotificationProvider $1 never end")
	QuietUntil        = Template("delayed by quiet hours until $1")
	ClaimDenied       = Template("the API server denied the Lease for the claim: $1")
)

// AwaitingOtherOutbox is the Delivered condition of a NotificationOutbox that waits for the named one.
const AwaitingOtherOutbox = Template("waiting for the NotificationOutbox $1, which is sent to the same provider first")

// AwaitingTicketDecision is the Delivered condition of a NotificationOutbox that could create a second ticket.
const AwaitingTicketDecision = Template("waiting for a decision on the held NotificationOutbox $1, which may have created the ticket")

// PauseNextSteps begins the general advice at the end of the message of a provider's pause.
const PauseNextSteps = ". Pending notifications are sent when "

// askForExemption follows the denial of a resource by an admission policy.
const askForExemption = Template("; ask a cluster administrator to exempt $1 from the admission policy")

// didYouMean lists shared providers that have the name of a missing one.
const didYouMean = Template("; did you mean $1?")

// Hints about a missing provider in another namespace.
const (
	mustBeShared         = "; a provider in another namespace must also be shared with this namespace"
	cannotReadNamespaces = "; the operator lacks permission to read namespace labels, so it cannot use providers in other namespaces"
)

// SharingHint returns the suffix for a message about missing providers. The suffix is empty if all the providers are in
// the item's namespace. A provider in another namespace gets the same hint whether it does not exist or is not shared, so
// that the message reveals nothing about the other namespace.
func SharingHint(namespace string, lacksNamespaceAccess bool, providers ...string) string {
	isCrossNamespace := func(name string) bool { return apiutil.IsCrossNamespace(namespace, name) }
	if !slices.ContainsFunc(providers, isCrossNamespace) {
		return ""
	}
	if lacksNamespaceAccess {
		return cannotReadNamespaces
	}
	return mustBeShared
}

// NamesakeHint returns the suffix that suggests shared providers in a message about missing ones.
func NamesakeHint(references []string) string {
	if len(references) == 0 {
		return ""
	}
	return didYouMean.With(`"` + strings.Join(references, `" or "`) + `"`)
}
