// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/kube/leaderelection"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

const (
	// indexOutboxName indexes items by the outbox names of their pending intents, regardless of who created an object with
	// that name.
	indexOutboxName = "status.notifications.outboxName"
	// indexProviderName indexes items by the providers that they reference or have a pending intent for.
	indexProviderName = "status.notifications.providerName"
	// workers is the number of concurrent reconciliations.
	workers = 16
)

// SetupWithManager registers the reconciler, its indexes and its watches with a manager. If election is not nil, the
// reconciler runs only while this replica is the leader.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, election *leaderelection.Election) error {
	fields := mgr.GetFieldIndexer()
	if err := fields.IndexField(ctx, &v1alpha1.WorkItem{}, indexOutboxName, outboxNames); err != nil {
		return fmt.Errorf("indexing WorkItems by outbox: %w", err)
	}
	if err := fields.IndexField(ctx, &v1alpha1.WorkItem{}, indexProviderName, providerNames); err != nil {
		return fmt.Errorf("indexing WorkItems by provider: %w", err)
	}
	if err := fields.IndexField(ctx, &v1alpha1.WorkItem{}, indexIncidentUID, incidentUIDPrefixes); err != nil {
		return fmt.Errorf("indexing WorkItems by incident: %w", err)
	}
	if err := fields.IndexField(ctx, &v1alpha1.WorkItem{}, indexHeir, heirValues); err != nil {
		return fmt.Errorf("indexing WorkItems by class: %w", err)
	}
	controller := ctrl.NewControllerManagedBy(mgr).
		Named("workitem").
		Watches(&v1alpha1.WorkItem{}, r.newItemHandler()).
		// Reporting a notification's result is less urgent than reconciling a due item.
		Watches(&v1alpha1.NotificationOutbox{}, kube.WithLowestPriority(handler.EnqueueRequestsFromMapFunc(r.mapOutboxToItems)),
			builder.WithPredicates(kube.SkipInitialList, outboxPhaseChanged)).
		Watches(&v1alpha1.NotificationProvider{},
			handler.EnqueueRequestsFromMapFunc(r.Providers.MapToReferrers(newItemList, indexProviderName)),
			builder.WithPredicates(kube.SkipInitialList, providerAvailabilityChanged)).
		Watches(&v1alpha1.NotificationOutbox{}, r.newActivityHandler()).
		Watches(&v1alpha1.NotificationProvider{}, r.newActivityHandler()).
		WatchesRawSource(r.Providers.WatchNamespaceLabels(newItemList, indexProviderName)).
		WatchesRawSource(source.Func(r.reports.setQueue)).
		WithOptions(kube.ControllerOptions(workers)).
		WithLogConstructor(kube.NewLogConstructor(mgr.GetLogger(), "workitem", v1alpha1.KindWorkItem))
	for _, changes := range r.Classes.Watch(r.listHeirs) {
		controller = controller.WatchesRawSource(changes)
	}
	if election == nil {
		return controller.Complete(r)
	}
	return controller.WatchesRawSource(election.TermSource(r.enqueueAll)).Complete(election.LeaderOnly(r))
}

// providerAvailabilityChanged accepts the creation and deletion of a provider, a change of spec.sharedWith, spec.onEnd,
// spec.quiet or spec.ticket, a change of its type or configuration fault, and a spec change that makes it possible to render
// notifications for the provider. No other change affects items.
var providerAvailabilityChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		before, beforeOK := e.ObjectOld.(*v1alpha1.NotificationProvider)
		after, afterOK := e.ObjectNew.(*v1alpha1.NotificationProvider)
		if !beforeOK || !afterOK {
			return false
		}
		if lifecycle.ConfigOf(before) != lifecycle.ConfigOf(after) {
			return true
		}
		if before.UID == after.UID && equality.Semantic.DeepEqual(before.Spec, after.Spec) {
			return false // The generation would not prove this, because an etcd restore sets it back.
		}
		if !equality.Semantic.DeepEqual(before.Spec.SharedWith, after.Spec.SharedWith) {
			return true
		}
		if before.Spec.OnEnd != after.Spec.OnEnd {
			return true
		}
		if !equality.Semantic.DeepEqual(before.Spec.Quiet, after.Spec.Quiet) {
			return true
		}
		if !equality.Semantic.DeepEqual(before.Spec.Ticket, after.Spec.Ticket) {
			return true // It may now have the URL of a ticket whose provider is missing.
		}
		wasInvalid := provider.Validate(before) != nil
		return wasInvalid && provider.Validate(after) == nil
	},
}

// outboxPhaseChanged accepts the outbox events that affect an item's status: creation, deletion, phase changes, a denied
// claim and the problems of a resolve. The attempt count matters only for a finished outbox, which may have been replayed and
// finished again without the intermediate event being observed.
var outboxPhaseChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		before, beforeOK := e.ObjectOld.(*v1alpha1.NotificationOutbox)
		after, afterOK := e.ObjectNew.(*v1alpha1.NotificationOutbox)
		if !beforeOK || !afterOK {
			return true
		}
		if before.UID != after.UID || before.Status.Phase != after.Status.Phase {
			return true
		}
		if lifecycle.UnresolvedReason(before) != lifecycle.UnresolvedReason(after) {
			return true
		}
		if lifecycle.IsClaimDenied(before) != lifecycle.IsClaimDenied(after) {
			return true
		}
		return apiutil.IsFinished(&after.Status) && before.Status.Attempts != after.Status.Attempts
	},
}

// mapOutboxToItems maps an outbox to the item that it names, and to those with a pending intent for its name.
func (r *Reconciler) mapOutboxToItems(ctx context.Context, obj client.Object) []ctrl.Request {
	items := kube.MapByIndex(r.Client, newItemList, indexOutboxName)(ctx, obj)
	if ob, ok := obj.(*v1alpha1.NotificationOutbox); ok {
		key := client.ObjectKey{Namespace: ob.Namespace, Name: ob.Spec.WorkItemRef.Name}
		items = append(items, ctrl.Request{NamespacedName: key})
	}
	return items
}

func outboxNames(obj client.Object) []string {
	var names []string
	for _, in := range obj.(*v1alpha1.WorkItem).Status.Notifications {
		if intent.IsPending(in.Phase) {
			names = append(names, in.OutboxName)
		}
	}
	return names
}

func providerNames(obj client.Object) []string {
	item := obj.(*v1alpha1.WorkItem)
	names := lifecycle.ProviderNames(item)
	if names == nil {
		names = lifecycle.ListSuccessors(item)
	}
	for _, in := range item.Status.Notifications {
		// A receipt may identify a ticket that must be closed when its provider is back.
		needsProvider := intent.IsPending(in.Phase) || in.Receipt != ""
		if needsProvider && !slices.Contains(names, in.ProviderName) {
			names = append(names, in.ProviderName)
		}
	}
	return sharing.IndexValues(names)
}

func newItemList() client.ObjectList { return &v1alpha1.WorkItemList{} }
