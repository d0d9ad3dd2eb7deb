// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	crcache "sigs.k8s.io/controller-runtime/pkg/cache"
)

const (
	// pageSize is the number of objects per list page.
	pageSize = 1000
	// forbiddenRetryInterval is how often a forbidden list is retried.
	forbiddenRetryInterval = 5 * time.Second
)

// NewInformer returns an informer that fills its cache with a paginated list. By default, client-go streams one watch
// event per existing object. For custom resources that takes 1.5 times as long, because both sides process the events
// sequentially.
func NewInformer(lw cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers) cache.SharedIndexInformer {
	from := cache.ToListerWatcherWithContext(lw)
	return cache.NewSharedIndexInformer(pagedListWatch{&cache.ListWatch{
		ListWithContextFunc:  paginateList(from.ListWithContext),
		WatchFuncWithContext: from.WatchWithContext,
	}}, example, resync, indexers)
}

// pagedListWatch is a ListWatch that opts out of streaming lists.
type pagedListWatch struct{ *cache.ListWatch }

// IsWatchListSemanticsUnSupported makes client-go use a list.
func (pagedListWatch) IsWatchListSemanticsUnSupported() bool { return true }

// paginateList makes list use pagination. The first request from client-go accepts any resourceVersion, for which the
// API server ignores the limit, so the resourceVersion is cleared. If the continue token expires, client-go retries
// without a limit and must then get the full list.
func paginateList(list cache.ListWithContextFunc) cache.ListWithContextFunc {
	strip := crcache.TransformStripManagedFields()
	return func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
		if o.Limit > 0 {
			o.Limit, o.ResourceVersion = pageSize, ""
		}
		page, err := list(ctx, o)
		if err != nil {
			return nil, err
		}
		// The informer strips managed fields only after the last page, which is too late to save memory.
		return page, meta.EachListItem(page, func(obj runtime.Object) error {
			_, err := strip(obj)
			return err
		})
	}
}

// NewTolerantInformer is like NewInformer, for use when several namespaces are watched. Controllers wait for every
// informer to sync, so if listing a namespace is forbidden (for example because it does not exist), the informer
// reports itself synced and empty. It relists as soon as the namespace becomes readable.
func NewTolerantInformer(lw cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers) cache.SharedIndexInformer {
	return NewInformer(&tolerantListWatch{ListerWatcherWithContext: cache.ToListerWatcherWithContext(lw), retryInterval: forbiddenRetryInterval}, example, resync, indexers)
}

// tolerantListWatch returns an empty list while listing is forbidden. Once a list has succeeded it returns the error
// instead, so that the informer keeps its objects, which may still exist.
type tolerantListWatch struct {
	cache.ListerWatcherWithContext

	retryInterval          time.Duration
	hasListed, isForbidden atomic.Bool
}

// List implements cache.Lister.
func (h *tolerantListWatch) List(o metav1.ListOptions) (runtime.Object, error) {
	return h.ListWithContext(context.Background(), o)
}

// Watch implements cache.Watcher.
func (h *tolerantListWatch) Watch(o metav1.ListOptions) (watch.Interface, error) {
	return h.WatchWithContext(context.Background(), o)
}

// ListWithContext implements cache.ListerWithContext.
func (h *tolerantListWatch) ListWithContext(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	list, err := h.ListerWatcherWithContext.ListWithContext(ctx, o)
	if apierrors.IsForbidden(err) && !h.hasListed.Load() {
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
	if err := wait.PollUntilContextCancel(ctx, h.retryInterval, false, func(ctx context.Context) (bool, error) {
		_, err := h.ListerWatcherWithContext.ListWithContext(ctx, metav1.ListOptions{Limit: 1})
		return !apierrors.IsForbidden(err), nil
	}); err != nil {
		return nil, err
	}
	return nil, apierrors.NewResourceExpired("the namespace is readable again")
}
