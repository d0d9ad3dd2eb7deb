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
	if d.Cause.AwaitsOnlyAttempt() && (st.RetryStartTime != nil || d.Cause != CauseSlot) {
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
func RecordBlocked(ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, d Decision, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	if d.Cause != CauseNotRequested {
		st.Phase = v1alpha1.OutboxPending
		st.Guarantee = GuaranteeNow(&ob.Spec, &st, provider, now)
		if causes[d.Cause].effect == blocks {
			st.ExcusedSince = cmp.Or(st.ExcusedSince, apiutil.Timestamp(now))
		} else {
			resumeRetryDeadline(&st, now)
		}
	}
	message := d.Message.Choose(meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionDelivered), string(d.Cause), ob.Generation)
	setDelivered(&st, metav1.ConditionFalse, string(d.Cause), message, ob.Generation, now)
	return st
}
