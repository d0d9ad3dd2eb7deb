// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// rememberDeleted keeps an unsent deletion resolve for its next reconcile, because an event handler must not wait for the API server.
func (r *Reconciler) rememberDeleted(ob *v1alpha1.NotificationOutbox) {
	isSettled := ob.Status.Phase == v1alpha1.OutboxSent || ob.Status.Phase == v1alpha1.OutboxSuperseded
	if outbox.IsDeletionResolve(ob) && !isSettled {
		r.deletedResolves.Store(client.ObjectKeyFromObject(ob), ob)
	}
}

// reportLostResolve reports the incident or ticket of a deletion resolve that was deleted while it was still needed. If its
// namespace is being deleted, only a provider in another namespace is left to report that on.
func (r *Reconciler) reportLostResolve(ctx context.Context, key client.ObjectKey) {
	deleted, isDeleted := r.deletedResolves.LoadAndDelete(key)
	if !isDeleted {
		return
	}
	ob := deleted.(*v1alpha1.NotificationOutbox)
	f, err := r.gatherFacts(ctx, ob)
	if outbox.HasNothingToClose(f) || (err == nil && r.wasDiscarded(ctx, f)) {
		return
	}
	metrics.RecordLostDeletionResolve()
	log := logf.FromContext(ctx)
	subject := f.ResolvedIncident
	if id, _, isTicket := outcome.ParseTicketReceipt(ob.Status.Receipt); isTicket {
		log = log.WithValues("ticket", id)
		subject = "the ticket " + id
	}
	log.Info(
		"NotificationOutbox was deleted before it resolved its incident; if the WorkItem is deleted too, resolve it manually",
		"workItem", ob.Spec.WorkItemRef.Name, "provider", ob.Spec.ProviderName, "incidentKey", f.ResolvedIncident)
	if f.Provider != nil {
		r.Events.Eventf(f.Provider, ob, corev1.EventTypeWarning, v1alpha1.ConditionIncidentUnresolved, actionDispatch,
			"The outbox that resolves %s was deleted; if the WorkItem %s/%s is deleted too, resolve it manually",
			subject, ob.Namespace, ob.Spec.WorkItemRef.Name)
	}
}

// wasDiscarded reports whether a replica has deleted an outbox because it was no longer needed.
func (r *Reconciler) wasDiscarded(ctx context.Context, f outbox.Facts) bool {
	f.IsItemLive = true
	if outbox.Decide(f).Action == outbox.Collect {
		return true
	}
	if f.Item == nil {
		return false
	}
	// That replica may have seen a version of the item that this cache lacks, and a false report fires an alert.
	ctx, stop := context.WithTimeout(ctx, requestTimeout)
	defer stop()
	item, err := r.getItem(ctx, r.API, f.Outbox)
	f.Item = item
	return err == nil && outbox.Decide(f).Action == outbox.Collect
}
