// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// LastCorrection is when somebody last corrected a provider. Its creation counts as a
// correction, because somebody may have deleted it and created it again. It is nil for an
// object that was never stored.
//
// Attempts and pauses store the correction that they knew of. A later correction shows by
// comparing the two. So the clock of one replica is never compared with that of another.
func LastCorrection(provider *v1alpha1.NotificationProvider) *metav1.Time {
	made := &provider.CreationTimestamp
	if c := provider.Status.Correction; c != nil && made.Before(c.Time) {
		return c.Time
	}
	if made.IsZero() {
		return nil
	}
	return made
}

// NextCorrection is the time to store for a correction that is noticed now. It is always later
// than the last one, even if this replica's clock is behind.
func NextCorrection(provider *v1alpha1.NotificationProvider, now time.Time) *metav1.Time {
	at := apiutil.TimestampRoundedUp(now)
	if last := LastCorrection(provider); last != nil && !last.Before(at) {
		at = apiutil.Timestamp(last.Add(time.Second))
	}
	return at
}

// isChangedSince tells whether a provider was corrected since something happened. observed is
// the correction that was known then. An older version did not store it; then began, the time
// at which it happened, decides.
func isChangedSince(provider *v1alpha1.NotificationProvider, observed, began *metav1.Time) bool {
	last := LastCorrection(provider)
	switch {
	case last == nil:
		return false
	case observed != nil:
		return observed.Before(last)
	}
	return began == nil || began.Before(last)
}

// IsFixedSinceAttempt tells whether a provider was corrected after the last attempt of an outbox. Then
// the outbox is due at once.
func IsFixedSinceAttempt(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider) bool {
	return st.LastAttempt != nil && isChangedSince(provider, st.ObservedCorrectionTime, st.LastAttempt.StartTime)
}

// IsPauseOutdated tells whether a provider was corrected after the call that caused a pause.
func IsPauseOutdated(pause *v1alpha1.ProviderPause, provider *v1alpha1.NotificationProvider) bool {
	return pause.Generation != provider.Generation || isChangedSince(provider, pause.ObservedCorrectionTime, pause.Since)
}
