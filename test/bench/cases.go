// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// sizes sets the workload of each case.
type sizes struct {
	burst, pairs     int
	idle, used       []int
	steady           time.Duration
	late, perReplica int
	neighbours       int
	limited          int
	sources          int
	series           []int
	heirs            int
	grouping         int
	storms           []int
	commands         []int
}

var (
	// core takes about 15 minutes on two cores.
	core = sizes{
		burst: 1000, pairs: 2, idle: []int{10000}, steady: 15 * time.Second, late: 1000, perReplica: 100, neighbours: 200,
		limited: 300, sources: 10000, heirs: 10000, grouping: 1000, used: []int{1000}, commands: []int{1000},
		series: []int{500, 5000},
	}
	// full is the workload for -full.
	full = sizes{
		burst: 4000, pairs: 5, idle: []int{10000, 50000, 100000}, steady: time.Minute, late: 2000, perReplica: 300, neighbours: 600,
		limited: 300, sources: 10000, heirs: 10000, grouping: 1000, storms: []int{2000, 10000}, used: []int{1000, 10000},
		commands: []int{1000, 10000}, series: []int{500, 5000},
	}
	// gate is a small workload that is enough to detect regressions. The ratio of a single pair can be half of the median.
	gate = sizes{burst: 300, pairs: 3, idle: []int{200}, limited: 150, sources: 200}
)

// benchCase is a benchmark that runs on its own API server.
type benchCase struct {
	name string
	run  func(ctx context.Context, l *lab, s sizes, r *report) error
}

var cases = []benchCase{
	{"burst", benchBurst},
	{"steady", benchSteady},
	{"idle", benchIdle},
	{caseUsed, benchUsed},
	{"sources", benchSources},
	{"series", benchSeries},
	{caseClass, benchClass},
	{"late", benchLate},
	{"mixed", benchMixed},
	{"refusing", benchRefusing},
	{"limited", benchLimited},
	{"replicas", benchReplicas},
	{"neighbour", benchNeighbour},
	{"grouping", benchGrouping},
}

// fleetOptions configures the managers and the provider of a new namespace.
type fleetOptions struct {
	n      int
	binary string
	path   string
	change []wrappers.ProviderChange
}

// startFleet creates a namespace with a provider and starts managers for it.
func (l *lab) startFleet(ctx context.Context, want fleetOptions) (*fixture, []*manager, *v1alpha1.NotificationProvider, error) {
	f, err := l.newFixture(ctx)
	if err != nil {
		return nil, nil, nil, err
	}
	if want.binary != "" {
		f.binary = want.binary
	}
	provider, err := f.createProvider(ctx, strings.Trim(want.path, "/"), l.receiver.base+want.path, want.change...)
	if err != nil {
		return nil, nil, nil, err
	}
	var managers []*manager
	for range want.n {
		var flags []string
		if want.n > 1 {
			flags = []string{"--leader-elect"}
		}
		m, err := f.start(ctx, flags...)
		if err != nil {
			return nil, nil, nil, err
		}
		managers = append(managers, m)
	}
	return f, managers, provider, nil
}

// benchSteady creates immediately due items at half the burst rate and measures the latency until the request arrives.
func benchSteady(ctx context.Context, l *lab, s sizes, r *report) error {
	rate := r.burstFigure("delivered") / 2
	if !(rate > 0) {
		rate = 50
	}
	f, managers, provider, err := l.startFleet(ctx, fleetOptions{n: 1, path: pathPrompt})
	if err != nil {
		return err
	}
	if err := f.warmUp(ctx, managers, provider); err != nil {
		return err
	}
	before, err := f.readMeter(ctx, managers)
	if err != nil {
		return err
	}
	items, createdAt, err := f.streamItems(ctx, provider.Name, rate, s.steady)
	if err != nil {
		return err
	}
	result, err := f.measureDelivery(ctx, before, items, time.Now())
	if err != nil {
		return err
	}
	var waits []float64
	for key, at := range l.receiver.arrivals(keysOf(items)) {
		waits = append(waits, float64(at.Sub(createdAt[key]).Microseconds())/1000)
	}
	const name = "steady"
	r.add(
		figure{name, "rate", rate, "items/s", ""},
		figure{name, "latency from due time to request, p50", quantile(waits, 0.5), "ms", ""},
		figure{name, "latency from due time to request, p99", quantile(waits, 0.99), "ms", ""},
	)
	r.add(errorFigures(name, result.duplicates, result.losses)...)
	return nil
}

// warmUp delivers a first batch so that all connections are established.
func (f *fixture) warmUp(ctx context.Context, managers []*manager, provider *v1alpha1.NotificationProvider) error {
	before, err := f.readMeter(ctx, managers)
	if err != nil {
		return err
	}
	items, err := f.createItems(ctx, batch{name: "warm", n: createConcurrency, due: time.Now(), provider: provider.Name})
	if err != nil {
		return err
	}
	_, err = f.measureDelivery(ctx, before, items, time.Now())
	return err
}

// streamItems creates immediately due items at a constant rate for d and returns them with their creation times.
func (f *fixture) streamItems(ctx context.Context, provider string, rate float64, d time.Duration) ([]*v1alpha1.WorkItem, map[string]time.Time, error) {
	type creation struct {
		item *v1alpha1.WorkItem
		at   time.Time
		err  error
	}
	n := int(rate * d.Seconds())
	results := make(chan creation, n)
	start := time.Now()
	for i := range n {
		at := start.Add(time.Duration(float64(i) / rate * float64(time.Second)))
		select {
		case <-time.After(time.Until(at)):
		case <-ctx.Done():
			return nil, nil, context.Cause(ctx)
		}
		go func() {
			item := newItem(f.namespace, fmt.Sprintf("steady-%06d", i), at, provider)
			err := f.client.Create(ctx, item)
			results <- creation{item, time.Now(), err}
		}()
	}
	var items []*v1alpha1.WorkItem
	createdAt := map[string]time.Time{}
	for range n {
		got := <-results
		if got.err != nil {
			return nil, nil, fmt.Errorf("creating an item: %w", got.err)
		}
		items = append(items, got.item)
		createdAt[keyOf(got.item)] = got.at
	}
	return items, createdAt, nil
}
