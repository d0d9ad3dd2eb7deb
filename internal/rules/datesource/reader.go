// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
)

// newReader returns a reader for an object's certificates. tracked is the result of findTrackedExpiry, or zero.
func (o *Object) newReader(tracked time.Time) *certificate.Reader {
	// A server may still present an expired leaf, so that is skipped only after a user has finished an item.
	return &certificate.Reader{Now: o.now, Tracked: tracked, CanSkipLeaves: o.hasFinishedItem}
}

// findTrackedExpiry returns the expiry from which certificateExpiry has computed the date of an object's open item, if that function
// would now skip it. Otherwise it returns zero. An expression can shift the expiry, so the candidates have to be tried.
func (s *Source) findTrackedExpiry(o *Object) time.Time {
	if o.openDate == "" || !s.date.hasCall(expiryFunction) {
		return time.Time{}
	}
	hasOpenDate := func(reader *certificate.Reader) bool {
		tasks, err := s.date.evaluateDates(o, reader, s.zone)
		return err == nil && tasks[0].Date.String() == o.openDate
	}
	untracked := o.newReader(time.Time{})
	if hasOpenDate(untracked) {
		return time.Time{}
	}
	const maxCandidates = 10 // Each one costs an evaluation. The latest expiries come last.
	candidates := untracked.Replaced[max(0, len(untracked.Replaced)-maxCandidates):]
	for _, skipped := range candidates {
		if hasOpenDate(o.newReader(skipped.Time)) {
			return skipped.Time
		}
	}
	return time.Time{}
}
