// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"net/http/httptest"
	"sync/atomic"
	"time"

	"github.com/prometheus/common/model"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/promtest"
)

// benchSeries measures the cost of a source that reads Prometheus at the shortest interval. Every date drifts with each query, so the
// planner evaluates every series again.
func benchSeries(ctx context.Context, l *lab, s sizes, r *report) error {
	f, err := l.newFixture(ctx)
	if err != nil {
		return err
	}
	reader, err := l.newAccount(ctx, plannerAccount)
	if err != nil {
		return err
	}
	var count atomic.Int64
	prometheus := httptest.NewServer(promtest.Handler(func() model.Vector { return probeResults(int(count.Load())) }))
	defer prometheus.Close()
	planner := launch.Options{
		Kubeconfig: reader.kubeconfig, Flags: []string{"--controllers=source", "--prometheus-url=" + prometheus.URL}, Controllers: 1,
	}
	source := &v1alpha1.WorkItemSource{Name: "probes", Spec: v1alpha1.WorkItemSourceSpec{
		Prometheus:        &v1alpha1.SourcePrometheus{Query: "expiry", IdentityLabels: []v1alpha1.SeriesLabel{"instance"}, Interval: "10s"},
		TitleExpression:   "'The certificate of ' + series.labels.instance + ' expires'",
		ItemNamespace:     f.namespace,
		LimitPerNamespace: 10000,
	}}
	if err := l.client.Create(ctx, source); err != nil {
		return fmt.Errorf("creating a source: %w", err)
	}
	m, err := f.launch(ctx, planner)
	if err != nil {
		return err
	}
	base, err := m.liveHeap(ctx)
	if err != nil {
		return err
	}
	for _, n := range s.series {
		if err := m.Stop(); err != nil {
			return err
		}
		added := n - int(count.Swap(int64(n)))
		m, err = f.launch(ctx, planner)
		if err != nil {
			return err
		}
		if err := f.awaitSourceItems(ctx, source, n); err != nil {
			return err
		}
		r.add(figure{"series", fmt.Sprintf("time to create %d items", added), time.Since(m.started).Seconds(), "s", ""})
		if _, err := awaitIdleSince(ctx, []*manager{m}, deliveryTimeout); err != nil {
			return err
		}
		if err := m.measureIdle(ctx, "series", n, base, r); err != nil {
			return err
		}
	}
	return nil
}

// probeResults returns n series with the usual labels of a probe, whose dates are a year away.
func probeResults(n int) model.Vector {
	expiry := model.SampleValue(time.Now().AddDate(1, 0, 0).Unix())
	results := make(model.Vector, n)
	for i := range results {
		results[i] = &model.Sample{Value: expiry, Metric: model.Metric{
			"__name__": "probe_ssl_earliest_cert_expiry", "instance": model.LabelValue(fmt.Sprintf("https://shop-%05d.example.com", i)),
			"job": "probe/monitoring/websites", "namespace": "monitoring", "prometheus": "monitoring/k8s",
		}}
	}
	return results
}
