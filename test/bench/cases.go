// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// sizes sets the workload of each case.
type sizes struct {
	burst, pairs     int
	idle             []int
	steady           time.Duration
	late, perReplica int
	neighbours       int
	limited          int
	sources          int
}

var (
	// core takes about ten minutes on two cores.
	core = sizes{burst: 1000, pairs: 2, idle: []int{10000}, steady: 15 * time.Second, late: 1000, perReplica: 100, neighbours: 200, limited: 300, sources: 10000}
	// full is the workload for -full.
	full = sizes{burst: 4000, pairs: 5, idle: []int{10000, 50000, 100000}, steady: time.Minute, late: 2000, perReplica: 300, neighbours: 600, limited: 300, sources: 10000}
	// gate is a small workload that is enough to detect regressions.
	gate = sizes{burst: 300, pairs: 1, idle: []int{200}, limited: 150, sources: 200}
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
	{"sources", benchSources},
	{"late", benchLate},
	{"mixed", benchMixed},
	{"refusing", benchRefusing},
	{"limited", benchLimited},
	{"replicas", benchReplicas},
	{"neighbour", benchNeighbour},
}

// benchBurst compares a burst of due items with the floor, in paired runs, and with any other manager binaries.
func benchBurst(ctx context.Context, l *lab, s sizes, r *report) error {
	const name = "burst"
	var floors, used []float64
	results := map[string][]*measurement{}
	order := append([]string{floorBinary, l.binary}, l.others...)
	for range s.pairs {
		floor, runs, err := l.compare(ctx, order, s.burst)
		if err != nil {
			return err
		}
		floors, used = append(floors, floor.rate), append(used, floor.cpu)
		for binary, result := range runs {
			result.ratio = result.rate() / floor.rate
			results[binary] = append(results[binary], result)
			l.logf("%s: ratio %.2f", filepath.Base(binary), result.ratio)
		}
		// Later runs see more objects in the API server. Alternating the order cancels that out.
		slices.Reverse(order)
	}
	r.add(
		figure{name, "floor: four API writes per item, without the operator", median(floors), "items/s", ""},
		figure{name, "floor: API server CPU", median(used), "s per 1,000", ""},
	)
	r.add(summarizeRuns(name, results[l.binary])...)
	for _, binary := range l.others {
		r.add(summarizeRuns(name+", "+filepath.Base(binary), results[binary])...)
	}
	return nil
}

// floorBinary represents the floor in a list of binaries.
const floorBinary = ""

// compare measures the floor and each manager once, in order.
func (l *lab) compare(ctx context.Context, order []string, n int) (floor floorRun, runs map[string]*measurement, err error) {
	runs = map[string]*measurement{}
	for _, binary := range order {
		if binary == floorBinary {
			if floor, err = l.measureFloor(ctx, n); err != nil {
				return floor, nil, err
			}
			l.logf("floor: %.0f items/s", floor.rate)
			continue
		}
		result, err := l.measureBurst(ctx, binary, n)
		if err != nil {
			return floor, nil, err
		}
		runs[binary] = result
		l.logf("%s: %.0f items/s, all reported after %s", filepath.Base(binary), result.rate(), result.settled.Round(100*time.Millisecond))
	}
	return floor, runs, nil
}

// measureBurst measures one burst with a new manager.
func (l *lab) measureBurst(ctx context.Context, binary string, n int) (result *measurement, err error) {
	f, managers, provider, err := l.startFleet(ctx, fleetOptions{n: 1, binary: binary, path: pathPrompt})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, managers[0].Stop()) }()
	result, err = f.burst(ctx, managers, provider, n)
	if err != nil {
		return nil, err
	}
	result.sizes, err = f.objectSizes(ctx)
	return result, err
}

// objectSizes returns the bytes that the API server stores for one delivery, by resource.
func (f *fixture) objectSizes(ctx context.Context) (map[string]int, error) {
	out := map[string]int{}
	for kind, group := range map[string]string{
		"workitems": "workitem.dev/v1alpha1", "notificationoutboxes": "workitem.dev/v1alpha1", "leases": "coordination.k8s.io/v1",
	} {
		path := fmt.Sprintf("/apis/%s/namespaces/%s/%s", group, f.namespace, kind)
		list, err := f.discovery.RESTClient().Get().AbsPath(path).Param("limit", "1").DoRaw(ctx)
		if err != nil {
			return nil, fmt.Errorf("reading a sample of the %s: %w", kind, err)
		}
		out[kind] = len(list)
	}
	return out, nil
}

