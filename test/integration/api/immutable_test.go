// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
)

// immutableMessage is the message of the immutability rule, including the remedy.
const immutableMessage = "spec is immutable because every delivery attempt must send the same key and payload; to resend the notification, use kubectl workitem outbox replay"

// validSpecChanges violate only the immutability rule: each results in an otherwise valid spec.
var validSpecChanges = map[string]string{
	"workItemRef.name":    `{workItemRef: {name: other}}`,
	"workItemRef.uid":     `{workItemRef: {uid: other}, idempotencyKey: "work-item:other:status:Overdue:1:ops-webhook"}`,
	"transition":          `{transition: Escalated, escalationLevel: 1, idempotencyKey: "` + keyStart + `Escalated-1:1:ops-webhook"}`,
	"occurrence":          `{occurrence: 2, idempotencyKey: "` + keyStart + `Overdue:2:ops-webhook"}`,
	"transitionTime":      `{transitionTime: "2026-12-01T09:00:00Z"}`,
	"previousKey":         `{previousKey: "` + keyStart + `Overdue:1:old"}`,
	"providerName":        `{providerName: pager, idempotencyKey: "` + keyStart + `Overdue:1:pager"}`,
	"payload.body":        `{payload: {body: '{"id":"2"}'}}`,
	"payload.contentType": `{payload: {contentType: text/plain}}`,
	"payloadDigest":       `{payloadDigest: "sha256:` + strings.Repeat("f", 64) + `"}`,

	"payload.replyTo":            `{payload: {replyTo: C1/1}}`,
	"payload.entry":              `{payload: {entry: {headline: Overdue}}}`,
	"payload.ticket":             `{payload: {ticket: {comment: Overdue}}}`,
	"payload.recipient":          `{payload: {recipient: "#payments"}}`,
	"payload.expressionError":    `{payload: {expressionError: no such key}}`,
	"payload.providerGeneration": `{payload: {providerGeneration: 7}}`,
}

// invalidSpecChanges also violate other rules.
var invalidSpecChanges = map[string]string{
	"idempotencyKey":         `{idempotencyKey: "work-item:other:status:Overdue:1:ops-webhook"}`,
	"escalationLevel":        `{escalationLevel: 1}`,
	"payload.format":         `{payload: {format: Other}}`,
	"without workItemRef":    `{workItemRef: null}`,
	"without transition":     `{transition: null}`,
	"without occurrence":     `{occurrence: null}`,
	"without providerName":   `{providerName: null}`,
	"without idempotencyKey": `{idempotencyKey: null}`,
	"without payload":        `{payload: null}`,
	"without payloadDigest":  `{payloadDigest: null}`,
}

// TestI4_OutboxSpecIsImmutable verifies guarantee I4 (frozen request) at admission, before and after the notification
// is sent and for every write method.
func TestI4_OutboxSpecIsImmutable(t *testing.T) {
	response, name := outbox.mustCreate(t, encode(t, outbox.withPatch(t, "")))
	first := decode(t, response)

	for _, phase := range []string{"", "Pending", "Sent", "DeadLettered"} {
		t.Run("phase "+phase, func(t *testing.T) {
			if phase != "" {
				setPhase(t, name, phase)
			}
			before := outbox.get(t, name)
			for field, change := range validSpecChanges {
				t.Run(field, func(t *testing.T) {
					checkChangeRejected(t, before, change, immutableMessage)
				})
			}
			for field, change := range invalidSpecChanges {
				t.Run(field, func(t *testing.T) {
					checkChangeRejected(t, before, change, "spec")
				})
			}
			t.Run("without spec", func(t *testing.T) {
				checkSpecRemovalRejected(t, before)
			})
			after := outbox.get(t, name)
			if diff := cmp.Diff(before, after); diff != "" {
				t.Errorf("the object changed (-before +after):\n%s", diff)
			}
			if diff := cmp.Diff(first["spec"], after["spec"]); diff != "" {
				t.Errorf("the spec changed (-created +now):\n%s", diff)
			}
		})
	}
}

func setPhase(t *testing.T, name, phase string) {
	t.Helper()
	body := encode(t, object{"status": object{"phase": phase}})
	if _, err := outbox.patch(t, types.MergePatchType, body, nil, name, "status"); err != nil {
		t.Fatalf("set phase %s through the status subresource: %v", phase, err)
	}
}

