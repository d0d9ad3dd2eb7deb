// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package metrics defines the operator's Prometheus metrics. To bound cardinality, label values come from fixed sets or
// name a provider or a namespace, never an item or a URL.
package metrics

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/workitem-operator/workitem-operator/internal/telemetry/version"
)

// ScrapeTimeout limits how long a scrape waits for the cache.
const ScrapeTimeout = 5 * time.Second

// sinceDueBuckets are the histogram buckets for latencies measured from the due time.
var sinceDueBuckets = []float64{.1, .5, 1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 21600, 86400}

var (
	transitions = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "workitem_transitions_total",
		Help: "Total number of committed WorkItem transitions: " +
			"Overdue, Escalated, Reminder, Repeated, Acknowledged, Open, Completed or Cancelled.",
	}, []string{"transition"})
	conflicts = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "workitem_transition_conflicts_total",
		Help: "Total number of status updates that were retried after a conflict, by kind.",
	}, []string{"kind"})
	attempts = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "workitem_notification_attempts_total",
		Help: "Total number of delivery attempts with a recorded outcome, by provider, outcome and reason.",
	}, []string{"namespace", "provider", "outcome", "reason"})
	finished = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "workitem_notifications_finished_total",
		Help: "Total number of finished notifications, by provider and phase.",
	}, []string{"namespace", "provider", "phase"})
	claims = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "workitem_claims_total",
		Help: "Total number of attempts to claim a NotificationOutbox, by result.",
	}, []string{"result"})
	transitionToSent = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "workitem_transition_to_sent_seconds",
		Help:    "Time from the transition of a WorkItem until the provider accepted the notification.",
		Buckets: []float64{.05, .1, .25, .5, 1, 2.5, 5, 10, 30, 60, 300, 1800, 7200, 86400},
	}, []string{"namespace", "provider"})
	dueToCall = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "workitem_due_to_call_seconds",
		Help:    "Time from the due time of a WorkItem until the first delivery attempt.",
		Buckets: sinceDueBuckets,
	}, []string{"namespace", "provider"})
	dueToAccepted = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "workitem_due_to_accepted_seconds",
		Help:    "Time from the due time of a WorkItem until the provider accepted the notification.",
		Buckets: sinceDueBuckets,
	}, []string{"namespace", "provider"})
	groupSize = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "workitem_notification_group_size",
		Help:    "Number of notifications in each grouped request, by the provider's namespace and name.",
		Buckets: []float64{3, 5, 10, 20, 30, 40, 50},
	}, []string{"namespace", "provider"})
	inFlight = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "workitem_notification_calls_in_flight",
		Help: "Number of requests to providers that are in flight on this replica.",
	}, []string{"namespace", "provider"})
	breakerOpen = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "workitem_provider_breaker_open",
		Help: "Whether this replica's circuit breaker for a provider is open or probing (1) or closed (0).",
	}, []string{"namespace", "provider"})
	lateResults = prometheus.NewCounter(prometheus.CounterOpts{
		Name: "workitem_late_results_total",
		Help: "Total number of attempt outcomes that were discarded because another replica had taken over the NotificationOutbox.",
	})
	deletionResolveFailures = prometheus.NewCounter(prometheus.CounterOpts{
		Name: "workitem_deletion_resolve_create_failures_total",
		Help: "Total number of failures to create the NotificationOutbox that resolves an incident after its WorkItem is deleted.",
	})
	lostDeletionResolves = prometheus.NewCounter(prometheus.CounterOpts{
		Name: "workitem_deletion_resolves_lost_total",
		Help: "Total number of NotificationOutboxes that were deleted, as with their namespace, before they closed an incident or ticket.",
	})
	answerRequests = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "workitem_answer_request_seconds",
		Help:    "Duration of requests to the answer page, by outcome: shown, answered, refused or unavailable.",
		Buckets: []float64{.01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10},
	}, []string{"outcome"})
	missingPermissions = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "workitem_missing_rights",
		Help: "Number of required RBAC permissions that this replica lacks, by namespace. An empty namespace means cluster scope.",
	}, []string{"namespace"})
	missingCRDFields = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "workitem_crd_missing_fields",
		Help: "Number of fields of this replica's version that the installed CRD lacks. The API server drops them from writes.",
	}, []string{"crd"})
	failingWatches = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "workitem_failing_watches",
		Help: "Number of this replica's caches of a kind that cannot watch the API server. Each watched namespace has its own cache.",
	}, []string{"kind"})
	controllerInfo = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "workitem_controller_info",
		Help: "The controllers that this replica runs. The value is always 1.",
	}, []string{"controller"})
	buildInfo = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "workitem_build_info",
		Help: "Build information for this replica. The value is always 1.",
	}, []string{"version", "commit", "goversion", "platform"})
)

