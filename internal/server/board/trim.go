// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// trimManagedFields saves memory in a mirror. An item keeps the fields until the operator has observed its last edit, because
// only they show how long that edit has waited.
func trimManagedFields(obj client.Object) {
	if item, ok := obj.(*v1alpha1.WorkItem); ok && item.Status.ObservedGeneration != item.Generation {
		return
	}
	obj.SetManagedFields(nil)
}

// mirroredItem is an item in a mirror. Its timeline takes the place of its history.
type mirroredItem struct {
	*v1alpha1.WorkItem

	timeline itemquery.Timeline
}

func (b *server) summarizeItem(item *v1alpha1.WorkItem) client.Object {
	timeline := report.NewTimeline(item, b.Clock.Now())
	trimHistory(item)
	return &mirroredItem{WorkItem: item, timeline: timeline}
}

// findItem returns an item from the mirror, or nil if it is not there.
func (b *server) findItem(key client.ObjectKey) *v1alpha1.WorkItem {
	if mirrored := lookup[*mirroredItem](b.items, key); mirrored != nil {
		return mirrored.WorkItem
	}
	return nil
}

// trimHistory saves memory in a mirror, unless the item's row needs the history to show a problem or to know that one has ended.
// Item pages and downloads read it from the API server.
func trimHistory(item *v1alpha1.WorkItem) {
	if meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionDegraded) {
		return
	}
	if item.Status.ObservedGeneration != item.Generation {
		return // The records show how long an action has waited for the operator.
	}
	hasFailure := slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		return in.Phase == v1alpha1.NotificationDeadLettered || in.Phase == v1alpha1.NotificationHeld
	})
	if hasFailure || deadline.Of(item).SnoozeEnd != nil {
		return
	}
	item.Status.History = nil
	item.Spec.RecentActions = nil
}
