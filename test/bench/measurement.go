// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// measurement holds the results of delivering a batch of notifications.
type measurement struct {
	items int
	// took is the time from the due time until the last outcome was recorded. settled is the time until all outcomes were
	// reported and the managers were idle.
	took, settled time.Duration
	// waits are the delays from due time to arrival, in milliseconds.
	waits []float64
	// requests counts the API server requests by verb and resource.
	requests map[string]float64
	// conflicts counts the writes that lost a race. cpu and serverCPU are the CPU seconds of the managers and the API server,
	// and allocated is the bytes that the managers allocated.
	conflicts, cpu, serverCPU, allocated float64
	duplicates, losses                   int
	// ratio is the rate divided by the floor's rate in the same pair of runs.
	ratio float64
	// sizes are the bytes of one object, by resource.
	sizes map[string]int
}

func (r *measurement) rate() float64 { return float64(r.items) / r.took.Seconds() }

// writes counts the writes for which match returns true, excluding Events.
func (r *measurement) writes(match func(string) bool) float64 {
	total := 0.0
	for name, n := range r.requests {
		if verb, _, _ := strings.Cut(name, " "); !slices.Contains([]string{"GET", "LIST"}, verb) && !strings.Contains(name, "events") && match(name) {
			total += n
		}
	}
	return total
}

// meter is a snapshot of the metrics of the managers and the API server.
type meter struct {
	managers []*manager
	server   scrape
	each     []scrape
}

func (f *fixture) readMeter(ctx context.Context, managers []*manager) (m meter, err error) {
	m.managers = managers
	m.each, err = scrapeAll(ctx, managers)
	if err != nil {
		return m, err
	}
	m.server, err = f.scrapeServer(ctx)
	return m, err
}

// recordUsage stores in r the resources used since the meter was read.
func (m meter) recordUsage(ctx context.Context, f *fixture, r *measurement) error {
	now, err := f.readMeter(ctx, m.managers)
	if err != nil {
		return err
	}
	r.requests = countRequests(m.server, now.server)
	for name, n := range maps.All(r.requests) {
		if strings.HasSuffix(name, "(409)") {
			r.conflicts += n
		}
	}
	used := func(name string) float64 { return sumAll(now.each, name) - sumAll(m.each, name) }
	r.cpu, r.allocated = used("process_cpu_seconds_total"), used("go_memstats_alloc_bytes_total")
	r.serverCPU = now.server.sum("process_cpu_seconds_total") - m.server.sum("process_cpu_seconds_total")
	return nil
}

// leadTime returns the time to allow for creating n items through the API server and reconciling them. A measurement is only valid
// if setup finishes before the items are due.
func leadTime(n int) time.Duration {
	const slowest = 50 // items a second
	return 5*time.Second + time.Duration(n)*time.Second/slowest
}

// errSetupTooSlow means that setup did not finish within the lead time.
var errSetupTooSlow = errors.New("the items were due before they were all created: the machine is too slow or too busy")

// burst creates items that are all due in the same second and measures their delivery.
func (f *fixture) burst(ctx context.Context, managers []*manager, provider *v1alpha1.NotificationProvider, n int) (*measurement, error) {
	items, due, err := f.seedBurst(ctx, managers, batch{name: "burst-" + provider.Name, n: n, provider: provider.Name})
	if err != nil {
		return nil, err
	}
	before, err := f.readMeter(ctx, managers)
	if err != nil {
		return nil, err
	}
	f.profiler.begin(ctx, f, managers[0], due, burstProfileLength)
	return f.measureDelivery(ctx, before, items, due)
}

// burstUnderLoad is like burst, but runs while other providers keep the managers busy.
func (f *fixture) burstUnderLoad(ctx context.Context, managers []*manager, provider *v1alpha1.NotificationProvider, n int) (*measurement, error) {
	due := time.Now().Add(leadTime(n)).Truncate(time.Second)
	items, err := f.createItems(ctx, batch{name: "beside", n: n, due: due, provider: provider.Name})
	if err != nil {
		return nil, err
	}
	before, err := f.readMeter(ctx, managers)
	if err != nil {
		return nil, err
	}
	if time.Now().After(due) {
		return nil, errSetupTooSlow
	}
	ctx, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()
	if err := f.awaitDelivered(ctx, items); err != nil {
		return nil, err
	}
	if err := awaitOutcomes(ctx, before, n); err != nil {
		return nil, err
	}
	r := &measurement{items: n, took: time.Since(due)}
	r.duplicates, r.losses = f.receiver.countErrors(keysOf(items))
	return r, nil
}

// awaitDelivered waits until the receiver has accepted a notification for every item.
func (f *fixture) awaitDelivered(ctx context.Context, items []*v1alpha1.WorkItem) error {
	select {
	case <-f.receiver.expect(keysOf(items)):
		return nil
	case <-ctx.Done():
		return fmt.Errorf("waiting for notifications: %w", context.Cause(ctx))
	}
}

// deliveryTimeout limits the deliveries of one run. A provider that rejects each notification once needs most of it, because
// its circuit breaker allows only one request every few seconds.
const deliveryTimeout = 15 * time.Minute

// measureDelivery waits until the items are delivered and reported, and returns the time and resources used.
func (f *fixture) measureDelivery(ctx context.Context, before meter, items []*v1alpha1.WorkItem, due time.Time) (*measurement, error) {
	ctx, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()
	r := &measurement{items: len(items)}
	keys := keysOf(items)
	if err := f.awaitDelivered(ctx, items); err != nil {
		return nil, err
	}
	if err := awaitOutcomes(ctx, before, len(items)); err != nil {
		return nil, err
	}
	r.took = time.Since(due)
	since, err := awaitIdleSince(ctx, before.managers, deliveryTimeout)
	if err != nil {
		return nil, err
	}
	r.settled = since.Sub(due)
	if err := before.recordUsage(ctx, f, r); err != nil {
		return nil, err
	}
	for _, at := range f.receiver.arrivals(keys) {
		r.waits = append(r.waits, float64(at.Sub(due).Microseconds())/1000)
	}
	unreported, err := f.countUnreported(ctx, items)
	if err != nil {
		return nil, err
	}
	r.duplicates, r.losses = f.receiver.countErrors(keys)
	r.losses = max(r.losses, unreported)
	return r, nil
}

// awaitOutcomes waits until the managers have recorded n outcomes since the meter was read.
func awaitOutcomes(ctx context.Context, before meter, n int) error {
	const name, phase = "workitem_notifications_finished_total", "phase=Sent"
	for {
		now, err := scrapeAll(ctx, before.managers)
		if err != nil {
			return err
		}
		done := sumAll(now, name, phase) - sumAll(before.each, name, phase)
		if done >= float64(n) {
			return nil
		}
		select {
		case <-time.After(50 * time.Millisecond):
		case <-ctx.Done():
			return fmt.Errorf("waiting for outcomes; %.0f of %d are recorded: %w", done, n, context.Cause(ctx))
		}
	}
}
