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
)

// RecordWait returns the status of an outbox after the decision to wait. next is when to decide again, or zero if only a
// change to an object can end the wait. Recording the same decision twice changes nothing.
func RecordWait(f Facts, d Decision) (st v1alpha1.NotificationOutboxStatus, next time.Time) {
	st = recordCause(f, d)

	// An earlier wait may have paused the retry deadline, for example while the provider was suspended. If the outbox now
	// only waits for its turn, as with a rate limit, the deadline runs again.
	if shouldResumeDeadline(&st, d.Cause) {
		// In StateAwaitingFix, the last attempt failed and the retry was waiting for the provider, so the retry is due now.
		if StateOf(f.Outbox) == StateAwaitingFix {
			st.NextAttemptTime = apiutil.Timestamp(f.Now)
		}
		resumeRetryDeadline(&st, f.Now)
	}

	// The status must show the guarantee that another attempt would have (I11). That includes a Held outbox, which a user
	// may replay.
	mayBeAttempted := !apiutil.IsFinished(&st) || st.Phase == v1alpha1.OutboxHeld
	// An empty guarantee stays empty here. The first attempt or block sets it.
	if !mayBeAttempted || st.Guarantee == "" || f.Provider == nil {
		return st, d.At
	}
	st.Guarantee = GuaranteeNow(&f.Outbox.Spec, &st, f.Provider, f.Now)
	// windowEnd is zero if there is no window. Earlier treats a zero d.At as never.
	if windowEnd, _ := WindowEnd(&st, f.Provider); f.Now.Before(windowEnd) {
		return st, apiutil.Earlier(d.At, windowEnd) // The guarantee changes when the idempotency window ends.
	}
	return st, d.At
}

// recordCause returns the status that shows the cause of a wait. Most causes, such as a backoff, are not written to the
// status. For those, the status is unchanged.
func recordCause(f Facts, d Decision) v1alpha1.NotificationOutboxStatus {
	switch {
	case d.Cause == CauseDormant:
		return recordDormancy(f)
	case d.Cause == CauseActivation:
		return recordActivation(f, d.At)
	case d.Cause.IsBlocking():
		return RecordBlocked(f.Outbox, f.Provider, d, f.Now)
	case d.Cause == CauseRateLimit:
		return MarkRateLimited(f.Outbox, f.Now)
	}
	return *f.Outbox.Status.DeepCopy()
}

// shouldResumeDeadline reports whether a wait with this cause ends any pause of the retry deadline. A block, such as a
// suspended provider, pauses the deadline. The pause ends once the outbox only waits for its turn, as in a backoff.
func shouldResumeDeadline(st *v1alpha1.NotificationOutboxStatus, cause Cause) bool {
	if cause == CauseSlot && st.RetryStartTime == nil {
		// When a provider is no longer suspended, its whole backlog waits for free request slots. Ending the pause now would
		// cost a status write for each outbox. This outbox's deadline has not started, so its next attempt can end the pause.
		return false
	}
	return cause.AwaitsOnlyAttempt()
}

// RecordBlocked returns the status of an outbox that cannot be attempted, for example because its provider is suspended.
// Most such causes pause the retry deadline. The status is unchanged if it already records the decision.
func RecordBlocked(
	ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, d Decision, now time.Time,
) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	// An outbox that no item has requested gets only the condition. It does not become Pending.
	if d.Cause != CauseNotRequested {
		st.Phase = v1alpha1.OutboxPending
		st.Guarantee = GuaranteeNow(&ob.Spec, &st, provider, now)
		if causes[d.Cause].effect == pausesDeadline {
			st.ExcusedSince = cmp.Or(st.ExcusedSince, apiutil.Timestamp(now))
		} else {
			resumeRetryDeadline(&st, now) // The deadline runs while a claim is denied, so end the pause of any earlier block.
		}
	}
	setDelivered(&st, metav1.ConditionFalse, string(d.Cause), d.Message, ob.Generation, now)
	return st
}

// IsRateLimited reports whether an outbox is recorded as waiting for the rate limit of its provider.
func IsRateLimited(st *v1alpha1.NotificationOutboxStatus) bool {
	c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionReconciling)
	return c != nil && c.Reason == v1alpha1.ReasonWaitingForRateLimit
}

// MarkRateLimited returns the status of an outbox that waits for the rate limit. The Reconciling condition shows that wait;
// see IsRateLimited. The mark needs no removal, because every version of the operator overwrites Reconciling whenever it
// updates Delivered.
func MarkRateLimited(ob *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	st.Phase = v1alpha1.OutboxPending
	message := "waiting for the rate limit of the NotificationProvider " + ob.Spec.ProviderName
	setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonWaitingForRateLimit, message, ob.Generation, now)

	// setDelivered has changed both Reconciling and Delivered. Put the previous Delivered back if it showed something more
	// important: the result of an attempt, a replay or quiet hours.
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
func blockWith(cause Cause, message string) Decision {
	return WaitFor(cause, time.Time{}).WithMessage(message)
}

// WaitForAttempt returns the decision to wait for the next attempt. The wait ends early at the outbox's Expiry, so that
// it is dead-lettered on time.
func WaitForAttempt(f Facts, cause Cause, at time.Time) Decision {
	expiry, _ := Expiry(f) // It is zero if there is none, which Earlier ignores.
	return WaitFor(cause, apiutil.Earlier(at, expiry))
}
