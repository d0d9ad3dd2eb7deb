// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"net/http"
	"testing"
)

func TestOutcomesOfRequests(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		method string
		status int
		want   string
	}{
		{http.MethodGet, http.StatusOK, shown},
		{http.MethodHead, http.StatusOK, shown},
		{http.MethodGet, http.StatusGone, shown},
		{http.MethodGet, http.StatusNotFound, turnedDown},
		{http.MethodGet, http.StatusTooManyRequests, turnedDown},
		{http.MethodGet, http.StatusServiceUnavailable, unavailable},
		{http.MethodPost, http.StatusOK, answered},
		{http.MethodPost, http.StatusGone, turnedDown},
		{http.MethodPost, http.StatusConflict, turnedDown},
		{http.MethodPost, http.StatusServiceUnavailable, unavailable},
	} {
		if got := outcomeOf(c.method, c.status); got != c.want {
			t.Errorf("%s with the status %d is %s, want %s", c.method, c.status, got, c.want)
		}
	}
}
