// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// SetItems sets the CEL variables item and otherSources for the object. ownItems are the object's items from this source, oldest
// first. otherItems are the object's items from other sources. Both lists are looked up by the object's name.
//
// The current time is available only as item.reconcileTime, so an expression cannot read the time before the object has an item.
// That is deliberate. An item's name contains its first date, so replicas that computed different dates would create duplicates.
func (o *Object) SetItems(ownItems, otherItems []*v1alpha1.WorkItem, now time.Time) {
	ownItems = slices.Concat(o.finishedElsewhere, ownItems) // Only such an item may have the date, which must not change.
	o.item = nil
	o.otherSources = nil
	o.now = now
	o.openItem = nil
	o.hasFinishedItem = slices.ContainsFunc(ownItems, isFinishedByUser)
	o.ownItems = ownItems
	o.otherItems = otherItems
	o.latestItem = o.findLatestItem(ownItems, now)
	if item := o.latestItem; item != nil {
		o.item = map[string]any{"date": getItemDate(item), "reconcileTime": now}
		if isActive(item) {
			o.openItem = item
		}
	}
	for _, item := range otherItems {
		if o.hasItem(item, now) {
			o.otherSources = append(o.otherSources, item.Labels[v1alpha1.LabelSource])
		}
	}
	slices.Sort(o.otherSources)
	o.otherSources = slices.Compact(o.otherSources)
}

// findLatestItem returns the item that an expression sees as the CEL variable item, or nil. It prefers the open item with the
// latest due time. If no item is open, it returns the newest finished item. items are sorted oldest first.
//
// An expression can return item.date to keep a date that the object has lost. That must still work after a user completes the
// item, because any other date would create a new item and notify again.
func (o *Object) findLatestItem(items []*v1alpha1.WorkItem, now time.Time) *v1alpha1.WorkItem {
	var open, finished *v1alpha1.WorkItem
	for _, item := range items {
		if !o.hasItem(item, now) {
			continue
		}
		if !deadline.Of(item).IsActive() {
			finished = item
			continue
		}
		if open == nil || isDueLater(item, open) {
			open = item
		}
	}
	return cmp.Or(open, finished)
}

// hasItem reports whether an item belongs to the object. The caller has matched the item by the object's name, so the item may be
// from a deleted object that had the same name.
func (o *Object) hasItem(item *v1alpha1.WorkItem, now time.Time) bool {
	if !hasDate(item) {
		return hasInheritableDate(item, now) // The item is withdrawn.
	}
	if deadline.Of(item).IsActive() {
		return true // An open item counts even if it was created for a deleted object with the same name.
	}
	if item.Labels[v1alpha1.LabelObjectUID] == o.UID {
		return true
	}
	// A much later object must not inherit the date of a finished item, because it would never notify.
	return remainingWait(item, o, now) > 0 && o.timeToGetDate(now) > 0
}
