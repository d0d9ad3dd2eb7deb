// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package email sends notifications as e-mails, by SMTP, to one mail server.
//
// # What was sent
//
// A server owns an e-mail once it has seen the line with a single dot that ends it, RFC 5321
// section 4.2.5. Whatever fails before that is Rejected. After it the server's reply decides,
// and without one the outcome is Ambiguous.
//
// A server may accept only some recipients. The result then has the state of each, and the next
// attempt sends the same message with only the deferred ones in the envelope.
//
// # What is frozen
//
// The body in the outbox is JSON with the subject and both forms of the text, so that people
// can read it there in any script. It becomes an e-mail when it is sent, with the date of
// the first attempt.
//
// # Why the client of go-mail is not used
//
// Package smtp below it is. The client itself sends to nobody if one recipient is refused, does
// not end with a context, and reports an e-mail that was accepted as failed if a command after
// it fails.
package email
