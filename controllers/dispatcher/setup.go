// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"fmt"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

const (
	// indexItem finds the outboxes of a WorkItem.
	indexItem = "spec.workItemRef.name"
	// indexProvider finds the unfinished outboxes of a provider.
	indexProvider = "spec.providerName"
	// maxConcurrentReconciles can be small, because no reconcile waits for a provider.
	maxConcurrentReconciles = 16
)

// SetupWithManager adds the reconciler, its indexes, its watches and its worker pool to a manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager) error {
	r.startTime = r.Clock.Now()
	fields := mgr.GetFieldIndexer()
	if err := fields.IndexField(ctx, &v1alpha1.NotificationOutbox{}, indexItem, indexByItem); err != nil {
		return fmt.Errorf("indexing outboxes by WorkItem: %w", err)
	}
	if err := fields.IndexField(ctx, &v1alpha1.NotificationOutbox{}, indexProvider, indexUnfinishedByProvider); err != nil {
		return fmt.Errorf("indexing outboxes by provider: %w", err)
	}
	if err := fields.IndexField(ctx, &v1alpha1.NotificationOutbox{}, indexRepeats, indexRepeatsByItemAndProvider); err != nil {
		return fmt.Errorf("indexing repeats: %w", err)
	}
	if err := fields.IndexField(ctx, &v1alpha1.NotificationOutbox{}, indexClosings, indexClosingsByProviderNamespace); err != nil {
		return fmt.Errorf("indexing the closings of tickets: %w", err)
	}
	// Like the indexes, this adds an informer before the manager starts, so that the readiness check waits for it.
	if _, err := mgr.GetCache().GetInformer(ctx, &coordinationv1.Lease{}); err != nil {
		return fmt.Errorf("caching Leases: %w", err)
	}
	if err := mgr.Add(r.workers); err != nil {
		return fmt.Errorf("adding the worker pool: %w", err)
	}
	outboxes := &outboxHandler{
		Reconciler: r,
		stagger:    kube.Stagger{PerSecond: retainedPerSecond},
	}
	return ctrl.NewControllerManagedBy(mgr).
		Named("dispatcher").
		// Builder.For would add a second handler, and each one must get the whole initial list before the controller starts.
		Watches(&v1alpha1.NotificationOutbox{}, outboxes).
		Watches(&coordinationv1.Lease{}, handler.Funcs{
			CreateFunc: func(ctx context.Context, e event.CreateEvent, q requests) {
				r.observeLease(ctx, e.Object, !e.IsInInitialList, q)
				r.limiter.ObserveReservation(readReservation(e.Object), e.IsInInitialList)
			},
			UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requests) {
				r.observeLease(ctx, e.ObjectNew, false, q)
				if id := readReservation(e.ObjectNew); id != readReservation(e.ObjectOld) {
					r.limiter.ObserveReservation(id, false)
				}
				if isLeaseShortened(e.ObjectOld, e.ObjectNew) {
					q.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(e.ObjectNew)})
				}
			},
			DeleteFunc: func(_ context.Context, e event.DeleteEvent, q requests) {
				q.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(e.Object)})
			},
		}).
		Watches(&v1alpha1.WorkItem{}, handler.EnqueueRequestsFromMapFunc(kube.MapByIndex(r.Client, newOutboxes, indexItem)),
			builder.WithPredicates(kube.SkipInitialList, predicate.ResourceVersionChangedPredicate{})).
		Watches(&v1alpha1.NotificationProvider{},
			handler.EnqueueRequestsFromMapFunc(r.mapProviderToOutboxes),
			builder.WithPredicates(r.Health.ForgetRewound())).
		WatchesRawSource(r.Providers.WatchNamespaceLabels(newOutboxes, indexProvider)).
		WatchesRawSource(source.Channel(r.workers.requeues, kube.EnqueueReserved[*v1alpha1.NotificationOutbox]())).
		WithOptions(kube.WithoutLeaderElection(kube.ControllerOptions(maxConcurrentReconciles))).
		WithLogConstructor(kube.NewLogConstructor(mgr.GetLogger(), "dispatcher", v1alpha1.KindNotificationOutbox)).
		Complete(r)
}

type requests = workqueue.TypedRateLimitingInterface[reconcile.Request]

// observeLease records a Lease, and its holder if the Lease is new. A renewal triggers no reconcile: an outbox that
// waits for the claim has a timer. One that waits in a group leaves it and needs that timer instead.
func (r *Reconciler) observeLease(ctx context.Context, obj client.Object, isNew bool, q requests) {
	lease, ok := obj.(*coordinationv1.Lease)
	if !ok {
		return
	}
	now := r.Clock.Now()
	if isNew {
		r.peers.observeClaim(claim.Holder(lease), now)
	} else if r.isOutboxSent(ctx, lease) {
		return // A list would otherwise create a record for every retained outbox.
	}
	r.tracker.observeLease(lease, now)
	if claim.Holder(lease) == r.Identity {
		return
	}
	key := client.ObjectKeyFromObject(lease)
	if wasInGroup := r.groups.Concede(key, now); wasInGroup {
		q.Add(reconcile.Request{NamespacedName: key})
	}
}

// isOutboxSent reports whether the cache shows the outbox of a Lease as Sent.
func (r *Reconciler) isOutboxSent(ctx context.Context, lease *coordinationv1.Lease) bool {
	ob := kube.FindOutbox(ctx, r.Client, client.ObjectKeyFromObject(lease))
	return ob != nil && ob.UID == ownerOf(lease) && ob.Status.Phase == v1alpha1.OutboxSent
}

// isLeaseShortened reports whether the duration of a Lease has decreased, which means that its holder handed it over.
func isLeaseShortened(before, after client.Object) bool {
	old, ok := before.(*coordinationv1.Lease)
	lease, also := after.(*coordinationv1.Lease)
	return ok && also && claim.DurationOf(lease, 0) < claim.DurationOf(old, 0)
}

func indexByItem(obj client.Object) []string {
	return []string{obj.(*v1alpha1.NotificationOutbox).Spec.WorkItemRef.Name}
}

func indexUnfinishedByProvider(obj client.Object) []string {
	if ob, ok := obj.(*v1alpha1.NotificationOutbox); ok && outbox.IsBacklog(ob) {
		return sharing.IndexValues([]string{ob.Spec.ProviderName})
	}
	return nil
}

func newOutboxes() client.ObjectList { return &v1alpha1.NotificationOutboxList{} }
