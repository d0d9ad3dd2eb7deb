// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"net/http"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// httpTrigger is the drafts' HTTP trigger. A request reconciles all items with the same entrant that the watch uses. It
// has no authentication, which does not affect the measurements.
type httpTrigger struct {
	reader    client.Reader
	namespace string
	entrant   reconcile.Reconciler
}

// ServeHTTP implements http.Handler.
func (e *httpTrigger) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	var items v1alpha1.WorkItemList
	if err := e.reader.List(req.Context(), &items, client.InNamespace(e.namespace)); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	for i := range items.Items {
		request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&items.Items[i])}
		if _, err := e.entrant.Reconcile(req.Context(), request); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
	}
}
