// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import "github.com/prometheus/client_golang/prometheus"

// OutboxLabels is the label set of the workitem_outboxes metric.
type OutboxLabels struct {
	Namespace, Provider, Phase string
}

// OutboxCollector collects the number of outboxes. It counts at scrape time, so the value cannot drift and costs nothing
// between scrapes.
type OutboxCollector struct {
	// Count returns the number of outboxes per label set, or nil if they cannot be counted.
	Count func() map[OutboxLabels]int
}

var outboxesDesc = prometheus.NewDesc("workitem_outboxes", "Number of NotificationOutboxes, by provider and phase.",
	[]string{"namespace", "provider", "phase"}, nil)

// Describe implements prometheus.Collector.
func (o OutboxCollector) Describe(ch chan<- *prometheus.Desc) { ch <- outboxesDesc }

// Collect implements prometheus.Collector.
func (o OutboxCollector) Collect(ch chan<- prometheus.Metric) {
	for d, n := range o.Count() {
		ch <- prometheus.MustNewConstMetric(outboxesDesc, prometheus.GaugeValue, float64(n), d.Namespace, d.Provider, d.Phase)
	}
}