// checkChangeRejected attempts one change with every write method.
func checkChangeRejected(t *testing.T, before object, change, wantMessage string) {
	t.Helper()
	name := before["metadata"].(object)["name"].(string)
	patch := object{"spec": parse(t, change)}
	changed := mergePatch(before, patch)

	methods := map[string]func() ([]byte, error){
		"update": func() ([]byte, error) {
			return outbox.update(t, encode(t, changed), nil, name)
		},
		"merge patch": func() ([]byte, error) {
			return outbox.patch(t, types.MergePatchType, encode(t, patch), nil, name)
		},
		"JSON patch": func() ([]byte, error) {
			ops := []object{{"op": "replace", "path": "/spec", "value": changed["spec"]}}
			return outbox.patch(t, types.JSONPatchType, encode(t, ops), nil, name)
		},
	}
	if !strings.Contains(change, ": null") {
		// Omitting a field from an apply request does not remove it.
		methods["server-side apply"] = func() ([]byte, error) {
			apply := object{
				"apiVersion": before["apiVersion"], "kind": before["kind"],
				"metadata": object{"name": name}, "spec": changed["spec"],
			}
			return outbox.patch(t, types.ApplyPatchType, encode(t, apply), map[string]string{"fieldManager": "someone", "force": "true"}, name)
		}
	}
	for method, try := range methods {
		_, err := try()
		if err == nil {
			t.Errorf("%s: accepted, want it rejected", method)
		} else if !strings.Contains(err.Error(), wantMessage) {
			t.Errorf("%s: got message\n%v\nwant it to contain %q", method, err, wantMessage)
		}
	}
}

// checkSpecRemovalRejected attempts to remove the whole spec.
func checkSpecRemovalRejected(t *testing.T, before object) {
	t.Helper()
	name := before["metadata"].(object)["name"].(string)
	for method, try := range map[string]func() ([]byte, error){
		"update": func() ([]byte, error) {
			return outbox.update(t, encode(t, mergePatch(before, object{"spec": nil})), nil, name)
		},
		"merge patch": func() ([]byte, error) {
			return outbox.patch(t, types.MergePatchType, []byte(`{"spec":null}`), nil, name)
		},
		"JSON patch": func() ([]byte, error) {
			return outbox.patch(t, types.JSONPatchType, []byte(`[{"op":"remove","path":"/spec"}]`), nil, name)
		},
		"an empty spec": func() ([]byte, error) {
			return outbox.patch(t, types.JSONPatchType, []byte(`[{"op":"replace","path":"/spec","value":{}}]`), nil, name)
		},
	} {
		if _, err := try(); err == nil {
			t.Errorf("%s: accepted, want it rejected", method)
		} else if !strings.Contains(err.Error(), "spec") {
			t.Errorf("%s: got message %v, want it to name spec", method, err)
		}
	}
}

func TestI4_EveryFieldOfTheOutboxSpecIsCovered(t *testing.T) {
	covered := map[string]bool{}
	for _, table := range []map[string]string{validSpecChanges, invalidSpecChanges} {
		for field := range table {
			covered[field] = true
		}
	}
	spec := readCRDs(t)["notificationoutboxes"].Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
	for name, property := range spec.Properties {
		if len(property.Properties) == 0 && !covered[name] {
			t.Errorf("no test tries to change spec.%s", name)
		}
		for child := range property.Properties {
			if !covered[name+"."+child] {
				t.Errorf("no test tries to change spec.%s.%s", name, child)
			}
		}
	}
}

func TestOutboxMetadataAndStatusMayChange(t *testing.T) {
	_, name := outbox.mustCreate(t, encode(t, outbox.withPatch(t, "")))

	for what, patch := range map[string]string{
		"a label":       `{"metadata":{"labels":{"team":"sre"}}}`,
		"an annotation": `{"metadata":{"annotations":{"workitem.dev/decision":"Replay"}}}`,
	} {
		if _, err := outbox.patch(t, types.MergePatchType, []byte(patch), nil, name); err != nil {
			t.Errorf("%s was rejected: %v", what, err)
		}
	}
	setPhase(t, name, "Held")
	before := outbox.get(t, name)
	if got, want := field(before, "status", "phase"), "Held"; got != want {
		t.Errorf("got phase %v after a write to the status subresource, want %v", got, want)
	}
	if got, want := field(before, "metadata", "generation"), 1.0; got != want {
		t.Errorf("got generation %v, want %v: neither metadata nor status is a change of spec", got, want)
	}
}

func TestStatusAndSpecAreWrittenSeparately(t *testing.T) {
	_, name := outbox.mustCreate(t, encode(t, outbox.withPatch(t, "")))
	setPhase(t, name, "Pending")
	before := outbox.get(t, name)

	status := object{"status": object{"phase": "Sent"}, "metadata": object{"labels": object{"a": "b"}}}
	if _, err := outbox.patch(t, types.MergePatchType, encode(t, status), nil, name); err != nil {
		t.Errorf("merge patch of the main resource: %v", err)
	}
	current := outbox.get(t, name)
	if _, err := outbox.update(t, encode(t, mergePatch(current, status)), nil, name); err != nil {
		t.Errorf("update of the main resource: %v", err)
	}
	spec := object{"spec": object{"occurrence": 2}}
	if _, err := outbox.patch(t, types.MergePatchType, encode(t, spec), nil, name, "status"); err != nil {
		t.Errorf("merge patch of the status subresource: %v", err)
	}

	after := outbox.get(t, name)
	for _, part := range []string{"spec", "status"} {
		if diff := cmp.Diff(before[part], after[part]); diff != "" {
			t.Errorf("%s changed by a write to the other half (-before +after):\n%s", part, diff)
		}
	}
}
