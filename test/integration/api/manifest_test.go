// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"
)

// kind is an API kind with a valid manifest that tests patch.
type kind struct {
	plural        string
	valid         string
	clusterScoped bool
}

var (
	workItem = kind{
		plural: "workitems",
		valid: `
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {generateName: item-}
spec:
  title: Renew the ingress certificate
  dueTime: "2026-12-01T09:00:00Z"
`,
	}
	provider = kind{
		plural: "notificationproviders",
		valid: `
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata: {generateName: provider-}
spec:
  type: Webhook
  webhook: {url: "https://hooks.example.com/ops"}
`,
	}
	outbox = kind{
		plural: "notificationoutboxes",
		valid: `
apiVersion: workitem.dev/v1alpha1
kind: NotificationOutbox
metadata: {generateName: outbox-}
spec:
  workItemRef: {name: renew, uid: 5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10}
  transition: Overdue
  occurrence: 1
  providerName: ops-webhook
  idempotencyKey: work-item:5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10:status:Overdue:1:ops-webhook
  payload: {format: Webhook, body: '{"id":"1"}'}
  payloadDigest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
`,
	}
	workSchedule = kind{
		plural: "workitemschedules",
		valid: `
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSchedule
metadata: {generateName: schedule-}
spec:
  schedule: "0 9 1 * *"
  template: {spec: {title: Restore a backup}}
`,
	}
	workClass = kind{
		plural:        "workitemclasses",
		clusterScoped: true,
		valid: `
apiVersion: workitem.dev/v1alpha1
kind: WorkItemClass
metadata: {generateName: class-}
spec:
  notify: [{providerName: platform/chat}]
`,
	}
	workSource = kind{
		plural:        "workitemsources",
		clusterScoped: true,
		valid: `
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata: {generateName: source-}
spec:
  resource: {group: cert-manager.io, version: v1, resource: certificates}
  dueTimeExpression: object.status.notAfter
  template: {spec: {}}
`,
	}
)

// object is a manifest or a response as untyped JSON.
type object = map[string]any

// withPatch returns the valid manifest of k with a YAML patch applied as a JSON merge patch: null removes a field.
func (k kind) withPatch(t *testing.T, patch string) object {
	t.Helper()
	return mergePatch(parse(t, k.valid), parse(t, patch))
}

func parse(t *testing.T, text string) object {
	t.Helper()
	var out object
	if err := yaml.Unmarshal([]byte(text), &out); err != nil {
		t.Fatalf("parse %q: %v", text, err)
	}
	return out
}

// decode parses JSON. A YAML parser would reject some characters that JSON allows.
func decode(t *testing.T, text []byte) object {
	t.Helper()
	var out object
	if err := json.Unmarshal(text, &out); err != nil {
		t.Fatalf("decode %q: %v", text, err)
	}
	return out
}

func mergePatch(base, patch object) object {
	out := maps.Clone(base)
	if out == nil {
		out = object{}
	}
	for key, value := range patch {
		switch value := value.(type) {
		case nil:
			delete(out, key)
		case object:
			child, _ := out[key].(object)
			out[key] = mergePatch(child, value)
		default:
			out[key] = value
		}
	}
	return out
}

func encode(t *testing.T, value any) []byte {
	t.Helper()
	out, err := json.Marshal(value)
	if err != nil {
		t.Fatalf("encode %T: %v", value, err)
	}
	return out
}

func (k kind) url(parts ...string) string {
	root := path.Join("/apis/workitem.dev/v1alpha1/namespaces", namespace)
	if k.clusterScoped {
		root = "/apis/workitem.dev/v1alpha1"
	}
	return path.Join(append([]string{root, k.plural}, parts...)...)
}

// dryRun holds the query parameters of a server-side dry run.
var dryRun = map[string]string{"dryRun": "All"}

// create posts body unchanged, with strict field validation. It also requires `kubectl workitem validate` to agree with
// the API server, so that every manifest in these tests covers both.
func (k kind) create(t *testing.T, body []byte, params map[string]string) ([]byte, error) {
	t.Helper()
	response, err := send(t, "POST", k.url(), "application/json", body, params)
	checkOfflineResult(t, body, err)
	return response, err
}

// mustCreate creates an object and returns the response and the object's name. The object is deleted when the test
// ends.
func (k kind) mustCreate(t *testing.T, body []byte) (response []byte, name string) {
	t.Helper()
	response, err := k.create(t, body, nil)
	if err != nil {
		t.Fatalf("create %s: %v", body, err)
	}
	name, _ = field(decode(t, response), "metadata", "name").(string)
	if name == "" {
		t.Fatalf("created without a name: %s", response)
	}
	t.Cleanup(func() {
		// The test's context is already cancelled during cleanup.
		ctx := context.WithoutCancel(t.Context())
		if err := apiServer.Delete().AbsPath(k.url(name)).Do(ctx).Error(); err != nil {
			t.Errorf("delete %s: %v", name, err)
		}
	})
	return response, name
}

func (k kind) update(t *testing.T, body []byte, params map[string]string, at ...string) ([]byte, error) {
	t.Helper()
	return send(t, "PUT", k.url(at...), "application/json", body, params)
}

func (k kind) patch(t *testing.T, as types.PatchType, body []byte, params map[string]string, at ...string) ([]byte, error) {
	t.Helper()
	return send(t, "PATCH", k.url(at...), string(as), body, params)
}

func (k kind) get(t *testing.T, name string) object {
	t.Helper()
	response, err := send(t, "GET", k.url(name), "application/json", nil, nil)
	if err != nil {
		t.Fatalf("get %s: %v", name, err)
	}
	return decode(t, response)
}

func send(t *testing.T, verb, url, contentType string, body []byte, params map[string]string) ([]byte, error) {
	t.Helper()
	request := apiServer.Verb(verb).AbsPath(url).SetHeader("Content-Type", contentType).SetHeader("Accept", "application/json")
	if verb != "GET" {
		request = request.Param("fieldValidation", "Strict").Body(body)
	}
	for name, value := range params {
		request = request.Param(name, value)
	}
	result := request.Do(t.Context())
	response, _ := result.Raw()
	if err := result.Error(); err != nil {
		return nil, err
	}
	return response, nil
}

// field returns the value at a path in o, or nil if it does not exist.
func field(o any, steps ...any) any {
	for _, step := range steps {
		switch step := step.(type) {
		case string:
			child, _ := o.(object)
			o = child[step]
		case int:
			child, _ := o.([]any)
			if step >= len(child) {
				return nil
			}
			o = child[step]
		default:
			panic(fmt.Sprintf("a step is a name or an index, not %T", step))
		}
	}
	return o
}
