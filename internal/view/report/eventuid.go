// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

// newEventUIDs returns the function that identifies an item's deadlines by their index in its timeline. A UID holds from when the
// deadline is projected until after it has ended, also if it is moved in time. Changing the result would duplicate the events in
// users' calendars. deadlines is the result of listDeadlines.
func newEventUIDs(t *itemquery.Timeline, deadlines []Deadline) func(index int) string {
	item := t.Current.Item
	// The current deadline is last, but can be followed by skipped dates if it is finished.
	byDueTime := make([]int, len(deadlines))
	for i := range byDueTime {
		byDueTime[i] = i
	}
	slices.SortStableFunc(byDueTime, func(a, b int) int { return compareDueTimes(deadlines[a], deadlines[b]) })
	fragments := make([]string, len(deadlines))
	var series *deadline.Series
	oldest := -1
	number := 0
	previous := &Deadline{}
	var extendedFrom time.Time
	for _, i := range byDueTime {
		d := &deadlines[i]
		due := cmp.Or(extendedFrom, d.MovedFrom, d.DueTime)
		if d.Outcome == OutcomeExtended {
			// The event moves on to the new date, as with any move in time. The extended date gets a new one.
			fragments[i] = "#extended-" + d.DueTime.Format(time.RFC3339)
			extendedFrom = due
			continue
		}
		extendedFrom = time.Time{}
		if oldest < 0 {
			oldest = i
			series = deadline.SeriesAfter(item, due)
		}
		isPostponed := series != nil && previous.Outcome == OutcomeMissed && series.IsNear(previous.DueTime, due)
		previous = d
		if series == nil || isPostponed {
			fragments[i] = "#" + due.Format(time.RFC3339)
			number += d.omittedAfter
			continue
		}
		// The dates of a renewing item shift when one of them is moved, so they are numbered. The numbers start from the date of
		// the oldest deadline instead of from 0, so that they stay when its record is dropped.
		number++
		if i == oldest {
			number = series.PeriodNumber(due)
		}
		fragments[i] = "#" + strconv.Itoa(number)
		number += d.omittedAfter
	}
	if t.GapEnd.IsZero() || len(deadlines) == 1 {
		fragments[oldest] = "" // This UID is known before a schedule creates the item.
	}
	return func(index int) string {
		if index < len(fragments) {
			return formatEventUID(item, fragments[index])
		}
		return formatEventUID(item, "#"+strconv.Itoa(number+1+index-len(fragments)))
	}
}

// formatEventUID uses the item's namespace and name, which survive a restore.
func formatEventUID(item *v1alpha1.WorkItem, fragment string) string {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("https://workitem.dev/workitems/"+item.Namespace+"/"+item.Name+fragment)).String()
}