// summarizeRuns returns the figures for several runs of one manager.
func summarizeRuns(name string, runs []*measurement) []figure {
	var rates, settled, ratios []float64
	duplicates, losses := 0, 0
	for _, r := range runs {
		rates, ratios = append(rates, r.rate()), append(ratios, r.ratio)
		settled = append(settled, float64(r.items)/r.settled.Seconds())
		duplicates, losses = duplicates+r.duplicates, losses+r.losses
	}
	out := []figure{
		{name, "delivered", median(rates), "items/s", ""},
		{name, "ratio to the floor", median(ratios), "", ">= 0.85"},
		{name, "delivered and reported", median(settled), "items/s", ""},
	}
	last := runs[len(runs)-1]
	out = append(out, last.costs(name)...)
	for _, kind := range slices.Sorted(maps.Keys(last.sizes)) {
		out = append(out, figure{name, "object size, " + kind, float64(last.sizes[kind]), "bytes", ""})
	}
	return append(out, errorFigures(name, duplicates, losses)...)
}

func errorFigures(name string, duplicates, losses int) []figure {
	return []figure{{name, "duplicates", float64(duplicates), "", "<= 0"}, {name, "losses", float64(losses), "", "<= 0"}}
}

// costs returns the per-delivery costs. The item's second status write is the one that reports the outcome.
func (r *measurement) costs(name string) []figure {
	n := float64(r.items)
	// The API server renews a Lease of its own.
	all := r.writes(func(what string) bool { return what != "PUT leases" })
	statuses := r.writes(func(what string) bool { return what == "PUT workitems/status" })
	out := []figure{
		{name, "writes until Sent", (all - statuses + n) / n, "per delivery", "<= 4"},
		{name, "writes to report", (statuses - n) / n, "per delivery", "<= 1"},
		{name, "uncached reads", r.reads() / n, "per delivery", "<= 1"},
		{name, "manager CPU", 1000 * r.cpu / n, "s per 1,000", ""},
		{name, "API server CPU", 1000 * r.serverCPU / n, "s per 1,000", ""},
		{name, "allocated by the manager", r.allocated / n / 1024, "KiB per delivery", ""},
	}
	for _, what := range slices.Sorted(maps.Keys(r.requests)) {
		out = append(out, figure{name, what, r.requests[what] / n, "per delivery", ""})
	}
	return out
}

func (r *measurement) reads() float64 {
	total := 0.0
	for name, n := range r.requests {
		if strings.HasPrefix(name, "GET ") || strings.HasPrefix(name, "LIST ") {
			total += n
		}
	}
	return total
}

// floorRun is the result of one floor run: items per second, and API server CPU seconds per 1,000 items.
type floorRun struct{ rate, cpu float64 }

// measureFloor measures the floor once.
func (l *lab) measureFloor(ctx context.Context, n int) (r floorRun, err error) {
	f, err := l.newFixture(ctx)
	if err != nil {
		return r, err
	}
	provider, err := f.createProvider(ctx, "prompt", l.receiver.base+pathPrompt)
	if err != nil {
		return r, err
	}
	start := time.Now()
	items, err := f.createItems(ctx, batch{name: "floor", n: n, due: start.Add(time.Hour), provider: provider.Name})
	if err != nil {
		return r, err
	}
	if err := f.initStatus(ctx, items); err != nil {
		return r, err
	}
	if l.setupPerItem == 0 {
		l.setupPerItem = 2 * time.Since(start) / time.Duration(n) // A manager takes its share of the machine.
	}
	for _, item := range items {
		item.Spec.DueTime.Time = time.Now() // Only an input to the rules; the spec is not written.
	}
	before, err := f.scrapeServer(ctx)
	if err != nil {
		return r, err
	}
	if r.rate, err = f.measureWrites(ctx, items, provider); err != nil {
		return r, err
	}
	after, err := f.scrapeServer(ctx)
	const used = "process_cpu_seconds_total"
	r.cpu = 1000 * (after.sum(used) - before.sum(used)) / float64(n)
	return r, err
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
			flags = []string{"--leader-elect", "--leader-election-namespace=" + f.namespace}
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
		figure{name, "latency from due time to request, p99", quantile(waits, 0.99), "ms", "<= 250"},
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
