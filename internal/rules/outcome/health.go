// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

// Health is what one call says about the provider, whatever became of the
// notification.
type Health int

const (
	// Well means that the provider gave a definite answer, whatever it was.
	Well Health = iota + 1
	// Unwell means that it gave none, or said that it is not available.
	Unwell
	// Unjudged means that the call says nothing about the provider, or that the provider
	// itself says when it is to be called again.
	Unjudged
)

// HealthOf says what the outcome of a call says about its provider.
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
