// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package outcome defines the result of one request to a provider.
//
// It is a rule package and knows no protocol. Each provider type translates its receiver's response into a Result, and
// the rules read only that. An unclear response is Ambiguous and is never treated as a definite success or failure.
// Retry timing is decided elsewhere.
package outcome

import (
	"strconv"
	"strings"
	"time"
)

// Class is what is known about the effect of one request.
type Class string

const (
	// Accepted means that the provider accepted the notification for at least one recipient; see Result.IsComplete.
	Accepted Class = "Accepted"
	// Rejected means that the request had no effect: the provider rejected it, or no part of it was sent.
	Rejected Class = "Rejected"
	// Ambiguous means that the request may or may not have taken effect.
	Ambiguous Class = "Ambiguous"
)

// Follow is the next step of the delivery protocol after a request.
type Follow string

const (
	// FollowNone means that nothing is left to do. It goes with Accepted.
	FollowNone Follow = "None"
	// FollowRetry means another attempt with the same key and the same bytes,
	// after the backoff or the provider's Retry-After. After an Ambiguous
	// outcome the provider's policy may turn it into a hold.
	FollowRetry Follow = "Retry"
	// FollowRetryRejection means another attempt after the backoff, although the rejection was permanent: a shared
	// provider may be at fault. With FollowRetry, such a notification would be dead-lettered after a short wait.
	FollowRetryRejection Follow = "RetryRejection"
	// FollowPause pauses the provider, which is then not Ready. It is retried when its spec or one of its Secrets
	// changes, or else after the longest backoff.
	FollowPause Follow = "Pause"
	// FollowDisable pauses the provider, which is then not Ready, until its configuration changes.
	FollowDisable Follow = "Disable"
	// FollowDeadLetter means that the provider rejected this notification permanently: it would reject the same
	// request again.
	FollowDeadLetter Follow = "DeadLetter"
	// FollowHold means that this notification, and no other, needs manual intervention.
	FollowHold Follow = "Hold"
)

// Result is the outcome of one request to a provider. The code that creates it must keep secrets out of it.
type Result struct {
	Class  Class
	Follow Follow
	// Reason is one of the Reason constants of this package. It is valid as a condition reason.
	Reason string
	// HTTPStatus is the HTTP status exactly as it was received, which may be outside 100 to 599 if the server is
	// broken. It is 0 if there was no HTTP response.
	HTTPStatus int
	// Message explains the outcome to a user. It is redacted, bounded and free of control characters.
	Message string
	// HasAdvice is true if Message includes the remedy. Otherwise the rules add the general remedy for the reason.
	HasAdvice bool
	// RetryAfter is the delay that the provider asked for; 0 if it asked for none or for an invalid one. The caller
	// caps it at its longest backoff.
	RetryAfter time.Duration
	// IsRecipientSpecific is true if the response concerns a recipient specific to this message, and shows nothing about the
	// provider's default recipient.
	IsRecipientSpecific bool
	// IsRecipientFailure is true if the receiver rejected or deferred the address or channel itself, and may accept others.
	// Without IsRecipientSpecific, that is the provider's default recipient.
	IsRecipientFailure bool
	// IsExpiredDeferral is true if the receiver only deferred the recipient, but has done so for too long. Senders never set it.
	IsExpiredDeferral bool
	// IsIdempotent is true if repeating the request cannot cause a duplicate, even without an idempotency key.
	IsIdempotent bool
	// IsComment is true if a ticket was updated, and this is the result of the comment that followed. Receipt is then set even
	// if the comment failed.
	IsComment bool
	// Receipt is the provider's identifier of the accepted message, which later messages refer to; empty if it
	// returned none. It is printed and stored, and has at most 1,024 bytes.
	Receipt string
	// TicketIdentity tells the ticket of Receipt apart from another one with the same URL and ID. It may be empty.
	TicketIdentity string
	// Recipients has the state of every recipient, including the results of earlier attempts. It is
	// set only if the delivery is or was partial and this attempt has a result for each recipient.
	Recipients []Recipient
}

// NotSent returns the result of a request that failed before any of it was sent. It had no effect and can be retried.
func NotSent(reason, message string) Result {
	return Result{Class: Rejected, Follow: FollowRetry, Reason: reason, Message: message}
}

// NoResponse returns the result of a request that was written in whole or in part and got no response.
func NoResponse(reason, message string) Result {
	return Result{Class: Ambiguous, Follow: FollowRetry, Reason: reason, Message: message}
}

// Unsendable returns the result of a message that cannot be encoded as a request. A retry cannot succeed, so it is
// dead-lettered.
func Unsendable(message string) Result {
	return Result{Class: Rejected, Follow: FollowDeadLetter, Reason: ReasonInvalidMessage, Message: message}
}

// HasResponse reports whether the provider or an intermediary, such as a proxy, responded. An SMTP response has no HTTP
// status, so the reason is checked too.
func (r Result) HasResponse() bool { return r.HTTPStatus != 0 || !isNoResponseReason(r.Reason) }

// StatusTooLarge is the HTTP status for a request that is too large.
const StatusTooLarge = 413

// StatusMessage returns the start of the message for a response with a status.
func StatusMessage(status int) string { return "the receiver returned HTTP " + strconv.Itoa(status) }

// StatusPrefix returns the words that state the HTTP status at the start of an attempt's message, so that a caller can
// remove them. A stored attempt can have "the provider answered 503" instead of StatusMessage.
func StatusPrefix(message string, status int) string {
	if previous := "the provider answered " + strconv.Itoa(status); strings.HasPrefix(message, previous) {
		return previous
	}
	return StatusMessage(status)
}
