// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package workitem reconciles WorkItems. It commits their transitions, creates an outbox for each notification, and
// reports each notification's result in the item's status.
//
// reconciliation.run in reconciler.go shows the four steps of a reconciliation. facts.go has step 1, and commit.go has
// the writes of steps 2 to 4.
//
// Only this package writes WorkItem.status and creates outboxes. Besides the writes of its notifications, a new item
// that is not due costs one status write. Each PagerDuty incident costs one more outbox, its deletion resolve.
//
// Comments cite the guarantees of docs/concepts/guarantees.md by number, such as I1.
package workitem
