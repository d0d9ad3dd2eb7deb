// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
)

// scrape holds the metrics of a process at one point in time.
type scrape map[string]*dto.MetricFamily

func parseMetrics(text []byte) (scrape, error) {
	parser := expfmt.NewTextParser(model.LegacyValidation)
	out, err := parser.TextToMetricFamilies(bytes.NewReader(text))
	if err != nil {
		return nil, fmt.Errorf("reading metrics: %w", err)
	}
	return out, nil
}

// scrapeServer reads the metrics of the API server.
func (l *lab) scrapeServer(ctx context.Context) (scrape, error) {
	text, err := l.discovery.RESTClient().Get().AbsPath("/metrics").DoRaw(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading the metrics of the API server: %w", err)
	}
	return parseMetrics(text)
}

// get fetches a URL that a local process serves.
func get(ctx context.Context, url string) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return nil, err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("GET %s: %s", url, resp.Status)
	}
	return io.ReadAll(resp.Body)
}

// sum adds up the series of a metric that match the labels, each given as name=value.
func (s scrape) sum(name string, labels ...string) float64 {
	total := 0.0
	for _, m := range s[name].GetMetric() {
		if slices.ContainsFunc(labels, func(l string) bool {
			key, value, _ := strings.Cut(l, "=")
			return label(m, key) != value
		}) {
			continue
		}
		total += m.GetCounter().GetValue() + m.GetGauge().GetValue() + m.GetUntyped().GetValue()
	}
	return total
}

func label(m *dto.Metric, name string) string {
	for _, pair := range m.GetLabel() {
		if pair.GetName() == name {
			return pair.GetValue()
		}
	}
	return ""
}

// countRequests counts the API server requests for countedResources between two scrapes, by verb and resource. Watches are
// excluded because they are only counted when they end.
func countRequests(before, after scrape) map[string]float64 {
	out := map[string]float64{}
	for sign, s := range map[float64]scrape{-1: before, 1: after} {
		for _, m := range s["apiserver_request_total"].GetMetric() {
			resource, sub := label(m, "resource"), label(m, "subresource")
			if verb := label(m, "verb"); verb != "WATCH" && slices.Contains(countedResources, resource) {
				name := verb + " " + resource
				if sub != "" {
					name += "/" + sub
				}
				if label(m, "code") == "409" {
					name += " (409)"
				}
				out[name] += sign * m.GetCounter().GetValue()
			}
		}
	}
	for name, n := range out {
		if n == 0 {
			delete(out, name)
		}
	}
	return out
}

var countedResources = []string{"workitems", "notificationoutboxes", "notificationproviders", "leases", "events", "secrets"}