// Register registers the manager's metrics except the collectors that need a cache, such as OutboxCollector.
func Register(registry prometheus.Registerer) error {
	return registerWithInfo(registry,
		transitions, conflicts, attempts, finished, claims, transitionToSent, dueToCall, dueToAccepted, groupSize, inFlight,
		breakerOpen, lateResults, deletionResolveFailures, lostDeletionResolves, answerRequests, missingPermissions, missingCRDFields,
		failingWatches,
	)
}

// registerWithInfo registers collectors, and the metrics that describe every replica.
func registerWithInfo(registry prometheus.Registerer, collectors ...prometheus.Collector) error {
	collectors = append(collectors, controllerInfo, buildInfo)
	for _, c := range collectors {
		if err := registry.Register(c); err != nil {
			return err
		}
	}
	build := version.Get()
	buildInfo.WithLabelValues(build.Version, build.Commit, build.GoVersion, build.Platform).Set(1)
	return nil
}

// RecordTransition counts a committed transition.
func RecordTransition(to string) { transitions.WithLabelValues(to).Inc() }

// RecordConflict counts a status write that conflicted with another write.
func RecordConflict(kind string) { conflicts.WithLabelValues(kind).Inc() }

// RecordAttempt counts an attempt whose outcome was recorded.
func RecordAttempt(namespace, provider, outcome, reason string) {
	attempts.WithLabelValues(namespace, provider, outcome, reason).Inc()
}

// RecordFinished counts a notification that reached a terminal phase.
func RecordFinished(namespace, provider, phase string) {
	finished.WithLabelValues(namespace, provider, phase).Inc()
}

// ObserveTransitionToSent observes the time from a transition until the provider accepted its notification.
func ObserveTransitionToSent(namespace, provider string, latency time.Duration) {
	transitionToSent.WithLabelValues(namespace, provider).Observe(latency.Seconds())
}

// ObserveDueToFirstAttempt observes the time from the due time until the first delivery attempt.
func ObserveDueToFirstAttempt(namespace, provider string, delay time.Duration) {
	dueToCall.WithLabelValues(namespace, provider).Observe(delay.Seconds())
}

// ObserveDueToAccepted observes the time from the due time until the provider accepted the notification.
func ObserveDueToAccepted(namespace, provider string, delay time.Duration) {
	dueToAccepted.WithLabelValues(namespace, provider).Observe(delay.Seconds())
}

// ObserveGroupSize observes the number of notifications in a grouped request.
func ObserveGroupSize(namespace, provider string, size int) {
	groupSize.WithLabelValues(namespace, provider).Observe(float64(size))
}

// SetControllers records which controllers this process runs.
func SetControllers(controllers []string) {
	for _, controller := range controllers {
		controllerInfo.WithLabelValues(controller).Set(1)
	}
}

// SetMissingCRDFields records how many fields an installed CRD lacks.
func SetMissingCRDFields(crd string, count int) {
	missingCRDFields.WithLabelValues(crd).Set(float64(count))
}

// RecordClaim counts an attempt to claim an outbox. result is created, renewed, takenOver, lost or
// preempted.
func RecordClaim(result string) { claims.WithLabelValues(result).Inc() }

// SetBreakerOpen records whether the circuit breaker of a provider is open.
func SetBreakerOpen(namespace, provider string, open bool) {
	value := 0.0
	if open {
		value = 1
	}
	breakerOpen.WithLabelValues(namespace, provider).Set(value)
}

// RecordLateResult counts an outcome that arrived too late to be recorded.
func RecordLateResult() { lateResults.Inc() }

// RecordDeletionResolveFailure counts a failure to create a deletion resolve.
func RecordDeletionResolveFailure() { deletionResolveFailures.Inc() }

// RecordLostDeletionResolve counts a deletion resolve that was deleted while it was still needed.
func RecordLostDeletionResolve() { lostDeletionResolves.Inc() }

// AnswerRequestObserver returns the observer for the duration, in seconds, of answer page requests with the given outcome. The
// first call creates the series.
func AnswerRequestObserver(outcome string) prometheus.Observer {
	return answerRequests.WithLabelValues(outcome)
}

// FailingWatches returns the gauge of the caches of a kind that cannot watch the API server.
func FailingWatches(kind string) prometheus.Gauge { return failingWatches.WithLabelValues(kind) }

// SetMissingPermissions records how many permissions this process lacks in a namespace. An empty namespace means cluster scope.
func SetMissingPermissions(namespace string, n int) {
	missingPermissions.WithLabelValues(namespace).Set(float64(n))
}
