// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// Change is an update of one item.
type Change struct {
	// From is the item as it was read, and To is its desired state.
	From, To *v1alpha1.WorkItem
}

// Steps lists the writes needed for the items of one object.
type Steps struct {
	// Create has the tasks whose date has no item yet.
	Create []*Task
	// Change lists the items to update.
	Change []Change
	// Delete has the withdrawn items whose retention has expired.
	Delete []*v1alpha1.WorkItem
	// RequeueAfter is the time until the next retention expires or a further date needs an item; zero if there is none.
	RequeueAfter time.Duration
	// IsOutdated reports that the open item keeps values from an earlier template.
	IsOutdated bool
}

// PlanSteps decides what to do with the items that a source has created for one object. task is nil if the object
// is gone, is not selected or has no date. items are sorted by age, oldest first.
//
// Finished items are kept as a record, so a new date after that gets a new item.
func (s *Source) PlanSteps(o *Object, task *Task, items []*v1alpha1.WorkItem, now time.Time) Steps {
	if i := slices.IndexFunc(items, isFinishedForPreviousDate); i >= 0 {
		// The next reconcile sees that the new date has no item.
		return Steps{Change: []Change{{From: items[i], To: restorePreviousDate(items[i])}}}
	}
	var steps Steps
	var tasks []*Task
	if task != nil {
		all := append([]*Task{task}, task.others...)
		tasks, steps.RequeueAfter = selectTasks(all, items, now)
	}
	byTask := assignItems(tasks, items)
	for _, t := range tasks {
		s.planTask(&steps, o, t, byTask[t], now)
	}
	// If an error hides some dates, an item without a task may still have one of those.
	if task == nil || !task.isIncomplete {
		s.planTask(&steps, o, nil, byTask[nil], now)
	}
	return steps
}

// planTask adds the steps for the items of one task, which is nil if they have none.
func (s *Source) planTask(steps *Steps, o *Object, task *Task, items []*v1alpha1.WorkItem, now time.Time) {
	var current *v1alpha1.WorkItem
	if task != nil {
		current = findCurrentItem(task, items)
		if current == nil {
			steps.Create = append(steps.Create, task)
		}
	}
	for _, item := range items {
		to := item
		// An open item that is due before the current one is not withdrawn, because a user may have reopened it.
		isEarlier := current != nil && isDueLater(current, item)
		switch {
		case item == current:
			var isOutdated bool
			to, isOutdated = s.updateItem(item, o, task)
			steps.IsOutdated = steps.IsOutdated || isOutdated
		case isWithdrawn(item):
			s.planDeletion(steps, item, o, now)
		case wasWithdrawn(item):
			to = releaseToUser(item)
		case lifecycle.IsActive(item) && !isEarlier:
			to = withdrawItem(item)
		}
		to = apiutil.ProtectFromPruning(to)
		if !equality.Semantic.DeepEqual(item, to) {
			steps.Change = append(steps.Change, Change{From: item, To: to})
		}
	}
}

func (s *Source) planDeletion(steps *Steps, item *v1alpha1.WorkItem, o *Object, now time.Time) {
	at, ok := s.deletionTime(item, o)
	if !ok {
		return
	}
	wait := at.Sub(now)
	if wait <= 0 {
		steps.Delete = append(steps.Delete, item)
		return
	}
	if steps.RequeueAfter == 0 || wait < steps.RequeueAfter {
		steps.RequeueAfter = wait
	}
}

// findCurrentItem returns the item for a task's date, or else the one that moves to that date; nil if there is none.
func findCurrentItem(task *Task, items []*v1alpha1.WorkItem) *v1alpha1.WorkItem {
	isExact := func(item *v1alpha1.WorkItem) bool { return task.hasDateOf(item) && !isWithdrawn(item) }
	preferences := []func(*v1alpha1.WorkItem) bool{
		isExact,
		lifecycle.IsActive, // The date has moved.
		task.hasDateOf,     // The date has returned to the item that was withdrawn.
		isWithdrawn,        // The object has a date again, but another one.
	}
	for _, isCandidate := range preferences {
		var latest *v1alpha1.WorkItem
		for _, item := range items {
			if !isCandidate(item) {
				continue
			}
			if latest == nil || isDueLater(item, latest) {
				latest = item
			}
		}
		if latest != nil {
			return latest
		}
	}
	return nil
}

