// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
)

// fakeLister lists like an API server: everything at once for resourceVersion "0", and otherwise in pages, whose
// first continue token may have expired.
type fakeLister struct {
	objects  int
	expired  bool
	requests []metav1.ListOptions
}

func (s *fakeLister) list(_ context.Context, o metav1.ListOptions) (runtime.Object, error) {
	s.requests = append(s.requests, o)
	if o.Limit == 0 {
		return nil, errors.New("the response would not fit into memory")
	}
	from, to := 0, s.objects
	if o.Continue != "" {
		if s.expired {
			s.expired = false
			return nil, apierrors.NewResourceExpired("continue token expired")
		}
		from, _ = strconv.Atoi(o.Continue)
	}
	list := &corev1.ConfigMapList{ResourceVersion: "7"}
	if o.Limit > 0 && o.ResourceVersion != "0" && from+int(o.Limit) < to {
		to = from + int(o.Limit)
		list.Continue = strconv.Itoa(to)
		list.RemainingItemCount = new(int64(s.objects - to))
	}
	for i := from; i < to; i++ {
		list.Items = append(list.Items, corev1.ConfigMap{
			Name: fmt.Sprint(i), ManagedFields: []metav1.ManagedFieldsEntry{{Manager: "kubectl"}},
		})
	}
	return list, nil
}

func TestInformerPaginatesInitialList(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		lister fakeLister
		limits []int64
	}{
		"empty list":             {fakeLister{}, []int64{minPageSize}},
		"several pages":          {fakeLister{objects: 2*minPageSize + 1}, []int64{minPageSize, minPageSize, minPageSize}},
		"long list":              {fakeLister{objects: 20000}, append([]int64{minPageSize}, slices.Repeat([]int64{400}, 50)...)},
		"expired continue token": {fakeLister{objects: 2*minPageSize + 1, expired: true}, slices.Repeat([]int64{minPageSize}, 5)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			informer := NewInformer(&cache.ListWatch{
				ListWithContextFunc:  tc.lister.list,
				WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return watch.NewFake(), nil },
			}, &corev1.ConfigMap{}, 0, cache.Indexers{})
			go informer.RunWithContext(t.Context())
			if !cache.WaitForCacheSync(t.Context().Done(), informer.HasSynced) {
				t.Fatal("informer did not sync")
			}
			all := informer.GetStore().List()
			if len(all) != tc.lister.objects {
				t.Errorf("the informer has %d objects, want %d", len(all), tc.lister.objects)
			}
			for _, obj := range all {
				if obj.(*corev1.ConfigMap).ManagedFields != nil {
					t.Fatal("an object has managed fields")
				}
			}
			var limits []int64
			for _, o := range tc.lister.requests {
				limits = append(limits, o.Limit)
			}
			if fmt.Sprint(limits) != fmt.Sprint(tc.limits) {
				t.Errorf("requested page sizes %v, want %v", limits, tc.limits)
			}
		})
	}
}

// client-go would not paginate this relist, because the first list had only one page.
func TestRelistIsPaginatedAndKeepsUnchangedObjects(t *testing.T) {
	t.Parallel()
	lister, watches := &fakeLister{objects: 1}, make(chan *watch.FakeWatcher)
	informer := NewInformer(&cache.ListWatch{
		ListWithContextFunc: lister.list,
		WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) {
			w := watch.NewFake()
			watches <- w
			return w, nil
		},
	}, &corev1.ConfigMap{}, 0, cache.Indexers{})
	var transformsOfFirst atomic.Int32
	if err := informer.SetTransform(func(obj any) (any, error) {
		if obj.(*corev1.ConfigMap).Name == "0" {
			transformsOfFirst.Add(1)
		}
		return obj, nil
	}); err != nil {
		t.Fatal(err)
	}
	updated := make(chan [2]any, 1)
	if _, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{UpdateFunc: func(old, obj any) { updated <- [2]any{old, obj} }}); err != nil {
		t.Fatal(err)
	}
	go informer.RunWithContext(t.Context())
	first := <-watches
	cache.WaitForCacheSync(t.Context().Done(), informer.HasSynced)
	before := transformsOfFirst.Load()
	lister.objects = minPageSize + 1
	first.Error(&apierrors.NewResourceExpired("too old").ErrStatus)
	second := <-watches
	if before != 1 {
		t.Errorf("the first list transformed an object %d times, want once", before)
	}
	if versions := <-updated; versions[0] != versions[1] || transformsOfFirst.Load() != before || len(lister.requests) != 3 {
		t.Errorf("got the objects %p and %p, %d more transforms and %d requests", versions[0], versions[1], transformsOfFirst.Load()-before, len(lister.requests))
	}

	second.Modify(&corev1.ConfigMap{Name: "0", ResourceVersion: "8"})
	<-updated
	if got := transformsOfFirst.Load() - before; got != 1 {
		t.Errorf("the object of a watch event was transformed %d times, want once", got)
	}
}

// restrictedLister is a fakeLister that returns Forbidden until allowed is set.
type restrictedLister struct {
	fakeLister

	allowed atomic.Bool
}

func (l *restrictedLister) list(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	if !l.allowed.Load() {
		return nil, apierrors.NewForbidden(corev1.Resource("configmaps"), "", errors.New("there is no role"))
	}
	return l.fakeLister.list(ctx, o)
}

func TestForbiddenInformerSyncsEmptyAndRecovers(t *testing.T) {
	t.Parallel()
	l := &restrictedLister{objects: 3}
	informer := newPagedInformer(&tolerantListWatch{retryInterval: time.Millisecond, ListerWatcherWithContext: cache.ToListerWatcherWithContext(&cache.ListWatch{
		ListWithContextFunc:  l.list,
		WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return watch.NewFake(), nil },
	})}, &corev1.ConfigMap{}, 0, cache.Indexers{})
	added := make(chan string, l.objects)
	if _, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{AddFunc: func(obj any) { added <- obj.(*corev1.ConfigMap).Name }}); err != nil {
		t.Fatal(err)
	}
	go informer.RunWithContext(t.Context())
	if !cache.WaitForCacheSync(t.Context().Done(), informer.HasSynced) {
		t.Fatal("informer did not sync")
	}
	if n := len(informer.GetStore().List()); n != 0 {
		t.Fatalf("informer has %d objects without permission to list them", n)
	}
	l.allowed.Store(true)
	for range l.objects {
		<-added
	}
}

func TestInformerKeepsObjectsAfterPermissionIsRevoked(t *testing.T) {
	t.Parallel()
	l := &restrictedLister{objects: 1}
	p := &tolerantListWatch{ListerWatcherWithContext: cache.ToListerWatcherWithContext(&cache.ListWatch{ListWithContextFunc: l.list})}
	l.allowed.Store(true)
	if _, err := p.ListWithContext(t.Context(), metav1.ListOptions{Limit: 1}); err != nil {
		t.Fatal(err)
	}
	l.allowed.Store(false)
	if list, err := p.ListWithContext(t.Context(), metav1.ListOptions{Limit: 1}); !apierrors.IsForbidden(err) {
		t.Errorf("got list %v (%v), want Forbidden", list, err)
	}
}
