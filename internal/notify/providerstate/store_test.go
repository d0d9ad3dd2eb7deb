// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerstate_test

import (
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func makeProvider() *wrappers.Provider { return wrappers.MakeProvider("hook", "ops") }

func newPause(reason string, generation int64, until time.Duration) *v1alpha1.ProviderPause {
	p := &v1alpha1.ProviderPause{Reason: reason, Generation: generation}
	if until != 0 {
		p.Until = &metav1.Time{Time: noon.Add(until)}
	}
	return p
}

func TestObservedPauseAppliesUntilTheStatusShowsIt(t *testing.T) {
	t.Parallel()
	observed, stored := newPause(outcome.ReasonRateLimited, 1, time.Hour), newPause(outcome.ReasonUnavailable, 1, time.Minute)
	old := makeProvider().ResourceVersion("5").Pause(stored).Obj()
	written := makeProvider().ResourceVersion("9").Pause(observed).Obj()
	bare, forbidden := makeProvider().ResourceVersion("5").Obj(), newPause(outcome.ReasonForbidden, 1, time.Minute)
	forbidden.Since = &metav1.Time{Time: noon}
	cases := map[string]struct {
		steps    func(*providerstate.Store)
		provider *v1alpha1.NotificationProvider
		want     string
	}{
		"no pause":                  {func(*providerstate.Store) {}, makeProvider().Obj(), ""},
		"pause in the status":       {func(*providerstate.Store) {}, old, outcome.ReasonUnavailable},
		"observed pause":            {func(p *providerstate.Store) { setPause(p, old, observed) }, old, outcome.ReasonRateLimited},
		"written, cache is stale":   {func(p *providerstate.Store) { setPause(p, old, observed); p.MarkWritten(written, observed) }, old, outcome.ReasonRateLimited},
		"written, cache is current": {func(p *providerstate.Store) { setPause(p, old, observed); p.MarkWritten(written, observed) }, makeProvider().ResourceVersion("10").Pause(stored).Obj(), outcome.ReasonUnavailable},
		"another pause was written": {func(p *providerstate.Store) { setPause(p, old, observed); p.MarkWritten(written, stored) }, makeProvider().ResourceVersion("10").Pause(stored).Obj(), outcome.ReasonRateLimited},
		"observed again after the write": {func(p *providerstate.Store) {
			setPause(p, old, stored)
			p.MarkWritten(written, stored)
			setPause(p, old, observed)
		}, makeProvider().ResourceVersion("10").Pause(stored).Obj(), outcome.ReasonRateLimited},
		"the spec has changed": {func(p *providerstate.Store) { setPause(p, old, observed) }, makeProvider().Generation(2).ResourceVersion("6").Obj(), ""},
		"forgotten":            {func(p *providerstate.Store) { setPause(p, old, observed); p.Forget(old.UID) }, makeProvider().Obj(), ""},
		"the status has a stronger pause": {
			func(p *providerstate.Store) { setPause(p, old, observed) },
			makeProvider().ResourceVersion("6").Pause(newPause(outcome.ReasonForbidden, 1, time.Minute)).Obj(), outcome.ReasonForbidden,
		},
		"another replica's stronger pause has ended": {
			func(p *providerstate.Store) {
				longer := newPause(outcome.ReasonForbidden, 1, time.Minute+time.Second)
				setPause(p, bare, forbidden)
				p.MarkWritten(makeProvider().ResourceVersion("9").Pause(longer).Obj(), longer)
			}, makeProvider().ResourceVersion("10").Obj(), "",
		},
		"an accepted request ends a configuration pause": {
			func(p *providerstate.Store) { setPause(p, bare, forbidden); accept(p, bare, noon.Add(time.Second)) }, bare, "",
		},
		"an earlier accepted request does not end it": {
			func(p *providerstate.Store) { setPause(p, bare, forbidden); accept(p, bare, noon) }, bare, outcome.ReasonForbidden,
		},
		"an accepted request ends a pause from the status": {
			func(p *providerstate.Store) {
				accept(p, makeProvider().ResourceVersion("5").Pause(forbidden).Obj(), noon.Add(time.Second))
			},
			makeProvider().ResourceVersion("5").Pause(forbidden).Obj(), "",
		},
		"an accepted request ends a pause that was published during the request": {
			func(p *providerstate.Store) {
				paused := makeProvider().ResourceVersion("9").Pause(forbidden).Obj()
				setPause(p, bare, forbidden)
				p.MarkWritten(paused, forbidden)
				p.Health(paused)
				accept(p, bare, noon.Add(time.Second))
			}, makeProvider().ResourceVersion("9").Pause(forbidden).Obj(), "",
		},
		"an accepted request does not end EndpointGone": {
			func(p *providerstate.Store) {
				setPause(p, bare, newPause(outcome.ReasonEndpointGone, 1, 0))
				accept(p, bare, noon.Add(time.Hour))
			}, bare, outcome.ReasonEndpointGone,
		},
		"an accepted request does not end a Retry-After pause": {
			func(p *providerstate.Store) { setPause(p, bare, observed); accept(p, bare, noon.Add(time.Second)) }, bare, outcome.ReasonRateLimited,
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := providerstate.NewStore()
			tc.steps(p)
			got := ""
			if pause := p.Health(tc.provider).Pause; pause != nil {
				got = pause.Reason
			}
			if got != tc.want {
				t.Errorf("pause reason %q, want %q", got, tc.want)
			}
		})
	}
}

