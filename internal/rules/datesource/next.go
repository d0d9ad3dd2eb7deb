// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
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
	// RequeueAfter is the time until a wait or a retention ends, or a further date needs an item; zero if there is none.
	RequeueAfter time.Duration
	// IsOutdated reports that the open item keeps values from an earlier template.
	IsOutdated bool
}

// PlanSteps decides what to do with the items that a source has created for one object. task is the result of Evaluate, or nil if
// the object is gone, is not selected or has no date. items are sorted by age, oldest first.
func (s *Source) PlanSteps(o *Object, task *Task, items []*v1alpha1.WorkItem, now time.Time) Steps {
	if i := slices.IndexFunc(items, isFinishedForPreviousDate); i >= 0 {
		// A user finished this item just after the source had moved it to a new date, and meant the old date. Only restore the old
		// date now. The next reconcile sees that the new date has no item, and creates one.
		return Steps{Change: []Change{{From: items[i], To: restorePreviousDate(items[i])}}}
	}
	var steps Steps
	var usable []*v1alpha1.WorkItem
	for _, item := range items {
		if IsRecordOnly(item, now) {
			s.planObsoleteItem(&steps, o, item, now)
		} else {
			usable = append(usable, item)
		}
	}
	var allTasks, tasks []*Task
	if task != nil {
		allTasks = task.withOthers()
		var untilNextTask time.Duration
		tasks, untilNextTask = selectTasks(allTasks, usable, now)
		steps.requeueWithin(untilNextTask)
		steps.requeueWithin(task.recheckTime.Sub(now))
	}
	itemsByTask, unassigned := assignItems(tasks, usable)
	for _, t := range tasks {
		s.planTask(&steps, o, t, itemsByTask[t], now)
	}
	if task != nil && task.isIncomplete {
		// Some certificates were unreadable. An unassigned item may belong to one of them, and must not be withdrawn.
		for _, item := range unassigned {
			steps.keepItem(o, item, now)
		}
		return steps
	}
	for _, item := range unassigned {
		wait := remainingWait(item, o, now)
		if wait > 0 && !wasWithdrawn(item) {
			steps.addChange(item, recordObjectDeletion(item, o, now))
			steps.requeueWithin(wait)
			continue
		}
		s.planObsoleteItem(&steps, o, item, now)
	}
	if task != nil {
		s.markReplacedDates(&steps, allTasks, usable)
	}
	return steps
}

// PlanFailedObject is PlanSteps for an object whose dueTimeExpression has failed. Its items keep their dates.
func (s *Source) PlanFailedObject(o *Object, items []*v1alpha1.WorkItem, now time.Time) Steps {
	var steps Steps
	for _, item := range items {
		if isWithdrawn(item) {
			s.planDeletion(&steps, item, o, now)
		} else {
			steps.keepItem(o, item, now)
		}
	}
	return steps
}

// keepItem adds the step for an item whose spec stays as it is. The object takes over an open item, so that its own deletion starts
// a new wait.
func (steps *Steps) keepItem(o *Object, item *v1alpha1.WorkItem, now time.Time) {
	switch {
	case isActive(item):
		steps.addChange(item, takeOver(item, o))
	case isFinishedByUser(item):
		steps.addChange(item, recordObjectDeletion(item, o, now))
	}
}

// planTask adds the steps for one task. items are the existing items that were assigned to the task. One of them becomes the
// task's current item and is updated. If none is suitable, a new item is created. The other items are kept or withdrawn.
func (s *Source) planTask(steps *Steps, o *Object, task *Task, items []*v1alpha1.WorkItem, now time.Time) {
	current := findCurrentItem(task, items)
	needsItem := current == nil || isWithdrawn(current)
	if needsItem && s.isFinishedElsewhere(o, task, items) {
		for _, item := range items {
			s.planObsoleteItem(steps, o, item, now)
		}
		return
	}
	isReturning := current != nil && s.wasDateReplaced(current)
	for _, item := range items {
		if item == current {
			continue
		}
		// Keep the item of an earlier date. If that item is open, a user may have reopened it on purpose.
		isForEarlierDate := current != nil && isDueLater(current, item)
		// An item without the mark was not finished, so it belongs to the date that came between.
		cameBetween := isReturning && item.Annotations[v1alpha1.AnnotationDateReplaced] == ""
		if isForEarlierDate && !cameBetween && !wasWithdrawn(item) {
			steps.keepItem(o, item, now)
			continue
		}
		s.planObsoleteItem(steps, o, item, now)
	}
	if current == nil {
		steps.Create = append(steps.Create, task)
		return
	}
	// This change comes last, because isReturning must still hold for the next reconcile if one of the others fails.
	updated, isOutdated := s.updateItem(current, o, task, now)
	steps.addChange(current, updated)
	steps.IsOutdated = steps.IsOutdated || isOutdated
}

