// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

const (
	// restartsPerLimit is the number of restarts of which the median is reported.
	restartsPerLimit = 3
	// figureKilled counts the managers that their memory limit killed, or kept from starting.
	figureKilled = "killed or stalled at the memory limit"
)

var errKilled = errors.New("the manager was " + figureKilled)

// restart holds the times of a floor, and of the start and the relist of the manager that followed it.
type restart struct {
	startup

	floor, relist time.Duration
	peakMiB       float64
}

// figures returns the results with the targets for the recommended memory limit.
func (r restart) figures(name string) []figure {
	start := r.sinceStart.Seconds()
	return []figure{
		{name, "floor: listing items, outboxes and Leases, without the operator", r.floor.Seconds(), "s", ""},
		{name, "startup to first delivery", start, "s", ""},
		{name, "ratio of the startup to the floor", start / r.floor.Seconds(), "", "<= 1.1"},
		{name, "readiness to first delivery", r.sinceReady.Seconds(), "s", "<= 2"},
		{name, "start of a relist to the next delivery", r.relist.Seconds(), "s", ""},
		{name, "ratio of the relist to the startup", r.relist.Seconds() / start, "", "<= 1.1"},
		{name, "peak memory with a relist", r.peakMiB, "MiB", ""},
	}
}

// measureRestarts measures managers for n used items with the recommended memory limit. If the shipped limit is lower, it
// also checks that a manager survives with that.
func (f *fixture) measureRestarts(ctx context.Context, name string, n int, r *report) error {
	recommended := recommendLimitMiB(n)
	if err := f.measureAtLimit(ctx, name, recommended, restartsPerLimit, r); err != nil {
		return err
	}
	if recommended <= shippedLimitMiB {
		return nil
	}
	var belowRecommended report
	err := f.measureAtLimit(ctx, name, shippedLimitMiB, 1, &belowRecommended)
	for _, measured := range belowRecommended.Figures {
		if measured.Name != figureKilled {
			measured.Target = ""
		}
		r.add(measured.figure)
	}
	return err
}

func (f *fixture) measureAtLimit(ctx context.Context, name string, limitMiB int64, restarts int, r *report) error {
	name = fmt.Sprintf("%s, %d MiB", name, limitMiB)
	var runs [][]figure
	for range restarts {
		took, err := f.measureRestart(ctx, limitMiB)
		if errors.Is(err, errKilled) {
			f.logf("%s: %v", name, err)
			continue
		}
		if err != nil {
			return err
		}
		f.logf("%s: floor %.1f s, first delivery %.1f s (%.1f s after readiness), relist %.1f s",
			name, took.floor.Seconds(), took.sinceStart.Seconds(), took.sinceReady.Seconds(), took.relist.Seconds())
		runs = append(runs, took.figures(name))
	}
	r.addMedians(runs)
	r.add(figure{name, figureKilled, float64(restarts - len(runs)), "", "<= 0"})
	return nil
}

// measureRestart measures the floor, starts a manager and makes it list all objects again. Only the relist needs the proxy.
// The other two use it so that the times are comparable.
func (f *fixture) measureRestart(ctx context.Context, limitMiB int64) (took restart, err error) {
	proxy, err := f.plane.Proxy(filepath.Base(f.binary), func(string, ...any) {}) //nolint:contextcheck // The proxy runs until Close.
	if err != nil {
		return took, err
	}
	defer func() { err = errors.Join(err, proxy.Close()) }()
	if err := proxy.SetTarget(f.operator.config); err != nil {
		return took, err
	}
	took.floor, err = measureListFloor(ctx, proxy)
	if err != nil {
		return took, err
	}
	var m *manager
	m, took.startup, err = f.startWithDueItem(ctx, launch.Options{Proxy: proxy, MemoryLimit: limitMiB << 20})
	if err == nil {
		err = m.whileRunning(ctx, func(ctx context.Context) (err error) {
			took.relist, err = f.relist(ctx, m, proxy, took.sinceStart)
			return err
		})
	}
	if m != nil && (m.WasKilled() || errors.Is(err, context.DeadlineExceeded)) {
		m.Kill()
		return took, errors.Join(errKilled, err)
	}
	if err != nil {
		return took, err
	}
	if !m.HasCgroup() {
		f.logf("No memory cgroup could be created, so only GOMEMLIMIT applied")
	}
	took.peakMiB = readPeakMemory([]*manager{m})
	return took, m.Stop()
}

// relist ends the manager's watches and creates a due item. It returns the time from the end of the watches to the item's
// delivery. A profile needs its duration in advance, so expected is an estimate of that time.
func (f *fixture) relist(ctx context.Context, m *manager, proxy *launch.Proxy, expected time.Duration) (time.Duration, error) {
	if err := m.awaitReconciled(ctx); err != nil {
		return 0, err
	}
	start := time.Now()
	f.profiler.begin(ctx, f, m, start, expected)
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
	return took, awaitIdle(ctx, []*manager{m}, deliveryTimeout)
}

// startup is the time until a manager delivers an item that is due.
type startup struct{ sinceStart, sinceReady time.Duration }

// startWithDueItem starts a manager with leader election, as shipped, and waits until it has delivered an item that was due.
func (f *fixture) startWithDueItem(ctx context.Context, o launch.Options) (m *manager, took startup, err error) {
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
	o.Flags = append(o.Flags, "--leader-elect", "--health-probe-bind-address="+probe)
	m, err = f.launch(ctx, o)
	if err != nil {
		return m, took, err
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
