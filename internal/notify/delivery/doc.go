// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package delivery defines the interface through which notifications leave the process. Each provider type implements
// Sender, which deals only with messages and outcomes, not with Kubernetes, claims or scheduling.
//
// # Sender contract
//
// Every Sender guarantees the following:
//   - Send makes at most one network request. Neither the provider nor its libraries follow redirects or retry, so
//     the requests that a receiver counts match the attempts that the outbox counts. OAuth2 token requests are
//     exempt: they go to another endpoint and carry no message. The update of a ticket is exempt too, because
//     it is safe to repeat, and so is the edit of the first message in a Slack thread.
//   - The idempotency key and the message bytes are identical on the wire in every attempt. The envelope may differ:
//     timestamp, signature, destination and credentials.
//   - Accepted means that the provider confirmed the message. Rejected means that it declined the message or cannot
//     have received all of it: no part of an HTTP request was written, or an email was not terminated. Everything
//     else, including any uncertainty, is Ambiguous.
//   - Send returns when its context is done. The outcome is Rejected and retryable if writing the request had not
//     started, and Ambiguous otherwise. The reason depends on the context's cause; see StoppedBefore and
//     StoppedInFlight. A response that was already received takes precedence over cancellation.
//   - A Result is always safe to print. It contains no provider secret or secret URL, and its message is at most
//     MaxText bytes of valid UTF-8 without control characters. Senders use a Redactor to ensure this.
//   - Send never panics and is safe for concurrent use.
//
// Package providertest contains the conformance suite that every provider type must pass.
//
// A Guard protects against SSRF by checking the dialled address rather than the host name.
package delivery
