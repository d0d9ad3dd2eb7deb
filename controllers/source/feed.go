// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// feedRegistry manages one feed per key. Sources with the same key share its feed, which stops when the last of them
// unsubscribes.
type feedRegistry struct {
	dynamic   dynamic.Interface
	metadata  metadata.Interface
	discovery discovery.ServerResourcesInterfaceWithContext
	// prometheus is nil if the planner has no server to query.
	prometheus Querier
	clock      clock.Clock
	// toStart receives new feeds for run to start.
	toStart chan *feed
	// onObjectChange is called when an object changes, and onStateChange when a feed syncs, fails or recovers. Both are
	// called once per subscribed source.
	onObjectChange func(source string, kind schema.GroupVersionResource, obj *unstructured.Unstructured)
	onStateChange  func(source string)

	mu    sync.Mutex
	byKey map[feedKey]*feed
}

// informer fills the cache of a feed. It is a cache.SharedIndexInformer or a poller.
type informer interface {
	RunWithContext(ctx context.Context)
	GetIndexer() cache.Indexer
	HasSyncedChecker() cache.DoneChecker
}

// feed caches the objects of one kind, or the series of one query.
type feed struct {
	feedKey

	informer informer
	// retryNow cuts short the backoff after a failed list.
	retryNow chan struct{}
	stopped  chan struct{}

	mu sync.Mutex
	// subscribers has the selectors of the sources that read the kind, by name.
	subscribers map[string]selector
	failure     watchFailure
	// servedKind is the kind of the objects as discovery has reported it. A response with only metadata lacks it.
	servedKind schema.GroupVersionKind
}

// registrySubscriber is the name under which the registry itself subscribes to a feed. No source can have it.
const registrySubscriber = ""

// run starts new feeds until ctx is cancelled. It also watches CRDs.
func (f *feedRegistry) run(ctx context.Context) {
	f.subscribe(feedKey{kind: crds, isMetadataOnly: true}, registrySubscriber, func(*unstructured.Unstructured) bool { return false })
	for {
		select {
		case fd := <-f.toStart:
			go f.runFeed(ctx, fd)
		case <-ctx.Done():
			return
		}
	}
}

// runFeed runs a feed's informer until its last subscriber leaves or ctx is cancelled.
func (f *feedRegistry) runFeed(ctx context.Context, fd *feed) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	f.awaitNamespaces(ctx, fd)
	go fd.informer.RunWithContext(ctx)
	synced := fd.informer.HasSyncedChecker().Done()
	for {
		select {
		case <-synced:
			synced = nil
			f.notifySubscribers(fd)
		case <-fd.stopped:
			return
		case <-ctx.Done():
			return
		}
	}
}

// awaitNamespaces delays a feed until selectors can read the labels of namespaces. Otherwise it would drop the content of selected
// objects, and read each of them again.
func (f *feedRegistry) awaitNamespaces(ctx context.Context, fd *feed) {
	f.mu.Lock()
	awaited := f.byKey[feedKey{kind: namespaces}]
	f.mu.Unlock()
	if awaited == nil || awaited == fd {
		return
	}
	select {
	case <-awaited.informer.HasSyncedChecker().Done():
	case <-awaited.stopped:
	case <-ctx.Done():
	}
}

// subscribe subscribes a source to a feed, starting the feed if necessary.
func (f *feedRegistry) subscribe(key feedKey, source string, selects selector) *feed {
	f.mu.Lock()
	fd, known := f.byKey[key]
	if !known {
		fd = f.newFeed(key)
		f.byKey[key] = fd
	}
	fd.mu.Lock()
	fd.subscribers[source] = selects
	fd.mu.Unlock()
	f.mu.Unlock()
	if !known {
		go func() { f.toStart <- fd }()
	}
	return fd
}

// unsubscribe removes a source from a feed, and stops the feed if it has no subscribers left.
func (f *feedRegistry) unsubscribe(fd *feed, source string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	fd.mu.Lock()
	defer fd.mu.Unlock()
	delete(fd.subscribers, source)
	if len(fd.subscribers) == 0 && f.byKey[fd.feedKey] == fd {
		delete(f.byKey, fd.feedKey)
		close(fd.stopped)
	}
}

func (f *feedRegistry) newFeed(key feedKey) *feed {
	fd := &feed{feedKey: key, retryNow: make(chan struct{}, 1), stopped: make(chan struct{}), subscribers: map[string]selector{}}
	indexers := cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc}
	if key.series == nil {
		fd.informer = f.newWatchingInformer(fd, indexers)
		return fd
	}
	fd.informer = &poller{
		feeds:      f,
		feed:       fd,
		namespaces: f.byKey[feedKey{kind: namespaces}], // Each source subscribes to it first.
		store:      cache.NewIndexer(cache.MetaNamespaceKeyFunc, indexers),
		synced:     make(chan struct{}),
	}
	return fd
}

