// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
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

// PlanSteps decides what to do with the items that a source has created for one object. task is the result of Evaluate, or nil if
// the object is gone, is not selected or has no date. items are sorted by age, oldest first.
func (s *Source) PlanSteps(o *Object, task *Task, items []*v1alpha1.WorkItem, now time.Time) Steps {
	if i := slices.IndexFunc(items, isFinishedForPreviousDate); i >= 0 {
		// Give the item its previous date back first. The next reconcile then sees that the new date has no item, and creates one.
		return Steps{Change: []Change{{From: items[i], To: restorePreviousDate(items[i])}}}
	}
	var steps Steps
	var tasks []*Task
	if task != nil {
		allTasks := append([]*Task{task}, task.others...)
		tasks, steps.RequeueAfter = selectTasks(allTasks, items, now)
	}
	itemsByTask, unassigned := assignItems(tasks, items)
	for _, t := range tasks {
		s.planTask(&steps, o, t, itemsByTask[t], now)
	}
	if task != nil && task.isIncomplete {
		return steps // An unassigned item may be for a certificate that is only unreadable, so it must not be withdrawn.
	}
	for _, item := range unassigned {
		s.planObsoleteItem(&steps, o, item, now)
	}
	return steps
}

// planTask adds the steps that give a task one up-to-date item, and that retire the other items which are assigned to it.
func (s *Source) planTask(steps *Steps, o *Object, task *Task, items []*v1alpha1.WorkItem, now time.Time) {
	current := findCurrentItem(task, items)
	if current == nil {
		steps.Create = append(steps.Create, task)
	}
	for _, item := range items {
		if item == current {
			updated, isOutdated := s.updateItem(item, o, task)
			steps.addChange(item, updated)
			steps.IsOutdated = steps.IsOutdated || isOutdated
			continue
		}
		// A user may have reopened the item of an earlier date, so that one is not withdrawn.
		isForEarlierDate := current != nil && isDueLater(current, item)
		if isForEarlierDate && !wasWithdrawn(item) {
			steps.addChange(item, item) // It may still need the protection from pruning.
			continue
		}
		s.planObsoleteItem(steps, o, item, now)
	}
}

// planObsoleteItem adds the next step for an item that no date needs: it is first withdrawn, and later deleted. An item that a
// user has finished, or has reopened after its withdrawal, stays.
func (s *Source) planObsoleteItem(steps *Steps, o *Object, item *v1alpha1.WorkItem, now time.Time) {
	desired := item
	switch {
	case isWithdrawn(item):
		s.planDeletion(steps, item, o, now)
	case wasWithdrawn(item): // A user has reopened or completed it since.
		desired = releaseToUser(item)
	case lifecycle.IsActive(item):
		desired = withdrawItem(item)
	}
	steps.addChange(item, desired)
}

// addChange adds an update if an item differs from its desired state. That state includes the protection from pruning by Argo CD,
// so an item that lacks it is updated even if it is passed as both arguments.
func (steps *Steps) addChange(item, desired *v1alpha1.WorkItem) {
	desired = apiutil.ProtectFromPruning(desired)
	if !equality.Semantic.DeepEqual(item, desired) {
		steps.Change = append(steps.Change, Change{From: item, To: desired})
	}
}

// planDeletion deletes a withdrawn item if its retention has expired, or else requests a reconcile for that time.
func (s *Source) planDeletion(steps *Steps, item *v1alpha1.WorkItem, o *Object, now time.Time) {
	deleteAt, isKnown := s.deletionTime(item, o)
	if !isKnown {
		return
	}
	wait := deleteAt.Sub(now)
	if wait <= 0 {
		steps.Delete = append(steps.Delete, item)
		return
	}
	if steps.RequeueAfter == 0 || wait < steps.RequeueAfter {
		steps.RequeueAfter = wait
	}
}

// findCurrentItem chooses the item that stands for a task's date from now on. It returns nil if a new item is needed. An item that
// a user has finished for another date is never chosen, because it stays as a record.
func findCurrentItem(task *Task, items []*v1alpha1.WorkItem) *v1alpha1.WorkItem {
	isUnchanged := func(item *v1alpha1.WorkItem) bool { return task.hasDateOf(item) && !isWithdrawn(item) }
	// The first preference that any item meets decides.
	preferences := []func(*v1alpha1.WorkItem) bool{
		isUnchanged,        // The date already has an item, which may be finished.
		lifecycle.IsActive, // The date has changed, and the open item moves with it.
		task.hasDateOf,     // The date has returned to the item that was withdrawn.
		isWithdrawn,        // The object has a date again, but another one.
	}
	for _, isCandidate := range preferences {
		if item := findLastDue(items, isCandidate); item != nil {
			return item
		}
	}
	return nil
}

// findLastDue returns the candidate with the latest due time, or nil if there is none. Of several with that time, it returns the first.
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
	if a.Spec.DueTime == nil {
		return false
	}
	return b.Spec.DueTime == nil || a.Spec.DueTime.After(b.Spec.DueTime.Time)
}