// planObsoleteItem adds the next step for an item that no date of the object needs any more. The source first withdraws the item,
// which means cancelling it, and deletes the item in a later reconcile.
//
// The source does neither if a user has completed or cancelled the item, or has reopened the item after a withdrawal.
func (s *Source) planObsoleteItem(steps *Steps, o *Object, item *v1alpha1.WorkItem, now time.Time) {
	desired := item
	switch {
	case isWithdrawn(item):
		s.planDeletion(steps, item, o, now)
		if o.Content != nil && hasInheritableDate(item, now) {
			// A successor lacks the date. For example, a new scan no longer has the finding, so a later one must not inherit item.date.
			wait := o.timeToGetDate(now)
			steps.requeueWithin(wait)
			if wait == 0 {
				desired = takeOver(item, o)
			}
		}
	case wasWithdrawn(item): // The source withdrew the item, but a user has since reopened or completed it.
		desired = releaseToUser(item)
	case deadline.Of(item).IsActive():
		desired = withdrawItem(item)
	default: // A user has finished the item.
		desired = recordObjectDeletion(item, o, now)
	}
	steps.addChange(item, desired)
}

// addChange adds an update if an item differs from its desired state. It first adds the annotations that keep Argo CD from
// pruning the item to the desired state. So it also updates an item that only lacks these annotations.
func (steps *Steps) addChange(item, desired *v1alpha1.WorkItem) {
	desired = apiutil.ProtectFromPruning(desired)
	if !equality.Semantic.DeepEqual(item, desired) {
		steps.Change = append(steps.Change, Change{From: item, To: desired})
	}
}

// amendChange edits the desired state of an item, so that the item still has at most one change.
func (steps *Steps) amendChange(item *v1alpha1.WorkItem, edit func(desired *v1alpha1.WorkItem)) {
	if i := slices.IndexFunc(steps.Change, func(c Change) bool { return c.From == item }); i >= 0 {
		edit(steps.Change[i].To)
		return
	}
	desired := item.DeepCopy()
	edit(desired)
	steps.addChange(item, desired)
}

// planDeletion adds a withdrawn item to steps.Delete if its retention has expired. Otherwise it makes sure that the object is
// reconciled again by the time of the expiry.
func (s *Source) planDeletion(steps *Steps, item *v1alpha1.WorkItem, o *Object, now time.Time) {
	deleteAt, isKnown := s.deletionTime(item, o)
	if !isKnown {
		return // The item stays until its cancellation is recorded and its notifications have finished.
	}
	wait := deleteAt.Sub(now)
	if wait <= 0 {
		steps.Delete = append(steps.Delete, item)
		return
	}
	steps.requeueWithin(wait)
}

// requeueWithin schedules the next reconcile after wait, unless an earlier one is scheduled or wait is not positive.
func (steps *Steps) requeueWithin(wait time.Duration) {
	steps.RequeueAfter = apiutil.Sooner(steps.RequeueAfter, wait)
}

// findCurrentItem chooses which of a task's items to use for the task's date. It returns nil if a new item is needed. An item
// that a user has finished for another date is never reused, because that item is the record of the finished work.
func findCurrentItem(task *Task, items []*v1alpha1.WorkItem) *v1alpha1.WorkItem {
	isUnchanged := func(item *v1alpha1.WorkItem) bool { return task.hasDateOf(item) && !isWithdrawn(item) }
	// The first preference that any item meets decides.
	preferences := []func(*v1alpha1.WorkItem) bool{
		isUnchanged,    // The date already has an item, which may be finished.
		isActive,       // The date has changed, and the open item moves with it.
		task.hasDateOf, // The date was gone and has returned, so its withdrawn item reopens.
		isWithdrawn,    // The date was gone and a different date has appeared, so a withdrawn item reopens and moves.
	}
	for _, isCandidate := range preferences {
		if item := findLastDue(items, isCandidate); item != nil {
			return item
		}
	}
	return nil
}

// findLastDue returns the item with the latest due time among those for which isCandidate is true, or nil if there is none. In a
// tie, the item that comes first in items wins.
func findLastDue(items []*v1alpha1.WorkItem, isCandidate func(*v1alpha1.WorkItem) bool) *v1alpha1.WorkItem {
	var last *v1alpha1.WorkItem
	for _, item := range items {
		if !isCandidate(item) {
			continue
		}
		if last == nil || isDueLater(item, last) {
			last = item
		}
	}
	return last
}

// isDueLater reports whether a is due after b. An item without a due time counts as the earliest.
func isDueLater(a, b *v1alpha1.WorkItem) bool {
	return apiutil.TimeOf(deadline.ManifestDueTime(a)).After(apiutil.TimeOf(deadline.ManifestDueTime(b)))
}

func isActive(item *v1alpha1.WorkItem) bool { return deadline.Of(item).IsActive() }
