// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package email sends notifications through an SMTP server.
//
// # Outcomes
//
// The server takes responsibility for a message once it has received the terminating dot (RFC 5321 section 4.2.5).
// Any failure before that point is Rejected. After it, the server's reply determines the outcome, and a missing reply
// is Ambiguous.
//
// A server may accept only some recipients. The result then lists the state of each, and the next attempt sends the
// same message with only the deferred recipients in the envelope.
//
// # Frozen payload
//
// The outbox stores the subject and the plain-text and HTML bodies as JSON, which keeps non-ASCII text readable
// there. The MIME message is built at send time and carries the date of the first attempt.
//
// # Why the go-mail client is not used
//
// This package uses go-mail's lower-level smtp package. The high-level client sends nothing if one recipient is
// rejected, does not stop on context cancellation, and reports an accepted message as failed if a later command
// fails.
package email
