// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	crcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// oneObjectServer is an API server with one object of each kind.
type oneObjectServer struct{}

func (oneObjectServer) RoundTrip(req *http.Request) (*http.Response, error) {
	body := io.NopCloser(strings.NewReader(`{"items":[{"metadata":{"namespace":"ops","name":"a"}}],"metadata":{"resourceVersion":"7"}}`))
	if req.URL.Query().Has("watch") {
		body, _ = io.Pipe()
	}
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {runtime.ContentTypeJSON}}, Body: body}, nil
}

// newTestCache returns a cache that has not started.
func newTestCache(t *testing.T) crcache.Cache {
	t.Helper()
	scheme, mapper := runtime.NewScheme(), meta.NewDefaultRESTMapper(nil)
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	if err := coordinationv1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	mapper.Add(coordinationv1.SchemeGroupVersion.WithKind("Lease"), meta.RESTScopeNamespace)
	mapper.Add(v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItem), meta.RESTScopeNamespace)
	mapper.Add(v1alpha1.GroupVersion.WithKind(v1alpha1.KindNotificationOutbox), meta.RESTScopeNamespace)
	c, err := NewCache(&rest.Config{}, crcache.Options{
		Scheme: scheme, Mapper: mapper, HTTPClient: &http.Client{Transport: oneObjectServer{}}, NewInformer: NewInformer,
	})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestListItemsSharesTheItemsOfASyncedCache(t *testing.T) {
	t.Parallel()
	c := newTestCache(t)
	if items, err := ListItems(t.Context(), c); err == nil {
		t.Errorf("a cache that has not started lists %v", items)
	}
	go func() { _ = c.Start(t.Context()) }()
	c.WaitForCacheSync(t.Context())
	first, err := ListItems(t.Context(), c)
	second, _ := ListItems(t.Context(), c)
	if err != nil || len(first) != 1 || !slices.Equal(first, second) {
		t.Errorf("got %v and %v with error %v, want the same item twice", first, second, err)
	}
}

func TestFindOutboxSharesTheCachedOutbox(t *testing.T) {
	t.Parallel()
	c := newTestCache(t)
	go func() { _ = c.Start(t.Context()) }()
	c.WaitForCacheSync(t.Context())
	cached, err := ListOutboxes(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	if got := FindOutbox(t.Context(), c, client.ObjectKey{Namespace: "ops", Name: "a"}); got != cached[0] {
		t.Errorf("got the outbox %p, want the cached %p", got, cached[0])
	}
	if got := FindOutbox(t.Context(), c, client.ObjectKey{Namespace: "other", Name: "a"}); got != nil {
		t.Errorf("got %v from another namespace, want nil", got)
	}
}

func TestOutboxesAndLeasesHaveNoNamespaceIndex(t *testing.T) {
	t.Parallel()
	c := newTestCache(t)
	for example, want := range map[client.Object]bool{
		&v1alpha1.WorkItem{}: true, &v1alpha1.NotificationOutbox{}: false, &coordinationv1.Lease{}: false,
	} {
		informer, err := c.GetInformer(t.Context(), example)
		if err != nil {
			t.Fatal(err)
		}
		indexers := informer.(cache.SharedIndexInformer).GetIndexer().GetIndexers()
		if _, got := indexers[cache.NamespaceIndex]; got != want {
			t.Errorf("%T has a namespace index: %t, want %t", example, got, want)
		}
	}
}

func TestOutboxesOfANamespaceCanBeListedByAField(t *testing.T) {
	t.Parallel()
	c := newTestCache(t)
	byName := func(obj client.Object) []string { return []string{obj.GetName()} }
	if err := c.IndexField(t.Context(), &v1alpha1.NotificationOutbox{}, "name", byName); err != nil {
		t.Fatal(err)
	}
	go func() { _ = c.Start(t.Context()) }()
	c.WaitForCacheSync(t.Context())
	for namespace, want := range map[string]int{"ops": 1, "other": 0} {
		var list v1alpha1.NotificationOutboxList
		err := c.List(t.Context(), &list, client.InNamespace(namespace), client.MatchingFields{"name": "a"})
		if err != nil || len(list.Items) != want {
			t.Errorf("got %d outboxes in %s with error %v, want %d", len(list.Items), namespace, err, want)
		}
	}
}
