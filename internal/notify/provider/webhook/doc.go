// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package webhook sends notifications by an HTTP POST, in the form of CloudEvents.
//
// The request carries the idempotency key twice: in the header Idempotency-Key,
// quoted or not as the receiver's dialect wants it, and in webhook-id, after
// the Standard Webhooks specification, which also gives webhook-timestamp and,
// if there are signing keys, webhook-signature. The status line is the answer.
package webhook
