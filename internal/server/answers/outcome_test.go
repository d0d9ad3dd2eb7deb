// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"net/http"
	"testing"
)

func TestClassifyRequest(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		method string
		status int
		want   string
	}{
		{http.MethodGet, http.StatusOK, outcomeShown},
		{http.MethodHead, http.StatusOK, outcomeShown},
		{http.MethodGet, http.StatusGone, outcomeShown},
		{http.MethodGet, http.StatusNotFound, outcomeRefused},
		{http.MethodGet, http.StatusTooManyRequests, outcomeRefused},
		{http.MethodGet, http.StatusServiceUnavailable, outcomeUnavailable},
		{http.MethodPost, http.StatusOK, outcomeAnswered},
		{http.MethodPost, http.StatusPreconditionRequired, outcomeShown},
		{http.MethodPost, http.StatusGone, outcomeRefused},
		{http.MethodPost, http.StatusConflict, outcomeRefused},
		{http.MethodPost, http.StatusServiceUnavailable, outcomeUnavailable},
	} {
		if got := classifyRequest(c.method, c.status); got != c.want {
			t.Errorf("classifyRequest(%s, %d) = %s, want %s", c.method, c.status, got, c.want)
		}
	}
}
