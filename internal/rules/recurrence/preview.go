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

// ListUpcoming returns the next count due times after the given time, and the days that are skipped before them, in order.
func (r Rule) ListUpcoming(after time.Time, count int) []PreviewEntry {
	var entries []PreviewEntry
	for range count {
		var original time.Time
		if r.shouldMove() {
			after, original = r.findNextMoved(after)
		} else {
			after = r.findNext(after, func(at time.Time, by exclusion) {
				entries = append(entries, PreviewEntry{Time: at.In(r.zone), ExcludedBy: by.text})
			})
		}
		if after.IsZero() {
			break
		}
		entry := PreviewEntry{Time: after.In(r.zone)}
		if _, isMoved := findExclusion(r.exclusions, original); isMoved {
			entry.MovedFrom = original
		}
		entries = append(entries, entry)
	}
	return entries
}
