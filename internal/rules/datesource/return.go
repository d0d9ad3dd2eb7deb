// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// markReplacedDates records on each finished item whether other dates have replaced its own. The item of the replacement cannot
// show that, because it moves and is deleted. tasks has all dates of the object.
func (s *Source) markReplacedDates(steps *Steps, tasks []*Task, items []*v1alpha1.WorkItem) {
	for _, item := range items {
		if !isFinishedByUser(item) {
			continue
		}
		isPresent := slices.ContainsFunc(tasks, func(t *Task) bool { return t.hasDateOf(item) })
		steps.amendChange(item, func(desired *v1alpha1.WorkItem) {
			if isPresent {
				delete(desired.Annotations, v1alpha1.AnnotationDateReplaced)
			} else {
				desired.Annotations[v1alpha1.AnnotationDateReplaced] = s.replacementMark()
			}
		})
	}
}

// wasDateReplaced reports whether the object had another date after a user finished the item. If the item's date is back, the work
// has been undone, for example by restoring an old certificate.
func (s *Source) wasDateReplaced(item *v1alpha1.WorkItem) bool {
	return isFinishedByUser(item) && item.Annotations[v1alpha1.AnnotationDateReplaced] == s.replacementMark()
}

// replacementMark changes with the settings that determine a date. Reverting an edit of the source also brings dates back, but
// undoes no work.
func (s *Source) replacementMark() string {
	return itemfields.HashValue([]string{s.dateHash, s.spec.TimeZone})
}

// reopen removes the actions that would keep an item silent at the date to which its object has returned.
func reopen(item *v1alpha1.WorkItem, now time.Time) {
	deadline.Reopen(item, now)
	item.Spec.Acknowledgement = nil
}
