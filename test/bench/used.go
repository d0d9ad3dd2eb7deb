// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// The formula for the live heap in docs/operations/capacity.md.
const (
	formulaBaseMiB         = 7
	formulaItemKiB         = 10.5
	formulaNotificationKiB = 2.5
)

const (
	// memoryLimit is the limit in the shipped manifests.
	memoryLimit = 512 << 20
	// figureKilled counts the managers that memoryLimit killed, or kept from starting.
	figureKilled = "killed or stalled at the memory limit"
)

// usedCase is an installation in use, which grows while it is measured.
type usedCase struct {
	*usedModel

	report *report
	// name is the name of the case in the report.
	name string
	// heap is the live heap at the last measurement.
	heap float64
}

// benchUsed measures managers with a memory limit, whose items have a history and retained outboxes and Leases.
func benchUsed(ctx context.Context, l *lab, s sizes, r *report) error {
	f, managers, _, err := l.startFleet(ctx, fleetOptions{n: 1, path: pathPrompt})
	if err != nil {
		return err
	}
	if _, err := f.createProvider(ctx, "second", l.receiver.base+pathPrompt); err != nil {
		return err
	}
	c := &usedCase{report: r}
	c.usedModel, err = f.newUsedModel(ctx)
	if err != nil {
		return err
	}
	if err := managers[0].Stop(); err != nil {
		return err
	}
	if _, err := c.measureGrowth(ctx); err != nil {
		return err
	}
	created := 1
	for _, n := range s.used {
		c.name = fmt.Sprintf("used, %d items", n)
		if err := c.grow(ctx, created, n); err != nil {
			return err
		}
		created = n
		if err := c.measureListFloor(ctx); err != nil {
			return err
		}
		if err := c.compareDecoders(ctx, c.name, "<= 20", min(s.pairs, maxComparisons), r); err != nil {
			return err
		}
		if err := l.forEachManager(c.name, func(name, binary string) error { return c.measureRelist(ctx, name, binary) }); err != nil {
			return err
		}
	}
	return nil
}

// grow adds items until there are n, and then their outboxes and Leases, and reports the memory that each step takes.
func (c *usedCase) grow(ctx context.Context, from, n int) error {
	if err := c.copyItems(ctx, from, n); err != nil {
		return err
	}
	ofItems, err := c.measureGrowth(ctx)
	if err != nil {
		return err
	}
	if err := c.copyRetained(ctx, from, n); err != nil {
		return err
	}
	ofRetained, err := c.measureGrowth(ctx)
	added := float64(n - from)
	predicted := formulaBaseMiB<<20 + float64(n)*(formulaItemKiB+notificationsPerItem*formulaNotificationKiB)*1024
	c.report.add(
		figure{c.name, "live heap", c.heap / (1 << 20), "MiB", ""},
		figure{c.name, "live heap per item", ofItems / added / 1024, "KiB", ""},
		figure{c.name, "live heap per retained notification", ofRetained / added / notificationsPerItem / 1024, "KiB", "<= 2.5"},
		figure{c.name, "error of the sizing formula", 100 * math.Abs(predicted-c.heap) / c.heap, "%", "<= 25"},
	)
	return err
}

// measureGrowth starts a manager and returns by how many bytes its live heap exceeds that of the previous one.
func (c *usedCase) measureGrowth(ctx context.Context) (float64, error) {
	m, _, err := c.startLimited(ctx, launch.Options{Namespace: c.namespace})
	if err != nil {
		return 0, err
	}
	before := c.heap
	c.heap, err = m.settledHeap(ctx)
	if err != nil {
		return 0, err
	}
	c.logf("live heap: %.1f MiB", c.heap/(1<<20))
	c.profiler.writeHeap(ctx, c.fixture, m)
	return c.heap - before, m.Stop()
}

// measureListFloor reports how long the API server takes to list the outboxes, which no startup can beat.
func (c *usedCase) measureListFloor(ctx context.Context) error {
	start := time.Now()
	for token := ""; ; {
		body, err := c.discovery.RESTClient().Get().AbsPath("/apis", v1alpha1.GroupVersion.String(), "notificationoutboxes").
			Param("limit", "2000").Param("continue", token).DoRaw(ctx)
		if err != nil {
			return fmt.Errorf("listing outboxes: %w", err)
		}
		var page struct{ Metadata metav1.ListMeta }
		if err := json.Unmarshal(body, &page); err != nil {
			return fmt.Errorf("decoding a list: %w", err)
		}
		token = page.Metadata.Continue
		if token == "" {
			break
		}
	}
	c.report.add(figure{c.name, "floor: listing the outboxes, without the operator", time.Since(start).Seconds(), "s", ""})
	return nil
}

