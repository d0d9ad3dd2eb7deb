// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import "github.com/prometheus/client_golang/prometheus"

// NotReadyLabels is the label set of the workitem_planner_not_ready metric.
type NotReadyLabels struct {
	// Kind, Namespace and Reason are the label values. Namespace is empty for a cluster-scoped kind.
	Kind, Namespace, Reason string
}

// PlannerCollector collects the number of schedules and sources that are not ready, at scrape time.
type PlannerCollector struct {
	// Count returns the number of objects per label set, or nil if they cannot be counted.
	Count func() map[NotReadyLabels]int
}

var plannerNotReadyDesc = prometheus.NewDesc("workitem_planner_not_ready",
	"Number of WorkItemSchedules and WorkItemSources that are not Ready, by reason. Excludes sources whose kind was never installed.",
	[]string{"kind", "namespace", "reason"}, nil)

// Describe implements prometheus.Collector.
func (p PlannerCollector) Describe(ch chan<- *prometheus.Desc) { ch <- plannerNotReadyDesc }

// Collect implements prometheus.Collector.
func (p PlannerCollector) Collect(ch chan<- prometheus.Metric) {
	for key, n := range p.Count() {
		ch <- prometheus.MustNewConstMetric(plannerNotReadyDesc, prometheus.GaugeValue, float64(n), key.Kind, key.Namespace, key.Reason)
	}
}
