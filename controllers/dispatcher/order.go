// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// enqueueSiblings enqueues the unfinished outboxes that may be waiting for one that has changed: those of the same item
// and provider. The item's status shows the change only later, or not at all.
func (r *Reconciler) enqueueSiblings() handler.EventHandler {
	enqueue := func(ctx context.Context, obj client.Object, q requests) {
		changed, ok := obj.(*v1alpha1.NotificationOutbox)
		if !ok {
			return
		}
		list := &v1alpha1.NotificationOutboxList{}
		ofItem := client.MatchingFields{indexItem: changed.Spec.WorkItemRef.Name}
		if err := r.Client.List(ctx, list, client.InNamespace(changed.Namespace), ofItem, client.UnsafeDisableDeepCopy); err != nil {
			logf.FromContext(ctx).Error(err, "Failed to list the NotificationOutboxes of a WorkItem")
			return
		}
		for i := range list.Items {
			ob := &list.Items[i]
			if ob.Name != changed.Name && ob.Spec.ProviderName == changed.Spec.ProviderName && !apiutil.IsFinished(&ob.Status) {
				item, _ := r.getItem(ctx, r.Client, ob) // The reconcile reports the error.
				kube.EnqueueWithPriority(q, ob, urgencyOf(item))
			}
		}
	}
	return handler.Funcs{
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requests) {
			if e.ObjectOld.GetResourceVersion() != e.ObjectNew.GetResourceVersion() {
				enqueue(ctx, e.ObjectNew, q)
			}
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requests) { enqueue(ctx, e.Object, q) },
	}
}

// isWaitingForOrder reports whether another outbox of the same item and provider has to be sent first.
func (r *Reconciler) isWaitingForOrder(ctx context.Context, ob *v1alpha1.NotificationOutbox) bool {
	f, err := r.gatherFacts(ctx, ob)
	return err == nil && outbox.IsWaitingForOrder(f)
}
