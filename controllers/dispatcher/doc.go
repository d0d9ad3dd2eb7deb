// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package dispatcher reconciles NotificationOutboxes: it claims each one, sends it and records the outcome. It runs
// in every replica. The claim and the resourceVersion make that safe, not leader election.
//
// Reconciler.deliver in reconciler.go shows the six steps of a delivery. attempt.go has steps 2 to 4, lease.go writes
// the Lease, and request.go has steps 5 and 6.
//
// A claim may lead to no request, because an API request fails or the provider responds with 429 to another request.
// The status then records this before the claim is released, at the latest during graceful shutdown (I8).
//
// The other files are:
//
//   - facts.go: reading the input of a decision. actions.go: decisions other than an attempt, such as waiting.
//   - group.go: grouped messages. thread.go and link.go: the thread and the answer link of a message.
//   - job.go: renewing a claim. tracker.go: the in-memory state of each outbox.
//   - health.go and dailyretries.go: pausing and probing a provider, and its recovery.
//   - peers.go: which replica tries an outbox first.
//   - workers.go: the goroutines of steps 5 and 6, and graceful shutdown.
//   - events.go: Events, logs and metrics.
//
// Package flowcontrol grants the slots and enforces the rate limits.
//
// The dispatcher is the only writer of NotificationOutbox.status and of the Leases that carry our label. It also removes
// the annotations of an applied decision, and deletes finished outboxes and the deletion resolves that are no longer needed.
//
// A first attempt costs two writes: the creation of the Lease, and the outcome. Each retry costs a Lease update, a read of
// the outbox and two status writes. A blocked outbox costs one status write for each reason, and one more if another wait
// follows the block.
package dispatcher
