// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"errors"
	"reflect"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
)

var errNoWatchResponse = errors.New("the API server did not respond to a watch request")

// mirror is an informer cache that tracks whether it is stale. One watch serves any number of readers, which must not
// modify the objects.
type mirror struct {
	source   *lister.ListWatcher
	informer cache.SharedIndexInformer
	clock    clock.PassiveClock
	log      logr.Logger
	// firstList receives the result of the first list, after its last page or an error.
	firstList     chan error
	firstListOnce sync.Once
	// isWatchFailing stays set while only the lists between failed watches update the mirror.
	isWatchFailing atomic.Bool

	mu sync.Mutex
	// since is the time of the first failed request, or zero if the last request succeeded. cause is the last error.
	since time.Time
	cause error
}

// newMirror returns a mirror of the objects that source selects. example is an empty object of their type. To save memory, the
// mirror removes the managed fields from each object, and then stores the result of trim, which removes any other fields that the
// board does not need. It does so page by page, so a list never holds all objects in full.
func newMirror[T client.Object](source *lister.ListWatcher, example T, clk clock.PassiveClock, trim func(T) client.Object) *mirror {
	m := &mirror{source: source, clock: clk, firstList: make(chan error, 1)}
	listWatch := &cache.ListWatch{ListWithContextFunc: m.listPage, WatchFuncWithContext: m.startWatch}
	m.informer = kube.NewReportingInformer(listWatch, example, 0, cache.Indexers{}, m.recordWatch) // 0 disables periodic resyncs.

	// The two setters below fail only after the informer has started.
	ignoreError := func(context.Context, *cache.Reflector, error) {} // recordResult reports these errors.
	_ = m.informer.SetWatchErrorHandlerWithContext(ignoreError)
	_ = m.informer.SetTransform(func(obj any) (any, error) {
		if typed, ok := obj.(T); ok {
			trimManagedFields(typed)
			return trim(typed), nil
		}
		return obj, nil
	})
	return m
}

// listPage reads one page of objects for the informer, and records the result of a whole list. When the first list has reached
// its last page or has failed, listPage passes the result to Start, which is waiting for it.
func (m *mirror) listPage(ctx context.Context, raw metav1.ListOptions) (runtime.Object, error) {
	options := *m.source.Options
	options.Raw = &raw
	// The client overwrites Raw.Limit and Raw.Continue with options.Limit and options.Continue, so copy the values there.
	options.Limit = raw.Limit
	options.Continue = raw.Continue

	page := m.source.List.DeepCopyObject().(client.ObjectList) // source.List is an empty list of the right type.
	requestCtx, cancel := context.WithTimeout(ctx, kube.ListTimeout)
	defer cancel()
	err := m.source.Client.List(requestCtx, page, &options)
	hasListEnded := err != nil || page.GetContinue() == ""
	if hasListEnded {
		m.recordResult(ctx, err)
		m.firstListOnce.Do(func() { m.firstList <- err })
	}
	return page, err
}

// startWatch starts a watch for the informer, and records whether that succeeded.
func (m *mirror) startWatch(ctx context.Context, raw metav1.ListOptions) (watch.Interface, error) {
	w, err := m.source.WatchWithContext(ctx, raw)
	// After a timeout or a dropped connection, client-go returns an empty watch instead of an error, and the informer tries again.
	if reflect.TypeOf(w) == reflect.TypeOf(watch.NewEmptyWatch()) {
		m.recordResult(ctx, errNoWatchResponse)
		return w, nil
	}
	m.recordResult(ctx, err)
	return w, err
}

// Start runs the mirror in the background until ctx ends. Start returns when the mirror holds all objects, or when the first list
// fails. After such a failure, the mirror keeps retrying in the background. It logs only if ctx has a logger.
func (m *mirror) Start(ctx context.Context) error {
	m.log = logr.FromContextOrDiscard(ctx)
	go m.informer.RunWithContext(klog.NewContext(ctx, logr.Discard()))
	select {
	case <-ctx.Done():
		return ctx.Err()
	case err := <-m.firstList:
		if err != nil {
			return err
		}
	}
	// The list has been read, but the informer may not have stored its objects yet.
	select {
	case <-ctx.Done():
	case <-m.informer.HasSyncedChecker().Done():
	}
	return ctx.Err()
}

// recordResult records whether a request to the API server succeeded. The mirror is stale from the first failure until the next
// success.
func (m *mirror) recordResult(ctx context.Context, err error) {
	if ctx.Err() != nil {
		return // The board is shutting down, which cancels its requests.
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	previous := m.cause
	m.cause = err
	if err == nil {
		m.since = time.Time{}
		return
	}
	if previous == nil {
		m.since = m.clock.Now()
	}
	// A watch fails first, and only the list after it names an undecodable object.
	namesNewObject := errors.Is(err, undecodable.ErrObject) && previous != nil && previous.Error() != err.Error()
	if previous == nil || namesNewObject {
		m.log.Info("Failed to update a cache", "cause", err.Error())
	}
}

// recordWatch is the informer's kube.WatchReporter. Unlike startWatch, it also learns of a watch that fails after it has started.
func (m *mirror) recordWatch(ctx context.Context, err error) {
	m.isWatchFailing.Store(err != nil)
	m.recordResult(ctx, err)
}

// StaleSince returns when requests to the API server began to fail, and the latest error. Both are zero if the mirror is current.
func (m *mirror) StaleSince() (since time.Time, cause error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.since, m.cause
}

// IsStale reports whether the last list or the last watch has failed.
func (m *mirror) IsStale() bool {
	_, cause := m.StaleSince()
	return cause != nil || m.isWatchFailing.Load()
}

// Objects returns all cached objects.
func (m *mirror) Objects() []any { return m.informer.GetStore().List() }

// AddIndex adds an index of the cached objects. Call it before Start, and once for each name.
func (m *mirror) AddIndex(name string, index cache.IndexFunc) {
	_ = m.informer.AddIndexers(cache.Indexers{name: index}) // It fails only for a stopped informer or a name that is in use.
}

// IndexValues returns the distinct values that an index has for the cached objects.
func (m *mirror) IndexValues(name string) []string {
	return m.informer.GetIndexer().ListIndexFuncValues(name)
}

// lookup returns a cached object, or nil if there is none.
func lookup[T client.Object](m *mirror, key client.ObjectKey) (obj T) {
	if found, ok, err := m.informer.GetStore().GetByKey(key.String()); ok && err == nil {
		obj, _ = found.(T)
	}
	return obj
}
