// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package httpcall sends an HTTP request at most once and classifies the result. The HTTP-based provider types are
// built on it.
//
// # Response handling
//
// A response counts as soon as its headers arrive, even if the body is truncated, endless or slow. The client reads
// the start of the body, both to classify the response and to show users why the receiver rejected a request. It waits
// for the body for at most one second, and never after the context is done. See Client.AwaitingBody for a longer wait.
//
// # No automatic retries
//
// Go's HTTP transport retries a request that fails on a reused connection if the request looks idempotent, as any
// request with an Idempotency-Key header does. A retry needs to rewind the body, so this package passes a body that
// can be read only once and does not set GetBody. A GET has no body, and may be retried.
//
// # Write tracking
//
// A failed request is Rejected if none of it was written, and Ambiguous otherwise. See countingConn for how writes are
// tracked.
package httpcall
