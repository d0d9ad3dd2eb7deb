// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package claim

import (
	"time"
)

// Term is the period during which a holder may rely on its claim.
type Term struct {
	// Start is the time just before the acquire or renew request was sent. Measuring from there ensures that a slow but
	// successful request does not extend the term.
	Start time.Time
	// Duration is the duration of the Lease, in whole seconds.
	Duration time.Duration
}

// NewTerm returns the term that a holder gets by acquiring or renewing a Lease for the duration d, with a request sent at start.
// A Lease stores whole seconds, so d is rounded up here exactly as it is in the Lease: 1.5s becomes 2s.
func NewTerm(start time.Time, d time.Duration) Term {
	return Term{Start: start, Duration: time.Duration(Seconds(d)) * time.Second}
}

// Margin returns how long before the claim expires its holder stops acting on it. The margin gives a cancelled request
// time to leave the network, and allows for clock drift.
func (t Term) Margin() time.Duration { return t.Duration / 5 }

// TrustedUntil returns the time at which the holder must stop acting on the claim.
func (t Term) TrustedUntil() time.Time { return t.Start.Add(t.Duration - t.Margin()) }

// IsTrusted reports whether the holder may still act on the claim.
func (t Term) IsTrusted(now time.Time) bool { return now.Before(t.TrustedUntil()) }

// RenewInterval returns the renewal interval during a delivery attempt: a third of the duration.
func (t Term) RenewInterval() time.Duration { return t.Duration / 3 }

// RenewRetryDelay returns the delay before retrying a failed renewal. A twelfth of the duration leaves time for several
// retries between the first renewal, at a third, and TrustedUntil, at four fifths.
func (t Term) RenewRetryDelay() time.Duration { return t.Duration / 12 }