// measureRelist makes a manager list all objects again, after which it must still deliver.
func (c *usedCase) measureRelist(ctx context.Context, name, binary string) (err error) {
	proxy, err := c.plane.Proxy(filepath.Base(binary), func(string, ...any) {}) //nolint:contextcheck // The proxy runs until Close.
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, proxy.Close()) }()
	f := &fixture{lab: c.lab, namespace: c.namespace, binary: binary}
	m, _, err := f.startLimited(ctx, launch.Options{Proxy: proxy})
	var took time.Duration
	if err == nil {
		err = m.whileRunning(ctx, func(ctx context.Context) (err error) {
			took, err = f.relist(ctx, m, proxy)
			return err
		})
	}
	if m != nil && (m.WasKilled() || errors.Is(err, context.DeadlineExceeded)) {
		m.Kill()
		c.report.add(figure{name, figureKilled, 1, "", "<= 0"})
		return nil
	}
	if err != nil {
		return err
	}
	c.report.add(
		figure{name, figureKilled, 0, "", "<= 0"},
		figure{name, "start of a relist to the next delivery", took.Seconds(), "s", ""},
		figure{name, "peak memory with a relist", readPeakMemory([]*manager{m}), "MiB", ""},
	)
	return m.Stop()
}

// relist returns the time from the end of the watches until an item that is created after the relist is delivered.
func (f *fixture) relist(ctx context.Context, m *manager, proxy *launch.Proxy) (time.Duration, error) {
	if _, err := m.settledHeap(ctx); err != nil {
		return 0, err
	}
	start := time.Now()
	if err := proxy.ExpireWatches(ctx, "workitems", "notificationoutboxes", "leases"); err != nil {
		return 0, err
	}
	items, err := f.createDueItem(ctx)
	if err != nil {
		return 0, err
	}
	if err := f.awaitDelivered(ctx, items); err != nil {
		return 0, err
	}
	took := time.Since(start)
	_, err = m.settledHeap(ctx)
	return took, err
}

// startup is the time until a manager delivers an item that is due.
type startup struct{ sinceStart, sinceReady time.Duration }

// startLimited starts a manager with memoryLimit and one due item, and waits until that is delivered.
func (f *fixture) startLimited(ctx context.Context, o launch.Options) (m *manager, took startup, err error) {
	items, err := f.createDueItem(ctx)
	if err != nil {
		return nil, took, err
	}
	probe, err := launch.FreeAddress(ctx)
	if err != nil {
		return nil, took, err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	var readyAt time.Time
	var probing errgroup.Group
	probing.Go(func() error {
		return await(ctx, "the readiness probe", func() (bool, error) {
			_, err := get(ctx, "http://"+probe+"/readyz")
			readyAt = time.Now()
			return err == nil, nil
		})
	})
	o.MemoryLimit, o.Flags = memoryLimit, append(o.Flags, "--health-probe-bind-address="+probe)
	m, err = f.launch(ctx, o)
	if err != nil {
		return m, took, err
	}
	if !m.HasCgroup() {
		f.logf("No memory cgroup could be created, so only GOMEMLIMIT applies")
	}
	if err := m.whileRunning(ctx, func(ctx context.Context) error { return f.awaitDelivered(ctx, items) }); err != nil {
		return m, took, err
	}
	err = probing.Wait()
	arrival := f.receiver.arrivals(keysOf(items))[keyOf(items[0])]
	return m, startup{sinceStart: arrival.Sub(m.started), sinceReady: max(arrival.Sub(readyAt), 0)}, err
}

// whileRunning calls do with a context that ends if the manager exits.
func (m *manager) whileRunning(ctx context.Context, do func(context.Context) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		select {
		case <-m.Ended():
			cancel(fmt.Errorf("the manager has exited: %w", m.Err()))
		case <-ctx.Done():
		}
	}()
	return do(ctx)
}

// settledHeap returns the live heap once the manager has reconciled every object.
func (m *manager) settledHeap(ctx context.Context) (float64, error) {
	if err := m.awaitEmptyQueues(ctx, time.Second); err != nil {
		return 0, err
	}
	if err := awaitIdle(ctx, []*manager{m}, deliveryTimeout); err != nil {
		return 0, err
	}
	if _, err := get(ctx, "http://"+m.profile+"/debug/pprof/heap?gc=1"); err != nil { // Pools survive one collection.
		return 0, err
	}
	return m.liveHeap(ctx)
}
