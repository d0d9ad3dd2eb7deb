// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

const (
	// workers is the number of concurrent reconciles.
	workers = 4
	// debounceDelay batches item events before their schedule is reconciled. A schedule may create 200 items at once.
	debounceDelay = 2 * time.Second
)

// SetupWithManager registers the reconciler, its indexes and its watches with a manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager) error {
	err := mgr.GetFieldIndexer().IndexField(ctx, &v1alpha1.WorkItemSchedule{}, indexProviderName, providerIndexValues)
	if err != nil {
		return fmt.Errorf("indexing WorkItemSchedules by provider: %w", err)
	}
	if err := mgr.GetFieldIndexer().IndexField(ctx, &v1alpha1.WorkItemSchedule{}, indexHeir, heirValues); err != nil {
		return fmt.Errorf("indexing WorkItemSchedules by class: %w", err)
	}
	controller := ctrl.NewControllerManagedBy(mgr).
		Named("workitemschedule").
		For(&v1alpha1.WorkItemSchedule{}, builder.WithPredicates(predicate.Or(planChanged, awaitedRestore, inheritedChanged))).
		Watches(&v1alpha1.WorkItemSchedule{}, handler.Funcs{
			UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requestQueue) {
				if e.ObjectNew.GetDeletionTimestamp() != nil || e.ObjectNew.GetUID() != e.ObjectOld.GetUID() {
					r.enqueueNeighbors(ctx, e.ObjectOld, haveSameTitle, q)
				} else {
					r.enqueueNeighbors(ctx, e.ObjectOld, areTwins, q)
				}
			},
			DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requestQueue) {
				r.enqueueNeighbors(ctx, e.Object, haveSameTitle, q)
			},
		}, builder.WithPredicates(planChanged)).
		Watches(&v1alpha1.WorkItem{}, handler.Funcs{
			CreateFunc: func(ctx context.Context, e event.CreateEvent, q requestQueue) { r.enqueueScheduleOf(ctx, e.Object, q) },
			UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requestQueue) {
				r.enqueueScheduleOf(ctx, e.ObjectNew, q)
			},
			DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requestQueue) { r.enqueueScheduleOf(ctx, e.Object, q) },
		}).
		Watches(&v1alpha1.NotificationProvider{},
			handler.EnqueueRequestsFromMapFunc(r.Providers.MapToReferrers(newScheduleList, indexProviderName)),
			builder.WithPredicates(kube.SkipInitialList, sharingChanged)).
		WatchesRawSource(r.Providers.WatchNamespaceLabels(newScheduleList, indexProviderName)).
		WithOptions(kube.ControllerOptions(workers))
	for _, changes := range r.Classes.Watch(r.listHeirs) {
		controller = controller.WatchesRawSource(changes)
	}
	return controller.Complete(r)
}

// planChanged accepts a change of the spec, and a schedule that an etcd restore has set back. The restore has lost the schedule's latest
// items, and may leave the generation as it was.
var planChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		before := e.ObjectOld.(*v1alpha1.WorkItemSchedule)
		after := e.ObjectNew.(*v1alpha1.WorkItemSchedule)
		if before.UID != after.UID || before.Generation != after.Generation {
			return true
		}
		if kube.IsRewound(before, after) {
			return true
		}
		// A write after the restore, such as a GitOps sync, can hide that the resourceVersion went back.
		hasLostItems := apiutil.TimeOf(after.Status.LastDueTime).Before(apiutil.TimeOf(before.Status.LastDueTime))
		hasLostStatus := after.Status.ObservedGeneration < before.Status.ObservedGeneration
		return hasLostItems || hasLostStatus || !recurrence.IsSameSpec(before, after)
	},
}

// awaitedRestore accepts any change of a schedule that was waiting for its restored status.
var awaitedRestore = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		old, ok := e.ObjectOld.(*v1alpha1.WorkItemSchedule)
		return ok && !apiutil.RestoreDeadline(old, old.Status.ObservedGeneration).IsZero()
	},
}

// inheritedChanged accepts a change of status.inherited. Only then does the index have the inherited providers, one of which may have
// been created since the reconcile looked for it.
var inheritedChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		before := e.ObjectOld.(*v1alpha1.WorkItemSchedule)
		after := e.ObjectNew.(*v1alpha1.WorkItemSchedule)
		return !equality.Semantic.DeepEqual(before.Status.Inherited, after.Status.Inherited)
	},
}

// sharingChanged accepts the creation and deletion of a provider, and a change of spec.sharedWith.
var sharingChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		before := e.ObjectOld.(*v1alpha1.NotificationProvider)
		after := e.ObjectNew.(*v1alpha1.NotificationProvider)
		return !equality.Semantic.DeepEqual(before.Spec.SharedWith, after.Spec.SharedWith)
	},
}

type requestQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// enqueueScheduleOf enqueues the schedule that an item belongs to and that schedule's twins, after debounceDelay.
func (r *Reconciler) enqueueScheduleOf(ctx context.Context, item client.Object, q requestQueue) {
	label := item.GetLabels()[v1alpha1.LabelSchedule]
	if label == "" {
		return
	}
	// The label of a schedule with a long name is shortened, so it cannot be used as the name.
	schedules := r.listSchedules(ctx, item.GetNamespace())
	for i := range schedules {
		if recurrence.LabelValue(schedules[i].Name) != label {
			continue
		}
		for j := range schedules {
			if i == j || areTwins(&schedules[i], &schedules[j]) {
				q.AddAfter(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&schedules[j])}, debounceDelay)
			}
		}
	}
}

// enqueueNeighbors enqueues the other schedules that a change of a schedule affects.
func (r *Reconciler) enqueueNeighbors(
	ctx context.Context, changed client.Object, isAffected func(a, b *v1alpha1.WorkItemSchedule) bool, q requestQueue,
) {
	schedules := r.listSchedules(ctx, changed.GetNamespace())
	for i := range schedules {
		if s := &schedules[i]; s.Name != changed.GetName() && isAffected(changed.(*v1alpha1.WorkItemSchedule), s) {
			q.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(s)})
		}
	}
}

// haveSameTitle reports whether one schedule may adopt the items of the other.
func haveSameTitle(a, b *v1alpha1.WorkItemSchedule) bool {
	return a.Spec.Template.Spec.Title == b.Spec.Template.Spec.Title
}

// listSchedules returns the schedules of a namespace for an event handler. They share memory with the cache.
func (r *Reconciler) listSchedules(ctx context.Context, namespace string) []v1alpha1.WorkItemSchedule {
	var list v1alpha1.WorkItemScheduleList
	if err := r.Client.List(ctx, &list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list the WorkItemSchedules affected by a watch event")
	}
	return list.Items
}
