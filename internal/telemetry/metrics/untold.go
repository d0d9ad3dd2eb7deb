// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Untold is a collector for who was not notified. It looks at each scrape, so that a series exists only while
// there is something to say, and nothing is left behind by items that are deleted.
type Untold struct {
	// Look returns what is known now; the zero value if nothing is.
	Look func() Silence
}

// Silence says who was not notified.
type Silence struct {
	// MissingProvider is the number of items of which somebody was not notified because a provider does not
	// exist, by namespace.
	MissingProvider map[string]int
	// Items is the number of overdue items of which somebody was not notified.
	Items map[Unheard]int
	// Oldest is how long the oldest notification waits.
	Oldest map[Waiting]time.Duration
}

// Unheard identifies the overdue items of one priority of which somebody was not notified for one reason.
type Unheard struct {
	// Namespace, Priority and Reason are the values of the labels.
	Namespace, Priority, Reason string
}

// Waiting identifies the notifications that wait for one provider for one reason.
type Waiting struct {
	// Namespace, Provider and Reason are the values of the labels.
	Namespace, Provider, Reason string
}

var (
	missingProviderDesc = prometheus.NewDesc("workitem_items_with_missing_provider",
		"WorkItems of which somebody was not notified, because a NotificationProvider that they name does not exist.",
		[]string{"namespace"}, nil)
	undeliveredItemsDesc = prometheus.NewDesc("workitem_items_untold",
		"Overdue WorkItems of which somebody was not notified yet, by priority and by the reason that needs a person most.",
		[]string{"namespace", "priority", "reason"}, nil)
	oldestWaitDesc = prometheus.NewDesc("workitem_notification_oldest_wait_seconds",
		"How long the oldest notification waits that no provider has accepted yet, by provider and reason.",
		[]string{"namespace", "provider", "reason"}, nil)
)

// Describe makes Untold a prometheus.Collector.
func (u Untold) Describe(ch chan<- *prometheus.Desc) {
	ch <- missingProviderDesc
	ch <- undeliveredItemsDesc
	ch <- oldestWaitDesc
}

// Collect makes Untold a prometheus.Collector.
func (u Untold) Collect(ch chan<- prometheus.Metric) {
	stats := u.Look()
	for namespace, n := range stats.MissingProvider {
		ch <- prometheus.MustNewConstMetric(missingProviderDesc, prometheus.GaugeValue, float64(n), namespace)
	}
	for k, n := range stats.Items {
		ch <- prometheus.MustNewConstMetric(undeliveredItemsDesc, prometheus.GaugeValue, float64(n), k.Namespace, k.Priority, k.Reason)
	}
	for k, age := range stats.Oldest {
		ch <- prometheus.MustNewConstMetric(oldestWaitDesc, prometheus.GaugeValue, age.Seconds(), k.Namespace, k.Provider, k.Reason)
	}
}
