// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Admission specifies which requests a replica may send to a provider. A healthy provider gets up to
// spec.maxInFlight at a time. A paused one has Pause or NotBefore set. After the pause it is probed with one request at a
// time until it recovers.
type Admission struct {
	// Pause is the published pause that is in force, or nil. outbox.Decide enforces it, because it depends on the
	// notification: a manual replay ignores some pauses.
	Pause *v1alpha1.ProviderPause
	// NotBefore is the earliest time at which the circuit breaker allows a request. It is zero if it allows one now.
	NotBefore time.Time
	// Concurrency is the number of requests that may be in flight.
	Concurrency int
	// NeedsFix is true if the provider was paused for a fault that a user has to fix, and has accepted nothing
	// since. Waiting for such a provider does not count towards the retry deadline; waiting for the breaker does.
	NeedsFix bool
}

// Admission returns which requests may be sent to the provider now.
func (s State) Admission(provider *v1alpha1.NotificationProvider, now time.Time) Admission {
	s = s.Sync(provider)
	a := Admission{Concurrency: int(provider.Spec.MaxInFlight)}
	a.NeedsFix = s.Pause != nil && s.Pause.Generation == provider.Generation && NeedsFix(s.Pause)
	if a.NeedsFix || s.IsBreakerOpen() {
		a.Concurrency = 1
	}
	if IsPauseInForce(s.Pause, provider, now) {
		a.Pause = s.Pause
	}
	if now.Before(s.breakerUntil) {
		a.NotBefore = s.breakerUntil
	}
	return a
}
