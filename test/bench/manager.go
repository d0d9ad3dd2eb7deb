// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// manager is a running manager process.
type manager struct {
	*launch.Manager
	started time.Time
	metrics string
	profile string
}

// readyTimeout is how long a manager may take to sync its caches.
const readyTimeout = 5 * time.Minute

// start starts a manager for the namespace and waits until it is ready.
func (f *fixture) start(ctx context.Context, flags ...string) (*manager, error) {
	return f.launch(ctx, launch.Options{Namespace: f.namespace, Flags: flags})
}

// launch starts a manager with the given options and waits until it is ready.
func (f *fixture) launch(ctx context.Context, o launch.Options) (*manager, error) {
	m := &manager{}
	for _, address := range []*string{&m.metrics, &m.profile} {
		free, err := launch.FreeAddress(ctx)
		if err != nil {
			return nil, err
		}
		*address = free
	}
	m.started = time.Now()
	var err error
	o.Name, o.Binary = "the manager", f.binary
	o.Kubeconfig = cmp.Or(o.Kubeconfig, f.operator.kubeconfig)
	// Log to a file to avoid overhead in this process.
	o.LogFile = filepath.Join(f.dir, fmt.Sprintf("manager-%d.log", len(f.managers)))
	o.Flags = append([]string{
		"--metrics-bind-address=" + m.metrics, "--pprof-bind-address=" + m.profile, "--leader-election-namespace=" + operatorNamespace,
	}, o.Flags...)
	m.Manager, err = launch.Start(o)
	if err != nil {
		return nil, err
	}
	f.managers = append(f.managers, m)
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	return m, m.AwaitReady(ctx)
}

func (m *manager) scrape(ctx context.Context) (scrape, error) {
	text, err := get(ctx, "http://"+m.metrics+"/metrics")
	if err != nil {
		return nil, fmt.Errorf("reading the manager's metrics: %w", err)
	}
	return parseMetrics(text)
}

// scrapeAll scrapes several managers.
func scrapeAll(ctx context.Context, managers []*manager) ([]scrape, error) {
	var out []scrape
	for _, m := range managers {
		s, err := m.scrape(ctx)
		if err != nil {
			return nil, err
		}
		out = append(out, s)
	}
	return out, nil
}

// sumAll adds up a metric of several managers.
func sumAll(all []scrape, name string, labels ...string) float64 {
	total := 0.0
	for _, s := range all {
		total += s.sum(name, labels...)
	}
	return total
}

// awaitIdle waits until the managers have stopped sending API requests.
func awaitIdle(ctx context.Context, managers []*manager, timeout time.Duration) error {
	_, err := awaitIdleSince(ctx, managers, timeout)
	return err
}

// awaitIdleSince is like awaitIdle but also returns when the managers became idle, accurate to half a second.
func awaitIdleSince(ctx context.Context, managers []*manager, timeout time.Duration) (since time.Time, err error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	tick := time.NewTicker(500 * time.Millisecond)
	defer tick.Stop()
	last, same := -1.0, 0
	for same < 3 {
		all, err := scrapeAll(ctx, managers)
		if err != nil {
			return since, err
		}
		if now := sumAll(all, "rest_client_requests_total"); now == last {
			same++
		} else {
			last, same, since = now, 0, time.Now()
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return since, fmt.Errorf("waiting for the managers to become idle: %w", context.Cause(ctx))
		}
	}
	return since, nil
}
