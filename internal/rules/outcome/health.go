// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

// Health is what one request shows about the provider's availability, regardless of the notification's result.
type Health int

const (
	// Reachable means that the provider has accepted or rejected the notification.
	Reachable Health = iota + 1
	// Unreachable means that the provider gave no response or an ambiguous one, or has deferred a retry.
	Unreachable
	// Inconclusive means that the request shows nothing about the provider.
	Inconclusive
)

// HealthOf classifies the result of an attempt, counted from 1, for the circuit breaker, which counts consecutive Unreachable results.
func HealthOf(res Result, attempt int32) Health {
	switch res.Reason {
	case ReasonCancelled, ReasonAddressForbidden, ReasonKeyGone, ReasonInvalidMessage:
		return Inconclusive // The operator itself stopped the request, or never sent it.
	case ReasonRequestInProgress:
		// The outcome is Ambiguous, but the provider works: it has responded that it is still processing an earlier attempt.
		return Reachable
	}
	if res.Class == Rejected && AsksForRetry(res.Reason) {
		if attempt == 1 {
			return Inconclusive // For example, the start of a burst exceeds a rate limit.
		}
		if res.IsRecipientSpecific && res.IsRecipientFailure {
			return Inconclusive // For example, one assignee's mailbox is full.
		}
		return Unreachable
	}
	if res.Class == Ambiguous || !res.HasResponse() {
		return Unreachable
	}
	return Reachable
}

// AsksForRetry reports whether a rejection with this reason only asks for a later attempt.
func AsksForRetry(reason string) bool {
	switch reason {
	case ReasonRateLimited, ReasonUnavailable, ReasonRequestTimeout, ReasonTooEarly:
		return true
	}
	return false
}
