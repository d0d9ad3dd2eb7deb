// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/kube/leaderelection"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

const (
	// indexOutboxName finds the items that have an intent for an outbox name, whoever created
	// the object of that name.
	indexOutboxName = "status.notifications.outboxName"
	// indexProviderName finds the items that name a provider, or have an open intent for it.
	indexProviderName = "status.notifications.providerName"
	// workers is how many items are reconciled at once.
	workers = 16
)

// SetupWithManager adds the reconciler, its indexes and its watches to a manager. With an
// election, the reconciler works only while this replica leads. election is nil if there is
// none.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, election *leaderelection.Election) error {
	fields := mgr.GetFieldIndexer()
	if err := fields.IndexField(ctx, &v1alpha1.WorkItem{}, indexOutboxName, outboxNames); err != nil {
		return fmt.Errorf("indexing WorkItems by outbox: %w", err)
	}
	if err := fields.IndexField(ctx, &v1alpha1.WorkItem{}, indexProviderName, providerNames); err != nil {
		return fmt.Errorf("indexing WorkItems by provider: %w", err)
	}
	controller := ctrl.NewControllerManagedBy(mgr).
		Named("workitem").
		For(&v1alpha1.WorkItem{}).
		// The end of a notification is less urgent than an item that is due.
		Watches(&v1alpha1.NotificationOutbox{}, kube.Later(handler.EnqueueRequestsFromMapFunc(r.mapToItems(indexOutboxName))),
			builder.WithPredicates(outboxPhaseChanged)).
		Watches(&v1alpha1.NotificationProvider{}, handler.EnqueueRequestsFromMapFunc(r.providers.Users(newItemList, indexProviderName)),
			builder.WithPredicates(providerAvailabilityChanged)).
		WatchesRawSource(r.providers.Borrowers(newItemList, indexProviderName)).
		WithOptions(kube.ControllerOptions(workers))
	if election == nil {
		return controller.Complete(r)
	}
	return controller.WatchesRawSource(election.EachTerm(r.listAllRequests)).Complete(election.Only(r))
}

// listAllRequests lists all items of the cache. Those that became due while nobody led come first.
func (r *Reconciler) listAllRequests(ctx context.Context) []ctrl.Request {
	var list v1alpha1.WorkItemList
	due, err := r.listDueItems(ctx, metav1.NamespaceAll)
	if err == nil {
		err = r.client.List(ctx, &list, client.UnsafeDisableDeepCopy)
	}
	if err != nil { // A cache that has started makes no request, so this does not happen.
		logf.FromContext(ctx).Error(err, "Could not list the WorkItems that the new leader has to process")
		return nil
	}
	out := make([]ctrl.Request, 0, len(due)+len(list.Items))
	for _, key := range due {
		out = append(out, ctrl.Request{NamespacedName: key})
	}
	for i := range list.Items {
		out = append(out, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])})
	}
	return out
}

// providerAvailabilityChanged passes the creation and the deletion of a provider, and a change of its spec by which it is
// shared with others, or by which notifications can be rendered for it that could not be before. No other
// change of a provider matters to an item.
var providerAvailabilityChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		old, ok := e.ObjectOld.(*v1alpha1.NotificationProvider)
		now, also := e.ObjectNew.(*v1alpha1.NotificationProvider)
		changed := ok && also && (old.UID != now.UID || old.Generation != now.Generation)
		return changed && (!equality.Semantic.DeepEqual(old.Spec.SharedWith, now.Spec.SharedWith) ||
			provider.Check(old) != nil && provider.Check(now) == nil)
	},
}

// outboxPhaseChanged passes the changes of an outbox that an item reports: its creation, its deletion, and a
// change of its phase. Attempts do not matter, except to a finished outbox: it may have been
// replayed and finished again, and the event in between lost.
var outboxPhaseChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		old, ok := e.ObjectOld.(*v1alpha1.NotificationOutbox)
		ob, also := e.ObjectNew.(*v1alpha1.NotificationOutbox)
		return !ok || !also || old.UID != ob.UID || old.Status.Phase != ob.Status.Phase ||
			apiutil.IsFinished(&ob.Status) && old.Status.Attempts != ob.Status.Attempts
	},
}

func outboxNames(obj client.Object) []string {
	item, ok := obj.(*v1alpha1.WorkItem)
	if !ok {
		return nil
	}
	var names []string
	for _, in := range item.Status.Notifications {
		names = append(names, in.OutboxName)
	}
	return names
}

func providerNames(obj client.Object) []string {
	item, ok := obj.(*v1alpha1.WorkItem)
	if !ok {
		return nil
	}
	names := lifecycle.ProviderNames(item)
	for _, in := range item.Status.Notifications {
		if lifecycle.IsPending(in.Phase) && !slices.Contains(names, in.ProviderName) {
			names = append(names, in.ProviderName)
		}
	}
	return sharing.Indexed(names)
}

func newItemList() client.ObjectList { return &v1alpha1.WorkItemList{} }

// mapToItems maps an object to the items that an index has under its name.
func (r *Reconciler) mapToItems(index string) handler.MapFunc {
	return kube.ByIndex(r.client, newItemList, index)
}
