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

// ProviderLabels is the label set of the workitem_provider_not_ready metric.
type ProviderLabels struct {
	Namespace, Provider, Reason string
}

// ProviderCollector is a collector that lists the providers that are not ready at every scrape.
type ProviderCollector func() []ProviderLabels

var providerNotReadyDesc = prometheus.NewDesc("workitem_provider_not_ready",
	"1 while the NotificationProvider is not Ready, by reason.", []string{"namespace", "provider", "reason"}, nil)

// Describe implements prometheus.Collector.
func (ProviderCollector) Describe(ch chan<- *prometheus.Desc) { ch <- providerNotReadyDesc }

// Collect implements prometheus.Collector.
func (p ProviderCollector) Collect(ch chan<- prometheus.Metric) {
	for _, key := range p() {
		ch <- prometheus.MustNewConstMetric(providerNotReadyDesc, prometheus.GaugeValue, 1, key.Namespace, key.Provider, key.Reason)
	}
}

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
	"Number of WorkItemSchedules and WorkItemSources that are not Ready or lack a provider, by reason. "+
		"Excludes sources whose kind was never installed.",
	[]string{"kind", "namespace", "reason"}, nil)

// Describe implements prometheus.Collector.
func (p PlannerCollector) Describe(ch chan<- *prometheus.Desc) { ch <- plannerNotReadyDesc }

// Collect implements prometheus.Collector.
func (p PlannerCollector) Collect(ch chan<- prometheus.Metric) {
	for key, n := range p.Count() {
		ch <- prometheus.MustNewConstMetric(plannerNotReadyDesc, prometheus.GaugeValue, float64(n), key.Kind, key.Namespace, key.Reason)
	}
}

// SourceProblems counts what needs attention in one WorkItemSource.
type SourceProblems struct {
	// FailedObjects, OutdatedItems and MissingSeries come from its status. OrphanedItems are open items that outlived it.
	FailedObjects, OutdatedItems, MissingSeries, OrphanedItems int32
	// HasReplacedCertificates is its condition CertificatesReplaced.
	HasReplacedCertificates bool
	// DegradedReason is the reason of its condition Degraded, or empty.
	DegradedReason string
}

// SourceCollector is a collector that counts the problems of each source, by name, at every scrape.
type SourceCollector func() map[string]SourceProblems

var (
	failedObjectsDesc = prometheus.NewDesc("workitem_source_failed_objects",
		"Number of objects whose WorkItem the source could not create or update.", []string{"source"}, nil)
	outdatedItemsDesc = prometheus.NewDesc("workitem_source_outdated_items",
		"Number of open WorkItems that have values from an earlier template of the source.", []string{"source"}, nil)
	missingSeriesDesc = prometheus.NewDesc("workitem_source_missing_series",
		"Number of series that have an open WorkItem, but that the source's query no longer returns.", []string{"source"}, nil)
	certificatesReplacedDesc = prometheus.NewDesc("workitem_source_certificates_replaced",
		"1 while a CA certificate of the source has no WorkItem because a later one replaces it.", []string{"source"}, nil)
	sourceDegradedDesc = prometheus.NewDesc("workitem_source_degraded",
		"1 while some dates of the source may have no WorkItem, by reason.", []string{"source", "reason"}, nil)
	orphanedItemsDesc = prometheus.NewDesc("workitem_source_orphaned_items",
		"Number of open WorkItems that are no longer updated because the source does not exist.", []string{"source"}, nil)
)

// Describe implements prometheus.Collector.
func (SourceCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- failedObjectsDesc
	ch <- outdatedItemsDesc
	ch <- missingSeriesDesc
	ch <- orphanedItemsDesc
	ch <- certificatesReplacedDesc
	ch <- sourceDegradedDesc
}

// Collect implements prometheus.Collector.
func (s SourceCollector) Collect(ch chan<- prometheus.Metric) {
	for source, n := range s() {
		ch <- prometheus.MustNewConstMetric(failedObjectsDesc, prometheus.GaugeValue, float64(n.FailedObjects), source)
		ch <- prometheus.MustNewConstMetric(outdatedItemsDesc, prometheus.GaugeValue, float64(n.OutdatedItems), source)
		ch <- prometheus.MustNewConstMetric(missingSeriesDesc, prometheus.GaugeValue, float64(n.MissingSeries), source)
		ch <- prometheus.MustNewConstMetric(orphanedItemsDesc, prometheus.GaugeValue, float64(n.OrphanedItems), source)
		if n.DegradedReason != "" {
			ch <- prometheus.MustNewConstMetric(sourceDegradedDesc, prometheus.GaugeValue, 1, source, n.DegradedReason)
		}
		if n.HasReplacedCertificates {
			ch <- prometheus.MustNewConstMetric(certificatesReplacedDesc, prometheus.GaugeValue, 1, source)
		}
	}
}
