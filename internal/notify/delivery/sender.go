// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"context"
	"errors"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// Message is a notification as passed to a Sender. Key and Body are identical in every attempt; Time is not.
type Message struct {
	// Key is the idempotency key. A provider that supports such keys processes messages with the same key once.
	Key string
	// Body is the request body, sent verbatim. Send does not modify it, and the caller must not while Send runs.
	Body []byte
	// Update and Comment replace Body if the ticket exists. Both are empty for a provider without comments. Update is also
	// empty in a follow-up for which its expression failed.
	Update, Comment []byte
	// ContentType is the media type of Body. If empty, the sender determines it.
	ContentType string
	// IsFallback is true if the provider's expression failed, so Body is the type's default.
	IsFallback bool
	// Thread is the outcome.Result.Receipt of an earlier message that this one follows up on, if any.
	Thread string
	// TicketIdentity is the outcome.Result.TicketIdentity of the ticket in Thread. If it is empty, the ticket is not checked.
	TicketIdentity string
	// TicketTime is when the ticket in Thread was created, or zero if that is no longer known.
	TicketTime time.Time
	// BeforeCreation, if set, is called before the sender creates a ticket, for example because the one in Thread is a stranger's.
	BeforeCreation func(context.Context)
	// Root is the receipt of the first message in Thread, if that must be edited to show this message too.
	Root string
	// IsFollowUp is true if the message only updates an earlier one and needs no action.
	IsFollowUp bool
	// CanReplace is true if Thread identifies the message that this follow-up is about, and not just a related one.
	CanReplace bool
	// IsGrouped is true if the message lists several notifications.
	IsGrouped bool
	// Recipient, if set, overrides the provider's default recipient. Its format depends on the provider type.
	Recipient string
	// Mention, if set, is mentioned in the Slack channel that Recipient names.
	Mention string
	// Time is the time of this attempt. It is sent in whole seconds.
	Time time.Time
	// FirstAttemptTime is for timestamps that must not differ between attempts; zero in the first one.
	FirstAttemptTime time.Time
	// Progress is outcome.Result.Recipients of an earlier, partial delivery. Recipients that it lists
	// as accepted or rejected are skipped.
	Progress []outcome.Recipient
}

// Sender delivers messages to a provider. See the package documentation for its contract.
type Sender interface {
	// Send makes one delivery attempt. All failures are reported in the Result.
	Send(ctx context.Context, msg Message) outcome.Result
	// Close releases reusable resources, such as connections. Requests in flight continue, and new ones are still
	// allowed.
	Close()
}

// Updater is a Sender whose receipts are valid only at the URL that issued them.
type Updater interface {
	Sender
	// CanUpdate reports whether a message with this receipt as its Thread updates an existing ticket.
	CanUpdate(receipt string) bool
}

// Previewer is a Sender that can also show what it would send.
type Previewer interface {
	Sender
	// Preview returns what Send would send for msg, as text with secrets redacted, without sending it. Errors are
	// safe to print.
	Preview(msg Message) (string, error)
}

// URLChecker is a Sender with a URL, which may come from a Secret.
type URLChecker interface {
	Sender
	// HasBracesInURL reports whether the URL seems to contain a placeholder.
	HasBracesInURL() bool
}

// StoppedBefore returns the result for a context that was done before writing the request started: Rejected and
// retryable. The reason is Timeout if the context's cause is context.DeadlineExceeded, and Cancelled otherwise. The
// message includes the cause, sanitized by redactor, which may be nil.
func StoppedBefore(ctx context.Context, redactor *Redactor) outcome.Result {
	reason, detail := describeCancellation(ctx, redactor)
	return outcome.NotSent(reason, "aborted before the request was sent: "+detail)
}

// StoppedInFlight returns the result for a context that was done after writing the request started but before a
// response arrived: Ambiguous. The reason and message are as for StoppedBefore.
func StoppedInFlight(ctx context.Context, redactor *Redactor) outcome.Result {
	reason, detail := describeCancellation(ctx, redactor)
	return outcome.NoResponse(reason, "aborted while waiting for the response: "+detail)
}

func describeCancellation(ctx context.Context, redactor *Redactor) (reason, detail string) {
	cause := context.Cause(ctx)
	if cause == nil {
		// The caller observed the cancellation through something other than ctx.
		cause = context.Canceled
	}
	reason = outcome.ReasonCancelled
	if errors.Is(cause, context.DeadlineExceeded) {
		reason = outcome.ReasonTimeout
	}
	return reason, redactor.Error(cause)
}
