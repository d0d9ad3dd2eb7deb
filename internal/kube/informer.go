// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metainternalversion "k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	crcache "sigs.k8s.io/controller-runtime/pkg/cache"
)

// forbiddenRetryInterval is how often a forbidden list is retried.
const forbiddenRetryInterval = 5 * time.Second

// NewInformer returns an informer whose lists need little more memory than its cache. It transforms each page as it
// arrives, and keeps the cached objects that have not changed. The default transform strips managed fields.
//
// By default, client-go streams one watch event per existing object instead. For custom resources that takes 1.5 times as
// long, because both sides process the events sequentially.
//
// The informer lists again after a failed or silent watch, and reports the failure in the log and in a metric. lw must limit
// each list request to ListTimeout. The informer cannot, because lw may first wait for its turn or for a backoff.
func NewInformer(
	lw cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers,
) cache.SharedIndexInformer {
	return NewReportingInformer(lw, example, resync, indexers, newWatchReporter(example))
}

// NewReportingInformer is like NewInformer, for a caller that reports failures itself.
func NewReportingInformer(
	lw cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers, report WatchReporter,
) cache.SharedIndexInformer {
	return newPagedInformer(newRelistingListWatch(lw, report), example, resync, indexers)
}

func newPagedInformer(
	source cache.ListerWatcherWithContext, example runtime.Object, resync time.Duration, indexers cache.Indexers,
) cache.SharedIndexInformer {
	i := &pagedInformer{source: source, transform: crcache.TransformStripManagedFields()}
	paged := pagedListWatch{&cache.ListWatch{ListWithContextFunc: i.list, WatchFuncWithContext: i.watch}}
	i.SharedIndexInformer = cache.NewSharedIndexInformer(paged, example, resync, indexers)
	return i
}

// pagedListWatch is a ListWatch that opts out of streaming lists.
type pagedListWatch struct{ *cache.ListWatch }

// IsWatchListSemanticsUnSupported makes client-go use a list.
func (pagedListWatch) IsWatchListSemanticsUnSupported() bool { return true }

type pagedInformer struct {
	cache.SharedIndexInformer

	source    cache.ListerWatcherWithContext
	transform cache.TransformFunc
	// isListing is true from the start of a list until the next watch. client-go queues the listed objects in between.
	isListing atomic.Bool
}

// SetTransform implements cache.SharedInformer.
func (i *pagedInformer) SetTransform(transform cache.TransformFunc) error {
	if transform == nil {
		return nil
	}
	i.transform = transform
	return i.SharedIndexInformer.SetTransform(func(obj any) (any, error) {
		if i.isListing.Load() {
			// list has transformed the object, or has reused a cached one, which other goroutines are reading.
			return obj, nil
		}
		return transform(obj)
	})
}

func (i *pagedInformer) watch(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	i.isListing.Store(false)
	return i.source.WatchWithContext(ctx, o)
}

// list returns all objects. It does not leave pagination to client-go, which lists everything in one response if the
// first list had only one page, or if a continue token has expired.
func (i *pagedInformer) list(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	i.isListing.Store(true)
	all := &metainternalversion.List{}
	o.Limit = minPageSize
	// The API server ignores the limit if the request accepts any resourceVersion.
	o.ResourceVersion = ""
	o.ResourceVersionMatch = ""
	for {
		page, err := i.source.ListWithContext(ctx, o)
		if err != nil {
			return nil, err
		}
		// Without a copy, one cached object would keep its whole page in memory.
		err = meta.EachListItemWithAlloc(page, func(listed runtime.Object) error {
			obj, err := i.reuseOrTransform(listed)
			all.Items = append(all.Items, obj)
			return err
		})
		if err != nil {
			return nil, err
		}
		position, err := meta.ListAccessor(page)
		if err != nil {
			return nil, err
		}
		all.ResourceVersion = position.GetResourceVersion()
		o.Continue = position.GetContinue()
		if o.Continue == "" {
			return all, nil
		}
		o.Limit = nextPageSize(page, len(all.Items), position.GetRemainingItemCount())
	}
}

func (i *pagedInformer) reuseOrTransform(listed runtime.Object) (runtime.Object, error) {
	stored, _, _ := i.GetStore().Get(listed)
	if cached, ok := stored.(runtime.Object); ok && isSameVersion(cached, listed) {
		return cached, nil
	}
	transformed, err := i.transform(listed)
	result, _ := transformed.(runtime.Object)
	return result, err
}

func isSameVersion(a, b any) bool {
	one, ok := a.(metav1.Object)
	if !ok {
		return false
	}
	other, ok := b.(metav1.Object)
	if !ok {
		return false
	}
	return one.GetUID() == other.GetUID() && one.GetResourceVersion() == other.GetResourceVersion()
}

// NewTolerantInformer is like NewInformer, for use when several namespaces are watched. Controllers wait for every
// informer to sync, so if listing a namespace is forbidden (for example because it does not exist), the informer
// reports itself synced and empty. It relists as soon as the namespace becomes readable.
func NewTolerantInformer(
	lw cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers,
) cache.SharedIndexInformer {
	return NewObservedInformer(lw, example, resync, indexers, new(atomic.Bool))
}

// NewObservedInformer is NewTolerantInformer for a caller that must know when the cache may be stale. isFailing is set from a failed list
// or watch until a watch works again.
func NewObservedInformer(
	lw cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers, isFailing *atomic.Bool,
) cache.SharedIndexInformer {
	tolerant := &tolerantListWatch{retryInterval: forbiddenRetryInterval}
	report := newWatchReporter(example)
	tolerant.ListerWatcherWithContext = newRelistingListWatch(lw, func(ctx context.Context, err error) {
		if tolerant.isTolerated(err) {
			err = nil // No watch follows that could end an earlier failure.
		}
		isFailing.Store(err != nil)
		report(ctx, err)
	})
	return newPagedInformer(tolerant, example, resync, indexers)
}

// tolerantListWatch returns an empty list while listing is forbidden. Once a list has succeeded it returns the error
// instead, so that the informer keeps its objects, which may still exist.
type tolerantListWatch struct {
	cache.ListerWatcherWithContext

	retryInterval          time.Duration
	hasListed, isForbidden atomic.Bool
}

func (h *tolerantListWatch) isTolerated(err error) bool {
	return apierrors.IsForbidden(err) && !h.hasListed.Load()
}

// ListWithContext implements cache.ListerWithContext.
func (h *tolerantListWatch) ListWithContext(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	list, err := h.ListerWatcherWithContext.ListWithContext(ctx, o)
	if h.isTolerated(err) {
		h.isForbidden.Store(true)
		return &metav1.List{}, nil
	}
	if err == nil {
		h.hasListed.Store(true)
		h.isForbidden.Store(false)
	}
	return list, err
}

// WatchWithContext implements cache.WatcherWithContext. While listing is forbidden it blocks, and then forces the
// informer to relist.
func (h *tolerantListWatch) WatchWithContext(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	if !h.isForbidden.Load() {
		return h.ListerWatcherWithContext.WatchWithContext(ctx, o)
	}
	isReadable := func(ctx context.Context) (bool, error) {
		_, err := h.ListerWatcherWithContext.ListWithContext(ctx, metav1.ListOptions{Limit: 1})
		return !apierrors.IsForbidden(err), nil
	}
	if err := wait.PollUntilContextCancel(ctx, h.retryInterval, false, isReadable); err != nil {
		return nil, err
	}
	return nil, apierrors.NewResourceExpired("the namespace is readable again")
}
