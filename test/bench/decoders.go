// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"slices"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// maxComparisons limits the pairs of starts, which can take minutes each.
const maxComparisons = 3

// compareDecoders measures pairs of starts, whose times have the given target.
// With several namespaces, the manager decodes lists with client-go.
func (f *fixture) compareDecoders(ctx context.Context, name, target string, pairs int, r *report) error {
	const own, standard = "one namespace", "several namespaces"
	namespaces := map[string]string{own: f.namespace, standard: f.namespace + ",default"}
	order := []string{own, standard}
	var runs [][]figure
	for range pairs {
		var run []figure
		seconds := map[string]float64{}
		for _, variant := range order {
			m, took, err := f.startLimited(ctx, launch.Options{Namespace: namespaces[variant]})
			if err != nil {
				return err
			}
			seconds[variant] = took.sinceStart.Seconds()
			f.logf("%s: first delivery after %.1f s", variant, took.sinceStart.Seconds())
			run = append(run,
				figure{name, "startup to first delivery, " + variant, took.sinceStart.Seconds(), "s", target},
				figure{name, "readiness to first delivery, " + variant, took.sinceReady.Seconds(), "s", target},
				figure{name, "peak memory at startup, " + variant, readPeakMemory([]*manager{m}), "MiB", ""})
			if err := m.Stop(); err != nil {
				return err
			}
		}
		runs = append(runs, append(run, figure{name, "startup time saved by the list decoder", 100 * (1 - seconds[own]/seconds[standard]), "%", ""}))
		slices.Reverse(order)
	}
	r.addMedians(runs)
	return nil
}
