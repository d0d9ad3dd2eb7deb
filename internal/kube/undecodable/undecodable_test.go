// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package undecodable_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
)

// cannedServer gives every request the same response. Without a status, the request fails.
type cannedServer struct {
	status   int
	body     string
	requests int
}

func (s *cannedServer) RoundTrip(*http.Request) (*http.Response, error) {
	s.requests++
	if s.status == 0 {
		return nil, errors.New("no route to host")
	}
	header := http.Header{"Content-Type": {runtime.ContentTypeJSON}}
	return &http.Response{StatusCode: s.status, Header: header, Body: io.NopCloser(strings.NewReader(s.body))}, nil
}

// formatList returns a list of items with these fields, whose names are their positions.
func formatList(fields ...string) string {
	var items []string
	for i, text := range fields {
		items = append(items, fmt.Sprintf(`{"metadata":{"namespace":"ops","name":"%d"},%s}`, i, text))
	}
	return `{"apiVersion":"workitem.dev/v1alpha1","kind":"WorkItemList","items":[` + strings.Join(items, ",") + `]}`
}

func TestListNamesOnlyUndecodableObjects(t *testing.T) {
	t.Parallel()
	scheme, mapper := runtime.NewScheme(), meta.NewDefaultRESTMapper(nil)
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	mapper.Add(v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItem), meta.RESTScopeNamespace)
	const good, bad = `"spec":{"title":"a","future":1}`, `"spec":{"title":1}`
	for name, tc := range map[string]struct {
		server          cannedServer
		want            string
		named, requests int
	}{
		"healthy":       {cannedServer{status: 200, body: formatList(good)}, "<nil>", 0, 1},
		"wrong type":    {cannedServer{status: 200, body: formatList(good, bad, good)}, "decode WorkItem ops/1: json: cannot unmarshal number", 1, 2},
		"invalid time":  {cannedServer{status: 200, body: formatList(`"status":{"overdueTime":"soon"}`)}, `ops/0: parsing time "soon"`, 1, 2},
		"many objects":  {cannedServer{status: 200, body: formatList(bad, bad, bad, bad, bad, bad, bad)}, "; and 2 more;", 5, 2},
		"cut off":       {cannedServer{status: 200, body: formatList(good)[:80]}, "unexpected end of JSON", 0, 2},
		"forbidden":     {cannedServer{status: 403}, "get workitems", 0, 1},
		"network error": {cannedServer{}, "no route to host", 0, 1},
	} {
		c, err := client.New(&rest.Config{Transport: &tc.server}, client.Options{Scheme: scheme, Mapper: mapper})
		if err != nil {
			t.Fatal(err)
		}
		err = undecodable.Reader{Reader: c}.List(t.Context(), &v1alpha1.WorkItemList{})
		message := fmt.Sprint(err)
		if !strings.Contains(message, tc.want) || strings.Count(message, "WorkItem ops/") != tc.named {
			t.Errorf("%s: got %q, want %q and %d names", name, message, tc.want, tc.named)
		}
		if errors.Is(err, undecodable.ErrObject) != (tc.named > 0) || tc.server.requests != tc.requests {
			t.Errorf("%s: got %q after %d requests, want %d requests", name, message, tc.server.requests, tc.requests)
		}
	}
}
