// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"fmt"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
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
	// Like the indexes, this adds an informer before the manager starts, so that the readiness check waits for it.
	if _, err := mgr.GetCache().GetInformer(ctx, &coordinationv1.Lease{}); err != nil {
		return fmt.Errorf("caching Leases: %w", err)
	}
	if err := mgr.Add(r.workers); err != nil {
		return fmt.Errorf("adding the worker pool: %w", err)
	}
	return ctrl.NewControllerManagedBy(mgr).
		Named("dispatcher").
		For(&v1alpha1.NotificationOutbox{}, builder.WithPredicates(r.trackCacheEvents(), skipRelistedSent)).
		// One handler, because each watch keeps a buffer as long as the initial list.
		Watches(&v1alpha1.NotificationOutbox{}, handler.Funcs{
			CreateFunc: r.enqueueByUrgency,
			UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requests) {
				if e.ObjectOld.GetResourceVersion() != e.ObjectNew.GetResourceVersion() {
					r.enqueueSiblings(ctx, e.ObjectNew, q)
				}
			},
			DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requests) {
				r.logLostResolve(logf.IntoContext(ctx, mgr.GetLogger().WithName("dispatcher")), e.Object)
				r.enqueueSiblings(ctx, e.Object, q)
			},
		}).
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
			handler.EnqueueRequestsFromMapFunc(r.Providers.MapToReferrers(newOutboxes, indexProvider))).
		WatchesRawSource(r.Providers.WatchNamespaceLabels(newOutboxes, indexProvider)).
		WatchesRawSource(source.Channel(r.workers.requeues, kube.EnqueueReserved[*v1alpha1.NotificationOutbox]())).
		WithOptions(kube.WithoutLeaderElection(kube.ControllerOptions(maxConcurrentReconciles))).
		Complete(r)
}

type requests = workqueue.TypedRateLimitingInterface[reconcile.Request]

// trackCacheEvents records each event of the outbox cache, except resyncs, which do not come from the API server. It
// filters nothing.
func (r *Reconciler) trackCacheEvents() predicate.Predicate {
	observe := func(obj client.Object) { r.tracker.observeEvent(obj.GetNamespace(), r.Clock.Now()) }
	all := predicate.NewPredicateFuncs(func(obj client.Object) bool {
		observe(obj)
		return true
	})
	all.UpdateFunc = func(e event.UpdateEvent) bool {
		isResync := e.ObjectOld.GetResourceVersion() == e.ObjectNew.GetResourceVersion()
		if !isResync {
			observe(e.ObjectNew)
		}
		return true
	}
	return all
}

// skipRelistedSent drops the events that a relist causes for unchanged Sent outboxes, which wait for a timer or for
// their item. Reconciling them all would allocate much memory just when the relist leaves the least.
var skipRelistedSent = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	ob, ok := e.ObjectNew.(*v1alpha1.NotificationOutbox)
	if !ok || ob.Status.Phase != v1alpha1.OutboxSent {
		return true
	}
	return ob.ResourceVersion != e.ObjectOld.GetResourceVersion()
}}

// enqueueByUrgency gives the first reconcile of an outbox the urgency of its WorkItem. After a restart this applies to
// the whole backlog, so it does not queue behind new outboxes, and the most urgent ones get their provider's slots
// first.
func (r *Reconciler) enqueueByUrgency(ctx context.Context, e event.CreateEvent, q requests) {
	if ob, ok := e.Object.(*v1alpha1.NotificationOutbox); ok && outbox.IsBacklog(ob) {
		item, _ := r.getItem(ctx, r.Client, ob) // The reconcile reports the error.
		kube.EnqueueWithPriority(q, ob, urgencyOf(item))
	}
}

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
	var ob v1alpha1.NotificationOutbox
	err := r.Client.Get(ctx, client.ObjectKeyFromObject(lease), &ob, client.UnsafeDisableDeepCopy)
	return err == nil && ob.UID == ownerOf(lease) && ob.Status.Phase == v1alpha1.OutboxSent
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

// enqueueSiblings enqueues the unfinished outboxes that may be waiting for one that has changed: those of the same item
// and provider. The item's status shows the change only later, or not at all.
func (r *Reconciler) enqueueSiblings(ctx context.Context, obj client.Object, q requests) {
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

// logLostResolve logs the incident of a deletion resolve that was deleted while it was still needed. If its namespace is
// being deleted, no object is left to report that on.
func (r *Reconciler) logLostResolve(ctx context.Context, deleted client.Object) {
	ob, ok := deleted.(*v1alpha1.NotificationOutbox)
	if !ok || !outbox.IsDeletionResolve(ob) {
		return
	}
	if ob.Status.Phase == v1alpha1.OutboxSent || ob.Status.Phase == v1alpha1.OutboxSuperseded {
		return
	}
	f, err := r.gatherFacts(ctx, ob)
	f.IsItemLive = true // The cache is good enough to recognize an outbox that a replica has discarded.
	if err == nil && outbox.Decide(f).Action == outbox.Collect {
		return
	}
	logf.FromContext(ctx).Info(
		"NotificationOutbox was deleted before it resolved its incident; if the WorkItem is deleted too, resolve it manually",
		"notificationOutbox", klog.KObj(ob), "workItem", ob.Spec.WorkItemRef.Name, "provider", ob.Spec.ProviderName,
		"incidentKey", f.ResolvedIncident)
}
