// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package snapshot

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// ReconcileGracePeriod is how long a reconciliation may be outstanding before the views report it. The operator normally takes
// less than a second.
const ReconcileGracePeriod = 15 * time.Second

// IsOperatorLate reports whether an edit, a transition or a reminder has waited for the operator for ReconcileGracePeriod. No
// condition can report that. If the item has an unobserved edit, it needs its managedFields.
func IsOperatorLate(item *v1alpha1.WorkItem, now time.Time) bool {
	isStored := item.Status.ObservedGeneration != 0 // The API server sets -1 for a new item, unlike a schedule's forecast.
	if !isStored || item.DeletionTimestamp != nil {
		return false
	}
	earlier := now.Add(-ReconcileGracePeriod)
	if item.Status.ObservedGeneration != item.Generation || intent.IsRestored(item) {
		written := datetime.Later(findFirstUnobservedWrite(item), apiutil.RestoreDeadline(item, item.Status.ObservedGeneration))
		return !written.After(earlier)
	}
	return hasUnrecordedTransition(item, now) && hasUnrecordedTransition(item, earlier)
}

// findFirstUnobservedWrite returns since when an edit has waited. The managed fields show only the latest write.
func findFirstUnobservedWrite(item *v1alpha1.WorkItem) time.Time {
	latest := LastSpecWriteTime(item)
	if first := history.FirstUnrecordedTime(item); first != nil {
		return apiutil.Earlier(latest, first.Time)
	}
	return latest
}

func hasUnrecordedTransition(item *v1alpha1.WorkItem, at time.Time) bool {
	d := lifecycle.Evaluate(item, nil, at)
	return d.HasChanged || slices.ContainsFunc(d.Fired, func(f lifecycle.Firing) bool { return len(f.Notify) > 0 })
}
