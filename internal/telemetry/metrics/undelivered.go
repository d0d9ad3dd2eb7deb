// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// UndeliveredCollector collects metrics about undelivered notifications. It computes them at scrape time, so a series exists only
// while it applies and deleted items leave no stale series.
type UndeliveredCollector struct {
	// ReadStats returns the current statistics, or the zero value if they are unavailable.
	ReadStats func() UndeliveredStats
}

// UndeliveredStats holds statistics about undelivered notifications.
type UndeliveredStats struct {
	// MissingProvider counts, by namespace, the items with a notification that is undelivered because its provider does
	// not exist.
	MissingProvider map[string]int
	// Items counts the overdue items that have an undelivered notification.
	Items map[UndeliveredLabels]int
	// Oldest is the age of the oldest waiting notification.
	Oldest map[WaitingLabels]time.Duration
	// Unresolved counts the incidents whose resolve failed or is blocked.
	Unresolved map[WaitingLabels]int
	// Degraded counts the items that have the Degraded condition.
	Degraded map[DegradedLabels]int
}

// DegradedLabels is the label set of the workitem_items_degraded metric.
type DegradedLabels struct {
	Namespace, Reason string
}

// UndeliveredLabels is the label set of the workitem_items_untold metric.
type UndeliveredLabels struct {
	Namespace, Priority, Reason string
}

// WaitingLabels is the label set of the workitem_notification_oldest_wait_seconds and workitem_incidents_unresolved
// metrics.
type WaitingLabels struct {
	Namespace, Provider, Reason string
}

var (
	degradedItemsDesc = prometheus.NewDesc("workitem_items_degraded",
		"Number of WorkItems that need attention, by the reason of their Degraded condition.",
		[]string{"namespace", "reason"}, nil)
	missingProviderDesc = prometheus.NewDesc("workitem_items_with_missing_provider",
		"Number of WorkItems with a notification that is undelivered because its NotificationProvider does not exist.",
		[]string{"namespace"}, nil)
	undeliveredItemsDesc = prometheus.NewDesc("workitem_items_untold",
		"Number of overdue, unacknowledged WorkItems with an undelivered notification, by priority and most severe reason.",
		[]string{"namespace", "priority", "reason"}, nil)
	oldestWaitDesc = prometheus.NewDesc("workitem_notification_oldest_wait_seconds",
		"Age of the oldest pending notification, by provider and reason.",
		[]string{"namespace", "provider", "reason"}, nil)
	unresolvedDesc = prometheus.NewDesc("workitem_incidents_unresolved",
		"Number of incidents that stay open because the notification that resolves them failed or is blocked, by provider and reason.",
		[]string{"namespace", "provider", "reason"}, nil)
)

// Describe implements prometheus.Collector.
func (u UndeliveredCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- missingProviderDesc
	ch <- undeliveredItemsDesc
	ch <- oldestWaitDesc
	ch <- unresolvedDesc
	ch <- degradedItemsDesc
}

// Collect implements prometheus.Collector.
func (u UndeliveredCollector) Collect(ch chan<- prometheus.Metric) {
	stats := u.ReadStats()
	for k, n := range stats.Degraded {
		ch <- prometheus.MustNewConstMetric(degradedItemsDesc, prometheus.GaugeValue, float64(n), k.Namespace, k.Reason)
	}
	for namespace, n := range stats.MissingProvider {
		ch <- prometheus.MustNewConstMetric(missingProviderDesc, prometheus.GaugeValue, float64(n), namespace)
	}
	for k, n := range stats.Items {
		ch <- prometheus.MustNewConstMetric(undeliveredItemsDesc, prometheus.GaugeValue, float64(n), k.Namespace, k.Priority, k.Reason)
	}
	for k, age := range stats.Oldest {
		ch <- prometheus.MustNewConstMetric(oldestWaitDesc, prometheus.GaugeValue, age.Seconds(), k.Namespace, k.Provider, k.Reason)
	}
	for k, n := range stats.Unresolved {
		ch <- prometheus.MustNewConstMetric(unresolvedDesc, prometheus.GaugeValue, float64(n), k.Namespace, k.Provider, k.Reason)
	}
}
