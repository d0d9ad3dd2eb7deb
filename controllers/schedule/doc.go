// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package schedule reconciles WorkItemSchedules: it creates WorkItems for each due time of a recurring schedule.
//
// A reconcile runs these steps in order:
//
//  1. Look up the class, and decide which due times need items, using internal/rules/recurrence. If any do, read the schedule from
//     the API server and decide again: a stale cached status could recreate an item that a user has since deleted.
//  2. Give existing items to the due times that have none: those of a deleted schedule, and those whose time of day an edit has
//     replaced. Create the other items, unless a schedule with the same spec has them. Their names are derived from the due
//     time, so no duplicate is created if another replica got there first, or if this one crashed or lost the response. A
//     digest gets its content from a snapshot of the items that it lists.
//  3. Complete the digests that were sent, and cancel those that step 2 has replaced. Protect existing items from
//     pruning by Argo CD. Compare open items with the template, and reapply it to those that a user has annotated.
//  4. Delete finished items whose retention has expired, unless step 2 would recreate them.
//  5. Look up the providers of the template and its class, to report a missing one before an item needs it.
//  6. Record in the status which due times are done and which items were rejected; only the latter are retried. The
//     write uses the resourceVersion that was read.
//
// Only this package writes WorkItemSchedule.status.
package schedule
