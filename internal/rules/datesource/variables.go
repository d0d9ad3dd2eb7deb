// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// SetItems sets the variables item and otherSources from the items that this source and other sources have for the
// object's name. own is sorted by age, oldest first.
//
// The time is available only together with an item. The name of a new item contains its date, so all replicas must
// compute the same first date.
func (o *Object) SetItems(own, others []*v1alpha1.WorkItem, now time.Time) {
	o.item = nil
	o.otherSources = nil
	if item := o.findLatestItem(own); item != nil {
		o.item = map[string]any{"date": getItemDate(item), "reconcileTime": now}
	}
	for _, item := range others {
		if o.hasItem(item) {
			o.otherSources = append(o.otherSources, item.Labels[v1alpha1.LabelSource])
		}
	}
	slices.Sort(o.otherSources)
	o.otherSources = slices.Compact(o.otherSources)
}

// findLatestItem returns the open item with the latest due time, or else the newest finished one. A finished item
// counts because any other date than its own would create a new item, which would notify again.
func (o *Object) findLatestItem(items []*v1alpha1.WorkItem) *v1alpha1.WorkItem {
	var open, finished *v1alpha1.WorkItem
	for _, item := range items {
		if !o.hasItem(item) {
			continue
		}
		if !lifecycle.IsActive(item) {
			finished = item
		} else if open == nil || isDueLater(item, open) {
			open = item
		}
	}
	return cmp.Or(open, finished)
}

// hasItem reports whether an item stands for the object. An open item is adopted by a recreated object of the same
// name, but a finished one is the record of its predecessor.
func (o *Object) hasItem(item *v1alpha1.WorkItem) bool {
	return hasDate(item) && (lifecycle.IsActive(item) || item.Labels[v1alpha1.LabelObjectUID] == o.UID)
}
