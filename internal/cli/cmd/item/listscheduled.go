// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// maxScheduledItems bounds the work of one schedule.
const maxScheduledItems = 2000

// loadSchedules reads the schedules if their work is requested, or would fall into a requested range of due times.
func (q *listQuery) loadSchedules(ctx context.Context, f *cmdutil.Factory, l *resource.Listing) error {
	if l.ByName && q.hasScheduled {
		return cmdutil.UsageErrorf("--scheduled cannot be combined with names; use --search instead")
	}
	if l.ByName || (!q.hasScheduled && q.query.DueTo.IsZero()) {
		return nil
	}
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return err
	}
	if l.AllNamespaces {
		namespace = metav1.NamespaceAll
	}
	if q.schedules, err = resource.ListSchedules(ctx, c, namespace); !q.hasScheduled {
		return nil // They are only for a note.
	}
	return err
}

// addScheduledItems adds the matching items that schedules have yet to create, or mentions them if they were not requested.
func (q *listQuery) addScheduledItems(f *cmdutil.Factory, l *resource.Listing, list *v1alpha1.WorkItemList) {
	selector, _ := labels.Parse(l.Selector) // The listing has reported an error.
	window := recurrence.Window{Selector: selector, From: q.query.DueFrom, To: q.query.DueTo, HasNext: true, Limit: maxScheduledItems}
	var matching []v1alpha1.WorkItem
	for i := range q.schedules {
		items, err := q.existing.ListScheduledItems(&q.schedules[i], window, q.clock.Now())
		if q.hasScheduled {
			f.Warn("the list lacks scheduled work", err)
		}
		matching = append(matching, slices.DeleteFunc(items, func(item v1alpha1.WorkItem) bool {
			entry := itemquery.NewEntry(&item, q.clock.Now())
			q.isAssigneeKnown = q.isAssigneeKnown || q.query.HasAssignee(entry)
			return !q.query.IsMatch(entry)
		})...)
	}
	if q.hasScheduled {
		list.Items = append(list.Items, matching...)
	} else if len(matching) > 0 {
		f.Notef("schedules will create %s in this range; add --scheduled to list them", apiutil.Pluralize(len(matching), "more item", "more items"))
	}
}
