// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// TripAfter is the number of calls to a provider that must fail in a row before a replica opens
// its circuit breaker.
const TripAfter = 10

// A circuit breaker stays open between these times. Then one call probes the provider.
const (
	ShortestBreak = time.Second
	LongestBreak  = 15 * time.Second
)

// Break is how long a circuit breaker stays open: the provider's maxBackoff, within the bounds.
func Break(policy v1alpha1.RetryPolicy) time.Duration {
	return min(max(policy.MaxBackoff.Duration, ShortestBreak), LongestBreak)
}

// Probed tells whether a provider is called with one call at a time, because it was parked for
// a wrong configuration and has accepted nothing since. last is the provider's last pause, even
// if it is over; nil if there was none.
func Probed(provider *v1alpha1.NotificationProvider, last *v1alpha1.ProviderPause) bool {
	return last != nil && last.Generation == provider.Generation && NeedsFix(last)
}

// CallsAtOnce is how many calls each replica makes to a provider at the same time: one while
// the provider is probed. last is as for Probed.
func CallsAtOnce(provider *v1alpha1.NotificationProvider, last *v1alpha1.ProviderPause) int {
	if Probed(provider, last) {
		return 1
	}
	return int(provider.Spec.MaxInFlight)
}
