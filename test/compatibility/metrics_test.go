// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package compatibility

import (
	"regexp"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// collectorList records the registered collectors. A scrape would omit the metrics that have no series yet.
type collectorList struct {
	prometheus.Registerer
	collectors []prometheus.Collector
}

func (l *collectorList) Register(c prometheus.Collector) error {
	l.collectors = append(l.collectors, c)
	return nil
}

func listCollectors(t *testing.T) []prometheus.Collector {
	t.Helper()
	list := &collectorList{}
	if err := metrics.Register(list); err != nil {
		t.Fatal(err)
	}
	if err := metrics.RegisterBoard(list, nil); err != nil {
		t.Fatal(err)
	}
	return append(list.collectors, metrics.OutboxCollector{}, metrics.PlannerCollector{}, metrics.ProviderCollector(nil),
		metrics.SourceCollector(nil), metrics.UndeliveredCollector{})
}

// descriptor parses prometheus.Desc.String; the type has no accessors.
var descriptor = regexp.MustCompile(`fqName: "(\w+)".*variableLabels: \{(.*)\}\}$`)

func describeMetrics(t *testing.T, collectors ...prometheus.Collector) surface {
	t.Helper()
	s := surface{}
	for _, collector := range collectors {
		descs := make(chan *prometheus.Desc)
		go func() {
			defer close(descs)
			collector.Describe(descs)
		}()
		for desc := range descs {
			match := descriptor.FindStringSubmatch(desc.String())
			if match == nil {
				t.Fatal("cannot parse", desc)
			}
			s.addf(match[1], "type %s", classifyCollector(collector))
			for label := range strings.FieldsFuncSeq(match[2], func(r rune) bool { return r == ',' }) {
				s.addf(match[1], "label %s", label)
			}
		}
	}
	return s
}

func classifyCollector(c prometheus.Collector) string {
	switch c.(type) {
	case prometheus.Gauge, *prometheus.GaugeVec:
		return "gauge"
	case prometheus.Counter, *prometheus.CounterVec:
		return "counter"
	case prometheus.Histogram, *prometheus.HistogramVec:
		return "histogram"
	}
	return "computed at scrape"
}

func TestMetricChangesAreDetected(t *testing.T) {
	describe := func(t *testing.T, text string) surface {
		t.Helper()
		words := strings.Fields(text)
		opts := prometheus.Opts{Name: words[1], Help: words[2]}
		if words[0] == "gauge" {
			return describeMetrics(t, prometheus.NewGaugeVec(prometheus.GaugeOpts(opts), words[3:]))
		}
		return describeMetrics(t, prometheus.NewCounterVec(prometheus.CounterOpts(opts), words[3:]))
	}
	checkEdits(t, describe, "counter sent_total Old namespace provider", []edit{
		{"help", "Old", "New", ""},
		{"new label", "provider", "reason provider", ""},
		{"renamed metric", "sent_total", "delivered_total", "sent_total"},
		{"removed label", " provider", "", "label provider"},
		{"type", "counter", "gauge", "type counter"},
	})
}
