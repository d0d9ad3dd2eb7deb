// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package workitem reconciles WorkItems. It commits their transitions, creates an outbox for
// each notification, and reports in the item how each notification ended.
//
// One pass has these steps, in this order:
//
//  1. Decide what to do, with the rules of internal/rules/lifecycle.
//  2. Commit the transition and its intents in one status write. The write carries the
//     resourceVersion that was read. So of several writers one succeeds (I1), and there is no
//     transition without its intents (I2).
//  3. Create the outbox of each intent, under a name that follows from the intent. If a pass
//     ends before this step, a later pass does it. That pass first reads the item from the API
//     server. With an old item from the cache it could create an outbox again whose end was
//     reported and that was deleted since.
//  4. Commit what is left to report, such as the ends of notifications, if anything changed.
//
// Only this package writes WorkItem.status and creates outboxes.
package workitem
