// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

// Health is what one request shows about the provider's availability, regardless of the notification's result.
type Health int

const (
	// Well means that the provider gave a definite response of any kind.
	Well Health = iota + 1
	// Unwell means that the provider gave no response, or an ambiguous one.
	Unwell
	// Unjudged means that the request shows nothing about the provider, or that the provider specified when to retry.
	Unjudged
)

// HealthOf classifies a result for the circuit breaker.
func HealthOf(res Result) Health {
	switch res.Reason {
	case ReasonCancelled, ReasonAddressForbidden, ReasonKeyGone, ReasonInvalidMessage:
		return Unjudged
	case ReasonRequestInProgress:
		return Well
	}
	switch {
	case res.Reason == ReasonUnavailable && res.Class == Rejected:
		return Unjudged
	case res.Class == Ambiguous || !res.Answered():
		return Unwell
	}
	return Well
}
