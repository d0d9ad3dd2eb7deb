// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package dispatcher reconciles NotificationOutboxes: it claims each one, sends
// it, and records what came of that. It runs in every replica; what makes that
// safe is the claim and the resourceVersion, not leadership.
//
// These are the steps of one delivery. What a process leaves behind if it dies
// after a step is the reason for their order:
//
//  1. Decide, by the rules of internal/rules/outbox. Nothing is left behind.
//  2. Read the provider's Secrets and take a slot at the provider. What ends here
//     is no attempt (I8).
//  3. Claim: create the outbox's Lease, or take it over once it was watched
//     unchanged for its whole duration (I5, I7). Left behind: a Lease, which the
//     next holder waits out and counts as an attempt.
//  4. Unless the Lease was created, read the outbox from the API server, then
//     write the attempt's number and holder, with the resourceVersion that was
//     read (I6, I8). Left behind: an attempt without an outcome.
//  5. Call the provider once. Renew the claim at each third of its duration, and
//     cancel the call before the claim runs out if it cannot be renewed. Left
//     behind: an attempt without an outcome, which the next holder records as
//     Ambiguous.
//  6. Write the outcome, with the resourceVersion of step 4. If another holder
//     has begun an attempt meanwhile, the write conflicts and nothing is changed.
//
// A claim may lead to no call: a request fails, or the provider refuses another call
// for a limit. The outbox then says so before the claim is given up, at an orderly stop
// at the latest (I8).
//
// A delivery is read in this order: reconciler.go (step 1), attempt.go (2 to 4) and
// deliver.go (5 and 6). The outbox, its provider and its Lease enter each of these files
// once: Reconcile reads the outbox and the provider, attempt is given both and claims the
// Lease, and deliver is given all three. The outbox alone is read again, from the API server:
// before an attempt is begun (step 4), and when the write of an outcome conflicts (step 6).
// Beside them:
//
//   - settle.go has what an outbox may need instead of a call;
//   - lease.go writes Leases, and memory.go remembers what was seen of each outbox;
//   - slots.go, line.go, limiter.go and pacing.go say when which outbox may call a provider,
//     probes.go which one tries a parked provider, and peers.go which replica goes first;
//   - learn.go says what an answer means for the provider, and events.go reports it;
//   - courier.go owns the goroutines of steps 5 and 6, so that a slow provider never
//     keeps a worker from other outboxes. An orderly stop waits for them.
//
// The dispatcher is the only writer of NotificationOutbox.status and of the Leases
// that carry our label.
package dispatcher
