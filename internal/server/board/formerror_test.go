// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

func TestFormBlamesNoPolicyForA404(t *testing.T) {
	t.Parallel()
	items := schema.GroupResource{Resource: "workitems"}
	req := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", http.NoBody)
	for want, err := range map[string]error{
		"Submit the form again": apierrors.NewGenericServerResponse(http.StatusNotFound, http.MethodPatch, items, "lease", "", 0, true),
		"no longer exists":      apierrors.NewNotFound(items, "lease"),
		"A policy or a quota":   apierrors.NewForbidden(items, "lease", nil),
	} {
		if got := new(teamBoard).explainFormError(req, err, true); !strings.Contains(got.message, want) {
			t.Errorf("%v: got %q, want %q", err, got.message, want)
		}
	}
}
