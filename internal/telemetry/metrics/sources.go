// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import "github.com/prometheus/client_golang/prometheus"

// SourceProblems counts what needs attention in one WorkItemSource.
type SourceProblems struct {
	// FailedObjects and OutdatedItems come from its status. OrphanedItems are open items that outlived it.
	FailedObjects, OutdatedItems, OrphanedItems int32
}

// SourceCollector is a collector that counts the problems of each source, by name, at every scrape.
type SourceCollector func() map[string]SourceProblems

var (
	failedObjectsDesc = prometheus.NewDesc("workitem_source_failed_objects",
		"Number of objects whose WorkItem the source could not create or update.", []string{"source"}, nil)
	outdatedItemsDesc = prometheus.NewDesc("workitem_source_outdated_items",
		"Number of open WorkItems that have values from an earlier template of the source.", []string{"source"}, nil)
	orphanedItemsDesc = prometheus.NewDesc("workitem_source_orphaned_items",
		"Number of open WorkItems that are no longer updated because the source does not exist.", []string{"source"}, nil)
)

// Describe implements prometheus.Collector.
func (SourceCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- failedObjectsDesc
	ch <- outdatedItemsDesc
	ch <- orphanedItemsDesc
}

// Collect implements prometheus.Collector.
func (s SourceCollector) Collect(ch chan<- prometheus.Metric) {
	for source, n := range s() {
		ch <- prometheus.MustNewConstMetric(failedObjectsDesc, prometheus.GaugeValue, float64(n.FailedObjects), source)
		ch <- prometheus.MustNewConstMetric(outdatedItemsDesc, prometheus.GaugeValue, float64(n.OutdatedItems), source)
		ch <- prometheus.MustNewConstMetric(orphanedItemsDesc, prometheus.GaugeValue, float64(n.OrphanedItems), source)
	}
}
