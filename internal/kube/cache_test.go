// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	crcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// itemServer is an API server with one WorkItem, which drops the first connection for a list and for a watch.
type itemServer struct {
	hasDropped sync.Map
	// requests receives the verb and path of each request, until it is full.
	requests chan string
}

func (s *itemServer) RoundTrip(req *http.Request) (*http.Response, error) {
	verb, body := "list", io.NopCloser(strings.NewReader(`{"items":[`+itemJSON+`],"metadata":{"resourceVersion":"7"}}`))
	if req.URL.Query().Has("watch") {
		verb = "watch"
		body, _ = io.Pipe()
	}
	select {
	case s.requests <- verb + " " + req.URL.Path:
	default:
	}
	if _, ok := s.hasDropped.LoadOrStore(verb, true); !ok {
		return nil, io.EOF
	}
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {runtime.ContentTypeJSON}}, Body: body}, nil
}

// newTestCache returns a cache that has not started, and its server.
func newTestCache(t *testing.T) (crcache.Cache, *itemServer) {
	t.Helper()
	scheme, mapper := runtime.NewScheme(), meta.NewDefaultRESTMapper(nil)
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	mapper.Add(v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItem), meta.RESTScopeNamespace)
	server := &itemServer{requests: make(chan string, 4)}
	c, err := NewCache(&rest.Config{}, crcache.Options{
		Scheme: scheme, Mapper: mapper, HTTPClient: &http.Client{Transport: server}, NewInformer: NewInformer,
	})
	if err != nil {
		t.Fatal(err)
	}
	return c, server
}

func TestListItemsSharesTheItemsOfASyncedCache(t *testing.T) {
	t.Parallel()
	c, _ := newTestCache(t)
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

func TestCacheListsOnceDespiteDroppedConnections(t *testing.T) {
	t.Parallel()
	c, server := newTestCache(t)
	go func() { _ = c.Start(t.Context()) }()
	c.WaitForCacheSync(t.Context())
	if err := c.Get(t.Context(), client.ObjectKey{Name: "a"}, &v1alpha1.WorkItem{}); err != nil {
		t.Fatal(err)
	}
	for _, verb := range []string{"list", "list", "watch", "watch"} {
		if got, want := <-server.requests, verb+" /apis/workitem.dev/v1alpha1/workitems"; got != want {
			t.Errorf("got request %q, want %q", got, want)
		}
	}
}
