// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package wire

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"

	"github.com/workitem-operator/workitem-operator/controllers"
)

// Request is one request of a manager to the API server.
type Request struct {
	// Time is when the manager sent the request.
	Time time.Time
	// Verb is get, list, watch, create, update, patch or delete.
	Verb string
	// Streams is true for a watch that starts with the existing objects instead of a list.
	Streams bool
	// Group is the resource's API group; empty for the core group.
	Group string
	// Resource is the resource, with its subresource: workitems/status.
	Resource string
	// Namespace and Name identify the object. The name comes from the body for a create, and from the field selector
	// for a list or watch of a single object.
	Namespace, Name string
	// Body is the body of a write.
	Body []byte
	// Code is the status that the API server returned, regardless of injected faults. It is 0 until the response
	// arrives, and if the request never reached the server.
	Code int
}

// IsWrite reports whether the request writes an object other than an Event.
func (r *Request) IsWrite() bool {
	return r.Resource != "events" && slices.Contains([]string{"create", "update", "patch", "delete"}, r.Verb)
}

// String formats the request as one line.
func (r *Request) String() string {
	return fmt.Sprintf("%s %s %s/%s -> %d", r.Verb, r.Resource, r.Namespace, r.Name, r.Code)
}

// Decode reads the body of a write into an object.
func (r *Request) Decode(into any) error { return json.Unmarshal(r.Body, into) }

// Match selects requests.
type Match func(r *Request) bool

// Is matches a verb and a resource, such as update and workitems/status.
func Is(verb, resource string) Match {
	return func(r *Request) bool { return r.Verb == verb && r.Resource == resource }
}

// AnyWrite matches all writes except those of Events.
func AnyWrite(r *Request) bool { return r.IsWrite() }

// AnyRead matches every get and list.
func AnyRead(r *Request) bool { return r.Verb == "get" || r.Verb == "list" }

// And matches requests that both m and other match.
func (m Match) And(other Match) Match {
	return func(r *Request) bool { return m(r) && other(r) }
}

// Named matches requests for an object of this name.
func Named(name string) Match { return func(r *Request) bool { return r.Name == name } }

// BodyHas matches writes whose body contains a text.
func BodyHas(text string) Match {
	return func(r *Request) bool { return bytes.Contains(r.Body, []byte(text)) }
}

// Parse converts an HTTP request to a Request, and replaces the body so that it can be read again.
func Parse(req *http.Request) (*Request, error) {
	r := &Request{Time: time.Now()}
	parts := strings.Split(strings.Trim(req.URL.Path, "/"), "/")
	switch {
	case len(parts) > 2 && parts[0] == "api":
		parts = parts[2:]
	case len(parts) > 3 && parts[0] == "apis":
		r.Group, parts = parts[1], parts[3:]
	default:
		r.Verb, r.Resource = "discover", req.URL.Path
		return r, nil
	}
	if len(parts) > 2 && parts[0] == "namespaces" {
		r.Namespace, parts = parts[1], parts[2:]
	}
	r.Resource = parts[0]
	if len(parts) > 1 {
		r.Name = parts[1]
	}
	if len(parts) > 2 {
		r.Resource += "/" + parts[2]
	}
	r.Verb, r.Streams = verbOf(req, r.Name), req.URL.Query().Get("sendInitialEvents") == "true"
	if only, found := strings.CutPrefix(req.URL.Query().Get("fieldSelector"), "metadata.name="); found {
		r.Name = only
	}
	if req.Body == nil || req.Body == http.NoBody {
		return r, nil
	}
	body, err := io.ReadAll(req.Body)
	if err != nil {
		return nil, fmt.Errorf("reading the body of a request: %w", err)
	}
	_ = req.Body.Close()
	req.Body = io.NopCloser(bytes.NewReader(body))
	r.Body = body
	if r.Name == "" {
		var named struct {
			Metadata struct {
				Name string `json:"name"`
			} `json:"metadata"`
		}
		if json.Unmarshal(body, &named) == nil {
			r.Name = named.Metadata.Name
		}
	}
	return r, nil
}

func verbOf(req *http.Request, name string) string {
	switch req.Method {
	case http.MethodPost:
		return "create"
	case http.MethodPut:
		return "update"
	case http.MethodPatch:
		return "patch"
	case http.MethodDelete:
		return "delete"
	}
	switch query := req.URL.Query(); {
	case query.Get("watch") == "true" || query.Get("watch") == "1":
		return "watch"
	case name == "":
		return "list"
	}
	return "get"
}

// decoder decodes protobuf request bodies.
var decoder = serializer.NewCodecFactory(controllers.NewScheme()).UniversalDeserializer()

// convertBodyToJSON converts a recorded protobuf body to JSON. Clients use protobuf for built-in kinds. The forwarded request is
// not changed.
func convertBodyToJSON(r *Request, contentType string) {
	if len(r.Body) == 0 || contentType != runtime.ContentTypeProtobuf {
		return
	}
	obj, _, err := decoder.Decode(r.Body, nil, nil)
	if err != nil {
		return
	}
	if body, err := json.Marshal(obj); err == nil {
		r.Body = body
	}
	if named, ok := obj.(metav1.Object); ok && r.Name == "" {
		r.Name = named.GetName()
	}
}
