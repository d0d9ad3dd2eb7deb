// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package wire

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

// startDelete sends a request whose response takes as long as latency, and returns once the server has it.
func startDelete(t *testing.T, w *Wire, latency time.Duration) {
	t.Helper()
	transport := w.Wrap(RoundTripper(func(req *http.Request) (*http.Response, error) {
		select {
		case <-time.After(latency):
			return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody}, nil
		case <-req.Context().Done():
			return nil, req.Context().Err()
		}
	}))
	go func() {
		req := httptest.NewRequestWithContext(t.Context(), http.MethodDelete, "/api/v1/namespaces/team/secrets/hook", nil)
		if resp, err := transport.RoundTrip(req); err == nil {
			_ = resp.Body.Close()
		}
	}()
	synctest.Wait()
}

func TestRequestsWaitsForTheResponseToAWrite(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		latency time.Duration
		code    int
	}{
		"slow API server":   {time.Second, http.StatusOK},
		"frozen API server": {time.Hour, 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				w := New("manager", t.Logf)
				startDelete(t, w, c.latency)
				if got := w.Requests(AnyWrite); len(got) != 1 || got[0].Code != c.code {
					t.Errorf("got %+v, want one request with status %d", got, c.code)
				}
			})
		})
	}
}
