// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// retainedPerSecond is the rate at which Sent outboxes get their first reconcile after a start.
const retainedPerSecond = 2500

// outboxHandler records the events of the outbox cache, and enqueues the outboxes that they affect.
type outboxHandler struct {
	*Reconciler

	stagger kube.Stagger
}

// Create implements handler.EventHandler.
func (h *outboxHandler) Create(ctx context.Context, e event.CreateEvent, q requests) {
	ob := e.Object.(*v1alpha1.NotificationOutbox)
	h.tracker.observeEvent(ob.Namespace, h.Clock.Now())
	if e.IsInInitialList && ob.Status.Phase == v1alpha1.OutboxSent {
		kube.EnqueueAfter(q, ob, h.stagger.NextDelay()) // It only waits to be deleted.
		return
	}
	new(handler.EnqueueRequestForObject).Create(ctx, e, q)
	if outbox.IsBacklog(ob) {
		// After a restart, the backlog must not queue behind new outboxes, and its most urgent ones must get their
		// provider's slots first.
		h.enqueueByUrgency(ctx, ob, q)
	}
}

// Update implements handler.EventHandler.
func (h *outboxHandler) Update(ctx context.Context, e event.UpdateEvent, q requests) {
	ob := e.ObjectNew.(*v1alpha1.NotificationOutbox)
	if ob.ResourceVersion != e.ObjectOld.GetResourceVersion() {
		h.handleChange(ctx, ob, q)
		return
	}
	// This is a resync or a relist. A Sent outbox still waits for a timer or for its item. Reconciling them all would
	// allocate much memory just when the relist leaves the least.
	if ob.Status.Phase != v1alpha1.OutboxSent {
		kube.EnqueueWithPriority(q, ob, handler.LowPriority)
	}
}

// Delete implements handler.EventHandler.
func (h *outboxHandler) Delete(ctx context.Context, e event.DeleteEvent, q requests) {
	ob := e.Object.(*v1alpha1.NotificationOutbox)
	h.rememberDeleted(ob)
	h.handleChange(ctx, ob, q)
}

// Generic implements handler.EventHandler. A cache has no such events.
func (*outboxHandler) Generic(context.Context, event.GenericEvent, requests) {}

func (h *outboxHandler) handleChange(ctx context.Context, ob *v1alpha1.NotificationOutbox, q requests) {
	h.tracker.observeEvent(ob.Namespace, h.Clock.Now())
	if outbox.IsBacklog(ob) {
		h.enqueueByUrgency(ctx, ob, q)
	} else {
		q.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(ob)})
	}
	h.enqueueSiblings(ctx, ob, q)
}

// enqueueByUrgency enqueues an outbox with the urgency of its WorkItem.
func (r *Reconciler) enqueueByUrgency(ctx context.Context, ob *v1alpha1.NotificationOutbox, q requests) {
	item, _ := r.getItem(ctx, r.Client, ob) // The reconcile reports the error.
	kube.EnqueueWithPriority(q, ob, urgencyOf(item))
}

// enqueueSiblings enqueues the unfinished outboxes that may be waiting for one that has changed: those of the same item
// and provider. The item's status shows the change only later, or not at all.
func (r *Reconciler) enqueueSiblings(ctx context.Context, changed *v1alpha1.NotificationOutbox, q requests) {
	list := &v1alpha1.NotificationOutboxList{}
	ofItem := client.MatchingFields{indexItem: changed.Spec.WorkItemRef.Name}
	if err := r.Client.List(ctx, list, client.InNamespace(changed.Namespace), ofItem, client.UnsafeDisableDeepCopy); err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list the NotificationOutboxes of a WorkItem")
		return
	}
	for i := range list.Items {
		ob := &list.Items[i]
		// The deletion resolve of a renamed provider replaces that of the former name.
		isRelated := ob.Spec.ProviderName == changed.Spec.ProviderName || (outbox.IsDeletionResolve(ob) && outbox.IsDeletionResolve(changed))
		if ob.Name != changed.Name && isRelated && !apiutil.IsFinished(&ob.Status) {
			r.enqueueByUrgency(ctx, ob, q)
		}
	}
}
