// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	// soakRate is the number of items created per second.
	soakRate = 10
	// soakItemLifetime is how long an item exists after its notification. It is completed halfway through and deleted at the
	// end.
	soakItemLifetime = 40 * time.Second
	// killEvery is the interval between manager kills. The first manager is never killed, because leaks only show in a
	// long-lived process.
	killEvery = 25 * time.Second
	// sampleEvery is the sampling interval.
	sampleEvery = 5 * time.Second
)

// soakRun is the state of a running soak test.
type soakRun struct {
	*fixture
	provider *v1alpha1.NotificationProvider
	managers []*manager
	samples  []sample

	mu   sync.Mutex
	keys []string
	errs []error
}

// soak creates, completes and deletes items at a steady rate for d while killing managers, and reports resource growth.
func soak(ctx context.Context, l *lab, d time.Duration, r *report) error {
	f, managers, provider, err := l.startFleet(ctx, fleetOptions{n: 3, path: pathPrompt, change: []wrappers.ProviderChange{
		wrappers.Timeout(3 * time.Second), wrappers.LeaseDuration(15 * time.Second),
	}})
	if err != nil {
		return err
	}
	s := &soakRun{fixture: f, provider: provider, managers: managers}
	var wg sync.WaitGroup
	end := time.Now().Add(d)
	wg.Go(func() {
		items := time.NewTicker(time.Second / soakRate)
		defer items.Stop()
		for n := 0; time.Now().Before(end); n++ {
			<-items.C
			wg.Go(func() { s.recordError(s.runItemLifecycle(ctx, fmt.Sprintf("soak-%07d", n))) })
		}
	})
	kills, samples := time.NewTicker(killEvery), time.NewTicker(sampleEvery)
	defer kills.Stop()
	defer samples.Stop()
	killed := 0
	for time.Now().Before(end) {
		select {
		case <-kills.C:
			killed++
			if err := s.replace(ctx, 1+rand.IntN(len(s.managers)-1)); err != nil {
				return err
			}
		case <-samples.C:
			if err := s.takeSample(ctx); err != nil {
				return err
			}
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	wg.Wait()
	if err := errors.Join(s.errs...); err != nil {
		return err
	}
	left, err := s.countLeftovers(ctx)
	if err != nil {
		return err
	}
	s.report(r, killed)
	r.add(figure{"soak", "orphaned objects", float64(left), "", "<= 0"})
	return nil
}

// countLeftovers counts the objects that remain after all items were deleted.
func (s *soakRun) countLeftovers(ctx context.Context) (int, error) {
	total := 0
	for _, list := range []client.ObjectList{&v1alpha1.WorkItemList{}, &v1alpha1.NotificationOutboxList{}, &coordinationv1.LeaseList{}} {
		options := []client.ListOption{client.InNamespace(s.namespace)}
		if _, ok := list.(*coordinationv1.LeaseList); ok {
			options = append(options, client.MatchingLabels{v1alpha1.LabelClaim: v1alpha1.LabelClaimValue})
		}
		if err := s.client.List(ctx, list, options...); err != nil {
			return 0, fmt.Errorf("listing leftover objects: %w", err)
		}
		total += meta.LenList(list)
	}
	return total, nil
}

func (s *soakRun) recordError(err error) {
	if err != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.errs = append(s.errs, err)
	}
}

// replace kills a manager and starts another one in its place.
func (s *soakRun) replace(ctx context.Context, i int) error {
	s.managers[i].Kill()
	m, err := s.start(ctx, "--leader-elect")
	s.managers[i] = m
	return err
}

// runItemLifecycle creates an item, waits for its notification, completes it and deletes it. It also deletes the item's
// dependents because no garbage collector runs here.
func (s *soakRun) runItemLifecycle(ctx context.Context, name string) error {
	item := newItem(s.namespace, name, time.Now().Add(2*time.Second), s.provider.Name)
	if err := s.client.Create(ctx, item); err != nil {
		return fmt.Errorf("creating an item: %w", err)
	}
	key := keyOf(item)
	s.mu.Lock()
	s.keys = append(s.keys, key)
	s.mu.Unlock()
	if err := s.awaitDelivered(ctx, []*v1alpha1.WorkItem{item}); err != nil {
		return err
	}
	time.Sleep(soakItemLifetime / 2)
	patch := client.RawPatch("application/merge-patch+json", []byte(`{"spec":{"state":"Completed"}}`))
	if err := s.client.Patch(ctx, item, patch); err != nil {
		return fmt.Errorf("completing an item: %w", err)
	}
	time.Sleep(soakItemLifetime / 2)
	toDelete := []client.Object{item}
	for _, in := range item.Status.Notifications {
		name := metav1.ObjectMeta{Namespace: s.namespace, Name: in.OutboxName}
		toDelete = append(toDelete, &v1alpha1.NotificationOutbox{ObjectMeta: name}, &coordinationv1.Lease{ObjectMeta: name})
	}
	for _, obj := range toDelete {
		if err := client.IgnoreNotFound(s.client.Delete(ctx, obj)); err != nil {
			return fmt.Errorf("deleting %s: %w", obj.GetName(), err)
		}
	}
	return nil
}

// sample holds the values measured at one point in time.
type sample struct {
	at     time.Time
	values map[string]float64
}

// takeSample records the values that must not grow.
func (s *soakRun) takeSample(ctx context.Context) error {
	heap, err := s.managers[0].liveHeap(ctx)
	if err != nil {
		return err
	}
	all, err := s.managers[0].scrape(ctx)
	if err != nil {
		return err
	}
	server, err := s.scrapeServer(ctx)
	if err != nil {
		return err
	}
	series := 0
	for _, family := range all {
		series += len(family.GetMetric())
	}
	objects := 0.0
	for _, kind := range []string{"workitems", "notificationoutboxes", "leases"} {
		objects += server.sum("apiserver_resource_objects", "resource="+kind)
	}
	s.samples = append(s.samples, sample{time.Now(), map[string]float64{
		"live heap, KiB": heap / 1024, "goroutines": all.sum("go_goroutines"), "metric series": float64(series), "objects": objects,
	}})
	return nil
}

// eventSweepInterval is how often client-go sweeps its cache of non-repeated Events, and the minimum age of the entries that it
// removes. With a steady Event rate, the heap therefore grows for two intervals and then oscillates once per interval.
const eventSweepInterval = 6 * time.Minute

// report adds the growth of each value. It skips the warm-up: the lifetime of the first items or, if the run is long enough,
// the time until the first Events are swept.
func (s *soakRun) report(r *report, killed int) {
	const name = "soak"
	settled := s.samples
	if len(settled) > 0 && settled[len(settled)-1].at.Sub(settled[0].at) > 4*eventSweepInterval {
		settled = movingAverage(skipWarmup(settled, 2*eventSweepInterval+time.Minute), eventSweepInterval)
	} else {
		settled = skipWarmup(settled, soakItemLifetime+20*time.Second)
	}
	for _, what := range []string{"live heap, KiB", "goroutines", "metric series", "objects"} {
		mean, slope := trend(settled, what)
		r.add(figure{name, what, mean, "", ""}, figure{name, what + ": growth", slope, "per minute", ""})
	}
	repeated, losses := s.receiver.countErrors(s.keys)
	r.add(
		figure{name, "items", float64(len(s.keys)), "", ""},
		figure{name, "managers killed", float64(killed), "", ""},
		figure{name, "requests repeated with the same key", float64(repeated), "", ""},
		figure{name, "losses", float64(losses), "", "<= 0"},
	)
}

// skipWarmup drops the samples taken during the initial skipped duration.
func skipWarmup(samples []sample, skipped time.Duration) []sample {
	for i, s := range samples {
		if s.at.Sub(samples[0].at) >= skipped {
			return samples[i:]
		}
	}
	return nil
}

// movingAverage replaces each sample with the mean of the period that ends with it, so that periodic oscillation does not look
// like growth. The samples of the first period have no such mean and are dropped.
func movingAverage(samples []sample, period time.Duration) []sample {
	var out []sample
	first := 0
	for i, s := range samples {
		if s.at.Sub(samples[0].at) < period {
			continue
		}
		for s.at.Sub(samples[first].at) >= period {
			first++
		}
		mean := sample{at: s.at, values: map[string]float64{}}
		for _, one := range samples[first : i+1] {
			for what, value := range one.values {
				mean.values[what] += value / float64(i+1-first)
			}
		}
		out = append(out, mean)
	}
	return out
}

// trend returns the mean of a value and its least-squares slope per minute.
func trend(samples []sample, what string) (mean, slope float64) {
	if len(samples) == 0 {
		return 0, 0
	}
	n := float64(len(samples))
	var middle float64
	for _, s := range samples {
		mean += s.values[what] / n
		middle += s.at.Sub(samples[0].at).Minutes() / n
	}
	var covariance, variance float64
	for _, s := range samples {
		d := s.at.Sub(samples[0].at).Minutes() - middle
		covariance += d * (s.values[what] - mean)
		variance += d * d
	}
	if variance == 0 {
		return mean, 0
	}
	return mean, covariance / variance
}
