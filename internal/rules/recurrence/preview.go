// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// PreviewEntry is an upcoming due time, or the first skipped time of an excluded day.
type PreviewEntry struct {
	// Time is in the schedule's time zone.
	Time time.Time
	// ExcludedBy is the entry of recurrence.exclude that skips the day, if any.
	ExcludedBy v1alpha1.ExcludedDate
	// MovedFrom is the wall-clock time of the excluded day from which the due time was moved, if any.
	MovedFrom time.Time
}

// ListUpcoming returns the next count due times after the given time, earliest first. If an exclusion skips a day between these
// due times, the result also has an entry for the skipped day, so it can be longer than count.
func (r Rule) ListUpcoming(after time.Time, count int) []PreviewEntry {
	var entries []PreviewEntry
	addSkippedDay := func(skipped time.Time, excludedBy exclusion) {
		entries = append(entries, PreviewEntry{Time: skipped.In(r.zone), ExcludedBy: excludedBy.text})
	}
	for range count {
		var due, movedFrom time.Time
		if r.shouldMove() {
			var match time.Time
			due, match = r.findNextMoved(after, addSkippedDay)
			if _, isExcluded := findExclusion(r.exclusions, match); isExcluded {
				movedFrom = match
			}
		} else {
			due = r.findNext(after, addSkippedDay)
		}
		if due.IsZero() {
			break
		}
		entries = append(entries, PreviewEntry{Time: due.In(r.zone), MovedFrom: movedFrom})
		after = due
	}
	return entries
}
