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
)

// warmUpItems is the size of the untimed first run.
const warmUpItems = 200

// benchBurst compares a burst of due items with the floor, in paired runs, and with any other manager binaries.
func benchBurst(ctx context.Context, l *lab, s sizes, r *report) error {
	const name = "burst"
	// The API server sets up its handlers and caches on first use, which would slow down only the first floor.
	if _, err := l.measureFloor(ctx, min(s.burst, warmUpItems)); err != nil {
		return err
	}
	var floors [][]figure
	results := map[string][]*measurement{}
	order := append([]string{floorBinary, l.binary}, l.others...)
	for range s.pairs {
		floor, runs, err := l.compare(ctx, order, s.burst)
		if err != nil {
			return err
		}
		floors = append(floors, []figure{
			{name, "floor: four API writes per item, without the operator", floor.rate, "items/s", ""},
			{name, "floor: API server CPU", floor.cpu, "s per 1,000", ""},
		})
		for binary, result := range runs {
			result.ratio = result.rate() / floor.rate
			results[binary] = append(results[binary], result)
			l.logf("%s: ratio %.2f", filepath.Base(binary), result.ratio)
		}
		// The speed of the machine drifts. Alternating the order cancels that out.
		slices.Reverse(order)
	}
	r.addMedians(floors)
	r.addRuns(name, results[l.binary])
	for _, binary := range l.others {
		otherName := name + ", " + filepath.Base(binary)
		r.addRuns(otherName, results[binary])
		ratioName := "ratio of this version to " + filepath.Base(binary)
		var ratios [][]figure
		for pair, other := range results[binary] {
			this := results[l.binary][pair]
			ratios = append(ratios, []figure{
				{otherName, ratioName, this.rate() / other.rate(), "", ""},
				{otherName, ratioName + ", manager CPU", this.cpu / other.cpu, "", ""},
				{otherName, ratioName + ", API server CPU", this.serverCPU / other.serverCPU, "", ""},
			})
		}
		r.addMedians(ratios)
	}
	return nil
}

// floorBinary represents the floor in a list of binaries.
const floorBinary = ""

// compare measures the floor and each manager once, in order.
func (l *lab) compare(ctx context.Context, order []string, n int) (floor floorRun, runs map[string]*measurement, err error) {
	runs = map[string]*measurement{}
	for _, binary := range order {
		if err := l.installFor(ctx, binary); err != nil {
			return floor, nil, err
		}
		if binary == floorBinary {
			floor, err = l.measureFloor(ctx, n)
			if err != nil {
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
	defer func() { err = errors.Join(err, managers[0].Stop(), f.deleteDeliveries(ctx)) }()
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

// addRuns adds the figures for several runs of one manager. Duplicates and losses are totals, because a median would hide them.
func (r *report) addRuns(name string, runs []*measurement) {
	var figures [][]figure
	duplicates, losses := 0, 0
	for _, run := range runs {
		figures = append(figures, run.burstFigures(name))
		duplicates, losses = duplicates+run.duplicates, losses+run.losses
	}
	r.addMedians(figures)
	r.add(errorFigures(name, duplicates, losses)...)
}

func errorFigures(name string, duplicates, losses int) []figure {
	return []figure{{name, "duplicates", float64(duplicates), "", "<= 0"}, {name, "losses", float64(losses), "", "<= 0"}}
}

// burstFigures returns the rates and per-delivery costs of one run. The item's second status write is the one that reports the outcome.
func (r *measurement) burstFigures(name string) []figure {
	n := float64(r.items)
	// The API server renews a Lease of its own.
	all := r.writes(func(what string) bool { return what != "PUT leases" })
	statuses := r.writes(func(what string) bool { return what == "PUT workitems/status" })
	out := []figure{
		{name, "delivered", r.rate(), "items/s", ""},
		{name, "ratio to the floor", r.ratio, "", ">= 0.9"},
		{name, "delivered and reported", n / r.settled.Seconds(), "items/s", ""},
		{name, "writes until Sent", (all - statuses + n) / n, "per delivery", "<= 4"},
		{name, "writes to report", (statuses - n) / n, "per delivery", "<= 1"},
		{name, "uncached reads", r.reads() / n, "per delivery", "<= 1"},
		{name, "Events", (r.requests["POST events"] + r.requests["PATCH events"]) / n, "per delivery", ""},
		{name, "manager CPU", 1000 * r.cpu / n, "s per 1,000", ""},
		{name, "API server CPU", 1000 * r.serverCPU / n, "s per 1,000", ""},
		{name, "allocated by the manager", r.allocated / n / 1024, "KiB per delivery", ""},
	}
	for _, kind := range slices.Sorted(maps.Keys(r.sizes)) {
		out = append(out, figure{name, "object size, " + kind, float64(r.sizes[kind]), "bytes", ""})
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
	defer func() { err = errors.Join(err, f.deleteDeliveries(ctx)) }()
	provider, err := f.createProvider(ctx, "prompt", l.receiver.base+pathPrompt)
	if err != nil {
		return r, err
	}
	items, err := f.seedItems(ctx, batch{name: "floor", n: n, due: time.Now().Add(time.Hour), provider: provider.Name}, f.initStatus)
	if err != nil {
		return r, err
	}
	// The operator's run starts on a rested API server too.
	if err := sleep(ctx, minRest); err != nil {
		return r, err
	}
	for _, item := range items {
		item.Spec.DueTime.Time = time.Now() // Only an input to the rules; the spec is not written.
	}
	before, err := f.scrapeServer(ctx)
	if err != nil {
		return r, err
	}
	r.rate, err = f.measureWrites(ctx, items, provider)
	if err != nil {
		return r, err
	}
	after, err := f.scrapeServer(ctx)
	const used = "process_cpu_seconds_total"
	r.cpu = 1000 * (after.sum(used) - before.sum(used)) / float64(n)
	return r, err
}
