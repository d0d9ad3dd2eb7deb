// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"reflect"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/randfill"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// serveItems returns a client for a mock API server that always gives one response, and the URLs of its requests.
func serveItems(t *testing.T, status int, body string) (c itemListClient, requests chan string) {
	t.Helper()
	requests = make(chan string, 10)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		requests <- req.URL.String()
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_, _ = w.Write([]byte(body))
	}))
	t.Cleanup(server.Close)
	config := &rest.Config{Host: server.URL, APIPath: "/apis"}
	config.GroupVersion = &v1alpha1.GroupVersion
	config.NegotiatedSerializer = serializer.NewCodecFactory(Scheme()).WithoutConversion()
	var err error
	c.WithWatch, err = client.NewWithWatch(config, client.Options{Scheme: Scheme(), Mapper: testrestmapper.TestOnlyStaticRESTMapper(Scheme())})
	if err != nil {
		t.Fatal(err)
	}
	c.rest, err = rest.RESTClientFor(config)
	if err != nil {
		t.Fatal(err)
	}
	return c, requests
}

func TestItemList_EqualsThatOfControllerRuntime(t *testing.T) {
	t.Parallel()
	stored := &v1alpha1.WorkItemList{Items: make([]v1alpha1.WorkItem, 20)}
	stored.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("WorkItemList"))
	stored.Continue = "next"
	filler := randfill.NewWithSeed(1).NumElements(1, 2).Funcs(
		func(fields *metav1.FieldsV1, _ randfill.Continue) { *fields = *metav1.NewFieldsV1(`{"f:spec":{}}`) },
		func(d *v1alpha1.Duration, c randfill.Continue) {
			d.Duration = time.Duration(c.Intn(1000)) * time.Minute
		},
	)
	for i := range stored.Items {
		filler.Fill(&stored.Items[i])
	}
	body, err := json.Marshal(stored)
	if err != nil {
		t.Fatal(err)
	}
	for _, options := range [][]client.ListOption{
		nil,
		{client.InNamespace("ops"), client.MatchingLabels{"team": "sre"}, client.Limit(500), client.Continue("last")},
	} {
		c, requests := serveItems(t, http.StatusOK, string(body))
		var got, want v1alpha1.WorkItemList
		if err := c.List(t.Context(), &got, options...); err != nil {
			t.Fatal(err)
		}
		if err := c.WithWatch.List(t.Context(), &want, options...); err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
		if gotURL, wantURL := <-requests, <-requests; gotURL != wantURL || len(requests) > 0 {
			t.Errorf("got a request for %s and %d more, want only one for %s", gotURL, len(requests), wantURL)
		}
	}
}

func TestItemList_FailsIfTheResponseIsIncomplete(t *testing.T) {
	t.Parallel()
	for _, body := range []string{`{"items": [{"metadata": {"name": "a"}}`, `{"items": [{"spec": {"dueTime": "soon"}}]}`} {
		c, _ := serveItems(t, http.StatusOK, body)
		if err := c.List(t.Context(), &v1alpha1.WorkItemList{}); err == nil {
			t.Errorf("%s: got no error, want one", body)
		}
	}
}

func TestItemList_ReturnsTheStatusOfAFailure(t *testing.T) {
	t.Parallel()
	c, _ := serveItems(t, http.StatusForbidden,
		`{"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "Forbidden", "code": 403, "message": "ada cannot list"}`)
	if err := c.List(t.Context(), &v1alpha1.WorkItemList{}); !apierrors.IsForbidden(err) || err.Error() != "ada cannot list" {
		t.Errorf("got %v, want the API server's denial", err)
	}
}
