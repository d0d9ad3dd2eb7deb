// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// RecordWait returns the status of an outbox after a Wait or a Block, and when to decide again. next is zero if only an
// event can change the decision. Applying the same decision again changes nothing.
func RecordWait(f Facts, d Decision) (st v1alpha1.NotificationOutboxStatus, next time.Time) {
	switch {
	case d.Reason == v1alpha1.ReasonAwaitingDeletion:
		st = recordDormancy(f)
	case d.Reason == v1alpha1.ReasonResolvingAfterDeletion:
		st = recordActivation(f, d.At)
	case d.Action == Block:
		st = RecordBlocked(f.Outbox, f.Provider, d, f.Now)
	case d.Reason == v1alpha1.ReasonWaitingForRateLimit:
		st = MarkRateLimited(f.Outbox, f.Now)
	default:
		st = *f.Outbox.Status.DeepCopy()
	}
	if d.CountsTowardsDeadline && st.ExcusedSince != nil && st.RetryStartTime != nil {
		if StateOf(f.Outbox) == StateAwaitingFix {
			st.NextAttemptTime = apiutil.Timestamp(f.Now) // The attempt was only waiting for the provider.
		}
		runRetryDeadline(&st, f.Now)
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
	if d.Reason != v1alpha1.ReasonNotRequested {
		st.Phase = v1alpha1.OutboxPending
		st.Guarantee = GuaranteeNow(&ob.Spec, &st, provider, now)
		switch {
		case pausesDeadline(d.Reason) && st.ExcusedSince == nil:
			st.ExcusedSince = apiutil.Timestamp(now)
		case !pausesDeadline(d.Reason) && st.RetryStartTime != nil:
			runRetryDeadline(&st, now)
		}
	}
	message := d.Message.Choose(meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionDelivered), d.Reason, ob.Generation)
	setDelivered(&st, metav1.ConditionFalse, d.Reason, message, ob.Generation, now)
	return st
}
