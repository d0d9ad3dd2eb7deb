// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"strconv"
	"time"

	"github.com/google/uuid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

// newEventUID identifies a deadline from when it is projected until after it has ended, also if it is moved in time. Changing the
// result would duplicate the events in users' calendars. deadlines is the result of listDeadlines.
func newEventUID(e itemquery.Entry, t *itemquery.Timeline, deadlines []Deadline) string {
	isFirst := e.Index == 0 && (t.GapEnd.IsZero() || e.Kind == itemquery.Current)
	if isFirst {
		return formatEventUID(e.Item, "") // This is known before a schedule creates the item.
	}
	// The dates of a renewing item shift when one of them is moved, so they are numbered. The numbers start from the date of the
	// oldest deadline instead of from 0, so that they stay when the history drops it.
	oldest := deadlines[0].firstDueTime()
	if series := deadline.SeriesAfter(e.Item, oldest); series != nil {
		return formatEventUID(e.Item, "#"+strconv.Itoa(series.PeriodNumber(oldest)+e.Index))
	}
	return formatEventUID(e.Item, "#"+deadlines[e.Index].firstDueTime().Format(time.RFC3339))
}

func (d *Deadline) firstDueTime() time.Time { return cmp.Or(d.MovedFrom, d.DueTime) }

// formatEventUID uses the item's namespace and name, which survive a restore.
func formatEventUID(item *v1alpha1.WorkItem, fragment string) string {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("https://workitem.dev/workitems/"+item.Namespace+"/"+item.Name+fragment)).String()
}
