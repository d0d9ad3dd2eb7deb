// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import "github.com/prometheus/client_golang/prometheus"

// Depth identifies the outboxes of one provider in one phase.
type Depth struct {
	// Namespace, Provider and Phase are the values of the labels.
	Namespace, Provider, Phase string
}

// Outboxes is a collector for the number of outboxes. It counts them at each scrape, so the
// number is always right and costs nothing in between.
type Outboxes struct {
	// Count returns the number of outboxes; nil if it cannot count them.
	Count func() map[Depth]int
}

var outboxesDesc = prometheus.NewDesc("workitem_outboxes", "NotificationOutboxes that exist now, by provider and phase.",
	[]string{"namespace", "provider", "phase"}, nil)

// Describe makes Outboxes a prometheus.Collector.
func (o Outboxes) Describe(ch chan<- *prometheus.Desc) { ch <- outboxesDesc }

// Collect makes Outboxes a prometheus.Collector.
func (o Outboxes) Collect(ch chan<- prometheus.Metric) {
	for d, n := range o.Count() {
		ch <- prometheus.MustNewConstMetric(outboxesDesc, prometheus.GaugeValue, float64(n), d.Namespace, d.Provider, d.Phase)
	}
}
