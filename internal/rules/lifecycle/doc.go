// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package lifecycle is the state machine of a WorkItem. It reads no clock and performs no I/O.
//
// A reconcile has two steps. Evaluate decides the item's phase and which transitions fire. NextStatus combines that
// decision with the state of the item's outboxes into the status to write, including one intent per notification.
//
// One occurrence starts each time the item becomes overdue, each escalation step fires at most once per occurrence,
// and evaluating the same facts again changes nothing. No notification is guaranteed until the caller has committed
// the status.
package lifecycle
