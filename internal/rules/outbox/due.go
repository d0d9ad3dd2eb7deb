// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// DueTime is when the item became due that an outbox tells of. ok is false if the outbox tells of something
// else, or of an earlier occurrence, or goes to a provider that was added later.
func DueTime(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) (at time.Time, ok bool) {
	if item == nil || ob.Spec.Transition != v1alpha1.TransitionOverdue || ob.Spec.Occurrence != item.Status.Occurrence ||
		item.Status.OverdueTime == nil || !ob.Spec.TransitionTime.Equal(item.Status.OccurrenceTime) {
		return time.Time{}, false
	}
	return DueSince(item, item.Status.OverdueTime.Time), true
}

// DueSince is since when an item is due that has a due time: an item that was made after that is due since
// then.
func DueSince(item *v1alpha1.WorkItem, due time.Time) time.Time {
	return datetime.Later(due, item.CreationTimestamp.Time)
}
