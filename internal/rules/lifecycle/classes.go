// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// KeepsInherited reports whether an item ignores changes of its class and its namespace, because it is finished. An edit may
// reopen the item, so that reads them again.
func KeepsInherited(item *v1alpha1.WorkItem) bool {
	isFinished := item.Status.Phase == v1alpha1.PhaseCompleted || item.Status.Phase == v1alpha1.PhaseCancelled
	return isFinished && !isEdited(item)
}

// NotifiesNoOne reports whether an active item has a date and no provider, without an empty spec.notify that confirms this.
// The item must have its inherited values.
func NotifiesNoOne(item *v1alpha1.WorkItem) bool {
	if item.Spec.Notify != nil || apiutil.IsDigest(item) {
		return false
	}
	d := deadline.Of(item)
	return d.IsActive() && d.Due != nil && len(intent.NamedProviders(item)) == 0
}

// listClassProblems returns the problems that depend on what an item inherits, which only the controller knows for certain.
func listClassProblems(item *v1alpha1.WorkItem, f Facts) []Problem {
	if f.ClassProblem != "" && deadline.Of(item).IsActive() {
		return []Problem{{Reason: v1alpha1.ReasonClassNotFound, Message: f.ClassProblem}}
	}
	if NotifiesNoOne(item) {
		return []Problem{{Reason: v1alpha1.ReasonNobodyToNotify, Message: conditions.NobodyToNotify}}
	}
	return nil
}
