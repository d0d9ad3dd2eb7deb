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
	oldest := byDueTime[0]
	series := deadline.SeriesAfter(item, deadlines[oldest].firstDueTime())
	fragments := make([]string, len(deadlines))
	number := 0
	previous := &Deadline{}
	for _, i := range byDueTime {
		due := deadlines[i].firstDueTime()
		isExtension := series != nil && previous.Outcome == OutcomeMissed && series.IsNear(previous.DueTime, due)
		previous = &deadlines[i]
		if series == nil || isExtension {
			fragments[i] = "#" + due.Format(time.RFC3339)
			continue
		}
		// The dates of a renewing item shift when one of them is moved, so they are numbered. The numbers start from the date of
		// the oldest deadline instead of from 0, so that they stay when the history drops it.
		number++
		if i == oldest {
			number = series.PeriodNumber(due)
		}
		fragments[i] = "#" + strconv.Itoa(number)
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

func (d *Deadline) firstDueTime() time.Time { return cmp.Or(d.MovedFrom, d.DueTime) }

// formatEventUID uses the item's namespace and name, which survive a restore.
func formatEventUID(item *v1alpha1.WorkItem, fragment string) string {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("https://workitem.dev/workitems/"+item.Namespace+"/"+item.Name+fragment)).String()
}
