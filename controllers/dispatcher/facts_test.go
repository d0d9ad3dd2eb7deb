// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"net/http"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

func TestUnservedResourceDoesNotProveADeletion(t *testing.T) {
	t.Parallel()
	items := schema.GroupResource{Group: "workitem.dev", Resource: "workitems"}
	if !isObjectNotFound(apierrors.NewNotFound(items, "renew"), "renew") {
		t.Error("a missing object is not recognized")
	}
	// client-go builds this error from a plain-text 404, and fills in the name from the request.
	unserved := apierrors.NewGenericServerResponse(http.StatusNotFound, http.MethodGet, items, "renew", "404 page not found", 0, true)
	if isObjectNotFound(unserved, "renew") {
		t.Error("a missing CRD counts as a missing object")
	}
}
