// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Slot is what one item of a schedule stands for: an entry of spec.each at a due time. A user's edit of the item does not change it.
type Slot struct {
	// Entry is empty for a schedule without spec.each.
	Entry string
	// Due is in UTC, so that slots can be compared.
	Due time.Time
}

// NewSlot returns the slot of an entry and a due time in any zone.
func NewSlot(entry string, due time.Time) Slot { return Slot{Entry: entry, Due: due.UTC()} }

// SlotOf returns the slot of an item whose name ends with a due time, which BelongsToSchedule ensures.
func SlotOf(item *v1alpha1.WorkItem) Slot {
	entry := item.Labels[v1alpha1.LabelEntry]
	if due, isTransferred := transferredTime(item); isTransferred {
		return NewSlot(entry, due)
	}
	if entry == "" {
		entry = entryInName(item)
	}
	due, _ := time.Parse(nameTimeLayout, getDueTimeSuffix(item.Name))
	return NewSlot(entry, due)
}

// IsTransferred reports whether a schedule has adopted or moved an item, whose name then no longer shows its slot.
func IsTransferred(item metav1.Object) bool {
	_, isTransferred := transferredTime(item)
	return isTransferred
}

func transferredTime(item metav1.Object) (due time.Time, isTransferred bool) {
	label, isSet := item.GetLabels()[v1alpha1.LabelScheduledTime]
	if !isSet {
		return time.Time{}, false
	}
	due, err := time.Parse(nameTimeLayout, label)
	return due, err == nil
}

// entryInName returns the entry of an item that lacks v1alpha1.LabelEntry, or "" if its name has none.
func entryInName(item *v1alpha1.WorkItem) string {
	schedule := item.Labels[v1alpha1.LabelSchedule]
	prefix, _ := cutDueTimeSuffix(item.Name)
	prefix = strings.TrimSuffix(prefix, hashSuffix(schedule))
	if entry, hasEntry := strings.CutPrefix(prefix, schedule+"-"); hasEntry {
		return entry
	}
	return ""
}

// IndexBySlot returns the items of one schedule by their slots.
func IndexBySlot(items map[string]*v1alpha1.WorkItem) map[Slot]*v1alpha1.WorkItem {
	bySlot := make(map[Slot]*v1alpha1.WorkItem, len(items))
	for _, item := range items {
		bySlot[SlotOf(item)] = item
	}
	return bySlot
}
