// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createConcurrency is the number of objects that the benchmark creates concurrently.
const createConcurrency = 32

// fixture is a namespace, or all namespaces, with the items of one measurement.
type fixture struct {
	*lab
	namespace string
	// binary is the manager binary to run for the namespace.
	binary string
}

// createProvider creates a webhook provider for url.
func (f *fixture) createProvider(ctx context.Context, name, url string, changes ...wrappers.ProviderChange) (*v1alpha1.NotificationProvider, error) {
	p := wrappers.DraftProvider(name, f.namespace, url, append([]wrappers.ProviderChange{wrappers.KeyedIdempotency(v1alpha1.DialectIETF)}, changes...)...)
	if err := f.client.Create(ctx, p); err != nil {
		return nil, fmt.Errorf("creating a provider: %w", err)
	}
	return p, nil
}

// batch describes a set of similar items.
type batch struct {
	name     string
	n        int
	due      time.Time
	provider string
	// criticalEvery makes every nth item Critical. 0 means none.
	criticalEvery int
	// namespaces take turns to hold the items. The default is the fixture's namespace.
	namespaces []string
}

// objectKeys returns the namespaces and names of a batch's items.
func (f *fixture) objectKeys(b batch) []client.ObjectKey {
	keys := make([]client.ObjectKey, b.n)
	for i := range keys {
		keys[i] = client.ObjectKey{Namespace: f.namespace, Name: fmt.Sprintf("%s-%06d", b.name, i)}
		if len(b.namespaces) > 0 {
			keys[i].Namespace = b.namespaces[i%len(b.namespaces)]
		}
	}
	return keys
}

// createItems creates a batch of items.
func (f *fixture) createItems(ctx context.Context, b batch) ([]*v1alpha1.WorkItem, error) {
	out := make([]*v1alpha1.WorkItem, b.n)
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(createConcurrency)
	for i, key := range f.objectKeys(b) {
		group.Go(func() error {
			out[i] = newItem(key.Namespace, key.Name, b.due, b.provider)
			if b.criticalEvery > 0 && i%b.criticalEvery == b.criticalEvery-1 {
				out[i].Spec.Priority = v1alpha1.PriorityCritical
			}
			if err := f.client.Create(ctx, out[i]); err != nil {
				return fmt.Errorf("creating an item: %w", err)
			}
			return nil
		})
	}
	return out, group.Wait()
}

func newItem(namespace, name string, due time.Time, provider string) *v1alpha1.WorkItem {
	return wrappers.DraftWorkItem(name, namespace, wrappers.Notify(provider), func(item *v1alpha1.WorkItem) {
		item.Spec.Title, item.Spec.Description = "Renew the certificate of "+name, "It expires soon and is not renewed automatically."
		item.Spec.Assignee, item.Spec.DueTime = "sre-oncall", &metav1.Time{Time: due}
	})
}

// keyOf returns the idempotency key of the notification for an item's first occurrence.
func keyOf(item *v1alpha1.WorkItem) string {
	return intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1,
		Provider: item.Spec.Notify[0].ProviderName,
	}.Key()
}

func keysOf(items []*v1alpha1.WorkItem) []string {
	var out []string
	for _, item := range items {
		out = append(out, keyOf(item))
	}
	return out
}

// countUnreported counts the items whose status does not report the notification as sent.
func (f *fixture) countUnreported(ctx context.Context, items []*v1alpha1.WorkItem) (int, error) {
	list := &v1alpha1.WorkItemList{}
	if err := f.client.List(ctx, list, client.InNamespace(f.namespace)); err != nil {
		return 0, fmt.Errorf("listing items: %w", err)
	}
	reported := map[string]bool{}
	for i := range list.Items {
		in := list.Items[i].Status.Notifications
		reported[list.Items[i].Name] = len(in) == 1 && in[0].Phase == v1alpha1.NotificationSent
	}
	missing := 0
	for _, item := range items {
		if !reported[item.Name] {
			missing++
		}
	}
	return missing, nil
}

// createDueItem creates one item for the provider "prompt".
func (f *fixture) createDueItem(ctx context.Context) ([]*v1alpha1.WorkItem, error) {
	return f.createItems(ctx, batch{name: fmt.Sprint("due-", time.Now().UnixMilli()), n: 1, due: time.Now(), provider: "prompt"})
}
