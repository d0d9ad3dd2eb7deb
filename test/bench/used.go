// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"os/exec"
	"path/filepath"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// The formula for the live heap in docs/operations/capacity.md.
const (
	formulaBaseMiB         = 7
	formulaItemKiB         = 10.5
	formulaNotificationKiB = 2.5
)

const (
	caseUsed = "used"
	// shippedLimitMiB is the memory limit in the shipped manifests.
	shippedLimitMiB = 512
)

// predictHeapMiB returns the result of the formula for n used items.
func predictHeapMiB(n int) float64 {
	return formulaBaseMiB + float64(n)*(formulaItemKiB+notificationsPerItem*formulaNotificationKiB)/1024
}

// recommendLimitMiB returns the memory limit that docs/operations/capacity.md recommends for n used items.
func recommendLimitMiB(n int) int64 {
	limit := int64(128)
	for float64(limit) < 2.5*predictHeapMiB(n) {
		limit *= 2
	}
	return limit
}

// usedCase is an installation in use, which grows while it is measured.
type usedCase struct {
	*usedModel

	report *report
	// name is the name of the case in the report.
	name string
	// heap is the live heap at the last measurement.
	heap float64
}

// prepareUsedPlane returns the options of the case's control plane.
func (w *harness) prepareUsedPlane(ctx context.Context) (o launch.PlaneOptions, err error) {
	help, err := exec.CommandContext(ctx, filepath.Join(w.assets, "kube-apiserver"), "--help").Output()
	if err != nil {
		return o, fmt.Errorf("listing the API server's feature gates: %w", err)
	}
	// With this gate, the API server reads all objects from etcd every five minutes, which slows down only one side of a ratio.
	const consistencyCheck = "DetectCacheInconsistency"
	if bytes.Contains(help, []byte(consistencyCheck)) {
		o.FeatureGates = consistencyCheck + "=false"
	}
	return o, nil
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
		if err := c.measureOutboxList(ctx); err != nil {
			return err
		}
		measure := func(name, binary string) error {
			withBinary := &fixture{lab: l, namespace: f.namespace, binary: binary}
			return withBinary.measureRestarts(ctx, name, n, r)
		}
		if err := l.forEachManager(c.name, measure); err != nil {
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
	predicted := predictHeapMiB(n) * (1 << 20)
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
	m, _, err := c.startWithDueItem(ctx, launch.Options{Namespace: c.namespace})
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

// settledHeap returns the live heap once the manager has reconciled every object.
func (m *manager) settledHeap(ctx context.Context) (float64, error) {
	if err := m.awaitReconciled(ctx); err != nil {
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
