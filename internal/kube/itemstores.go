// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	crcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// itemCache is a cache that keeps the stores of its WorkItem informers, of which it has one per watched namespace.
type itemCache struct {
	crcache.Cache

	mu     sync.Mutex
	stores []cache.Store
}

// NewCache returns the manager's cache; see newDecodingCache and ListItems.
func NewCache(cfg *rest.Config, o crcache.Options) (_ crcache.Cache, err error) {
	c, newInformer := &itemCache{}, o.NewInformer
	o.NewInformer = func(lw cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers) cache.SharedIndexInformer {
		informer := newInformer(lw, example, resync, indexers)
		if _, isItem := example.(*v1alpha1.WorkItem); isItem {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.stores = append(c.stores, informer.GetStore())
		}
		return informer
	}
	c.Cache, err = newDecodingCache(cfg, o)
	return c, err
}

// ListItems returns all WorkItems, which the caller must not modify. If reader is from NewCache, they are not copied. Even
// with UnsafeDisableDeepCopy, List copies each struct, which adds a third to the memory of the cache.
func ListItems(ctx context.Context, reader client.Reader) ([]*v1alpha1.WorkItem, error) {
	if c, ok := reader.(*itemCache); ok {
		return c.listStores(ctx)
	}
	var list v1alpha1.WorkItemList
	err := reader.List(ctx, &list, client.UnsafeDisableDeepCopy)
	items := make([]*v1alpha1.WorkItem, len(list.Items))
	for i := range items {
		items[i] = &list.Items[i]
	}
	return items, err
}

func (c *itemCache) listStores(ctx context.Context) (items []*v1alpha1.WorkItem, _ error) {
	informer, err := c.GetInformer(ctx, &v1alpha1.WorkItem{}) // It waits for the sync only if the cache has started.
	if err != nil {
		return nil, err
	}
	if !informer.HasSynced() {
		return nil, &crcache.ErrCacheNotStarted{}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, store := range c.stores {
		for _, obj := range store.List() {
			if item, ok := obj.(*v1alpha1.WorkItem); ok {
				items = append(items, item)
			}
		}
	}
	return items, nil
}
