// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ConditionDelivered is True when the provider accepted the notification, and False otherwise.
// The dispatcher sets it. While the outbox is not done, it also sets ConditionReconciling or
// ConditionStalled, with the same reason.
const ConditionDelivered = "Delivered"

// The reasons of the condition Delivered. While a notification is retried, the reason is that
// of its last attempt; see internal/rules/outcome.
const (
	// ReasonSent means that the provider accepted the notification.
	ReasonSent = "Sent"
	// ReasonMarkedSent means that a person recorded that the notification arrived.
	ReasonMarkedSent = "MarkedSent"
	// ReasonAbandoned means that a person decided not to send the notification.
	ReasonAbandoned = "Abandoned"
	// ReasonReplayed means that a person asked to send the notification again.
	ReasonReplayed = "Replayed"
	// ReasonDeadlineExceeded means that the retry deadline passed.
	ReasonDeadlineExceeded = "DeadlineExceeded"
	// ReasonAmbiguousOutcome means that the provider may or may not have accepted the
	// notification, and that a person has to decide, because the provider has onAmbiguous:
	// Hold.
	ReasonAmbiguousOutcome = "AmbiguousOutcome"
	// ReasonDuplicateLimitReached means that several attempts had the same ambiguous result at a
	// provider without idempotency keys. Each may have delivered a copy, so the outbox is Held.
	ReasonDuplicateLimitReached = "DuplicateLimitReached"
	// ReasonHolderLost means that the process that made the attempt did not record its outcome.
	ReasonHolderLost = "HolderLost"
	// ReasonWorkItemCompleted means that the WorkItem was completed before the notification was
	// accepted.
	ReasonWorkItemCompleted = "WorkItemCompleted"
	// ReasonWorkItemCancelled means that the WorkItem was cancelled before the notification was
	// accepted.
	ReasonWorkItemCancelled = "WorkItemCancelled"
	// ReasonWorkItemGone means that the WorkItem is deleted or being deleted.
	ReasonWorkItemGone = "WorkItemGone"
	// ReasonSnoozed means that the WorkItem was snoozed before the notification was accepted. A
	// new notification is sent when the snooze ends.
	ReasonSnoozed = "Snoozed"
	// ReasonNoLongerNotified means that the provider was removed from the WorkItem before it
	// accepted the notification. Adding it again brings the notification back, unless an attempt
	// may have arrived.
	ReasonNoLongerNotified = "NoLongerNotified"
	// ReasonGivenUp means that the notification is not sent any more, but that an attempt may
	// have arrived. It is the reason in the WorkItem after a snooze,
	// after the provider was removed, and after a completion or cancellation that was undone at
	// once. It is final.
	ReasonGivenUp = "GivenUp"
	// ReasonRevived means that the outbox was superseded, that the reason for that no longer
	// holds, and that the notification is sent after all.
	ReasonRevived = "Revived"
	// ReasonOvertaken means that so many later occurrences have begun that nobody needs to hear
	// of this one.
	ReasonOvertaken = "Overtaken"
	// ReasonNotOverdue means that the WorkItem is not overdue any more, and that the provider hears
	// of that if it was notified before.
	ReasonNotOverdue = "NotOverdue"
	// ReasonNothingToClear means that the WorkItem is not overdue any more, and that the provider
	// had not been notified that it was.
	ReasonNothingToClear = "NothingToClear"
	// ReasonOutdated means that a later notification of the same WorkItem makes this one needless for
	// its provider.
	ReasonOutdated = "Outdated"
	// ReasonLapsed means that what the notification was to say does not hold at the moment: the due
	// time was moved, or somebody has the item. It is sent after all if that changes.
	ReasonLapsed = "Lapsed"
	// ReasonNotRequested means that no WorkItem asked for this outbox. Somebody made it by
	// hand, and it is never sent.
	ReasonNotRequested = "NotRequested"
	// ReasonProviderSuspended means that the provider's spec.suspend is set.
	ReasonProviderSuspended = "ProviderSuspended"
	// ReasonQuietHours means that the provider's quiet hours delay the notification. The message says
	// until when.
	ReasonQuietHours = "QuietHours"
	// ReasonWaitingForRateLimit means that the provider's rate limit delays the next attempt. The
	// condition Reconciling has this reason also while Delivered keeps an earlier one.
	ReasonWaitingForRateLimit = "WaitingForRateLimit"
	// ReasonProviderNotReady means that nothing is sent to the provider. Its condition Ready
	// says why.
	ReasonProviderNotReady = "ProviderNotReady"
	// ReasonFormatMismatch means that the provider's type was changed after the payload was
	// rendered for the former type.
	ReasonFormatMismatch = "FormatMismatch"
	// ReasonClaimRefused means that the API server refuses the Lease of the claim, for example
	// because of a quota. The message quotes the API server.
	ReasonClaimRefused = "ClaimRefused"
	// ReasonAttemptRunning means that an attempt is in flight.
	ReasonAttemptRunning = "AttemptRunning"
)
