// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// DueTime returns when the item became due, for an Overdue notification of the latest occurrence. ok is false for any
// other outbox, and for a provider that was added after the occurrence started.
func DueTime(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) (at time.Time, ok bool) {
	if item == nil || ob.Spec.Transition != v1alpha1.TransitionOverdue || ob.Spec.Occurrence != item.Status.Occurrence ||
		item.Status.OverdueTime == nil || !ob.Spec.TransitionTime.Equal(item.Status.OccurrenceTime) {
		return time.Time{}, false
	}
	return intent.DueSince(item, item.Status.OverdueTime.Time), true
}
