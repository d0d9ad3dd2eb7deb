// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"encoding/json"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// openAPIDocument is the subset of the OpenAPI document that the tests check.
type openAPIDocument struct {
	OpenAPI string `json:"openapi"`
	Paths   map[string]map[string]struct {
		OperationID string `json:"operationId"`
		Parameters  []struct {
			Name string `json:"name"`
		} `json:"parameters"`
		Responses map[string]any `json:"responses"`
	} `json:"paths"`
	Components struct {
		Schemas map[string]struct {
			Required   []string       `json:"required"`
			Properties map[string]any `json:"properties"`
		} `json:"schemas"`
	} `json:"components"`
}

func fetchOpenAPISpec(t *testing.T) openAPIDocument {
	t.Helper()
	response := doRequest(newHandler(nil, nil), http.MethodGet, OpenAPIPath, "", "")
	if response.Code != http.StatusOK || response.Header().Get("Content-Type") != "application/yaml" {
		t.Fatalf("fetching the OpenAPI spec: got status %d %v", response.Code, response.Header())
	}
	var doc openAPIDocument
	if err := yaml.Unmarshal(response.Body.Bytes(), &doc); err != nil {
		t.Fatal(err)
	}
	return doc
}

func TestOpenAPISpecMatchesHandler(t *testing.T) {
	t.Parallel()
	doc := fetchOpenAPISpec(t)
	if !strings.HasPrefix(doc.OpenAPI, "3.1.") {
		t.Errorf("got OpenAPI version %s, want 3.1", doc.OpenAPI)
	}
	operation, ok := doc.Paths[Path]["post"]
	if !ok {
		t.Fatalf("the spec has no operation POST %s", Path)
	}
	var names []string
	for _, p := range operation.Parameters {
		names = append(names, p.Name)
	}
	if !slices.Equal(names, []string{"namespace", "wait"}) {
		t.Errorf("unexpected parameters %v", names)
	}
	for _, status := range []string{"200", "400", "401", "403", "405", "413", "429", "503"} {
		if operation.Responses[status] == nil {
			t.Errorf("the spec has no response %s", status)
		}
	}
	for schema, value := range map[string]any{"Result": Result{}, "Problem": problem{}} {
		described := doc.Components.Schemas[schema]
		var encoded []string
		for field := range reflect.TypeOf(value).Fields() {
			encoded = append(encoded, strings.Split(field.Tag.Get("json"), ",")[0])
		}
		var properties []string
		for name := range described.Properties {
			properties = append(properties, name)
		}
		slices.Sort(encoded)
		slices.Sort(properties)
		slices.Sort(described.Required)
		if !slices.Equal(encoded, properties) || !slices.Equal(encoded, described.Required) {
			t.Errorf("%s has the fields %v, but the spec has the properties %v and requires %v", schema, encoded, properties, described.Required)
		}
	}
}

func TestResultJSONIsStable(t *testing.T) {
	t.Parallel()
	body, err := json.Marshal(Result{ProcessedCount: 2, NotificationCount: 1, FailedNotificationWorkItemIDs: []string{"ops/report"}})
	if err != nil {
		t.Fatal(err)
	}
	if want := `{"processedCount":2,"notificationCount":1,"failedNotificationWorkItemIds":["ops/report"]}`; string(body) != want {
		t.Errorf("got %s, want %s", body, want)
	}
}
