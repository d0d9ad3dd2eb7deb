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

// selectTasks omits the future tasks beyond maxUpcoming that have no item yet. It returns how long it takes until one of them fits.
func selectTasks(tasks []*Task, items []*v1alpha1.WorkItem, now time.Time) (selected []*Task, requeueAfter time.Duration) {
	upcoming := 0
	var next time.Time
	for _, t := range tasks {
		if !t.Due.After(now) {
			selected = append(selected, t)
			continue
		}
		upcoming++
		next = apiutil.Earlier(next, t.Due)
		if upcoming <= maxUpcoming || slices.ContainsFunc(items, t.hasDateOf) {
			selected = append(selected, t)
		} else {
			requeueAfter = next.Sub(now)
		}
	}
	return selected, requeueAfter
}

// assignItems divides the items of an object among its tasks. Those of a certificate that is gone have the key nil.
func assignItems(tasks []*Task, items []*v1alpha1.WorkItem) map[*Task][]*v1alpha1.WorkItem {
	byTask := map[*Task][]*v1alpha1.WorkItem{}
	for _, item := range items {
		owner := findOwner(item, tasks, items)
		byTask[owner] = append(byTask[owner], item)
	}
	return byTask
}

// findOwner returns the task to which one of an object's items belongs, or nil if there is none.
//
// The date comes first, so that an expiry keeps its item and is not announced again, even if that item has no certificate's name yet.
func findOwner(item *v1alpha1.WorkItem, tasks []*Task, items []*v1alpha1.WorkItem) *Task {
	name := item.Annotations[v1alpha1.AnnotationCertificate]
	isUnnamed := name == ""
	preferences := []func(*Task) bool{
		// The same date, unless the names show that it is another certificate.
		func(t *Task) bool {
			if !t.hasDateOf(item) {
				return false
			}
			return isUnnamed || t.certificate == "" || certificate.IsSameName(name, t.certificate)
		},
		// The same name with another date, as after a renewal.
		func(t *Task) bool { return t.certificate == name && !t.hasItemOfAnother(items) },
		// The same date with another name, but only for an open item. A leaf can expire together with its CA, which is not
		// renewed by completing the leaf's item.
		func(t *Task) bool { return t.hasDateOf(item) && lifecycle.IsActive(item) },
		// An item without a name goes to a task that has no item, or else to the first task.
		func(t *Task) bool { return isUnnamed && !slices.ContainsFunc(items, t.hasDateOf) },
		func(*Task) bool { return isUnnamed },
	}
	for _, isOwner := range preferences {
		if i := slices.IndexFunc(tasks, isOwner); i >= 0 {
			return tasks[i]
		}
	}
	return nil
}

func (t *Task) hasDateOf(item *v1alpha1.WorkItem) bool { return getItemDate(item) == t.Date.String() }

// hasItemOfAnother reports whether the task continues an item that has another certificate's name, so that the one with its own name
// was for a certificate that is gone.
func (t *Task) hasItemOfAnother(items []*v1alpha1.WorkItem) bool {
	return t.certificate != "" && slices.ContainsFunc(items, func(item *v1alpha1.WorkItem) bool {
		return t.hasDateOf(item) && item.Annotations[v1alpha1.AnnotationCertificate] != t.certificate
	})
}
