// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// criticalEvery makes every nth item Critical.
const criticalEvery = 20

// benchLimited sends a burst to receivers limited to 5 requests per second. It measures how close the throughput gets to the
// limit, how many requests are rejected, and whether Critical items are sent first. There is one receiver per rate limiting
// algorithm, and they share only the manager.
func benchLimited(ctx context.Context, l *lab, s sizes, r *report) error {
	f, err := l.newFixture(ctx)
	if err != nil {
		return err
	}
	m, err := f.start(ctx)
	if err != nil {
		return err
	}
	paths := []string{pathWindow, pathSliding, pathBucket}
	due := time.Now().Add(leadTime(len(paths) * s.limited)).Truncate(time.Second)
	var items []*v1alpha1.WorkItem
	for _, path := range paths {
		name := path[1:]
		if _, err := f.createProvider(ctx, name, l.receiver.base+path); err != nil {
			return err
		}
		created, err := f.createItems(ctx, batch{name: name, n: s.limited, due: due, provider: name, criticalEvery: criticalEvery})
		if err != nil {
			return err
		}
		items = append(items, created...)
	}
	managers := []*manager{m}
	if err := awaitIdle(ctx, managers, time.Until(due)); err != nil {
		return errors.Join(errSetupTooSlow, err)
	}
	before, err := f.readMeter(ctx, managers)
	if err != nil {
		return err
	}
	result, err := f.measureDelivery(ctx, before, items, due)
	if err != nil {
		return err
	}
	for i, path := range paths {
		r.add(l.receiver.limits[path].figures(path[1:], due, items[i*s.limited:(i+1)*s.limited])...)
	}
	r.add(errorFigures("limited", result.duplicates, result.losses)...)
	return nil
}

// figures returns a rate-limited path's results for items that became due at the given time.
func (l *limiter) figures(name string, due time.Time, items []*v1alpha1.WorkItem) []figure {
	n := float64(len(l.accepted))
	took := l.accepted[len(l.accepted)-1].Sub(due)
	return []figure{
		{name, "throughput as a fraction of the receiver's rate limit", n / took.Seconds() / limitRate, "", ""},
		{name, "rate limited", 100 * float64(l.rejected) / (n + float64(l.rejected)), "% of requests", ""},
		{name, "other items sent before the last Critical item", float64(l.countBeforeLastCritical(items)), fmt.Sprintf("of %d", len(items)), ""},
	}
}

// countBeforeLastCritical counts the non-Critical items delivered before the last Critical one.
func (l *limiter) countBeforeLastCritical(items []*v1alpha1.WorkItem) int {
	critical := map[string]bool{}
	for _, item := range items {
		if item.Spec.Priority == v1alpha1.PriorityCritical {
			critical[keyOf(item)] = true
		}
	}
	others, before := 0, 0
	for _, key := range l.keys {
		if critical[key] {
			before = others
		} else {
			others++
		}
	}
	return before
}
