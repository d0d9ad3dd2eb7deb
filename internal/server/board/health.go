// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"net/http"
)

// health responds to the team board's probes. A replica with a stale cache stays ready, because an outage of the API server
// affects all replicas, and a list with a warning is more useful than none.
type health struct {
	// loaded is closed when the caches have loaded, and stopping when the board shuts down.
	loaded   chan struct{}
	stopping <-chan struct{}
}

// wrap returns a handler that serves /healthz and /readyz, and passes other requests to pages once the caches have loaded.
func (h *health) wrap(pages http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	mux.HandleFunc("/readyz", func(w http.ResponseWriter, _ *http.Request) {
		if !h.isLoaded() {
			respondNotReady(w)
			return
		}
		fmt.Fprintln(w, "ok")
	})
	mux.HandleFunc("/", func(w http.ResponseWriter, req *http.Request) {
		// A load balancer that checks /healthz sends users here early, so their requests wait instead of failing.
		select {
		case <-h.loaded:
		case <-h.stopping:
		case <-req.Context().Done():
		}
		if !h.isLoaded() {
			respondNotReady(w)
			return
		}
		pages.ServeHTTP(w, req)
	})
	return mux
}

func (h *health) isLoaded() bool {
	select {
	case <-h.loaded:
		return true
	default:
		return false
	}
}

func respondNotReady(w http.ResponseWriter) {
	http.Error(w, "The board is starting. Try again in a minute.", http.StatusServiceUnavailable)
}
