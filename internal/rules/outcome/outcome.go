// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package outcome decides what the answer to one provider call means.
//
// It is a rule package and knows no protocol. A type of provider says with a Result
// what its receiver answered; the rules read the Result alone. What is unclear is
// Ambiguous, and never taken for a definite yes or no. When the next attempt is made,
// and how often, is not decided here.
package outcome

import (
	"strconv"
	"time"
)

// Class is what is known about the effect of one call.
type Class string

const (
	// Accepted means that the provider has taken the notification over, for at least one
	// recipient; see Result.IsComplete.
	Accepted Class = "Accepted"
	// Rejected means that the call had no effect: the provider said no, or the
	// request never began to leave this process.
	Rejected Class = "Rejected"
	// Ambiguous means that the call may or may not have had its effect.
	Ambiguous Class = "Ambiguous"
)

// Follow is what the delivery protocol does after a call.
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
	// FollowPark means that the provider is not Ready. It is tried again when
	// its spec or one of its Secrets changes, or else at the longest backoff.
	FollowPark Follow = "Park"
	// FollowClose means that the provider is not Ready and nothing more is
	// sent to it until its spec changes.
	FollowClose Follow = "Close"
	// FollowDeadLetter means that the provider refused this notification for
	// good: the same request would be refused again.
	FollowDeadLetter Follow = "DeadLetter"
	// FollowHold means that only a person can put right what keeps this notification, and
	// nothing else, from being sent.
	FollowHold Follow = "Hold"
)

// Result is the outcome of one call to a provider. It holds nothing that must
// be kept secret: whoever makes one sees to that.
type Result struct {
	// Class says what is known about the effect.
	Class Class
	// Follow says what the protocol does next.
	Follow Follow
	// Reason is one of the Reason constants of this package, in CamelCase and
	// fit for a condition.
	Reason string
	// HTTPStatus is the status of an answer by HTTP exactly as it was received,
	// which may lie outside 100 to 599 when the server is broken; 0 when there was
	// no answer, or none by HTTP.
	HTTPStatus int
	// Message explains the outcome to a person. It is redacted, bounded and
	// free of control characters.
	Message string
	// Advised tells that Message also says what a person has to correct. Otherwise the rules add
	// what the reason stands for.
	Advised bool
	// RetryAfter is how long the provider asked to be left alone; 0 when it
	// did not ask, or asked for something senseless. The caller clamps it to
	// its own longest backoff.
	RetryAfter time.Duration
	// Apart tells that the answer is about a recipient that the message has of its own, and says
	// nothing about the provider's usual one.
	Apart bool
	// Receipt is what the provider calls the message that it accepted, for later ones to refer
	// to; empty if it did not say. It is printed and stored, and has at most 1,024 bytes.
	Receipt string
	// Recipients has the state of every recipient, including the results of earlier attempts. It is
	// set only if the delivery is or was partial and this attempt has a result for each recipient.
	Recipients []Recipient
}

// NotSent is the result of a call that ended before its request began to be
// written: certainly without an effect, and worth another attempt.
func NotSent(reason, message string) Result {
	return Result{Class: Rejected, Follow: FollowRetry, Reason: reason, Message: message}
}

// Unanswered is the result of a call whose request was begun to be written, in
// whole or in part, and for which no answer came.
func Unanswered(reason, message string) Result {
	return Result{Class: Ambiguous, Follow: FollowRetry, Reason: reason, Message: message}
}

// Unsendable is the result of a message that cannot be put into a request at
// all. No attempt with the same message can fare better, so it is given up.
func Unsendable(message string) Result {
	return Result{Class: Rejected, Follow: FollowDeadLetter, Reason: ReasonInvalidMessage, Message: message}
}

// Answered tells whether the provider, or something in its place, gave an answer. A
// result has no status where the provider does not speak HTTP, so the reason counts too.
func (r Result) Answered() bool { return r.HTTPStatus != 0 || !isNoResponseReason(r.Reason) }

// StatusTooLarge is the HTTP status of an answer that finds the request too large.
const StatusTooLarge = 413

// StatusWords begin the message of an answer that has a status.
func StatusWords(status int) string { return "the provider answered " + strconv.Itoa(status) }
