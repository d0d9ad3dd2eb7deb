// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// SetFormerItems passes the items that the source has for the object in other namespaces, oldest first. They remain from
// an earlier spec.itemNamespace. It must be called before SetItems.
func (o *Object) SetFormerItems(items []*v1alpha1.WorkItem) {
	o.finishedElsewhere = slices.DeleteFunc(slices.Clone(items), func(item *v1alpha1.WorkItem) bool { return !isFinishedByUser(item) })
}

// isFinishedElsewhere reports whether a user has finished a task in a former namespace. items are the task's items in the current one.
func (s *Source) isFinishedElsewhere(o *Object, task *Task, items []*v1alpha1.WorkItem) bool {
	for _, finished := range o.finishedElsewhere {
		if !task.isTrackedBy(finished, o) || s.wasDateReplaced(finished) {
			continue
		}
		// If the date has returned after another one, the work has been undone.
		cameBetween := func(item *v1alpha1.WorkItem) bool {
			return !task.hasDateOf(item) && !item.CreationTimestamp.Before(&finished.CreationTimestamp)
		}
		if !slices.ContainsFunc(items, cameBetween) {
			return true
		}
	}
	return false
}
