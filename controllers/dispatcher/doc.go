// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package dispatcher reconciles NotificationOutboxes: it claims each one, sends it and records the outcome. It runs
// in every replica. The claim and the resourceVersion make that safe, not leader election.
//
// A delivery has six steps. Their order follows from the state that a crash after each one leaves behind:
//
//  1. Decide, by the rules of internal/rules/outbox. A crash leaves nothing behind.
//  2. Read the provider's Secrets and acquire a slot. A delivery that stops here is not an attempt (I8).
//  3. Claim the outbox: create its Lease, or take the Lease over once it was observed unchanged for its whole
//     duration (I5, I7). A crash leaves a Lease, which the next holder lets expire and counts as an attempt.
//  4. Unless the Lease was created, read the outbox from the API server, then write the attempt's number and holder
//     with the resourceVersion that was read (I6, I8). A crash leaves an attempt without an outcome.
//  5. Send one request. Renew the claim after each third of its duration. If that fails, cancel the request before
//     the claim expires. A crash leaves an attempt without an outcome, which the next holder records as Ambiguous.
//  6. Write the outcome with the resourceVersion of step 4. If another holder has begun an attempt meanwhile, the
//     write conflicts and changes nothing.
//
// A claim may lead to no request, because an API request fails or the provider responds with 429 to another request.
// The status then records this before the claim is released, at the latest during graceful shutdown (I8).
//
// If the provider groups notifications, an outbox joins a group after step 1. The group has its own reconciles, which
// take step 2 once, steps 3 and 4 for each member, step 5 once, and step 6 for each member.
//
// To follow a delivery, read reconciler.go (step 1), attempt.go (2 to 4), deliver.go (5) and record.go (6). Reconcile
// reads the outbox and the provider, attempt claims the Lease, and deliver is given all three. Only the outbox is read
// again, from the API server: in step 4, and when the write in step 6 conflicts. The other files are:
//
//   - group.go: joining a group. grouprequest.go: choosing and claiming its members. groupmessage.go: their message.
//   - actions.go: the actions other than an attempt, such as waiting, finishing and manual decisions.
//   - lease.go: writing Leases. job.go: renewing them. tracker.go: the in-memory state of each outbox.
//   - health.go: passing results to package providerhealth, which decides when a provider is paused.
//   - probes.go: which outbox probes a paused provider. peers.go: which replica tries an outbox first.
//   - workers.go: the goroutines of steps 5 and 6, which keep a slow provider from blocking reconciles, and graceful
//     shutdown.
//   - events.go: Events, logs and metrics. compat.go: version skew during rolling upgrades.
//
// Package flowcontrol grants the slots and enforces the rate limits.
//
// The dispatcher is the only writer of NotificationOutbox.status and of the Leases that carry our label.
package dispatcher