// A request from before a spec change finishes after another request has paused the new spec.
func TestResultOfAnOldSpecKeepsTheNewPause(t *testing.T) {
	t.Parallel()
	old, current := makeProvider().ResourceVersion("5").Obj(), makeProvider().Generation(2).ResourceVersion("6").Obj()
	for name, late := range map[string]func(*providerstate.Store){
		"it was accepted":     func(p *providerstate.Store) { accept(p, old, noon) },
		"it was rate limited": func(p *providerstate.Store) { setPause(p, old, newPause(outcome.ReasonRateLimited, 1, time.Second)) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := providerstate.NewStore()
			setPause(p, current, newPause(outcome.ReasonUnauthorized, 2, time.Minute))
			late(p)
			if got := p.Health(current).Pause; got == nil || got.Reason != outcome.ReasonUnauthorized {
				t.Errorf("got pause %+v, want Unauthorized", got)
			}
		})
	}
}

func TestChangesNeverBlock(t *testing.T) {
	t.Parallel()
	p := providerstate.NewStore()
	for range 5000 {
		setPause(p, makeProvider().Obj(), newPause(outcome.ReasonForbidden, 1, time.Minute))
	}
	if e := <-p.Changes(); e.Object.Name != "hook" {
		t.Errorf("got a change for %q, want hook", e.Object.Name)
	}
}

func TestStoreIsSafeForConcurrentUse(t *testing.T) {
	t.Parallel()
	p := providerstate.NewStore()
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			provider := makeProvider().ResourceVersion("5").Obj()
			for range 100 {
				pause := newPause(outcome.ReasonForbidden, 1, time.Minute)
				setPause(p, provider, pause)
				p.MarkWritten(provider, pause)
				p.Admit(provider)
				accept(p, provider, noon)
				p.Forget(provider.UID)
			}
		})
	}
	wg.Wait()
}

// setPause records a pause as if a request had caused it.
func setPause(store *providerstate.Store, p *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause) {
	store.Update(p, func(health providerhealth.State) providerhealth.State {
		health.Pause = pause
		return health
	})
}

func observe(store *providerstate.Store, p *v1alpha1.NotificationProvider, status int, start time.Time) {
	store.Update(p, func(health providerhealth.State) providerhealth.State {
		health, _ = providerhealth.Observe(health, providerhealth.Observation{
			Provider: p, Outbox: &v1alpha1.NotificationOutbox{}, Result: httpcall.FromStatus(status), Admitted: start, Started: start, Now: start,
		})
		return health
	})
}

func accept(store *providerstate.Store, p *v1alpha1.NotificationProvider, start time.Time) {
	observe(store, p, 200, start)
}

func TestBreakerMetric(t *testing.T) {
	t.Parallel()
	store := providerstate.NewStore()
	old, changed := wrappers.MakeProvider("metric", "ops").Obj(), wrappers.MakeProvider("metric", "ops").Generation(2).Obj()
	fail := func(at time.Time) {
		for range providerhealth.BreakerThreshold {
			observe(store, old, 500, at)
		}
	}
	for _, step := range []struct {
		name string
		run  func()
		want float64
	}{
		{"first request", func() { store.Admit(old) }, 0},
		{"breaker opens", func() { fail(noon) }, 1},
		{"probe is admitted", func() { store.Admit(old) }, 1},
		{"probe succeeds", func() { accept(store, old, noon.Add(time.Minute)) }, 0},
		{"breaker opens again", func() { fail(noon.Add(time.Minute)) }, 1},
		{"spec changes", func() { store.Admit(changed) }, 0},
		{"late failures of the old spec", func() { fail(noon.Add(time.Hour)) }, 0},
	} {
		step.run()
		if got := readBreakerMetric(t, old.Name); got != step.want {
			t.Errorf("%s: got %v, want %v", step.name, got, step.want)
		}
	}
}

// readBreakerMetric returns -1 if the provider has no series.
func readBreakerMetric(t *testing.T, provider string) float64 {
	t.Helper()
	registry := prometheus.NewRegistry()
	if err := metrics.Register(registry); err != nil {
		t.Fatal(err)
	}
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range families {
		for _, m := range family.GetMetric() {
			if family.GetName() == "workitem_provider_breaker_open" && m.GetLabel()[1].GetValue() == provider {
				return m.GetGauge().GetValue()
			}
		}
	}
	return -1
}
