// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// maxUpcoming limits the future dates of one object that get an item, because a public trust bundle has over a hundred roots.
const maxUpcoming = 10

// selectTasks returns the tasks that should have an item: those that are already due, the first maxUpcoming future ones, and any
// other that already has an item.
//
// If it omits a task, requeueAfter is the time until one of the future tasks becomes due, which frees a place. Otherwise it is zero.
func selectTasks(tasks []*Task, items []*v1alpha1.WorkItem, now time.Time) (selected []*Task, requeueAfter time.Duration) {
	upcomingCount := 0
	var earliestUpcoming time.Time
	for _, task := range tasks {
		if !task.Due.After(now) {
			selected = append(selected, task)
			continue
		}
		upcomingCount++
		earliestUpcoming = apiutil.Earlier(earliestUpcoming, task.Due)
		if upcomingCount <= maxUpcoming || task.hasItemAmong(items) {
			selected = append(selected, task)
		} else {
			requeueAfter = earliestUpcoming.Sub(now)
		}
	}
	return selected, requeueAfter
}

// assignItems divides the items of an object among its tasks. An item is unassigned if there are no tasks, or its certificate is gone.
func assignItems(tasks []*Task, items []*v1alpha1.WorkItem) (byTask map[*Task][]*v1alpha1.WorkItem, unassigned []*v1alpha1.WorkItem) {
	byTask = map[*Task][]*v1alpha1.WorkItem{}
	for _, item := range items {
		if task := findTaskOf(item, tasks, items); task != nil {
			byTask[task] = append(byTask[task], item)
		} else {
			unassigned = append(unassigned, item)
		}
	}
	return byTask, unassigned
}

// findTaskOf returns the task to which an item belongs, or nil if there is none. allItems are all items of the same object.
//
// Only certificateExpiries yields several tasks, each with the name of a certificate. The date counts before that name, so that an
// expiry keeps its item and is not notified again, even if the item is from certificateExpiry and has no certificate name.
func findTaskOf(item *v1alpha1.WorkItem, tasks []*Task, allItems []*v1alpha1.WorkItem) *Task {
	certificateName := item.Annotations[v1alpha1.AnnotationCertificate]
	isUnnamed := certificateName == ""
	// The first preference that any task meets decides.
	preferences := []func(*Task) bool{
		// The task has the item's date, and the names do not show that it is for another certificate.
		func(t *Task) bool {
			mayBeSameCertificate := isUnnamed || t.certificate == "" || certificate.IsSameName(certificateName, t.certificate)
			return mayBeSameCertificate && t.hasDateOf(item)
		},
		// The task has the item's certificate name, or neither has one. The date has changed, as after a renewal.
		func(t *Task) bool { return t.certificate == certificateName && !t.hasItemWithOtherName(allItems) },
		// The task has the item's date and another name. A finished item does not count: if a leaf expires together with its
		// CA, completing the leaf's item does not renew the CA.
		func(t *Task) bool { return t.hasDateOf(item) && lifecycle.IsActive(item) },
		// An item without a certificate name goes to a task that has no item, or else to the first task.
		func(t *Task) bool { return isUnnamed && !t.hasItemAmong(allItems) },
		func(*Task) bool { return isUnnamed },
	}
	for _, isPreferred := range preferences {
		if i := slices.IndexFunc(tasks, isPreferred); i >= 0 {
			return tasks[i]
		}
	}
	return nil
}

// hasDateOf reports whether an item has the task's date, or had it before it was withdrawn.
func (t *Task) hasDateOf(item *v1alpha1.WorkItem) bool { return getItemDate(item) == t.Date.String() }

// hasItemAmong reports whether one of the items has the task's date.
func (t *Task) hasItemAmong(items []*v1alpha1.WorkItem) bool {
	return slices.ContainsFunc(items, t.hasDateOf)
}

// hasItemWithOtherName reports whether a certificate's date already has an item, but under another certificate name.
//
// For example, when the older of "certificate shop" and "certificate shop (2)" is removed, the other takes over its name. It must
// keep its own item, and not get that of the removed certificate.
func (t *Task) hasItemWithOtherName(items []*v1alpha1.WorkItem) bool {
	if t.certificate == "" {
		return false
	}
	return slices.ContainsFunc(items, func(item *v1alpha1.WorkItem) bool {
		return t.hasDateOf(item) && item.Annotations[v1alpha1.AnnotationCertificate] != t.certificate
	})
}
