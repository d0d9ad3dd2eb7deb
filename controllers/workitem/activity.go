// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
)

// deliveryActivity has the latest results that the outbox cache has shown. The zero value is ready to use.
type deliveryActivity struct {
	mu         sync.Mutex
	byProvider map[types.NamespacedName]diagnosis.Activity
}

func (a *deliveryActivity) of(provider types.NamespacedName) diagnosis.Activity {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.byProvider[provider]
}

// observe records the result of an attempt, if a change of an outbox shows one.
func (a *deliveryActivity) observe(before, after *v1alpha1.NotificationOutbox, now time.Time) {
	if before.Status.Phase == v1alpha1.OutboxSent {
		return
	}
	isDelivered := after.Status.Phase == v1alpha1.OutboxSent
	if !isDelivered && !hasNewFailure(before, after) {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	provider := apiutil.ProviderKey(after.Namespace, after.Spec.ProviderName)
	activity := a.byProvider[provider]
	activity.IsFailing = !isDelivered
	if isDelivered {
		activity.LastDelivery = now
	}
	if a.byProvider == nil {
		a.byProvider = map[types.NamespacedName]diagnosis.Activity{}
	}
	a.byProvider[provider] = activity
}

func hasNewFailure(before, after *v1alpha1.NotificationOutbox) bool {
	history := after.Status.History
	if len(history) == 0 || equality.Semantic.DeepEqual(before.Status.History, history) {
		return false
	}
	return diagnosis.IsFailure(&history[len(history)-1])
}

func (a *deliveryActivity) forget(provider types.NamespacedName) {
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.byProvider, provider)
}

// newActivityHandler returns a handler for outbox and provider events that records the activity, and enqueues nothing.
func (r *Reconciler) newActivityHandler() handler.EventHandler {
	return handler.Funcs{
		UpdateFunc: func(_ context.Context, e event.UpdateEvent, _ requestQueue) {
			before, beforeOK := e.ObjectOld.(*v1alpha1.NotificationOutbox)
			after, afterOK := e.ObjectNew.(*v1alpha1.NotificationOutbox)
			if beforeOK && afterOK {
				r.activity.observe(before, after, r.Clock.Now())
			}
		},
		DeleteFunc: func(_ context.Context, e event.DeleteEvent, _ requestQueue) {
			if provider, ok := e.Object.(*v1alpha1.NotificationProvider); ok {
				r.activity.forget(types.NamespacedName{Namespace: provider.Namespace, Name: provider.Name})
			}
		},
	}
}
