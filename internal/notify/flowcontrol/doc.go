// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package flowcontrol decides when each outbox may send a request to its provider. It enforces the concurrency
// limit, the configured rate limit and the adaptive rate limit that follows a 429, and queues outboxes fairly.
// Whether the provider is healthy is an input; see package providerhealth.
//
// A reconcile calls Limiter.Acquire, which never blocks, and always ends with Limiter.EndReconcile. The holder of a
// Slot claims the outbox, calls Slot.Wait, sends the request and calls Slot.Release. If it sends no request, it calls
// Slot.Cancel instead.
//
// Outboxes that may share a message wait in Groups instead. Their group then acquires one slot for each message.
package flowcontrol
