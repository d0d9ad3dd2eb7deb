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

// SetItems sets the CEL variables item and otherSources. ownItems are the items that this source has for the object's name, oldest
// first. otherItems are those that other sources have for it.
//
// An expression can read the current time only through item, and so only once the object has an item. The name of a new item
// contains its date, so all replicas must compute the same first date.
func (o *Object) SetItems(ownItems, otherItems []*v1alpha1.WorkItem, now time.Time) {
	o.item = nil
	o.otherSources = nil
	if item := o.findLatestItem(ownItems); item != nil {
		o.item = map[string]any{"date": getItemDate(item), "reconcileTime": now}
	}
	for _, item := range otherItems {
		if o.hasItem(item) {
			o.otherSources = append(o.otherSources, item.Labels[v1alpha1.LabelSource])
		}
	}
	slices.Sort(o.otherSources)
	o.otherSources = slices.Compact(o.otherSources)
}

// findLatestItem returns the item whose date the CEL variable item has: the open one with the latest due time, or else the newest
// finished one. items are sorted oldest first.
//
// A finished item counts so that an expression can keep returning its date. Any other date would create a new item and notify again.
func (o *Object) findLatestItem(items []*v1alpha1.WorkItem) *v1alpha1.WorkItem {
	var open, finished *v1alpha1.WorkItem
	for _, item := range items {
		if !o.hasItem(item) {
			continue
		}
		if !lifecycle.IsActive(item) {
			finished = item
			continue
		}
		if open == nil || isDueLater(item, open) {
			open = item
		}
	}
	return cmp.Or(open, finished)
}

// hasItem reports whether an item for the object's name stands for this very object, which may have been deleted and recreated.
func (o *Object) hasItem(item *v1alpha1.WorkItem) bool {
	if !hasDate(item) {
		return false // The item is withdrawn.
	}
	if lifecycle.IsActive(item) {
		return true // A recreated object adopts the open item of its predecessor.
	}
	return item.Labels[v1alpha1.LabelObjectUID] == o.UID
}
