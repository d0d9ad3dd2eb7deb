// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package webhook sends notifications over HTTP, by default as a POST request with a CloudEvents body.
//
// Each request carries the idempotency key in two headers. Idempotency-Key has the receiver's dialect, as does the key
// in the URL, if there is one. webhook-id follows the Standard Webhooks specification, as do webhook-timestamp and, if signing
// keys are configured, webhook-signature. The status code determines the result.
package webhook
