// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// warnIfOrphaned emits a Warning on the open items of an object if their source does not exist.
func (r *Reconciler) warnIfOrphaned(ctx context.Context, req ctrl.Request, source string) (ctrl.Result, error) {
	src, err := r.getSource(ctx, source)
	if err != nil {
		return ctrl.Result{}, err
	}
	if src != nil {
		return ctrl.Result{}, nil // A new source enqueues all its items when it starts.
	}
	items, err := r.listItems(ctx, req.Name, client.InNamespace(req.Namespace))
	if err != nil {
		return ctrl.Result{}, err
	}
	items = slices.DeleteFunc(items, func(item *v1alpha1.WorkItem) bool { return !deadline.Of(item).IsActive() })
	if len(items) == 0 {
		r.warnings.forgetRequest(req.NamespacedName)
		return ctrl.Result{}, nil
	}
	message := fmt.Sprintf("WorkItemSource %s does not exist, so this item is no longer updated and keeps its current due time; "+
		"restore the source under any name, or cancel the item", source)
	isDue, recheck := r.warnings.shouldEmit(req.NamespacedName, message, r.Clock.Now())
	if isDue {
		for _, item := range items {
			r.Events.Eventf(item, nil, corev1.EventTypeWarning, reasonSourceNotFound, actionReconcile, "%s", message)
		}
	}
	return ctrl.Result{RequeueAfter: recheck}, nil
}
