// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// The versioned design notifies and then writes with the resourceVersion that it read. After a conflict it reads the
// object again and repeats the decision. That read goes to the API server, because the cache may still be stale.

// startVersioned adds the versioned design to a manager.
func startVersioned(mgr ctrl.Manager, identity string) error {
	n := newNotifier(mgr.GetClient(), identity)
	if err := ctrl.NewControllerManagedBy(mgr).For(&v1alpha1.WorkItem{}).Complete(&versionedEntrant{mgr.GetClient(), mgr.GetAPIReader(), n}); err != nil {
		return fmt.Errorf("setting up the versioned WorkItem controller: %w", err)
	}
	if err := ctrl.NewControllerManagedBy(mgr).For(&v1alpha1.NotificationOutbox{}).Complete(&versionedDispatcher{mgr.GetClient(), mgr.GetAPIReader(), n}); err != nil {
		return fmt.Errorf("setting up the versioned dispatcher: %w", err)
	}
	return nil
}

// versionedEntrant makes WorkItems overdue.
type versionedEntrant struct {
	client.Client
	live     client.Reader
	notifier notifier
}

// Reconcile reconciles one item, and retries after each conflict.
func (r *versionedEntrant) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	result, err := r.reconcile(ctx, r.Client, req)
	for apierrors.IsConflict(err) {
		result, err = r.reconcile(ctx, r.live, req)
	}
	return result, err
}

func (r *versionedEntrant) reconcile(ctx context.Context, reader client.Reader, req ctrl.Request) (ctrl.Result, error) {
	item := &v1alpha1.WorkItem{}
	if err := reader.Get(ctx, req.NamespacedName, item); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !isOpen(item) {
		return ctrl.Result{}, nil
	}
	if left := time.Until(item.Spec.DueTime.Time); left > 0 {
		return ctrl.Result{RequeueAfter: left}, nil
	}
	if err := r.notifier.notifyAll(ctx, item); err != nil {
		return ctrl.Result{}, err
	}
	now := metav1.Now()
	item.Status.Phase = v1alpha1.PhaseOverdue
	item.Status.OverdueTime = item.Spec.DueTime
	item.Status.TransitionTime = &now
	item.Status.Occurrence++
	if err := r.Status().Update(ctx, item); err != nil {
		return ctrl.Result{}, fmt.Errorf("marking %s as overdue: %w", item.Name, err)
	}
	return ctrl.Result{}, nil
}

// versionedDispatcher sends NotificationOutboxes.
type versionedDispatcher struct {
	client.Client
	live     client.Reader
	notifier notifier
}

// Reconcile reconciles one outbox, and retries after each conflict.
func (r *versionedDispatcher) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	result, err := r.reconcile(ctx, r.Client, req)
	for apierrors.IsConflict(err) {
		result, err = r.reconcile(ctx, r.live, req)
	}
	return result, err
}

func (r *versionedDispatcher) reconcile(ctx context.Context, reader client.Reader, req ctrl.Request) (ctrl.Result, error) {
	ob := &v1alpha1.NotificationOutbox{}
	if err := reader.Get(ctx, req.NamespacedName, ob); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !isPending(ob) {
		return ctrl.Result{}, nil
	}
	err := r.notifier.notify(ctx, ob.Namespace, ob.Spec.ProviderName, ob.Spec.Payload.Body)
	if errors.Is(err, errSuspended) {
		return ctrl.Result{RequeueAfter: suspendedRetry}, nil
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	now := metav1.Now()
	ob.Status.Phase = v1alpha1.OutboxSent
	ob.Status.SentTime = &now
	ob.Status.Attempts++
	ob.Status.LastAttempt = &v1alpha1.Attempt{Number: ob.Status.Attempts, Holder: r.notifier.agent, Outcome: v1alpha1.OutcomeAccepted}
	if err := r.Status().Update(ctx, ob); err != nil {
		return ctrl.Result{}, fmt.Errorf("marking %s as sent: %w", ob.Name, err)
	}
	return ctrl.Result{}, nil
}
