// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// PendingSince returns when an outbox's transition was recorded in its item, or its EnqueueTime if that is unknown.
func PendingSince(ob *v1alpha1.NotificationOutbox) time.Time {
	if at, ok := TransitionTime(ob); ok {
		return at
	}
	return EnqueueTime(ob).Time
}

// WasLastAttemptRejected reports whether the provider responded to the last attempt with a rejection.
func WasLastAttemptRejected(st *v1alpha1.NotificationOutboxStatus) bool {
	return st.LastAttempt != nil && wasRejected(st.LastAttempt)
}

// wasRejected reports whether the receiver responded to an attempt by rejecting the message. The outcome Rejected alone
// does not show that, because it covers every attempt that certainly did not arrive, such as a refused connection.
func wasRejected(attempt *v1alpha1.Attempt) bool {
	res := outcome.Result{Reason: attempt.Reason, HTTPStatus: int(attempt.HTTPStatus)}
	if attempt.Outcome != v1alpha1.OutcomeRejected || !res.HasResponse() {
		return false
	}
	if outcome.AsksForRetry(attempt.Reason) || attempt.Reason == outcome.ReasonQuotaExceeded {
		return false
	}
	// After the rejection of a recipient, the retry goes to its fallback.
	return attempt.Reason != outcome.ReasonRecipientRefused
}

// ChooseProbe returns the outbox whose attempt tests whether a paused provider works again, or nil if none is due. The outboxes
// take turns, so that one faulty notification cannot keep the provider paused. The least recently attempted one is next.
// shouldSkip lets the caller exclude outboxes, such as those that wait for a sibling.
func ChooseProbe(
	outboxes []v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, now time.Time,
	shouldSkip func(*v1alpha1.NotificationOutbox) bool,
) *v1alpha1.NotificationOutbox {
	var next *v1alpha1.NotificationOutbox
	for i := range outboxes {
		ob := &outboxes[i]
		if apiutil.IsFinished(&ob.Status) || apiutil.DeliveredCondition(&ob.Status).Reason == v1alpha1.ReasonNotRequested {
			continue // A finished outbox, or one that no item requested, is never sent.
		}
		if shouldSkip(ob) {
			continue
		}
		// The facts omit Pause, so that only the outbox's own backoff counts.
		if due := NextAttempt(Facts{Outbox: ob, Provider: provider, Now: now}); due.After(now) {
			continue // The outbox is still in its backoff.
		}
		if next == nil || wasAttemptedBefore(ob, next) {
			next = ob
		}
	}
	return next
}

// wasAttemptedBefore reports whether outbox a had its last attempt before outbox b. An outbox without attempts comes first.
// Ties go to the older outbox and then to the name, so that all replicas choose the same one.
func wasAttemptedBefore(a, b *v1alpha1.NotificationOutbox) bool {
	lastStart := func(ob *v1alpha1.NotificationOutbox) time.Time {
		if ob.Status.LastAttempt == nil {
			return time.Time{}
		}
		return apiutil.TimeOf(ob.Status.LastAttempt.StartTime)
	}
	order := cmp.Or(
		lastStart(a).Compare(lastStart(b)),
		a.CreationTimestamp.Compare(b.CreationTimestamp.Time),
		cmp.Compare(a.Name, b.Name),
	)
	return order < 0
}

// DueTime returns when the item became due, so that the caller can measure how late its Overdue notification is. ok is
// false unless the outbox is an Overdue notification that was recorded at the start of the item's latest occurrence.
func DueTime(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) (at time.Time, ok bool) {
	if item == nil || ob.Spec.Transition != v1alpha1.TransitionOverdue {
		return time.Time{}, false
	}
	if ob.Spec.Occurrence != item.Status.Occurrence || item.Status.OverdueTime == nil {
		return time.Time{}, false // The item no longer has the times of that occurrence.
	}
	if !ob.Spec.TransitionTime.Equal(item.Status.OccurrenceTime) {
		return time.Time{}, false // The provider was added after the item became overdue.
	}
	return intent.DueSince(item, item.Status.OverdueTime.Time), true // An item that was created overdue counts from its creation.
}
