// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// IsRenewed reports whether an item is active because a user completed it with a next due time. A renewal leaves
// spec.state at Completed. The item is active because spec.rescheduled has a later due time than the completed one.
func IsRenewed(item *v1alpha1.WorkItem) bool {
	return item.Spec.State == v1alpha1.StateCompleted && item.IsRescheduled() && item.Spec.Rescheduled.Follows(item.Spec.Completion)
}

// IsSnoozedAt reports whether an item is active and has a snooze that has not ended.
func IsSnoozedAt(item *v1alpha1.WorkItem, now time.Time) bool {
	// Wanted, unlike spec.state, is also Active for an item that was completed for an earlier due time.
	return TimeOf(item.Spec.SnoozedUntil).After(now) && item.Wanted() == v1alpha1.StateActive
}
