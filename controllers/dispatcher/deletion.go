// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// isObjectNotFound reports whether err says that the object with this name does not exist. The API server also responds
// with 404 if it does not serve the resource, and so may a proxy.
func isObjectNotFound(err error, name string) bool {
	status, ok := errors.AsType[*apierrors.StatusError](err)
	return ok && apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err) &&
		status.ErrStatus.Details != nil && status.ErrStatus.Details.Name == name
}

// logLostResolves logs the incident of each deletion resolve that is deleted while it is still needed. If its
// namespace is being deleted, no object is left to report that on.
func (r *Reconciler) logLostResolves(log klog.Logger) handler.EventHandler {
	return handler.Funcs{DeleteFunc: func(ctx context.Context, e event.DeleteEvent, _ requests) {
		ob, ok := e.Object.(*v1alpha1.NotificationOutbox)
		if !ok || !outbox.IsDeletionResolve(ob) || ob.Status.Phase == v1alpha1.OutboxSent || ob.Status.Phase == v1alpha1.OutboxSuperseded {
			return
		}
		f, err := r.gatherFacts(ctx, ob)
		f.IsItemLive = true // The cache is good enough to recognize an outbox that a replica has discarded.
		if err == nil && outbox.Decide(f).Action == outbox.Collect {
			return
		}
		log.Info("NotificationOutbox was deleted before it resolved its incident; if the WorkItem is deleted too, resolve it manually",
			"notificationOutbox", klog.KObj(ob), "workItem", ob.Spec.WorkItemRef.Name, "provider", ob.Spec.ProviderName,
			"incidentKey", f.ResolvedIncident)
	}}
}
