// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemfields

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// LacksProvider reports whether the WorkItem controller has found that a provider in an item's current spec is missing, or that the
// item has never had the class that would supply one.
func LacksProvider(item *v1alpha1.WorkItem) bool {
	if c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionProviderMissing); c != nil {
		return c.ObservedGeneration == item.Generation
	}
	c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
	lacksClass := c != nil && c.Reason == v1alpha1.ReasonClassNotFound && c.ObservedGeneration == item.Generation
	return lacksClass && (item.Status.Inherited == nil || item.Status.Inherited.ClassName == "")
}

// NeedsRepair reports whether a field must follow the template without a user's request, because the item could otherwise notify no
// one. For example, its provider was renamed.
func NeedsRepair(item *v1alpha1.WorkItem, path string) bool {
	if !LacksProvider(item) {
		return false
	}
	if path == reminders {
		// Most reminders go to spec.notify. Their times have nothing to do with a provider.
		return slices.ContainsFunc(item.Spec.Reminders, func(r v1alpha1.Reminder) bool { return len(r.Notify) > 0 })
	}
	return path == ClassName || path == notify || path == escalations
}
