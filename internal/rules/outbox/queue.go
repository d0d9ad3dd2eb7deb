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

// PendingSince returns when an outbox's transition was committed, or its EnqueueTime if that is unknown.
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

// wasRejected reports whether the provider responded to an attempt with a rejection. A request to retry later does not
// count, nor does the rejection of a recipient that will not be tried again.
func wasRejected(a *v1alpha1.Attempt) bool {
	res := outcome.Result{Reason: a.Reason, HTTPStatus: int(a.HTTPStatus)}
	if a.Outcome != v1alpha1.OutcomeRejected || !res.HasResponse() {
		return false
	}
	switch a.Reason {
	case outcome.ReasonRateLimited, outcome.ReasonUnavailable, outcome.ReasonRequestTimeout, outcome.ReasonTooEarly,
		outcome.ReasonQuotaExceeded, outcome.ReasonRecipientRefused:
		return false
	}
	return true
}

// ChooseProbe returns the outbox that probes a paused provider next; nil if none is due. An outbox without attempts comes
// first, then the least recently attempted one, so that a faulty notification does not block the others.
func ChooseProbe(
	outboxes []v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, now time.Time,
	shouldSkip func(*v1alpha1.NotificationOutbox) bool,
) *v1alpha1.NotificationOutbox {
	var next *v1alpha1.NotificationOutbox
	for i := range outboxes {
		ob := &outboxes[i]
		if apiutil.IsFinished(&ob.Status) || apiutil.DeliveredCondition(&ob.Status).Reason == v1alpha1.ReasonNotRequested {
			continue
		}
		if shouldSkip(ob) {
			continue
		}
		if due := NextAttempt(Facts{Outbox: ob, Provider: provider, Now: now}); due.After(now) {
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

// DueTime returns when the item became due, for an Overdue notification of the latest occurrence. ok is false for any
// other outbox, and for a provider that was added after the occurrence started.
func DueTime(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) (at time.Time, ok bool) {
	if item == nil || ob.Spec.Transition != v1alpha1.TransitionOverdue {
		return time.Time{}, false
	}
	if ob.Spec.Occurrence != item.Status.Occurrence || item.Status.OverdueTime == nil {
		return time.Time{}, false
	}
	if !ob.Spec.TransitionTime.Equal(item.Status.OccurrenceTime) {
		return time.Time{}, false // The provider was added later.
	}
	return intent.DueSince(item, item.Status.OverdueTime.Time), true
}
