// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// GuaranteeNow returns the current guarantee of an outbox (I11). It is EffectivelyOnce only while the receiver would
// recognize a retry by its idempotency key.
func GuaranteeNow(
	spec *v1alpha1.NotificationOutboxSpec, st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider, now time.Time,
) v1alpha1.Guarantee {
	if provider == nil || provider.Spec.Idempotency.Mode != v1alpha1.IdempotencyKeyed {
		return v1alpha1.GuaranteeAtLeastOnce
	}
	if HasChangedKey(spec) {
		return v1alpha1.GuaranteeAtLeastOnce // The notification may have been delivered under its former key.
	}
	if end, ok := WindowEnd(st, provider); ok && !now.Before(end) {
		return v1alpha1.GuaranteeAtLeastOnce // The receiver may have forgotten the key.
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

// ProviderGuarantee returns the guarantee of a first attempt at a provider. It passes an empty outbox to GuaranteeNow. The
// idempotency window of that outbox has not started, so the time does not matter.
func ProviderGuarantee(provider *v1alpha1.NotificationProvider) v1alpha1.Guarantee {
	return GuaranteeNow(&v1alpha1.NotificationOutboxSpec{}, &v1alpha1.NotificationOutboxStatus{}, provider, time.Time{})
}

// HasChangedKey reports whether a restore from a backup changed the key by which the receiver deduplicates a notification.
// A restore gives unfinished notifications new idempotency keys. PagerDuty is not affected, because it deduplicates by the
// incident key, which a restore preserves.
func HasChangedKey(spec *v1alpha1.NotificationOutboxSpec) bool {
	return spec.PreviousKey != "" && !apiutil.TraitsOf(spec.Payload.Format).OpensIncidents
}

// HoldsAmbiguous reports whether an ambiguous outcome makes an outbox Held. The provider must have onAmbiguous: Hold. An
// outbox that updates an existing ticket is exempt, because a repeated update creates no second ticket.
func HoldsAmbiguous(f Facts) bool {
	if f.Provider.Spec.OnAmbiguous != v1alpha1.AmbiguousHold {
		return false
	}
	last := f.Outbox.Status.LastAttempt
	hasRecordedAmbiguous := last != nil && last.Outcome == v1alpha1.OutcomeAmbiguous && last.Reason != v1alpha1.ReasonHolderLost
	if hasRecordedAmbiguous {
		// RecordOutcome holds an ambiguous attempt to create a ticket at once. It did not hold this attempt, so the attempt
		// was an update. Clearing CanUpdate lets FindTicket find the updated ticket even if the provider's URL has changed
		// since.
		f.CanUpdate = nil
	}
	updatesTicket := FindTicket(f) != ""
	return !updatesTicket
}

// checkRestored applies onAmbiguous: Hold to a notification that was unfinished in a backup. It may have been delivered
// after the backup was taken, which is an ambiguous outcome (I12).
func checkRestored(f Facts) (Decision, bool) {
	key := f.Outbox.Spec.PreviousKey
	wasRestored := key != ""
	if !wasRestored || !HoldsAmbiguous(f) {
		return Decision{}, false
	}
	if f.Outbox.Status.Decision != nil {
		return Decision{}, false // A user has replayed the outbox, and so accepted the risk of a duplicate.
	}
	return finishAs(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome).WithMessage("the WorkItem was restored from a backup, and the provider may already have accepted this notification with the key " + key), true
}
