// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	crcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
)

// maxConcurrentPages bounds the memory for pages that are not trimmed yet. Each watched namespace has its own informers,
// which all list at the same time.
const maxConcurrentPages = 3

// storeCache is a cache that keeps the stores of its informers, of which it has one per type and watched namespace.
type storeCache struct {
	crcache.Cache

	mu     sync.Mutex
	stores map[reflect.Type][]cache.Store
}

// NewCache returns the manager's cache; see ListItems, ListOutboxes and FindOutbox.
//
// To list the outboxes or the Leases of one namespace, a caller must also select by an indexed field.
func NewCache(cfg *rest.Config, o crcache.Options) (crcache.Cache, error) {
	if o.HTTPClient == nil {
		httpClient, err := rest.HTTPClientFor(cfg)
		if err != nil {
			return nil, err
		}
		o.HTTPClient = httpClient
	}
	o.HTTPClient = withPageTimerRestarts(o.HTTPClient)
	api, err := client.New(cfg, client.Options{HTTPClient: o.HTTPClient, Scheme: o.Scheme, Mapper: o.Mapper})
	if err != nil {
		return nil, err
	}
	namespaces := slices.Sorted(maps.Keys(o.DefaultNamespaces))
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	c := &storeCache{stores: map[reflect.Type][]cache.Store{}}
	newInformer := o.NewInformer
	slots := make(chan struct{}, maxConcurrentPages)
	o.NewInformer = func(
		lw cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers,
	) cache.SharedIndexInformer {
		kind := reflect.TypeOf(example)
		lw = nameUndecodable(lw, example, api, namespaces)
		if !needsNamespaceIndex(example) {
			indexers = maps.Clone(indexers)
			delete(indexers, cache.NamespaceIndex)
		}
		informer := newInformer(limitLists(lw, slots), example, resync, indexers)
		c.mu.Lock()
		defer c.mu.Unlock()
		c.stores[kind] = append(c.stores[kind], informer.GetStore())
		return informer
	}
	c.Cache, err = crcache.New(cfg, o)
	return c, err
}

// needsNamespaceIndex is false for the most numerous kinds, which no controller lists by namespace alone. The index takes about
// 50 bytes per object, and each relist builds it again.
func needsNamespaceIndex(example runtime.Object) bool {
	switch example.(type) {
	case *v1alpha1.NotificationOutbox, *coordinationv1.Lease:
		return false
	}
	return true
}

// nameUndecodable makes the error of a page name its undecodable objects. controller-runtime does not reveal the namespace of lw, so
// it looks for the page in each of the watched namespaces.
func nameUndecodable(lw cache.ListerWatcher, example runtime.Object, api client.Reader, namespaces []string) cache.ListerWatcher {
	from := cache.ToListerWatcherWithContext(lw)
	list := func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
		page, err := from.ListWithContext(ctx, o)
		if err == nil {
			return page, nil
		}
		for _, namespace := range namespaces {
			named := undecodable.Explain(ctx, api, err, example, client.InNamespace(namespace), client.Limit(o.Limit), client.Continue(o.Continue))
			if errors.Is(named, undecodable.ErrObject) {
				return nil, named
			}
		}
		return nil, err
	}
	return &cache.ListWatch{ListWithContextFunc: list, WatchFuncWithContext: from.WatchWithContext}
}

// limitLists makes each list request of lw hold one of the slots, until it ends or times out.
func limitLists(lw cache.ListerWatcher, slots chan struct{}) cache.ListerWatcher {
	from := cache.ToListerWatcherWithContext(lw)
	list := func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
		select {
		case slots <- struct{}{}:
			defer func() { <-slots }()
			return listWithTimeout(ctx, from, o)
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
	return &cache.ListWatch{ListWithContextFunc: list, WatchFuncWithContext: from.WatchWithContext}
}

// ListItems returns all WorkItems, which the caller must not modify. If reader is from NewCache or NewClient, they are not
// copied. Even with UnsafeDisableDeepCopy, List copies each struct, which adds a third to the memory of the cache.
func ListItems(ctx context.Context, reader client.Reader) ([]*v1alpha1.WorkItem, error) {
	var list v1alpha1.WorkItemList
	return listShared(ctx, reader, &list, &list.Items)
}

// ListOutboxes is like ListItems, for NotificationOutboxes.
func ListOutboxes(ctx context.Context, reader client.Reader) ([]*v1alpha1.NotificationOutbox, error) {
	var list v1alpha1.NotificationOutboxList
	return listShared(ctx, reader, &list, &list.Items)
}

// FindOutbox returns a cached outbox, which the caller must not modify, or nil if the cache does not show it. Like ListItems,
// it copies nothing if reader is from NewCache or NewClient.
func FindOutbox(ctx context.Context, reader client.Reader, key client.ObjectKey) *v1alpha1.NotificationOutbox {
	c, ok := asStoreCache(reader)
	if !ok {
		ob := &v1alpha1.NotificationOutbox{}
		if err := reader.Get(ctx, key, ob, client.UnsafeDisableDeepCopy); err != nil {
			return nil
		}
		return ob
	}
	storeKey := key.String()
	for _, store := range c.getStores(reflect.TypeFor[*v1alpha1.NotificationOutbox]()) {
		stored, _, _ := store.GetByKey(storeKey)
		if ob, ok := stored.(*v1alpha1.NotificationOutbox); ok {
			return ob
		}
	}
	return nil
}

func asStoreCache(reader client.Reader) (*storeCache, bool) {
	if c, ok := reader.(*trimAwareClient); ok {
		reader = c.cache
	}
	c, ok := reader.(*storeCache)
	return c, ok
}

// listShared returns all objects of a type. items points to the items of list.
func listShared[T any, P interface {
	*T
	client.Object
}](ctx context.Context, reader client.Reader, list client.ObjectList, items *[]T) (all []P, err error) {
	c, ok := asStoreCache(reader)
	if !ok {
		err = reader.List(ctx, list, client.UnsafeDisableDeepCopy)
		for i := range *items {
			all = append(all, &(*items)[i])
		}
		return all, err
	}
	stores, err := c.getSyncedStores(ctx, P(new(T)))
	for _, store := range stores {
		objects := store.List()
		all = slices.Grow(all, len(objects))
		for _, obj := range objects {
			if typed, ok := obj.(P); ok {
				all = append(all, typed)
			}
		}
	}
	return all, err
}

func (c *storeCache) getSyncedStores(ctx context.Context, example client.Object) ([]cache.Store, error) {
	informer, err := c.GetInformer(ctx, example) // It waits for the sync only if the cache has started.
	if err != nil {
		return nil, err
	}
	if !informer.HasSynced() {
		return nil, &crcache.ErrCacheNotStarted{}
	}
	return c.getStores(reflect.TypeOf(example)), nil
}

func (c *storeCache) getStores(kind reflect.Type) []cache.Store {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.stores[kind]
}