// updateItem returns the desired state of the current item. It never changes a user's actions.
func (s *Source) updateItem(item *v1alpha1.WorkItem, o *Object, t *Task) (to *v1alpha1.WorkItem, isOutdated bool) {
	to = item.DeepCopy()
	to.Labels[v1alpha1.LabelObjectUID] = o.UID // A restored object has a new UID.
	setDate(to, t.Date.String())
	setCertificate(to, t)
	if !lifecycle.IsActive(item) && !isWithdrawn(item) {
		return to, false // A user has finished the item, so its spec stays as a record.
	}
	previousDate := getItemDate(item)
	hasMoved := previousDate != getItemDate(to)
	if hasMoved && previousDate != "" {
		to.Annotations[v1alpha1.AnnotationPreviousDate] = previousDate
	}
	to.Spec.DueTime = &metav1.Time{Time: t.Due}
	if isWithdrawn(item) {
		to.Spec.State = v1alpha1.StateActive
	}
	hasDateReturned := isWithdrawn(item) && !hasMoved
	carryAcknowledgement(to, hasDateReturned)
	_, isRequested := item.Annotations[v1alpha1.AnnotationReapplyTemplate]
	delete(to.Annotations, v1alpha1.AnnotationReapplyTemplate)
	shouldReapply := hasMoved || isRequested
	isOutdated = s.mergeFields(to, t, shouldReapply)
	return to, isOutdated
}

// isFinishedForPreviousDate reports whether a user's completion or cancellation refers to an item's previous date. A
// user typically renews a certificate first and finishes the item afterwards, when it has already moved to the next
// date. If the action covered the next date too, that one would pass without a notification.
func isFinishedForPreviousDate(item *v1alpha1.WorkItem) bool {
	if lifecycle.IsActive(item) || isWithdrawn(item) {
		return false // No user has finished it.
	}
	if !lifecycle.HasUnnotifiedSourceDate(item) {
		return false
	}
	if item.Spec.State == v1alpha1.StateCompleted {
		return !hasLostStatus(item)
	}
	// An item without the annotation was cancelled under an earlier release, which applied that to the current date.
	_, isRecorded := readLastApplied(item)
	return isRecorded && lifecycle.HasMovedSinceNotification(item)
}

// hasLostStatus reports whether an item whose date has moved was restored without its status, which then does not show
// what was notified. Moving the date increments the generation, so only a copy can still have the first one.
func hasLostStatus(item *v1alpha1.WorkItem) bool {
	return item.Generation <= 1 && !intent.IsRestored(item) && len(item.Status.PreviousUIDs) == 0
}

func restorePreviousDate(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	to := item.DeepCopy()
	setDate(to, to.Annotations[v1alpha1.AnnotationPreviousDate])
	delete(to.Annotations, v1alpha1.AnnotationPreviousDate)
	return to
}

// getItemDate returns the date that an item has, or had before it was withdrawn.
func getItemDate(item *v1alpha1.WorkItem) string {
	return cmp.Or(item.Annotations[v1alpha1.AnnotationObjectDate], item.Annotations[v1alpha1.AnnotationWithdrawnDate])
}

func setDate(item *v1alpha1.WorkItem, date string) {
	item.Annotations[v1alpha1.AnnotationObjectDate] = date
	delete(item.Annotations, v1alpha1.AnnotationWithdrawnDate)
}

func setCertificate(item *v1alpha1.WorkItem, t *Task) {
	delete(item.Annotations, v1alpha1.AnnotationCertificate)
	if t.certificate != "" {
		item.Annotations[v1alpha1.AnnotationCertificate] = t.certificate
	}
}

// isDueLater reports whether a is due after b. An item without a due time counts as the earliest.
func isDueLater(a, b *v1alpha1.WorkItem) bool {
	if a.Spec.DueTime == nil {
		return false
	}
	return b.Spec.DueTime == nil || a.Spec.DueTime.After(b.Spec.DueTime.Time)
}
