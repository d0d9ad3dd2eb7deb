// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// ChooseProbe returns the outbox that probes a paused provider next; nil if none is due. An outbox without attempts comes
// first, then the least recently attempted one, so that a faulty notification does not block the others.
func ChooseProbe(outboxes []v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, now time.Time, shouldSkip func(*v1alpha1.NotificationOutbox) bool) *v1alpha1.NotificationOutbox {
	var next *v1alpha1.NotificationOutbox
	for i := range outboxes {
		ob := &outboxes[i]
		if apiutil.IsFinished(&ob.Status) || apiutil.DeliveredCondition(&ob.Status).Reason == v1alpha1.ReasonNotRequested || shouldSkip(ob) ||
			NextAttempt(Facts{Outbox: ob, Provider: provider, Now: now}).After(now) {
			continue
		}
		if next == nil || wasAttemptedBefore(ob, next) {
			next = ob
		}
	}
	return next
}

// wasAttemptedBefore reports whether the last attempt of a was earlier than that of b. Ties go to the older outbox, so
// that all replicas choose the same one.
func wasAttemptedBefore(a, b *v1alpha1.NotificationOutbox) bool {
	lastStart := func(ob *v1alpha1.NotificationOutbox) time.Time {
		return apiutil.TimeOf(cmp.Or(ob.Status.LastAttempt, &v1alpha1.Attempt{}).StartTime)
	}
	return cmp.Or(lastStart(a).Compare(lastStart(b)), a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name)) < 0
}
