// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// RefreshGuarantee returns the status with the current guarantee, and whether that changed. An outbox has a guarantee
// from its first attempt on (I11).
func RefreshGuarantee(ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, now time.Time) (st v1alpha1.NotificationOutboxStatus, changed bool) {
	open := !apiutil.IsFinished(&ob.Status) || ob.Status.Phase == v1alpha1.OutboxHeld
	if !open || ob.Status.Guarantee == "" || provider == nil {
		return ob.Status, false
	}
	guarantee := GuaranteeNow(&ob.Status, provider, now)
	if guarantee == ob.Status.Guarantee {
		return ob.Status, false
	}
	st = *ob.Status.DeepCopy()
	st.Guarantee = guarantee
	return st, true
}

// GuaranteeNow returns the current guarantee of an outbox (I11). It is EffectivelyOnce only within the idempotency
// window that the first attempt opened.
func GuaranteeNow(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider, now time.Time) v1alpha1.Guarantee {
	if provider == nil || provider.Spec.Idempotency.Mode != v1alpha1.IdempotencyKeyed {
		return v1alpha1.GuaranteeAtLeastOnce
	}
	if end, ok := WindowEnd(st, provider); ok && !now.Before(end) {
		return v1alpha1.GuaranteeAtLeastOnce
	}
	return v1alpha1.GuaranteeEffectivelyOnce
}

// WindowEnd returns the end of an outbox's idempotency window. ok is false before the first attempt, and if the
// provider does not support idempotency keys.
func WindowEnd(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider) (at time.Time, ok bool) {
	if st.FirstAttemptTime == nil || provider.Spec.Idempotency.Mode != v1alpha1.IdempotencyKeyed {
		return time.Time{}, false
	}
	return st.FirstAttemptTime.Add(provider.Spec.Idempotency.Window.Duration), true
}

// CapAtWindowEnd returns at, or the end of the idempotency window if that is sooner, because the guarantee changes
// then. A zero time means never.
func CapAtWindowEnd(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider, at, now time.Time) time.Time {
	if provider == nil {
		return at
	}
	if end, has := WindowEnd(st, provider); has && now.Before(end) && (at.IsZero() || end.Before(at)) {
		return end
	}
	return at
}

// ProviderGuarantee returns the guarantee of a first attempt at a provider.
func ProviderGuarantee(provider *v1alpha1.NotificationProvider) v1alpha1.Guarantee {
	return GuaranteeNow(&v1alpha1.NotificationOutboxStatus{}, provider, time.Time{})
}
