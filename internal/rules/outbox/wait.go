// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
)

// RecordWait returns the status of an outbox after a Wait, and when to decide again. next is zero if only an
// event can change the decision. Applying the same decision again changes nothing.
func RecordWait(f Facts, d Decision) (st v1alpha1.NotificationOutboxStatus, next time.Time) {
	switch {
	case d.Cause == CauseDormant:
		st = recordDormancy(f)
	case d.Cause == CauseActivation:
		st = recordActivation(f, d.At)
	case d.Cause.IsBlocking():
		st = RecordBlocked(f.Outbox, f.Provider, d, f.Now)
	case d.Cause == CauseRateLimit:
		st = MarkRateLimited(f.Outbox, f.Now)
	default:
		st = *f.Outbox.Status.DeepCopy()
	}
	// A released backlog only waits for slots. Before the retry deadline has started, that is not worth a write for each.
	isWorthWrite := d.Cause != CauseSlot || st.RetryStartTime != nil
	if d.Cause.AwaitsOnlyAttempt() && isWorthWrite {
		if StateOf(f.Outbox) == StateAwaitingFix {
			st.NextAttemptTime = apiutil.Timestamp(f.Now) // The attempt was only waiting for the provider.
		}
		resumeRetryDeadline(&st, f.Now)
	}
	// The guarantee stays up to date while another attempt is possible, even if that takes a manual replay (I11).
	isOpen := !apiutil.IsFinished(&st) || st.Phase == v1alpha1.OutboxHeld
	if !isOpen || st.Guarantee == "" || f.Provider == nil {
		return st, d.At
	}
	st.Guarantee = GuaranteeNow(&f.Outbox.Spec, &st, f.Provider, f.Now)
	if end, _ := WindowEnd(&st, f.Provider); f.Now.Before(end) {
		return st, apiutil.Earlier(d.At, end)
	}
	return st, d.At
}

// RecordBlocked returns the status of a blocked outbox. The status is unchanged if it already records the decision.
func RecordBlocked(
	ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, d Decision, now time.Time,
) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	if d.Cause != CauseNotRequested {
		st.Phase = v1alpha1.OutboxPending
		st.Guarantee = GuaranteeNow(&ob.Spec, &st, provider, now)
		if causes[d.Cause].effect == pausesDeadline {
			st.ExcusedSince = cmp.Or(st.ExcusedSince, apiutil.Timestamp(now))
		} else {
			resumeRetryDeadline(&st, now)
		}
	}
	stored := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionDelivered)
	message := d.Message.Choose(stored, string(d.Cause), ob.Generation)
	setDelivered(&st, metav1.ConditionFalse, string(d.Cause), message, ob.Generation, now)
	return st
}

// IsRateLimited reports whether an outbox is recorded as waiting for the rate limit of its provider.
func IsRateLimited(st *v1alpha1.NotificationOutboxStatus) bool {
	c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionReconciling)
	return c != nil && c.Reason == v1alpha1.ReasonWaitingForRateLimit
}

// MarkRateLimited returns the status of an outbox that waits for the rate limit. The next change of the
// condition Delivered removes the mark, also in earlier versions of the operator.
func MarkRateLimited(ob *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	st.Phase = v1alpha1.OutboxPending
	message := "waiting for the rate limit of the NotificationProvider " + ob.Spec.ProviderName
	setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonWaitingForRateLimit, message, ob.Generation, now)
	// The result of an attempt or of a user's decision says more than this wait.
	before := apiutil.DeliveredCondition(&ob.Status)
	showsAttempt := before.Reason != "" && before.Reason == apiutil.LastAttemptReason(&st)
	if showsAttempt || before.Reason == v1alpha1.ReasonReplayed || wasDelayedByQuietHours(ob) {
		meta.SetStatusCondition(&st.Conditions, before)
	}
	return st
}

// WaitFor returns the decision to wait for a cause. at is zero if only an event can end the wait.
func WaitFor(cause Cause, at time.Time) Decision { return Decision{Action: Wait, Cause: cause, At: at} }

// blockWith returns the decision to wait until an object changes.
func blockWith(cause Cause, message conditions.Message) Decision {
	return WaitFor(cause, time.Time{}).WithMessage(message)
}

// WaitForAttempt is WaitFor, but ends at the retry deadline if that is sooner.
func WaitForAttempt(f Facts, cause Cause, at time.Time) Decision {
	deadline, _ := RetryDeadline(&f.Outbox.Status, f.Provider.Spec.Retry, f.Now)
	return WaitFor(cause, apiutil.Earlier(at, deadline))
}
