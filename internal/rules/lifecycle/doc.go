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
//
// The comments of this package use these terms:
//   - The committed status is item.Status, as the previous reconcile wrote it. The spec may have changed since.
//   - A trigger is a reminder, an overdue notification, an escalation or a repeat.
//   - A follow-up is an Acknowledged or a Cleared notification, which updates earlier triggers.
//   - To revive a superseded notification is to make it pending again.
//   - I2, I3 and so on are the guarantees in docs/concepts/guarantees.md.
package lifecycle
