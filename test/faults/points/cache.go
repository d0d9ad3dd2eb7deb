// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// State holds the objects of one world, by name. Callers must not modify them.
type State struct {
	Items     map[string]*v1alpha1.WorkItem
	Outboxes  map[string]*v1alpha1.NotificationOutbox
	Providers map[string]*v1alpha1.NotificationProvider
	Leases    map[string]*coordinationv1.Lease
	// deleted has the UIDs of the objects that no longer exist.
	deleted []string
}

// ObjectCache caches the objects of all worlds. It watches each kind once, so that thousands of worlds can wait for a
// state without polling.
type ObjectCache struct {
	mu         sync.Mutex
	namespaces map[string]*namespaceState
}

type namespaceState struct {
	state   State
	changed chan struct{}
}

func newObjectCache(t *testing.T, cfg *rest.Config, scheme *runtime.Scheme, mapper meta.RESTMapper) (*ObjectCache, error) {
	t.Helper()
	all, err := cache.New(cfg, cache.Options{Scheme: scheme, Mapper: mapper, ByObject: map[client.Object]cache.ByObject{
		&coordinationv1.Lease{}: {Label: labels.SelectorFromSet(labels.Set{v1alpha1.LabelClaim: v1alpha1.LabelClaimValue})},
	}})
	if err != nil {
		return nil, fmt.Errorf("creating a cache: %w", err)
	}
	ctx, stop := context.WithCancel(context.WithoutCancel(t.Context()))
	t.Cleanup(stop)
	go func() { _ = all.Start(ctx) }() // WaitForCacheSync detects a failed start.
	b := &ObjectCache{namespaces: map[string]*namespaceState{}}
	for _, obj := range []client.Object{&v1alpha1.WorkItem{}, &v1alpha1.NotificationOutbox{}, &v1alpha1.NotificationProvider{}, &coordinationv1.Lease{}} {
		informer, err := all.GetInformer(ctx, obj)
		if err != nil {
			return nil, fmt.Errorf("watching %T: %w", obj, err)
		}
		if _, err := informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
			AddFunc:    func(obj any) { b.store(obj, true) },
			UpdateFunc: func(_, obj any) { b.store(obj, true) },
			DeleteFunc: func(obj any) {
				if gone, ok := obj.(toolscache.DeletedFinalStateUnknown); ok {
					obj = gone.Obj
				}
				b.store(obj, false)
			},
		}); err != nil {
			return nil, fmt.Errorf("watching %T: %w", obj, err)
		}
	}
	if !all.WaitForCacheSync(ctx) {
		return nil, errors.New("the caches did not sync")
	}
	return b, nil
}

// store adds, updates or removes an object.
func (b *ObjectCache) store(obj any, exists bool) {
	o, ok := obj.(client.Object)
	if !ok {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	s := b.namespaceState(worldNamespaceOf(o.GetNamespace()))
	if s == nil {
		return
	}
	if !exists {
		s.state.deleted = append(s.state.deleted, string(o.GetUID()))
	}
	switch o := o.(type) {
	case *v1alpha1.WorkItem:
		put(s.state.Items, o, exists)
	case *v1alpha1.NotificationOutbox:
		put(s.state.Outboxes, o, exists)
	case *v1alpha1.NotificationProvider:
		put(s.state.Providers, o, exists)
	case *coordinationv1.Lease:
		put(s.state.Leases, o, exists)
	}
	close(s.changed)
	s.changed = make(chan struct{})
}

func put[T client.Object](objects map[string]T, obj T, exists bool) {
	if exists {
		objects[obj.GetName()] = obj
	} else {
		delete(objects, obj.GetName())
	}
}

// forget drops a namespace's objects and ignores its later events.
func (b *ObjectCache) forget(namespace string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.namespaces[namespace] = nil
}

// namespaceState returns the state of a namespace, or nil if it was forgotten. The caller holds the mutex.
func (b *ObjectCache) namespaceState(namespace string) *namespaceState {
	s, ok := b.namespaces[namespace]
	if !ok {
		s = &namespaceState{changed: make(chan struct{}), state: State{
			Items: map[string]*v1alpha1.WorkItem{}, Outboxes: map[string]*v1alpha1.NotificationOutbox{},
			Providers: map[string]*v1alpha1.NotificationProvider{}, Leases: map[string]*coordinationv1.Lease{},
		}}
		b.namespaces[namespace] = s
	}
	return s
}

// snapshot returns the state of a namespace and a channel that is closed when it changes.
func (b *ObjectCache) snapshot(namespace string) (State, <-chan struct{}) {
	b.mu.Lock()
	defer b.mu.Unlock()
	s := b.namespaceState(namespace)
	return State{
		Items: maps.Clone(s.state.Items), Outboxes: maps.Clone(s.state.Outboxes), deleted: slices.Clone(s.state.deleted),
		Providers: maps.Clone(s.state.Providers), Leases: maps.Clone(s.state.Leases),
	}, s.changed
}

// Wait waits until wanted returns nil for the world's state, and returns that state. If ctx is done first, the error
// includes the last error of wanted.
func (b *ObjectCache) Wait(ctx context.Context, namespace string, wanted func(State) error) (State, error) {
	for {
		state, changed := b.snapshot(namespace)
		missing := wanted(state)
		if missing == nil {
			return state, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return state, fmt.Errorf("%w: %w", context.Cause(ctx), missing)
		}
	}
}

// CatchUp waits until the cache contains everything that was committed in a world before the call.
func (w *World) CatchUp(ctx context.Context) error {
	for _, namespace := range w.Namespaces() {
		if err := w.all.catchUp(ctx, namespace); err != nil {
			return err
		}
	}
	return nil
}

func (all *Worlds) catchUp(ctx context.Context, namespace string) error {
	wanted := map[string]string{}
	for _, list := range []client.ObjectList{
		&v1alpha1.WorkItemList{}, &v1alpha1.NotificationOutboxList{}, &v1alpha1.NotificationProviderList{}, &coordinationv1.LeaseList{},
	} {
		if err := all.Client.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return fmt.Errorf("listing %T: %w", list, err)
		}
		if err := meta.EachListItem(list, func(o runtime.Object) error {
			if obj, ok := o.(client.Object); ok {
				wanted[string(obj.GetUID())] = obj.GetResourceVersion()
			}
			return nil
		}); err != nil {
			return err
		}
	}
	_, err := all.ObjectCache.Wait(ctx, worldNamespaceOf(namespace), func(s State) error { return s.checkVersions(wanted) })
	return err
}

// checkVersions returns an error if the state lacks one of the wanted resource versions.
func (s State) checkVersions(wanted map[string]string) error {
	cached := map[string]string{}
	note := func(obj client.Object) { cached[string(obj.GetUID())] = obj.GetResourceVersion() }
	for _, o := range s.Items {
		note(o)
	}
	for _, o := range s.Outboxes {
		note(o)
	}
	for _, o := range s.Providers {
		note(o)
	}
	for _, o := range s.Leases {
		note(o)
	}
	for uid, version := range wanted {
		if !slices.Contains(s.deleted, uid) && (kube.IsOlder(cached[uid], version) || cached[uid] == "") {
			return fmt.Errorf("version %s of %s is not cached yet", version, uid)
		}
	}
	return nil
}
