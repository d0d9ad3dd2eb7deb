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

// measured is what was measured while the product delivered some notifications.
type measurement struct {
	items int
	// took is the time from when the items were due until the last outcome was recorded,
	// and settled until everything was reported and the managers were at rest.
	took, settled time.Duration
	// waits are, in milliseconds, how long after its due time each notification arrived.
	waits []float64
	// requests are those to the API server, by verb and resource.
	requests map[string]float64
	// lost are the writes that lost a race, and cpu, serverCPU and allocated what the
	// managers and the API server used: seconds and bytes.
	conflicts, cpu, serverCPU, allocated float64
	duplicates, losses                   int
	// ratio is the rate over that of the floor of the same pair.
	ratio float64
	// sizes are the bytes of one object, by resource.
	sizes map[string]int
}

func (r *measurement) rate() float64 { return float64(r.items) / r.took.Seconds() }

// writes counts the writes, Events apart, for which match returns true.
func (r *measurement) writes(match func(string) bool) float64 {
	total := 0.0
	for name, n := range r.requests {
		if verb, _, _ := strings.Cut(name, " "); !slices.Contains([]string{"GET", "LIST"}, verb) && !strings.Contains(name, "events") && match(name) {
			total += n
		}
	}
	return total
}

// meter notes what the managers and the API server have used so far.
type meter struct {
	managers []*manager
	server   scrape
	each     []scrape
}

func (f *fixture) readMeter(ctx context.Context, managers []*manager) (m meter, err error) {
	m.managers = managers
	if m.each, err = scrapeAll(ctx, managers); err != nil {
		return m, err
	}
	m.server, err = f.scrapeServer(ctx)
	return m, err
}

// since enters into a run what was used since the meter was read.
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

// lead is how long it may take to make items and to let the managers look at them: longer
// than it took before, because what follows can only be measured if it was enough.
func (l *lab) leadTime(n int) time.Duration {
	const slowest = 50 // items a second
	each := time.Second / slowest
	if l.setupPerItem > 0 {
		each = l.setupPerItem * 3 / 2
	}
	return 5*time.Second + time.Duration(n)*each
}

// errLate means that the machine is too slow for the times of this program.
var errSetupTooSlow = errors.New("the items were due before they were all made: the machine is too slow or too busy")

// burst makes items that are all due in the same second, and measures their delivery.
func (f *fixture) burst(ctx context.Context, managers []*manager, provider *v1alpha1.NotificationProvider, n int) (*measurement, error) {
	start := time.Now()
	due := start.Add(f.leadTime(n)).Truncate(time.Second)
	items, err := f.createItems(ctx, batch{name: "burst-" + provider.Name, n: n, due: due, provider: provider.Name})
	if err != nil {
		return nil, err
	}
	if err := awaitIdle(ctx, managers, time.Until(due)); err != nil {
		return nil, errors.Join(errSetupTooSlow, err)
	}
	f.setupPerItem = time.Since(start) / time.Duration(n)
	before, err := f.readMeter(ctx, managers)
	if err != nil {
		return nil, err
	}
	f.profiler.begin(ctx, f, managers, due)
	return f.measureDelivery(ctx, before, items, due)
}

// burstBeside does the same while other providers keep the managers busy.
func (f *fixture) burstUnderLoad(ctx context.Context, managers []*manager, provider *v1alpha1.NotificationProvider, n int) (*measurement, error) {
	due := time.Now().Add(f.leadTime(n)).Truncate(time.Second)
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

// called waits until the receiver has been told of all items.
func (f *fixture) awaitDelivered(ctx context.Context, items []*v1alpha1.WorkItem) error {
	select {
	case <-f.receiver.expect(keysOf(items)):
		return nil
	case <-ctx.Done():
		return fmt.Errorf("waiting for notifications: %w", context.Cause(ctx))
	}
}

// deliveredWithin is how long the deliveries of one run may take. A provider that refuses
// each notification once takes most of it: its circuit breaker lets one through every few seconds.
const deliveryTimeout = 15 * time.Minute

// follow waits until some items are delivered and reported, and says what that took.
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

// recorded waits until the managers have recorded as many outcomes since a meter was read.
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
