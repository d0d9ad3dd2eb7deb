// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// maxUpcoming limits the future dates of one object that get an item, because a public trust bundle has over a hundred roots.
const maxUpcoming = 10

// selectTasks returns the tasks that should have an item. It selects all tasks that are already due, and the first maxUpcoming
// future tasks. A future task beyond that limit is selected only if it already has an item. Tasks count in the order given,
// which for certificates is the leaves and then the CAs, each earliest first.
//
// If a task is omitted, requeueAfter is the time until the next future task becomes due, because one more task then fits within
// the limit. Otherwise requeueAfter is zero.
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

// assignItems groups the items of an object by the task to which each belongs. An item is unassigned if the object has no date
// any more, or no longer has the item's certificate.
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
// An object has several tasks only if its expression calls certificateExpiries, and each task then has a certificate name. All
// other tasks, and their items, have no name. A match by date is preferred to a match by name, so that an expiry keeps its item
// and is not notified twice. This matters when a user switches from certificateExpiry to certificateExpiries, for example.
func findTaskOf(item *v1alpha1.WorkItem, tasks []*Task, allItems []*v1alpha1.WorkItem) *Task {
	certificateName := item.Annotations[v1alpha1.AnnotationCertificate]
	isUnnamed := certificateName == ""
	// The first preference that any task meets decides.
	preferences := []func(*Task) bool{
		// Same date, and the certificate names match or one of them is missing.
		func(t *Task) bool {
			mayBeSameCertificate := isUnnamed || t.certificate == "" || certificate.IsSameName(certificateName, t.certificate)
			return mayBeSameCertificate && t.hasDateOf(item)
		},
		// Same certificate name, or no name on either side, but a new date. This is the case after a renewal.
		func(t *Task) bool { return t.certificate == certificateName && !t.hasItemWithOtherName(allItems) },
		// Same date, but another certificate name. Only an open item matches. For example, a server certificate and its CA expire
		// together and share an item. If a user renews only the server certificate and completes the item, the CA needs a new item.
		func(t *Task) bool { return t.hasDateOf(item) && deadline.Of(item).IsActive() },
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

// hasItemWithOtherName reports whether one of the items has the task's date, but a different certificate name.
//
// That happens when certificates are renumbered. If "certificate shop" is removed, "certificate shop (2)" becomes "certificate
// shop". The remaining certificate must keep its own item, although its new name matches the item of the removed certificate.
func (t *Task) hasItemWithOtherName(items []*v1alpha1.WorkItem) bool {
	if t.certificate == "" {
		return false
	}
	return slices.ContainsFunc(items, func(item *v1alpha1.WorkItem) bool {
		return t.hasDateOf(item) && item.Annotations[v1alpha1.AnnotationCertificate] != t.certificate
	})
}
