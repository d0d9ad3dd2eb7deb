// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const (
	// idleWindow is how long an idle manager is observed.
	idleWindow = 20 * time.Second
	// maxStartups limits the starts of which the median is reported.
	maxStartups = 5
	// reconcilePause exceeds the time for which a manager delays its idle objects after a start.
	reconcilePause = 6 * time.Second
)

// benchIdle measures the cost of items that are not due.
func benchIdle(ctx context.Context, l *lab, s sizes, r *report) error {
	f, err := l.newFixture(ctx)
	if err != nil {
		return err
	}
	provider, err := f.createProvider(ctx, "prompt", l.receiver.base+pathPrompt)
	if err != nil {
		return err
	}
	m, err := f.start(ctx)
	if err != nil {
		return err
	}
	if err := awaitIdle(ctx, []*manager{m}, deliveryTimeout); err != nil {
		return err
	}
	base, err := m.liveHeap(ctx)
	if err != nil {
		return err
	}
	if err := m.Stop(); err != nil {
		return err
	}
	created := 0
	for _, n := range s.idle {
		if err := f.createIdleItems(ctx, created, n); err != nil {
			return err
		}
		created = n
		m, err = f.measureStartups(ctx, provider, n, min(s.pairs, maxStartups), r)
		if err != nil {
			return err
		}
		if err := m.measureIdle(ctx, "idle", n, base, r); err != nil {
			return err
		}
		if err := m.Stop(); err != nil {
			return err
		}
	}
	return nil
}

// createIdleItems adds items that are due in a year until there are n. It writes to etcd directly because the largest size
// would take half an hour through the API server.
func (f *fixture) createIdleItems(ctx context.Context, from, n int) error {
	due := time.Now().Add(365 * 24 * time.Hour)
	keys := f.objectKeys(batch{name: "idle", n: n})[from:]
	model := newItem(f.namespace, keys[0].Name, due, "prompt")
	if err := f.client.Create(ctx, model); err != nil {
		return fmt.Errorf("creating an item: %w", err)
	}
	if err := f.initStatus(ctx, model); err != nil {
		return err
	}
	return f.cloneItem(ctx, model, keys[1:], txnSizeUnwatched)
}

// measureStartups starts a manager several times, with n idle items and one due item, and reports the time to the first
// delivery. It returns the last manager once that is idle.
func (f *fixture) measureStartups(ctx context.Context, provider *v1alpha1.NotificationProvider, n, times int, r *report) (m *manager, err error) {
	var runs [][]figure
	for run := range times {
		if m != nil {
			if err := m.Stop(); err != nil {
				return nil, err
			}
		}
		items, err := f.createItems(ctx, batch{name: fmt.Sprintf("due-%d-%d", n, run), n: 1, due: time.Now(), provider: provider.Name})
		if err != nil {
			return nil, err
		}
		m, err = f.start(ctx)
		if err != nil {
			return nil, err
		}
		if err := f.awaitDelivered(ctx, items); err != nil {
			return nil, err
		}
		took := f.receiver.arrivals(keysOf(items))[keyOf(items[0])].Sub(m.started)
		runs = append(runs, []figure{{"idle", fmt.Sprintf("startup to first delivery, %d items", n), took.Seconds(), "s", "<= 10"}})
	}
	r.addMedians(runs)
	if err := m.awaitReconciled(ctx); err != nil {
		return nil, err
	}
	return m, awaitIdle(ctx, []*manager{m}, deliveryTimeout)
}

// awaitReconciled waits until a manager has reconciled its idle objects, which it does after the first delivery and without
// any request.
func (m *manager) awaitReconciled(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()
	previous := -1.0
	for {
		metrics, err := m.scrape(ctx)
		if err != nil {
			return err
		}
		reconciles := metrics.sum("controller_runtime_reconcile_total")
		if reconciles == previous {
			return nil
		}
		previous = reconciles
		if err := sleep(ctx, reconcilePause); err != nil {
			return err
		}
	}
}

// measureIdle measures the resource usage of an idle manager with n objects.
func (m *manager) measureIdle(ctx context.Context, name string, n int, base float64, r *report) error {
	before, err := m.scrape(ctx)
	if err != nil {
		return err
	}
	if err := sleep(ctx, idleWindow); err != nil {
		return err
	}
	after, err := m.scrape(ctx)
	if err != nil {
		return err
	}
	live, err := m.liveHeap(ctx)
	if err != nil {
		return err
	}
	// The target does not apply to sources, where each object costs both its item and its own cache entry.
	memoryTarget := map[string]string{"idle": "<= 2.5"}[name]
	used := func(name string) float64 { return after.sum(name) - before.sum(name) }
	r.add(
		figure{name, fmt.Sprintf("requests in %s, %d items", idleWindow, n), used("rest_client_requests_total"), "", "<= 0"},
		figure{name, fmt.Sprintf("CPU in %s, %d items", idleWindow, n), 1000 * used("process_cpu_seconds_total"), "ms", ""},
		figure{name, fmt.Sprintf("additional memory per item, %d items", n), (live - base) / float64(n) / 1024, "KiB", memoryTarget},
		figure{name, fmt.Sprintf("resident memory, %d items", n), after.sum("process_resident_memory_bytes") / (1 << 20), "MiB", ""},
	)
	return nil
}

// liveHeap returns the heap bytes in use after a garbage collection.
func (m *manager) liveHeap(ctx context.Context) (float64, error) {
	if _, err := get(ctx, "http://"+m.profile+"/debug/pprof/heap?gc=1"); err != nil {
		return 0, fmt.Errorf("triggering garbage collection in the manager: %w", err)
	}
	s, err := m.scrape(ctx)
	return s.sum("go_memstats_heap_alloc_bytes"), err
}
