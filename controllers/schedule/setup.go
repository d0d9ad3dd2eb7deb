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

// SetupWithManager registers the reconciler, its index and its watches with a manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager) error {
	err := mgr.GetFieldIndexer().IndexField(ctx, &v1alpha1.WorkItemSchedule{}, indexProviderName, providerIndexValues)
	if err != nil {
		return fmt.Errorf("indexing WorkItemSchedules by provider: %w", err)
	}
	return ctrl.NewControllerManagedBy(mgr).
		Named("workitemschedule").
		For(&v1alpha1.WorkItemSchedule{}, builder.WithPredicates(predicate.Or(planChanged, awaitedRestore))).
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
		WithOptions(kube.ControllerOptions(workers)).
		Complete(r)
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
		return hasLostItems || hasLostStatus || !equality.Semantic.DeepEqual(before.Spec, after.Spec)
	},
}

// awaitedRestore accepts any change of a schedule that was waiting for its restored status.
var awaitedRestore = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		old, ok := e.ObjectOld.(*v1alpha1.WorkItemSchedule)
		return ok && !apiutil.RestoreDeadline(old, old.Status.ObservedGeneration).IsZero()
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

// enqueueScheduleOf enqueues the schedule that an item belongs to, after debounceDelay.
func (r *Reconciler) enqueueScheduleOf(ctx context.Context, item client.Object, q requestQueue) {
	label := item.GetLabels()[v1alpha1.LabelSchedule]
	if label == "" {
		return
	}
	// The label of a schedule with a long name is shortened, so it cannot be used as the name.
	requests := kube.ListRequests(ctx, r.Client, &v1alpha1.WorkItemScheduleList{}, client.InNamespace(item.GetNamespace()))
	for _, req := range requests {
		if recurrence.LabelValue(req.Name) == label {
			q.AddAfter(req, debounceDelay)
		}
	}
}
