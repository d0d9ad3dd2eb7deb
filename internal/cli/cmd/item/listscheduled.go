// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// loadSchedules reads the schedules if their work is requested, or would fall into a requested range of due times.
func (q *listQuery) loadSchedules(ctx context.Context, f *cmdutil.Factory, l *resource.Listing) error {
	if l.ByName && q.hasScheduled {
		return cmdutil.UsageErrorf("--scheduled cannot be combined with names; use --search instead")
	}
	isNeeded := q.hasScheduled || !q.query.DueTo.IsZero()
	if l.ByName || !isNeeded {
		return nil
	}
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return err
	}
	if l.AllNamespaces {
		namespace = metav1.NamespaceAll
	}
	q.schedules, err = resource.ListSchedules(ctx, c, namespace)
	if !q.hasScheduled {
		return nil // The schedules are only for a note, so a failure to read them does not fail the list.
	}
	return err
}

// addScheduledItems adds the matching items that schedules have yet to create.
func (q *listQuery) addScheduledItems(f *cmdutil.Factory, l *resource.Listing) {
	selector, _ := labels.Parse(l.Selector) // Listing.Print has already rejected an invalid selector.
	window := recurrence.WindowOf(&q.query, selector)
	for i := range q.schedules {
		items, err := q.existing.ListScheduledItems(&q.schedules[i], window, q.clock.Now())
		if q.hasScheduled {
			f.Warn("the list lacks scheduled work", err)
		}
		for j := range items {
			entry := itemquery.NewPlannedEntry(&items[j], deadline.CurrentDueTime(&items[j]).Time)
			q.isAssigneeKnown = q.isAssigneeKnown || q.query.HasAssignee(entry)
			if q.query.IsMatch(entry) {
				q.entries = append(q.entries, entry)
			}
		}
	}
}
