// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// shares is the percentage of a mixed burst that goes to each path. The remaining items use pathPrompt.
var shares = map[string]int{pathSlow: 10, pathFailing: 5}

// benchRefusing delivers a burst through one provider that rejects the first attempt of one in twenty notifications.
func benchRefusing(ctx context.Context, l *lab, s sizes, r *report) error {
	f, managers, provider, err := l.startFleet(ctx, fleetOptions{n: 1, path: pathFlaky})
	if err != nil {
		return err
	}
	result, err := f.burst(ctx, managers, provider, s.burst)
	if err != nil {
		return err
	}
	const name = "refusing"
	r.add(
		figure{name, "time to last outcome, 5% rejected once", result.took.Seconds(), "s", ""},
	)
	r.add(errorFigures(name, result.duplicates, result.losses)...)
	return nil
}

// benchMixed delivers a burst in which some items use a slow provider and some use one that rejects each first attempt. It
// measures their impact on the other items.
func benchMixed(ctx context.Context, l *lab, s sizes, r *report) error {
	f, managers, provider, err := l.startFleet(ctx, fleetOptions{n: 1, path: pathPrompt})
	if err != nil {
		return err
	}
	due := time.Now().Add(leadTime(s.burst)).Truncate(time.Second)
	var others []*v1alpha1.WorkItem
	for path, share := range shares {
		name := path[1:]
		if _, err := f.createProvider(ctx, name, l.receiver.base+path); err != nil {
			return err
		}
		items, err := f.createItems(ctx, batch{name: name, n: s.burst * share / 100, due: due, provider: name})
		if err != nil {
			return err
		}
		others = append(others, items...)
	}
	prompt, err := f.createItems(ctx, batch{name: "prompt", n: s.burst - len(others), due: due, provider: provider.Name})
	if err != nil {
		return err
	}
	if err := awaitIdle(ctx, managers, time.Until(due)); err != nil {
		return errors.Join(errSetupTooSlow, err)
	}
	before, err := f.readMeter(ctx, managers)
	if err != nil {
		return err
	}
	if err := f.awaitDelivered(ctx, prompt); err != nil {
		return err
	}
	took := time.Since(due)
	result, err := f.measureDelivery(ctx, before, append(others, prompt...), due)
	if err != nil {
		return err
	}
	const name = "mixed"
	r.add(
		figure{name, "delivered, for the 85% with a fast provider", float64(len(prompt)) / took.Seconds(), "items/s", ""},
		figure{name, "time to last outcome, 10% slow and 5% rejected once", result.took.Seconds(), "s", ""},
		figure{name, "writes", result.writes(matchAll) / float64(result.items), "per delivery", ""},
	)
	r.add(errorFigures(name, result.duplicates, result.losses)...)
	return nil
}