func (f *feedRegistry) newWatchingInformer(fd *feed, indexers cache.Indexers) cache.SharedIndexInformer {
	lw := &listWatcher{feeds: f, feed: fd, resource: fd.kind}
	var example runtime.Object = &unstructured.Unstructured{}
	if fd.isMetadataOnly {
		example = &metav1.PartialObjectMetadata{}
	}
	watching := kube.NewReportingInformer(&cache.ListWatch{ListWithContextFunc: lw.listObjects, WatchFuncWithContext: lw.watchObjects},
		example, 0, indexers, lw.reportSilence)
	// These two calls cannot fail before the informer has started.
	_ = watching.SetTransform(fd.toCachedObject)
	_, _ = watching.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: func(obj any) { f.handleObjectChange(fd, obj) },
		UpdateFunc: func(old, obj any) {
			if fd.kind == namespaces && hasSameMetadata(old, obj) {
				return // Handling it would enqueue every object in the namespace.
			}
			f.handleObjectChange(fd, obj)
		},
		DeleteFunc: func(obj any) {
			if tombstone, ok := obj.(cache.DeletedFinalStateUnknown); ok {
				obj = tombstone.Obj
			}
			f.handleObjectChange(fd, obj)
		},
	})
	return watching
}

// setFailure records the state of a feed's watch, and enqueues its sources if that has changed.
func (f *feedRegistry) setFailure(fd *feed, failure watchFailure) {
	fd.mu.Lock()
	if failure.reason == fd.failure.reason {
		failure.reportTime = fd.failure.reportTime // A repeated failure does not restart the grace period.
	}
	hasChanged := failure != fd.failure
	fd.failure = failure
	fd.mu.Unlock()
	if hasChanged {
		f.notifySubscribers(fd)
	}
}

func (f *feedRegistry) notifySubscribers(fd *feed) {
	for _, source := range fd.listSubscribers() {
		f.onStateChange(source)
	}
}

func (f *feedRegistry) handleObjectChange(fd *feed, obj any) {
	object, ok := obj.(*cachedObject)
	if !ok {
		return
	}
	if fd.kind == crds {
		f.retryGroupOf(object.GetName())
	}
	for _, source := range fd.listSubscribers() {
		f.onObjectChange(source, fd.kind, object.Unstructured)
	}
}

// retryGroupOf retries the kinds in the group of a CRD that has changed.
func (f *feedRegistry) retryGroupOf(crdName string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, fd := range f.byKey {
		if fd.kind.Group != schema.ParseGroupResource(crdName).Group {
			continue
		}
		select {
		case fd.retryNow <- struct{}{}:
		default:
		}
	}
}

// listSubscribers returns the names of the subscribed sources.
func (fd *feed) listSubscribers() []string {
	fd.mu.Lock()
	defer fd.mu.Unlock()
	names := slices.Collect(maps.Keys(fd.subscribers))
	return slices.DeleteFunc(names, func(name string) bool { return name == registrySubscriber })
}

func (fd *feed) currentFailure() watchFailure {
	fd.mu.Lock()
	defer fd.mu.Unlock()
	return fd.failure
}

// getObject returns a cached object, or nil if it does not exist.
func (fd *feed) getObject(namespace, name string) *cachedObject {
	key := cache.NewObjectName(namespace, name).String()
	found, _, _ := fd.informer.GetIndexer().GetByKey(key)
	object, _ := found.(*cachedObject)
	return object
}

// listObjects returns the cached objects in a namespace, or all of them if namespace is empty.
func (fd *feed) listObjects(namespace string) []*cachedObject {
	var out []*cachedObject
	// This cannot fail, because newFeed adds the index.
	_ = cache.ListAllByNamespace(fd.informer.GetIndexer(), namespace, labels.Everything(), func(found any) {
		out = append(out, found.(*cachedObject))
	})
	return out
}

// trimObject converts metadata-only objects to unstructured ones and drops fields that expressions do not need.
func (fd *feed) trimObject(obj any) (*unstructured.Unstructured, error) {
	if partial, ok := obj.(*metav1.PartialObjectMetadata); ok {
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(partial)
		if err != nil {
			return nil, err
		}
		object := &unstructured.Unstructured{Object: content}
		fd.mu.Lock()
		object.SetGroupVersionKind(fd.servedKind)
		fd.mu.Unlock()
		obj = object
	}
	object, ok := obj.(*unstructured.Unstructured)
	if !ok {
		return nil, fmt.Errorf("unexpected object of the type %T", obj)
	}
	object.SetManagedFields(nil)
	unstructured.RemoveNestedField(object.Object, "metadata", "annotations", corev1.LastAppliedConfigAnnotation)
	return object, nil
}

func hasSameMetadata(old, updated any) bool {
	a, isOldValid := old.(*cachedObject)
	b, isUpdatedValid := updated.(*cachedObject)
	if !isOldValid || !isUpdatedValid {
		return false
	}
	return maps.Equal(a.GetLabels(), b.GetLabels()) &&
		maps.Equal(a.GetAnnotations(), b.GetAnnotations()) &&
		a.GetDeletionTimestamp().Equal(b.GetDeletionTimestamp())
}
