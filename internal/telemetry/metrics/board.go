// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// SignInOutcome is how a sign-in to the team board ended.
type SignInOutcome string

const (
	// SignInSucceeded means that the user got a session.
	SignInSucceeded SignInOutcome = "succeeded"
	// SignInExpired means that the browser had no matching sign-in in progress.
	SignInExpired SignInOutcome = "expired"
	// SignInRejected means that the identity provider denied the sign-in, or that the board rejected the ID token.
	SignInRejected SignInOutcome = "rejected"
	// SignInUnavailable means that a request to the identity provider failed.
	SignInUnavailable SignInOutcome = "unavailable"
)

var (
	boardRequests = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "workitem_board_request_seconds",
		Help:    "Duration of requests to the team board, except probes, by HTTP status code.",
		Buckets: []float64{.01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10, 30, 120},
	}, []string{"code"})
	signIns = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "workitem_board_sign_ins_total",
		Help: "Total number of sign-ins to the team board, by outcome: succeeded, expired, rejected or unavailable.",
	}, []string{"outcome"})
	boardCacheStale = prometheus.NewDesc("workitem_board_cache_stale",
		"Whether this replica of the team board fails to update its cache of a kind (1) or not (0).", []string{"kind"}, nil)
)

// RegisterBoard registers the metrics of the team board, which has none of the manager's counters.
func RegisterBoard(registry prometheus.Registerer, caches BoardCacheCollector) error {
	// Export the series at zero, or increase() in Prometheus misses the first sign-in.
	for _, outcome := range []SignInOutcome{SignInSucceeded, SignInExpired, SignInRejected, SignInUnavailable} {
		signIns.WithLabelValues(string(outcome))
	}
	SetControllers([]string{"board"}) // The dashboard and the memory alert find replicas by this metric.
	return registerWithInfo(registry, boardRequests, signIns, caches)
}

// ObserveBoardRequest observes the duration of a request to the team board.
func ObserveBoardRequest(status int, duration time.Duration) {
	boardRequests.WithLabelValues(strconv.Itoa(status)).Observe(duration.Seconds())
}

// RecordSignIn counts a sign-in to the team board.
func RecordSignIn(outcome SignInOutcome) { signIns.WithLabelValues(string(outcome)).Inc() }

// BoardCacheCollector maps each kind that the team board caches to a function that reports whether that cache is stale.
type BoardCacheCollector map[string]func() bool

// Describe implements prometheus.Collector.
func (BoardCacheCollector) Describe(out chan<- *prometheus.Desc) { out <- boardCacheStale }

// Collect implements prometheus.Collector.
func (c BoardCacheCollector) Collect(out chan<- prometheus.Metric) {
	for kind, isStale := range c {
		value := 0.0
		if isStale() {
			value = 1
		}
		out <- prometheus.MustNewConstMetric(boardCacheStale, prometheus.GaugeValue, value, kind)
	}
}
