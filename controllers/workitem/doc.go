// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package workitem reconciles WorkItems. It commits their transitions, creates an outbox for each notification, and
// reports each notification's result in the item's status.
//
// A reconciliation has these steps:
//
//  1. Evaluate the item with the rules in internal/rules/lifecycle.
//  2. Commit the transition and its intents in a single status write. The write carries the resourceVersion that was
//     read, so only one of several concurrent writers succeeds (I1), and a transition is never stored without its
//     intents (I2).
//  3. Create an outbox for each intent, with a name derived from the intent. If the reconciliation stops before this
//     step, a later one completes it after reading the item from the API server. With a stale item, it could recreate
//     an outbox that has already finished and been deleted.
//  4. Commit any remaining status changes, such as the results of notifications.
//
// Only this package writes WorkItem.status and creates outboxes.
package workitem
