// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// LastConfigChange returns the time of a provider's last configuration change, or nil if the provider was never stored.
// The provider controller records each change in status.correction. The creation counts as a change too, because a user
// may fix a provider by deleting and recreating it.
//
// Each attempt and each pause stores this time. A later result of LastConfigChange then shows a change, without
// comparing the clocks of different replicas.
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

// NextConfigChange returns the time to store for a configuration change that is detected now. The time is later than
// LastConfigChange even if this replica's clock is behind, because only a later time is recognized as a change.
func NextConfigChange(provider *v1alpha1.NotificationProvider, now time.Time) *metav1.Time {
	at := apiutil.TimestampRoundedUp(now)
	if last := LastConfigChange(provider); last != nil && !last.Before(at) {
		at = apiutil.Timestamp(last.Add(time.Second)) // The API stores whole seconds, so this is the next possible time.
	}
	return at
}

// isChangedSince reports whether a provider's configuration changed after an attempt or a pause. observedChange is the
// LastConfigChange that the attempt or pause stored, and start is when the attempt or pause began.
func isChangedSince(provider *v1alpha1.NotificationProvider, observedChange, start *metav1.Time) bool {
	lastChange := LastConfigChange(provider)
	if lastChange == nil {
		return false
	}
	if observedChange != nil {
		return observedChange.Before(lastChange)
	}
	// observedChange is missing if a first attempt has no recorded result, and in the format
	// fcd4b56. Fall back to the start time, although it may come from the clock of another replica.
	return start == nil || start.Before(lastChange)
}

// IsFixedSinceAttempt reports whether a provider's configuration changed after the last attempt of an outbox. The change
// may have fixed the failure, so the outbox is retried without waiting for its backoff.
func IsFixedSinceAttempt(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider) bool {
	return st.LastAttempt != nil && isChangedSince(provider, st.ObservedCorrectionTime, st.LastAttempt.StartTime)
}

// IsPauseOutdated reports whether a provider's configuration changed after the request that caused a pause.
func IsPauseOutdated(pause *v1alpha1.ProviderPause, provider *v1alpha1.NotificationProvider) bool {
	return pause.Generation != provider.Generation || isChangedSince(provider, pause.ObservedCorrectionTime, pause.Since)
}
