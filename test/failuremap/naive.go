// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"context"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// The naive design notifies and then records that with a merge patch. Patches are popular because they never conflict.

// startNaive adds the naive design to a manager.
func startNaive(mgr ctrl.Manager, identity string) error {
	n := newNotifier(mgr.GetClient(), identity)
	if err := ctrl.NewControllerManagedBy(mgr).For(&v1alpha1.WorkItem{}).Complete(&naiveEntrant{mgr.GetClient(), n}); err != nil {
		return fmt.Errorf("setting up the naive WorkItem controller: %w", err)
	}
	if err := ctrl.NewControllerManagedBy(mgr).For(&v1alpha1.NotificationOutbox{}).Complete(&naiveDispatcher{mgr.GetClient(), n}); err != nil {
		return fmt.Errorf("setting up the naive dispatcher: %w", err)
	}
	return nil
}

// naiveEntrant makes WorkItems overdue.
type naiveEntrant struct {
	client.Client
	notifier notifier
}

// Reconcile reconciles one item.
func (r *naiveEntrant) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	item := &v1alpha1.WorkItem{}
	if err := r.Get(ctx, req.NamespacedName, item); err != nil {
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
	before := item.DeepCopy()
	now := metav1.Now()
	item.Status.Phase = v1alpha1.PhaseOverdue
	item.Status.OverdueTime = item.Spec.DueTime
	item.Status.TransitionTime = &now
	item.Status.Occurrence++
	if err := r.Status().Patch(ctx, item, client.MergeFrom(before)); err != nil { //nolint:forbidigo // The missing precondition is what is measured.
		return ctrl.Result{}, fmt.Errorf("marking %s as overdue: %w", item.Name, err)
	}
	return ctrl.Result{}, nil
}

// naiveDispatcher sends NotificationOutboxes.
type naiveDispatcher struct {
	client.Client
	notifier notifier
}

// Reconcile reconciles one outbox.
func (r *naiveDispatcher) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	ob := &v1alpha1.NotificationOutbox{}
	if err := r.Get(ctx, req.NamespacedName, ob); err != nil {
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
	before := ob.DeepCopy()
	now := metav1.Now()
	ob.Status.Phase = v1alpha1.OutboxSent
	ob.Status.SentTime = &now
	ob.Status.Attempts++
	ob.Status.LastAttempt = &v1alpha1.Attempt{Number: ob.Status.Attempts, Holder: r.notifier.agent, Outcome: v1alpha1.OutcomeAccepted}
	if err := r.Status().Patch(ctx, ob, client.MergeFrom(before)); err != nil { //nolint:forbidigo // The missing precondition is what is measured.
		return ctrl.Result{}, fmt.Errorf("marking %s as sent: %w", ob.Name, err)
	}
	return ctrl.Result{}, nil
}
