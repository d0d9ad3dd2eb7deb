// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"sync"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
)

// mirror is an informer cache that tracks whether it is stale. One watch serves any number of readers, which must not
// modify the objects.
type mirror struct {
	*cache.ListWatch

	informer cache.SharedIndexInformer
	clock    clock.PassiveClock
	// firstList receives the result of the first list, after its last page or an error.
	firstList chan error

	mu sync.Mutex
	// since is the time of the first failed request, or zero if the last request succeeded. cause is the last error.
	since time.Time
	cause error
}

// newMirror returns a mirror of the objects that c selects. Managed fields are not cached, and trim removes other
// unneeded fields.
func newMirror[T client.Object](c *lister.ListWatcher, example T, clk clock.PassiveClock, trim func(T)) *mirror {
	m := &mirror{clock: clk, firstList: make(chan error, 1)}
	var once sync.Once
	m.ListWatch = &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, raw metav1.ListOptions) (runtime.Object, error) {
			page := c.List.DeepCopyObject().(client.ObjectList)
			options := *c.Options
			options.Raw = &raw
			options.Limit = raw.Limit
			options.Continue = raw.Continue
			err := c.Client.List(ctx, page, &options)
			m.recordResult(err)
			if err != nil || page.GetContinue() == "" {
				once.Do(func() { m.firstList <- err })
			}
			return page, err
		},
		WatchFuncWithContext: func(ctx context.Context, raw metav1.ListOptions) (watch.Interface, error) {
			w, err := c.WatchWithContext(ctx, raw)
			m.recordResult(err)
			return w, err
		},
	}
	m.informer = cache.NewSharedIndexInformer(m, example, 0, cache.Indexers{})
	// The default handler logs the error. The pages show it instead.
	// Both setters fail only after the informer has started.
	_ = m.informer.SetWatchErrorHandlerWithContext(func(context.Context, *cache.Reflector, error) {})
	_ = m.informer.SetTransform(func(obj any) (any, error) {
		if typed, ok := obj.(T); ok {
			typed.SetManagedFields(nil)
			trim(typed)
		}
		return obj, nil
	})
	return m
}

// Start runs the mirror until ctx ends. It returns once the mirror is filled or the first list has
// failed, in which case the mirror keeps retrying.
func (m *mirror) Start(ctx context.Context) error {
	go m.informer.RunWithContext(klog.NewContext(ctx, logr.Discard()))
	select {
	case err := <-m.firstList:
		if err != nil {
			return err
		}
		cache.WaitForCacheSync(ctx.Done(), m.informer.HasSynced)
	case <-ctx.Done():
	}
	return ctx.Err()
}

// IsWatchListSemanticsUnSupported disables streaming lists: the informer does a paginated list and then watches.
func (*mirror) IsWatchListSemanticsUnSupported() bool { return true }

// recordResult records whether a request to the API server succeeded.
func (m *mirror) recordResult(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.cause = err
	if err == nil {
		m.since = time.Time{}
	} else if m.since.IsZero() {
		m.since = m.clock.Now()
	}
}

// StaleSince returns since when and why the mirror is out of date. The time is zero if it is current.
func (m *mirror) StaleSince() (since time.Time, cause error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.since, m.cause
}

// Objects returns all cached objects.
func (m *mirror) Objects() []any { return m.informer.GetStore().List() }

// lookup returns a cached object, or nil if there is none.
func lookup[T client.Object](m *mirror, key client.ObjectKey) (obj T) {
	if found, ok, err := m.informer.GetStore().GetByKey(key.String()); ok && err == nil {
		obj, _ = found.(T)
	}
	return obj
}
