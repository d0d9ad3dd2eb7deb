// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// floorConcurrency is the number of items that the floor processes concurrently. It matches the operator's 16 item workers plus
// 16 outbox workers.
const floorConcurrency = 32

// floorHolder has the same length as a manager's identity.
const floorHolder = "a-machine-of-some-name_00000000-0000-0000-0000-000000000000"

// measureWrites performs only the four writes of a delivery for each item, with the same objects that the operator writes.
// There are no watches, caches, provider requests, Events or status reports. It returns the rate in items per second.
func (f *fixture) measureWrites(ctx context.Context, items []*v1alpha1.WorkItem, provider *v1alpha1.NotificationProvider) (float64, error) {
	start := time.Now()
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(floorConcurrency)
	for _, item := range items {
		group.Go(func() error { return f.writeDelivery(ctx, item, provider) })
	}
	if err := group.Wait(); err != nil {
		return 0, err
	}
	return float64(len(items)) / time.Since(start).Seconds(), nil
}

func (f *fixture) writeDelivery(ctx context.Context, item *v1alpha1.WorkItem, provider *v1alpha1.NotificationProvider) error {
	if err := f.updateStatus(ctx, item, time.Now()); err != nil {
		return err
	}
	ob := wrappers.Desired(item, &item.Status.Notifications[0], provider)
	if err := f.operator.client.Create(ctx, ob); err != nil {
		return fmt.Errorf("creating an outbox: %w", err)
	}
	now, d := time.Now(), provider.Spec.LeaseDuration.Duration
	if err := f.operator.client.Create(ctx, claim.New(ob, floorHolder, d, now)); err != nil {
		return fmt.Errorf("creating a Lease: %w", err)
	}
	started := outbox.RunningAttempt{Number: 1, Holder: floorHolder, At: now}
	ob.Status = outbox.RecordOutcome(ob, provider, started, httpcall.FromStatus(http.StatusOK), time.Now(), now.Add(d))
	if err := f.operator.client.Status().Update(ctx, ob); err != nil {
		return fmt.Errorf("recording an outcome: %w", err)
	}
	return nil
}

// updateStatus computes and writes an item's status as of now.
func (f *fixture) updateStatus(ctx context.Context, item *v1alpha1.WorkItem, now time.Time) error {
	item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
	if err := f.operator.client.Status().Update(ctx, item); err != nil {
		return fmt.Errorf("writing the status of an item: %w", err)
	}
	return nil
}

// initStatus writes the status that the operator gives to an item that is not yet due.
func (f *fixture) initStatus(ctx context.Context, item *v1alpha1.WorkItem) error {
	return f.updateStatus(ctx, item, time.Now())
}
