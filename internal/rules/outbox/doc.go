// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package outbox decides what the dispatcher does next with a NotificationOutbox, and computes the status that records
// attempts, retries and manual decisions.
//
// Decide is the entry point. It never attempts a finished outbox. Except for Trim, exported functions do not modify their
// arguments. A check function, such as checkProvider, returns a decision and true, or false to let the next check decide.
//
// Comments cite the invariants of docs/concepts/guarantees.md as I1 to I15.
package outbox
