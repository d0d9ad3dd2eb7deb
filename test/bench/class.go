// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	caseClass = "class"
	// classStream is how long due items are created after the edit of a class, at classStreamRate items per second.
	classStream     = 20 * time.Second
	classStreamRate = 2
)

// benchClass measures how the edit of a class with many items delays the items that become due meanwhile.
func benchClass(ctx context.Context, l *lab, s sizes, r *report) error {
	f, managers, provider, err := l.startFleet(ctx, fleetOptions{n: 1, path: pathPrompt})
	if err != nil {
		return err
	}
	m := managers[0]
	if err := f.warmUp(ctx, managers, provider); err != nil {
		return err
	}
	base, err := m.liveHeap(ctx)
	if err != nil {
		return err
	}
	class := &v1alpha1.WorkItemClass{Name: v1alpha1.DefaultClassName, Spec: v1alpha1.WorkItemClassSpec{
		TimeZone: "Europe/Berlin", Notify: wrappers.Targets([]string{provider.Name}), Reminders: []v1alpha1.Reminder{{Before: "7d"}},
	}}
	if err := f.createHeirs(ctx, class, s.heirs); err != nil {
		return err
	}
	if err := m.awaitReconciled(ctx); err != nil {
		return err
	}
	if err := m.measureIdle(ctx, caseClass, s.heirs, base, r); err != nil {
		return err
	}

	before, err := m.scrape(ctx)
	if err != nil {
		return err
	}
	class.Spec.RepeatEvery = "1w"
	editTime := time.Now()
	if err := f.client.Update(ctx, class); err != nil {
		return fmt.Errorf("editing the class: %w", err)
	}
	items, createdAt, err := f.streamItems(ctx, provider.Name, classStreamRate, classStream)
	if err != nil {
		return err
	}
	if err := f.awaitDelivered(ctx, items); err != nil {
		return err
	}
	var longest time.Duration
	for key, at := range l.receiver.arrivals(keysOf(items)) {
		longest = max(longest, at.Sub(createdAt[key]))
	}
	idleSince, err := awaitIdleSince(ctx, managers, deliveryTimeout)
	if err != nil {
		return err
	}
	after, err := m.scrape(ctx)
	if err != nil {
		return err
	}
	requests := after.sum("rest_client_requests_total") - before.sum("rest_client_requests_total")
	r.add(
		figure{caseClass, fmt.Sprintf("longest delay of a due item during an edit, %d items", s.heirs), longest.Seconds(), "s", "<= 2"},
		figure{caseClass, fmt.Sprintf("time to apply the edit, %d items", s.heirs), idleSince.Sub(editTime).Seconds(), "s", ""},
		figure{caseClass, "requests, including those of the due items", requests / float64(s.heirs), "per item", ""},
	)
	duplicates, losses := l.receiver.countErrors(keysOf(items))
	r.add(errorFigures(caseClass, duplicates, losses)...)
	return nil
}

// createHeirs creates a class, and n items with only a title and a date in a year.
func (f *fixture) createHeirs(ctx context.Context, class *v1alpha1.WorkItemClass, n int) error {
	if err := f.client.Create(ctx, class); err != nil {
		return fmt.Errorf("creating the class: %w", err)
	}
	keys := f.objectKeys(batch{name: "heir", n: n})
	model := &v1alpha1.WorkItem{Namespace: f.namespace, Name: keys[0].Name}
	model.Spec = v1alpha1.WorkItemSpec{Title: "Renew the domain", DueDate: v1alpha1.DateOf(time.Now().AddDate(1, 0, 0))}
	if err := f.client.Create(ctx, model); err != nil {
		return fmt.Errorf("creating an item: %w", err)
	}
	if err := f.awaitStatus(ctx, model); err != nil {
		return err
	}
	if model.Status.Inherited == nil {
		return errors.New("the item has not inherited from its class")
	}
	return f.cloneItem(ctx, model, keys[1:], txnSizeWatched)
}
