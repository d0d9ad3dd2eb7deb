// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// oneInFlight limits a provider to one concurrent request per replica.
var oneInFlight = []wrappers.ProviderChange{wrappers.MaxInFlight(1)}

// twoInFlight limits a provider to two concurrent requests per replica.
var twoInFlight = []wrappers.ProviderChange{wrappers.MaxInFlight(2)}

// benchReplicas measures the throughput to a slow provider with one, two and three replicas.
func benchReplicas(ctx context.Context, l *lab, s sizes, r *report) error {
	return l.forEachManager("replicas", func(name, binary string) error {
		rates := map[int]float64{}
		var last *measurement
		for _, n := range []int{1, 2, 3} {
			f, managers, provider, err := l.startFleet(ctx, fleetOptions{n: n, binary: binary, path: pathSlow, change: oneInFlight})
			if err != nil {
				return err
			}
			last, err = f.burst(ctx, managers, provider, n*s.perReplica)
			if err != nil {
				return err
			}
			for _, m := range managers {
				if err := m.Stop(); err != nil {
					return err
				}
			}
			rates[n] = last.rate()
			l.logf("%s: %d replicas deliver %.1f items/s, %.0f of %.0f writes conflicted",
				name, n, last.rate(), last.conflicts, last.writes(matchAll))
			r.add(figure{name, fmt.Sprintf("delivered, replicas: %d", n), last.rate(), "items/s", ""})
			r.add(errorFigures(fmt.Sprintf("%s: %d", name, n), last.duplicates, last.losses)...)
		}
		r.add(
			figure{name, "speedup, 3 replicas over 1", rates[3] / rates[1], "", ""},
			figure{name, "write conflicts, 3 replicas", 100 * last.conflicts / last.writes(matchAll), "%", ""},
		)
		return nil
	})
}

func matchAll(string) bool { return true }

// forEachManager measures the manager and then each binary that it is compared with.
func (l *lab) forEachManager(name string, measure func(name, binary string) error) error {
	if err := measure(name, l.binary); err != nil {
		return err
	}
	for _, binary := range l.others {
		if err := measure(name+", "+filepath.Base(binary), binary); err != nil {
			return err
		}
	}
	return nil
}

// benchNeighbour measures a provider alone and then alongside an unreachable provider and one that never responds.
func benchNeighbour(ctx context.Context, l *lab, s sizes, r *report) error {
	return l.forEachManager("neighbour", func(name, binary string) error {
		var rates []float64
		for _, troubled := range []bool{false, true} {
			f, managers, provider, err := l.startFleet(ctx, fleetOptions{n: 1, binary: binary, path: pathSlow, change: twoInFlight})
			if err != nil {
				return err
			}
			if troubled {
				if err := f.createFailingItems(ctx, s.neighbours); err != nil {
					return err
				}
			}
			result, err := f.burstUnderLoad(ctx, managers, provider, s.neighbours)
			if err != nil {
				return err
			}
			managers[0].Kill()
			rates = append(rates, result.rate())
			l.logf("%s: faulty providers %t, %.1f items/s", name, troubled, result.rate())
			r.add(errorFigures(fmt.Sprintf("%s: faulty providers %t", name, troubled), result.duplicates, result.losses)...)
		}
		r.add(
			figure{name, "delivered without faulty providers", rates[0], "items/s", ""},
			figure{name, "delivered with one unreachable and one hanging provider", rates[1], "items/s", ""},
			figure{name, "ratio", rates[1] / rates[0], "", ""},
		)
		return nil
	})
}

// createFailingItems creates immediately due items for an unreachable provider and a hanging one.
func (f *fixture) createFailingItems(ctx context.Context, n int) error {
	dead, err := launch.FreeAddress(ctx)
	if err != nil {
		return err
	}
	for name, url := range map[string]string{"dead": "http://" + dead, "hanging": f.receiver.base + pathHanging} {
		if _, err := f.createProvider(ctx, name, url); err != nil {
			return err
		}
		if _, err := f.createItems(ctx, batch{name: name, n: n, due: time.Now(), provider: name}); err != nil {
			return err
		}
	}
	return nil
}

// benchLate measures a manager that starts when its items are already due.
func benchLate(ctx context.Context, l *lab, s sizes, r *report) error {
	f, err := l.newFixture(ctx)
	if err != nil {
		return err
	}
	provider, err := f.createProvider(ctx, "prompt", l.receiver.base+pathPrompt)
	if err != nil {
		return err
	}
	items, err := f.createItems(ctx, batch{name: "late", n: s.late, due: time.Now(), provider: provider.Name})
	if err != nil {
		return err
	}
	m, err := f.start(ctx)
	if err != nil {
		return err
	}
	result, err := f.measureDelivery(ctx, meter{managers: []*manager{m}}, items, m.started)
	if err != nil {
		return err
	}
	const name = "late"
	r.add(
		figure{name, "items due at startup", float64(s.late), "", ""},
		figure{name, "startup to first request", quantile(result.waits, 0), "ms", ""},
		figure{name, "startup to last outcome", result.took.Seconds(), "s", ""},
		figure{name, "delivered", result.rate(), "items/s", ""},
	)
	r.add(errorFigures(name, result.duplicates, result.losses)...)
	return nil
}
