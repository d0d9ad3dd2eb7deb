// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// PlanAdoption returns the changes with which a renamed source takes over the items of an object. orphans are the object's items from
// one deleted source, oldest first. task is the result of Evaluate, or nil, and items are the source's own.
//
// If one of the orphans is for the same work as a date without an item, all are adopted. That one comes last, so that a
// reconcile that is interrupted finds it again.
func (s *Source) PlanAdoption(o *Object, task *Task, items, orphans []*v1alpha1.WorkItem, now time.Time) []Change {
	lacksItem := func(t *Task) bool { return !t.hasItemAmong(items) }
	if len(items) > 0 && !slices.ContainsFunc(task.withOthers(), lacksItem) {
		return nil
	}
	// An expression that reads item.date may have no date without the orphans, or another one.
	withOrphans := *o
	withOrphans.SetItems(slices.Concat(orphans, items), o.otherItems, now)
	task, _ = s.Evaluate(&withOrphans) // The source reports an error when it evaluates the object for its own items.
	tasks := task.withOthers()

	var others, matches []Change
	for _, item := range orphans {
		adopted := item.DeepCopy()
		adopted.Labels[v1alpha1.LabelSource] = s.name
		i := slices.IndexFunc(tasks, func(t *Task) bool { return t.isTrackedBy(item, o) })
		if i < 0 {
			others = append(others, Change{From: item, To: adopted})
			continue
		}
		if !lacksItem(tasks[i]) {
			continue // The source has an item of its own for that date.
		}
		desired := s.renderTemplate(tasks[i])
		applied, _ := readLastApplied(item)
		if !itemfields.HasOrHad(item, applied.Fields, desired, itemfields.Title) {
			continue
		}
		// A user may have cancelled the item because its template was wrong, and expects a new one.
		if deadline.Of(item).IsCancelled() && !itemfields.IsFromTemplate(item, applied.Fields, desired) {
			continue
		}
		if isActive(item) {
			adopted.Annotations[v1alpha1.AnnotationReapplyTemplate] = "true"
		}
		matches = append(matches, Change{From: item, To: adopted})
	}
	if len(matches) == 0 {
		return nil
	}
	return slices.Concat(others, matches)
}

// withOthers returns all tasks of an object, given the result of Evaluate, which may be nil.
func (t *Task) withOthers() []*Task {
	if t == nil {
		return nil
	}
	return append([]*Task{t}, t.others...)
}

// isTrackedBy reports whether an item is for the task's object, date and certificate, and is not withdrawn.
func (t *Task) isTrackedBy(item *v1alpha1.WorkItem, o *Object) bool {
	if item.Labels[v1alpha1.LabelObjectUID] != o.UID || !t.hasDateOf(item) || isWithdrawn(item) {
		return false
	}
	return certificate.IsSameName(item.Annotations[v1alpha1.AnnotationCertificate], t.certificate)
}
