// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

// Health is what one request shows about the provider's availability, regardless of the notification's result.
type Health int

const (
	// Reachable means that the provider gave a definite response of any kind.
	Reachable Health = iota + 1
	// Unreachable means that the provider gave no response, or an ambiguous one.
	Unreachable
	// Inconclusive means that the request shows nothing about the provider, or that the provider specified when to retry.
	Inconclusive
)

// HealthOf classifies a result for the circuit breaker, which counts consecutive Unreachable results.
func HealthOf(res Result) Health {
	switch res.Reason {
	case ReasonCancelled, ReasonAddressForbidden, ReasonKeyGone, ReasonInvalidMessage:
		return Inconclusive // The operator itself stopped the request, or never sent it.
	case ReasonRequestInProgress:
		// The outcome is Ambiguous, but the provider works: it has responded that it is still processing an earlier attempt.
		return Reachable
	}
	if res.Reason == ReasonUnavailable && res.Class == Rejected {
		// For example, a 503 with Retry-After. The provider has specified when to retry, so the circuit breaker need not
		// count it.
		return Inconclusive
	}
	if res.Class == Ambiguous || !res.HasResponse() {
		return Unreachable
	}
	return Reachable
}
