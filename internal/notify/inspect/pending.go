// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// UnfinishedOutboxes excludes Sent and Superseded outboxes. They are the majority, and each can be 20 kB.
var UnfinishedOutboxes = fields.ParseSelectorOrDie("status.phase!=Sent,status.phase!=Superseded")

// IncompleteStatusWarning is shown if outboxes cannot be read, because a failing notification then appears pending.
const IncompleteStatusWarning = "delivery status may be incomplete"

// PendingOutboxes caches the outboxes of notifications that are pending according to their items' status. Only the
// outbox shows whether a notification is being retried or is suspended.
type PendingOutboxes struct {
	byName map[types.NamespacedName]*v1alpha1.NotificationOutbox
}

// ForItem returns a function that looks up an item's outboxes by name.
func (w *PendingOutboxes) ForItem(item *v1alpha1.WorkItem) func(name string) *v1alpha1.NotificationOutbox {
	return func(name string) *v1alpha1.NotificationOutbox {
		return w.byName[types.NamespacedName{Namespace: item.Namespace, Name: name}]
	}
}

// Load replaces the cache with the outboxes of the given items. It sends no request if none has a pending notification.
func (w *PendingOutboxes) Load(ctx context.Context, c client.WithWatch, objects []runtime.Object) error {
	w.byName = map[types.NamespacedName]*v1alpha1.NotificationOutbox{}
	var pendingItems []*v1alpha1.WorkItem
	namespaces := map[string]bool{}
	isPending := func(in v1alpha1.Intent) bool { return intent.IsPending(in.Phase) }
	for _, obj := range objects {
		item, ok := obj.(*v1alpha1.WorkItem)
		if ok && slices.ContainsFunc(item.Status.Notifications, isPending) {
			pendingItems = append(pendingItems, item)
			namespaces[item.Namespace] = true
		}
	}
	var options []client.ListOption
	switch len(pendingItems) {
	case 0:
		return nil
	case 1:
		options = append(options, client.MatchingLabels{v1alpha1.LabelWorkItemUID: string(pendingItems[0].UID)})
	default:
		options = append(options, client.MatchingFieldsSelector{Selector: UnfinishedOutboxes})
	}
	if len(namespaces) == 1 {
		options = append(options, client.InNamespace(pendingItems[0].Namespace))
	}
	add := func(ob *v1alpha1.NotificationOutbox) {
		ob.Spec.Payload = v1alpha1.Payload{Format: ob.Spec.Payload.Format}
		w.byName[client.ObjectKeyFromObject(ob)] = ob
	}
	return lister.ForEach(ctx, lister.SelectorFallbackClient{WithWatch: c}, &v1alpha1.NotificationOutboxList{}, add, options...)
}
