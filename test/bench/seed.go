// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const (
	// minRest is the shortest pause between seeding and a timed run.
	minRest = 2 * time.Second
	// defaultSeedPerItem estimates the time to seed an item until it has been measured.
	defaultSeedPerItem = 3 * time.Millisecond
)

// seedItems creates a batch of items that already have their first status. It creates one item, has prepare give it a status, and
// copies it in etcd, which is several times faster than two API writes for each item.
func (f *fixture) seedItems(
	ctx context.Context, b batch, prepare func(context.Context, *v1alpha1.WorkItem) error,
) ([]*v1alpha1.WorkItem, error) {
	start := time.Now()
	keys := f.objectKeys(b)
	model := newItem(keys[0].Namespace, keys[0].Name, b.due, b.provider)
	if err := f.client.Create(ctx, model); err != nil {
		return nil, fmt.Errorf("creating an item: %w", err)
	}
	if err := prepare(ctx, model); err != nil {
		return nil, err
	}
	if err := f.cloneItem(ctx, model, keys[1:], txnSizeWatched); err != nil {
		return nil, err
	}
	list := &v1alpha1.WorkItemList{}
	if err := f.client.List(ctx, list, client.InNamespace(f.namespace)); err != nil {
		return nil, fmt.Errorf("listing items: %w", err)
	}
	var items []*v1alpha1.WorkItem
	for i := range list.Items {
		if strings.HasPrefix(list.Items[i].Name, b.name+"-") {
			items = append(items, &list.Items[i])
		}
	}
	f.seedPerItem = time.Since(start) / time.Duration(b.n)
	return items, nil
}

// seedBurst seeds items for running managers and chooses their due time. It returns halfway through the remaining time, so that
// the caller's meter excludes the work of caching the items.
func (f *fixture) seedBurst(ctx context.Context, managers []*manager, b batch) (items []*v1alpha1.WorkItem, due time.Time, err error) {
	// A status from before the provider is Ready would be rewritten in every copy.
	if err := awaitIdle(ctx, managers, deliveryTimeout); err != nil {
		return nil, due, err
	}
	seeding := time.Duration(b.n) * cmp.Or(f.seedPerItem, defaultSeedPerItem)
	b.due = time.Now().Add(4*minRest + 2*seeding).Truncate(time.Second)
	items, err = f.seedItems(ctx, b, f.awaitStatus)
	if err != nil {
		return nil, due, err
	}
	rest := time.Until(b.due)
	if rest < minRest {
		return nil, due, errSetupTooSlow
	}
	return items, b.due, sleep(ctx, rest/2)
}

// awaitStatus waits until a manager has written the item's first status.
func (f *fixture) awaitStatus(ctx context.Context, item *v1alpha1.WorkItem) error {
	return await(ctx, "the status of an item", func() (bool, error) {
		err := f.client.Get(ctx, client.ObjectKeyFromObject(item), item)
		return item.Status.Phase != "", err
	})
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
