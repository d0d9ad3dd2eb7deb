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
	upcoming, next := 0, time.Time{}
	for _, t := range tasks {
		if t.Due.After(now) {
			upcoming, next = upcoming+1, apiutil.Earlier(next, t.Due)
		}
		if upcoming <= maxUpcoming || !t.Due.After(now) || slices.ContainsFunc(items, t.hasDateOf) {
			selected = append(selected, t)
		} else {
			requeueAfter = next.Sub(now)
		}
	}
	return selected, requeueAfter
}

// assignItems divides the items of an object among its tasks. Those of a certificate that is gone have the key nil.
//
// The date comes first, so that an expiry keeps its item and is not announced again, even if that item has no certificate's name yet.
func assignItems(tasks []*Task, items []*v1alpha1.WorkItem) map[*Task][]*v1alpha1.WorkItem {
	byTask := map[*Task][]*v1alpha1.WorkItem{}
	for _, item := range items {
		name := item.Annotations[v1alpha1.AnnotationCertificate]
		var owner *Task
		for _, isOwner := range []func(*Task) bool{
			func(t *Task) bool {
				return t.hasDateOf(item) && (name == "" || t.certificate == "" || certificate.IsSameName(name, t.certificate))
			},
			func(t *Task) bool { return t.certificate == name && !t.hasItemOfAnother(items) },
			// A leaf can expire together with its CA, which is not renewed by completing the leaf's item.
			func(t *Task) bool { return t.hasDateOf(item) && lifecycle.IsActive(item) },
			func(t *Task) bool { return name == "" && !slices.ContainsFunc(items, t.hasDateOf) },
			func(*Task) bool { return name == "" },
		} {
			if i := slices.IndexFunc(tasks, isOwner); i >= 0 {
				owner = tasks[i]
				break
			}
		}
		byTask[owner] = append(byTask[owner], item)
	}
	return byTask
}

func (t *Task) hasDateOf(item *v1alpha1.WorkItem) bool { return getItemDate(item) == t.Date.String() }

// hasItemOfAnother reports whether the task continues an item that has another certificate's name, so that the one with its own name
// was for a certificate that is gone.
func (t *Task) hasItemOfAnother(items []*v1alpha1.WorkItem) bool {
	return t.certificate != "" && slices.ContainsFunc(items, func(item *v1alpha1.WorkItem) bool {
		return t.hasDateOf(item) && item.Annotations[v1alpha1.AnnotationCertificate] != t.certificate
	})
}
