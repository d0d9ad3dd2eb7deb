// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"net/http"

	"k8s.io/utils/clock"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// serveMetrics runs the metrics server until ctx is done. The mirrors must have started.
func (t *teamBoard) serveMetrics(ctx context.Context, endpoint metricsserver.Server) error {
	caches := metrics.BoardCacheCollector{"WorkItem": t.items.IsStale, "WorkItemSchedule": t.schedules.IsStale}
	if err := metrics.RegisterBoard(crmetrics.Registry, caches); err != nil {
		return fmt.Errorf("registering the metrics: %w", err)
	}
	return endpoint.Start(ctx)
}

// measureRequests returns a handler that records the duration of each request to next, and the outcome of each sign-in.
func measureRequests(clk clock.PassiveClock, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		start := clk.Now()
		recorder := &statusRecorder{ResponseWriter: w, status: http.StatusOK}
		next.ServeHTTP(recorder, req)
		metrics.ObserveBoardRequest(recorder.status, clk.Since(start))
		if isEndOfSignIn(req, recorder.status) {
			metrics.RecordSignIn(classifySignIn(recorder.status))
		}
	})
}

// isEndOfSignIn reports whether a response is the last of a sign-in. A redirect from /login is not, because /callback follows.
func isEndOfSignIn(req *http.Request, status int) bool {
	if req.Method != http.MethodGet {
		return false
	}
	if req.URL.Path == "/login" {
		return status >= http.StatusBadRequest
	}
	return req.URL.Path == "/callback"
}

func classifySignIn(status int) metrics.SignInOutcome {
	switch {
	case status < http.StatusBadRequest:
		return metrics.SignInSucceeded
	case status == http.StatusBadRequest:
		return metrics.SignInExpired
	case status < http.StatusInternalServerError:
		return metrics.SignInRejected
	default:
		return metrics.SignInUnavailable
	}
}

// statusRecorder remembers the status of a response.
type statusRecorder struct {
	http.ResponseWriter

	status int
}

// WriteHeader implements http.ResponseWriter.
func (r *statusRecorder) WriteHeader(status int) {
	r.status = status
	r.ResponseWriter.WriteHeader(status)
}

// Unwrap lets http.ResponseController reach the connection, whose deadline a download extends.
func (r *statusRecorder) Unwrap() http.ResponseWriter { return r.ResponseWriter }
