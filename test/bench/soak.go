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
	// soakRate is how many items are made in a second.
	soakRate = 10
	// soakLife is how long an item lives after its notification was due: it is completed in
	// the middle of that, and deleted at its end.
	soakItemLifetime = 40 * time.Second
	// killEvery is how often a manager is killed. The first one never is: what grows shows
	// itself in a process that lives.
	killEvery = 25 * time.Second
	// sampleEvery is how often everything is counted.
	sampleEvery = 5 * time.Second
)

// soaking is a soak under way.
type soakRun struct {
	*fixture
	provider *v1alpha1.NotificationProvider
	managers []*manager
	samples  []sample

	mu   sync.Mutex
	keys []string
	errs []error
}

// soak makes, completes and deletes items at a steady rate for a time, kills managers
// meanwhile, and says what has grown.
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
	r.add(figure{"soak", "objects that outlived their items", float64(left), "", "<= 0"})
	return nil
}

// left counts what is still there when every item is gone.
func (s *soakRun) countLeftovers(ctx context.Context) (int, error) {
	total := 0
	for _, list := range []client.ObjectList{&v1alpha1.WorkItemList{}, &v1alpha1.NotificationOutboxList{}, &coordinationv1.LeaseList{}} {
		options := []client.ListOption{client.InNamespace(s.namespace)}
		if _, ok := list.(*coordinationv1.LeaseList); ok {
			options = append(options, client.MatchingLabels{v1alpha1.LabelClaim: v1alpha1.LabelClaimValue})
		}
		if err := s.client.List(ctx, list, options...); err != nil {
			return 0, fmt.Errorf("listing what is left: %w", err)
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
	m, err := s.start(ctx, "--leader-elect", "--leader-election-namespace="+s.namespace)
	s.managers[i] = m
	return err
}

// live has an item become due, be completed and be deleted. No garbage collector runs
// here, so this does its work, too.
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

// sample is what there was at one time.
type sample struct {
	at     time.Time
	values map[string]float64
}

// sample counts what must not grow.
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
		"live heap, KiB": heap / 1024, "goroutines": all.sum("go_goroutines"), "series of metrics": float64(series), "objects": objects,
	}})
	return nil
}

// client-go remembers each Event that is not repeated until, at an age of eventsSwept or
// more, it is swept, and sweeps as often. So the heap of a manager that records a steady number
// of Events grows for two such times, and then goes up and down once in each.
const eventSweepInterval = 6 * time.Minute

// report says how much each count has grown, once the first items had lived their lives, and
// if the soak is long enough for that, the first Events were swept.
func (s *soakRun) report(r *report, killed int) {
	const name = "soak"
	settled := s.samples
	if len(settled) > 0 && settled[len(settled)-1].at.Sub(settled[0].at) > 4*eventSweepInterval {
		settled = movingAverage(skipWarmup(settled, 2*eventSweepInterval+time.Minute), eventSweepInterval)
	} else {
		settled = skipWarmup(settled, soakItemLifetime+20*time.Second)
	}
	for _, what := range []string{"live heap, KiB", "goroutines", "series of metrics", "objects"} {
		mean, slope := trend(settled, what)
		r.add(figure{name, what, mean, "", ""}, figure{name, what + ": growth", slope, "per minute", ""})
	}
	repeated, losses := s.receiver.countErrors(s.keys)
	r.add(
		figure{name, "items", float64(len(s.keys)), "", ""},
		figure{name, "managers killed", float64(killed), "", ""},
		figure{name, "calls repeated with the same key", float64(repeated), "", ""},
		figure{name, "losses", float64(losses), "", "<= 0"},
	)
}

// since leaves out the samples of the first time of a soak.
func skipWarmup(samples []sample, skipped time.Duration) []sample {
	for i, s := range samples {
		if s.at.Sub(samples[0].at) >= skipped {
			return samples[i:]
		}
	}
	return nil
}

// evened puts in the place of each sample the mean of those of a whole period that ends with
// it: what only goes up and down in each period does not look as if it grew. The samples of the
// first period have no such mean.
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

// trend is the mean of a value and, by least squares, how much it grows in a minute.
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
