// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
)

// GuaranteeNow returns the current guarantee of an outbox (I11). It is EffectivelyOnce only within the idempotency
// window that the first attempt opened.
func GuaranteeNow(
	spec *v1alpha1.NotificationOutboxSpec, st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider, now time.Time,
) v1alpha1.Guarantee {
	if provider == nil || provider.Spec.Idempotency.Mode != v1alpha1.IdempotencyKeyed || HasChangedKey(spec) {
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

// ProviderGuarantee returns the guarantee of a first attempt at a provider.
func ProviderGuarantee(provider *v1alpha1.NotificationProvider) v1alpha1.Guarantee {
	return GuaranteeNow(&v1alpha1.NotificationOutboxSpec{}, &v1alpha1.NotificationOutboxStatus{}, provider, time.Time{})
}

// HasChangedKey reports whether a restore changed the key by which the receiver deduplicates a notification. A restore
// preserves incident keys.
func HasChangedKey(spec *v1alpha1.NotificationOutboxSpec) bool {
	return spec.PreviousKey != "" && !apiutil.TraitsOf(spec.Payload.Format).OpensIncidents
}

// HoldsAmbiguous reports whether onAmbiguous: Hold applies to an outbox. Repeating the update of a ticket is harmless.
func HoldsAmbiguous(f Facts) bool {
	last := f.Outbox.Status.LastAttempt
	if last != nil && last.Outcome == v1alpha1.OutcomeAmbiguous && last.Reason != v1alpha1.ReasonHolderLost {
		f.CanUpdate = nil // RecordOutcome would have held a creation, so this attempt was an update at the URL of that time.
	}
	return f.Provider.Spec.OnAmbiguous == v1alpha1.AmbiguousHold && FindTicket(f) == ""
}

// checkRestored applies onAmbiguous: Hold to a notification that was unfinished in a backup. It may have been delivered
// after the backup was taken, which is an ambiguous outcome (I12).
func checkRestored(f Facts) (Decision, bool) {
	key := f.Outbox.Spec.PreviousKey
	if key == "" || !HoldsAmbiguous(f) || f.Outbox.Status.Decision != nil {
		return Decision{}, false
	}
	return finishAs(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome).WithMessage(conditions.Message{
		"the WorkItem was restored from a backup, and the provider may already have accepted this notification with the key " + key,
	}), true
}
