// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// LastConfigChange returns the time of a provider's last configuration change. Its creation counts as one, because a
// user may have deleted and recreated it. It returns nil for an object that was never stored.
//
// Attempts and pauses store the change that they observed, and a later change is detected by comparing the two. This
// avoids comparing the clocks of different replicas.
func LastConfigChange(provider *v1alpha1.NotificationProvider) *metav1.Time {
	created := &provider.CreationTimestamp
	if change := provider.Status.Correction; change != nil && created.Before(change.Time) {
		return change.Time
	}
	if created.IsZero() {
		return nil
	}
	return created
}

// NextConfigChange returns the time to store for a configuration change that is detected now. It is always later than
// the last one, even if this replica's clock is behind.
func NextConfigChange(provider *v1alpha1.NotificationProvider, now time.Time) *metav1.Time {
	at := apiutil.TimestampRoundedUp(now)
	if last := LastConfigChange(provider); last != nil && !last.Before(at) {
		at = apiutil.Timestamp(last.Add(time.Second))
	}
	return at
}

// isChangedSince reports whether a provider's configuration changed after an attempt or a pause, which stores the
// change that it observed and its start time.
func isChangedSince(provider *v1alpha1.NotificationProvider, observedChange, start *metav1.Time) bool {
	lastChange := LastConfigChange(provider)
	if lastChange == nil {
		return false
	}
	if observedChange != nil {
		return observedChange.Before(lastChange)
	}
	// No change is stored for a first attempt without a recorded result, or by fcd4b56 and earlier versions. Only the
	// start time is left, although it may come from the clock of another replica.
	return start == nil || start.Before(lastChange)
}

// IsFixedSinceAttempt reports whether a provider's configuration changed after the last attempt of an outbox. Then the
// outbox is due at once.
func IsFixedSinceAttempt(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider) bool {
	return st.LastAttempt != nil && isChangedSince(provider, st.ObservedCorrectionTime, st.LastAttempt.StartTime)
}

// IsPauseOutdated reports whether a provider's configuration changed after the request that caused a pause.
func IsPauseOutdated(pause *v1alpha1.ProviderPause, provider *v1alpha1.NotificationProvider) bool {
	return pause.Generation != provider.Generation || isChangedSince(provider, pause.ObservedCorrectionTime, pause.Since)
}
