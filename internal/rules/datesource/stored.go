// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"errors"
	"time"
)

// recoverTrackedExpiry corrects a result that has skipped the certificate of an open item of the formats up to 8bcdf6fc.
// They lack AnnotationTrackedExpiries, so the skipped certificates have to be tried. The same reconcile adds the annotation.
func (s *Source) recoverTrackedExpiry(o *Object, result dateResult) dateResult {
	if result.err != nil && !errors.Is(result.err, ErrNoDate) {
		return result // The item keeps its date.
	}
	openDate := getItemDate(o.openItem)
	if result.hasDate(openDate) || len(result.shiftedExpiries()) == 0 {
		return result
	}
	untracked := s.evaluateTracking(o, nil) // The shifted date may be the expiry of another certificate, at which result has stopped.
	if untracked.hasDate(openDate) {
		return untracked
	}
	const maxCandidates = 10 // Each one costs an evaluation. The latest expiries come last.
	replaced := untracked.reader.Replaced
	for _, skipped := range replaced[max(0, len(replaced)-maxCandidates):] {
		if candidate := s.evaluateTracking(o, []time.Time{skipped.Time}); candidate.hasDate(openDate) {
			return candidate
		}
	}
	return untracked
}
