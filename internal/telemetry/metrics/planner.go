// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import "github.com/prometheus/client_golang/prometheus"

// Idle identifies the objects of one kind in one namespace that make no items for one reason.
type Idle struct {
	// Kind, Namespace and Reason are the values of the labels. Namespace is empty for a kind that is in none.
	Kind, Namespace, Reason string
}

// Planner is a collector for the number of schedules and sources that do not work. It counts them at each
// scrape.
type Planner struct {
	// Count returns these numbers; nil if it cannot count.
	Count func() map[Idle]int
}

var plannerNotReadyDesc = prometheus.NewDesc("workitem_planner_not_ready",
	"WorkItemSchedules and WorkItemSources whose condition Ready is False, by its reason. Sources that wait for a kind that never was there do not count.",
	[]string{"kind", "namespace", "reason"}, nil)

// Describe makes Planner a prometheus.Collector.
func (p Planner) Describe(ch chan<- *prometheus.Desc) { ch <- plannerNotReadyDesc }

// Collect makes Planner a prometheus.Collector.
func (p Planner) Collect(ch chan<- prometheus.Metric) {
	for key, n := range p.Count() {
		ch <- prometheus.MustNewConstMetric(plannerNotReadyDesc, prometheus.GaugeValue, float64(n), key.Kind, key.Namespace, key.Reason)
	}
}
