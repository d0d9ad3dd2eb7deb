// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"

	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/internal/options"
)

// watchedKinds are the kinds that a process caches.
var watchedKinds = []string{v1alpha1.KindNotificationProvider, v1alpha1.KindWorkItem, v1alpha1.KindNotificationOutbox, kindLease}

// laggingCache is a process's cache. Each kind catches up with the store one event at a time, independently of the
// others. The methods that it lacks panic.
type laggingCache struct {
	cache.Cache

	world    *world
	objects  objects
	pending  map[string][]change
	handlers map[string][]toolscache.ResourceEventHandler
	// indexes has the index functions by kind and field.
	indexes map[[2]string]client.IndexerFunc
}

func newCache(w *world) *laggingCache {
	c := &laggingCache{
		world: w, objects: objects{}, pending: map[string][]change{},
		handlers: map[string][]toolscache.ResourceEventHandler{}, indexes: map[[2]string]client.IndexerFunc{},
	}
	for _, kind := range watchedKinds {
		for _, obj := range w.store.objects[kind] {
			c.objects.put(transform(obj))
		}
	}
	return c
}

var managerTransform = controllers.ManagerOptions(options.Options{}).Cache.DefaultTransform

// transform returns a stored object as the manager caches it. obj may be nil.
func transform(obj client.Object) client.Object {
	if obj == nil {
		return nil
	}
	cached, _ := managerTransform(copyObject(obj))
	return cached.(client.Object)
}

// announceInitialList passes the cached objects to the handlers, once all are registered.
func (c *laggingCache) announceInitialList() {
	for _, kind := range watchedKinds {
		for _, obj := range c.objects.list(kind) {
			for _, h := range c.handlers[kind] {
				h.OnAdd(obj, true)
			}
		}
	}
}

// applyNextEvent applies the oldest pending event of a kind.
func (c *laggingCache) applyNextEvent(kind string) {
	c.world.mu.Lock()
	next := c.pending[kind][0]
	c.pending[kind] = c.pending[kind][1:]
	before, after := transform(next.before), transform(next.after)
	if after == nil {
		delete(c.objects[kind], client.ObjectKeyFromObject(before))
	} else {
		c.objects.put(after)
	}
	c.world.mu.Unlock()
	for _, h := range c.handlers[kind] {
		switch {
		case before == nil:
			h.OnAdd(after, false)
		case after == nil:
			h.OnDelete(before)
		default:
			h.OnUpdate(before, after)
		}
	}
}

// IndexField implements client.FieldIndexer.
func (c *laggingCache) IndexField(_ context.Context, obj client.Object, field string, extract client.IndexerFunc) error {
	c.indexes[[2]string{kindOf(obj), field}] = extract
	return nil
}

// WaitForCacheSync implements cache.Cache.
func (*laggingCache) WaitForCacheSync(context.Context) bool { return true }

// GetInformer implements cache.Cache.
func (c *laggingCache) GetInformer(_ context.Context, obj client.Object, _ ...cache.InformerGetOption) (cache.Informer, error) {
	return informer{cache: c, kind: kindOf(obj)}, nil
}

type informer struct {
	cache.Informer

	cache *laggingCache
	kind  string
}

// AddEventHandlerWithOptions implements cache.Informer.
func (i informer) AddEventHandlerWithOptions(
	h toolscache.ResourceEventHandler, _ toolscache.HandlerOptions,
) (toolscache.ResourceEventHandlerRegistration, error) {
	i.cache.world.mu.Lock()
	defer i.cache.world.mu.Unlock()
	i.cache.handlers[i.kind] = append(i.cache.handlers[i.kind], h)
	return registration{}, nil
}

type registration struct {
	toolscache.ResourceEventHandlerRegistration
}

// HasSynced implements toolscache.ResourceEventHandlerRegistration.
func (registration) HasSynced() bool { return true }
