// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

// daySeparator joins an item's name and the day of a deadline other than its current one. No object can have such a name, so a
// script that deletes the completed rows cannot delete an item that was renewed.
const daySeparator = "@"

// omitUnrequested removes the deadlines that the output cannot show or that the user has not asked for, and mentions them.
func (q *listQuery) omitUnrequested(f *cmdutil.Factory, l *resource.Listing) {
	omit := func(isOmitted func(itemquery.Entry) bool) int {
		before := len(q.entries)
		q.entries = slices.DeleteFunc(q.entries, isOmitted)
		return before - len(q.entries)
	}
	if !q.hasScheduled {
		if n := omit(itemquery.Entry.IsScheduled); n > 0 && q.query.HasForecast && !l.ByName {
			f.Notef("schedules and renewals will add %s to this range; add --scheduled to list them",
				apiutil.Pluralize(n, "more deadline", "more deadlines"))
		}
	}
	if !l.IsSnapshotTable() {
		if n := omit(func(e itemquery.Entry) bool { return e.Kind == itemquery.Past }); n > 0 {
			f.Notef(`this output has only objects, and omits %s; use a table without --watch, or "export"`,
				apiutil.Pluralize(n, "past deadline", "past deadlines"))
		}
		return
	}
	if q.gaps > 0 {
		f.Notef(`past deadlines may be missing, because the history of %s has a gap; "export" marks them`,
			apiutil.Pluralize(q.gaps, "item", "items"))
	}
	if q.truncated > 0 {
		f.Notef("at most %d dates are listed for each renewing item; use a shorter range", itemquery.MaxRenewals)
	}
}

// toListedItem returns the item of an entry, or a stand-in for a deadline that the item has had or will have.
func toListedItem(e itemquery.Entry, reader *time.Location) v1alpha1.WorkItem {
	source := e.Item
	if e.Kind == itemquery.Current || e.Kind == itemquery.Planned {
		return *source
	}
	calendar := e.Calendar()
	item := v1alpha1.WorkItem{
		Name:      source.Name + daySeparator + calendar.InOwnZone(e.Due, reader).Format(time.DateOnly),
		Namespace: source.Namespace, Labels: source.Labels, CreationTimestamp: source.CreationTimestamp,
		Spec: v1alpha1.WorkItemSpec{
			Title: e.Title, Assignee: e.Assignee, Priority: e.Priority(), DueTime: apiutil.Timestamp(e.Due), AllDay: calendar.IsAllDay,
		},
		Status: v1alpha1.WorkItemStatus{Phase: e.Phase},
	}
	if calendar.Zone != nil {
		item.Spec.TimeZone = calendar.Zone.String()
	}
	return item
}

func isOtherDeadline(item *v1alpha1.WorkItem) bool { return strings.Contains(item.Name, daySeparator) }
