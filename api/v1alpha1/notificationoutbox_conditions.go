// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ConditionDelivered is True when the provider accepted the notification, and False otherwise. The dispatcher sets it. Until the outbox is
// finished, it also sets ConditionReconciling or ConditionStalled with the same reason.
const ConditionDelivered = "Delivered"

// ConditionTicketUnconfirmed is True on the outbox that closes a ticket after its WorkItem is deleted, from just before a request
// that creates a ticket until every such request has a known result, or the WorkItem has recorded that one has none.
const ConditionTicketUnconfirmed = "TicketUnconfirmed"

// Reasons for the Delivered condition. While a notification is being retried, the reason comes from its last attempt; see
// internal/rules/outcome.
const (
	// ReasonSent means that the provider accepted the notification.
	ReasonSent = "Sent"
	// ReasonMarkedSent means that a user marked the notification as delivered.
	ReasonMarkedSent = "MarkedSent"
	// ReasonAbandoned means that a user decided not to send the notification.
	ReasonAbandoned = "Abandoned"
	// ReasonReplayed means that a user requested that the notification be sent again.
	ReasonReplayed = "Replayed"
	// ReasonDeadlineExceeded means that the retry deadline passed.
	ReasonDeadlineExceeded = "DeadlineExceeded"
	// ReasonAmbiguousOutcome means that the provider may or may not have accepted the notification. Manual action is required because the
	// provider has onAmbiguous: Hold.
	ReasonAmbiguousOutcome = "AmbiguousOutcome"
	// ReasonDuplicateLimitReached means that several attempts had the same ambiguous result at a
	// provider without idempotency keys. Each may have delivered a copy, so the outbox is Held.
	ReasonDuplicateLimitReached = "DuplicateLimitReached"
	// ReasonHolderLost means that the Lease holder did not record the outcome of its attempt.
	ReasonHolderLost = "HolderLost"
	// ReasonWorkItemCompleted means that the WorkItem was completed before the notification was
	// accepted.
	ReasonWorkItemCompleted = "WorkItemCompleted"
	// ReasonWorkItemCancelled means that the WorkItem was cancelled before the notification was
	// accepted.
	ReasonWorkItemCancelled = "WorkItemCancelled"
	// ReasonWorkItemGone means that the WorkItem is deleted or being deleted.
	ReasonWorkItemGone = "WorkItemGone"
	// ReasonAwaitingDeletion means that the outbox is dormant. It resolves an incident if the WorkItem is deleted.
	ReasonAwaitingDeletion = "AwaitingDeletion"
	// ReasonResolvingAfterDeletion means that the WorkItem was deleted. Its incident is resolved once any request in flight has ended.
	ReasonResolvingAfterDeletion = "ResolvingAfterDeletion"
	// ReasonSnoozed means that the WorkItem was snoozed before the notification was accepted. A
	// new notification is sent when the snooze ends.
	ReasonSnoozed = "Snoozed"
	// ReasonNoLongerNotified means that the provider was removed from the WorkItem before it accepted the notification. Adding it again
	// requeues the notification, unless an attempt may have been delivered.
	ReasonNoLongerNotified = "NoLongerNotified"
	// ReasonProviderReplaced means that the provider took the place of one that had been notified, while the item was acknowledged. Only
	// the WorkItem reports it. It is terminal.
	ReasonProviderReplaced = "ProviderReplaced"
	// ReasonAlreadyEscalated means that the provider got the escalation before an action that a user has undone. Only the WorkItem
	// reports it. It is terminal.
	ReasonAlreadyEscalated = "AlreadyEscalated"
	// ReasonGivenUp means that the notification is no longer retried, although an attempt may have been delivered. The WorkItem reports it
	// after a snooze, after the provider was removed, and after a completion or cancellation that was immediately undone. It is terminal.
	ReasonGivenUp = "GivenUp"
	// ReasonRevived means that a superseded outbox was requeued because the reason for superseding it no longer applies.
	ReasonRevived = "Revived"
	// ReasonOvertaken means that the notification is obsolete because too many later occurrences have started.
	ReasonOvertaken = "Overtaken"
	// ReasonNotOverdue means that the WorkItem is no longer overdue. The provider gets a follow-up if it was notified earlier.
	ReasonNotOverdue = "NotOverdue"
	// ReasonNothingToClear means that the WorkItem is no longer overdue and the provider was never notified that it was.
	ReasonNothingToClear = "NothingToClear"
	// ReasonOutdated means that a later notification for the same WorkItem and provider supersedes this one.
	ReasonOutdated = "Outdated"
	// ReasonLapsed means that the notification does not currently apply because the WorkItem was rescheduled or acknowledged. It is
	// requeued if it applies again.
	ReasonLapsed = "Lapsed"
	// ReasonNotRequested means that the outbox was created manually and matches no intent of a WorkItem. It is never sent.
	ReasonNotRequested = "NotRequested"
	// ReasonProviderSuspended means that the provider's spec.suspend is set.
	ReasonProviderSuspended = "ProviderSuspended"
	// ReasonQuietHours means that the provider's quiet hours delay the notification. The message includes their end time.
	ReasonQuietHours = "QuietHours"
	// ReasonWaitingForOrder means that another notification for the same WorkItem and provider has to be sent first.
	ReasonWaitingForOrder = "WaitingForOrder"
	// ReasonWaitingForRateLimit means that the provider's rate limit delays the next attempt. The Reconciling condition has this reason
	// even while Delivered keeps an earlier one.
	ReasonWaitingForRateLimit = "WaitingForRateLimit"
	// ReasonProviderNotReady means that delivery to the provider is blocked. Its Ready condition gives the cause.
	ReasonProviderNotReady = "ProviderNotReady"
	// ReasonFormatMismatch means that the provider's type was changed after the payload was
	// rendered for the former type.
	ReasonFormatMismatch = "FormatMismatch"
	// ReasonClaimRefused means that the API server rejects the claim's Lease, for example because of a quota. The message includes the API
	// server's error.
	ReasonClaimRefused = "ClaimRefused"
	// ReasonAttemptRunning means that an attempt is in flight.
	ReasonAttemptRunning = "AttemptRunning"
)
