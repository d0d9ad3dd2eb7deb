// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package schedule reconciles WorkItemSchedules: it makes a WorkItem each time that work comes back.
//
// One pass has these steps, in this order:
//
//  1. Decide which due times need their items, with the rules of internal/rules/recurrence. If there are any,
//     read the schedule from the API server and decide again: in an old one from the cache, a due time
//     would be open whose item somebody has deleted since.
//  2. Create the items. Their names follow from the due time, so an item that another replica has made, or
//     this one before it ended or lost the answer, is not made twice.
//  3. Commit in the status that the due times are dealt with, or which items were refused: only those are tried
//     again. The write carries the resourceVersion that was read.
//
// Before the commit, a pass deletes items that are done and have been kept long enough, unless step 2 would make
// them again.
//
// Only this package writes WorkItemSchedule.status.
package schedule
