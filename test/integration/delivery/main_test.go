// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package delivery tests the delivery protocol against a real API server. It uses in-process managers whose API requests
// can be delayed, failed or lost, manager processes that can be killed, and a receiver that records every request and
// effect. Each test is named after the invariant, failure window or fault that it covers.
package delivery

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// The API requests of the delivery protocol, in order.
var (
	commitItem   = wire.Is("update", "workitems/status")
	createOutbox = wire.Is("create", "notificationoutboxes")
	createLease  = wire.Is("create", "leases")
	updateLease  = wire.Is("update", "leases")
	recordOutbox = wire.Is("update", "notificationoutboxes/status")
	readOutbox   = wire.Is("get", "notificationoutboxes")

	// transition is the status write that makes an item overdue.
	transition = commitItem.And(wire.BodyHas(`"phase":"Overdue"`))
)

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

// ok accepts every request.
var ok deliverytest.Script

// failFirst responds with status to the first n requests, and with 200 to the others.
func failFirst(n, status int) deliverytest.Script {
	return func(call deliverytest.Call) deliverytest.Response {
		if call.Nth <= n {
			return deliverytest.Response{Status: status}
		}
		return deliverytest.Response{}
	}
}

// holdResponses delays every response until the gate opens.
func holdResponses(gate *wire.Gate) deliverytest.Script {
	return deliverytest.Always(deliverytest.Response{Hold: gate.Opened()})
}

// succeeded narrows a match to requests that got a 2xx response.
func succeeded(match wire.Match) wire.Match {
	return func(r *wire.Request) bool { return match(r) && r.Code >= 200 && r.Code < 300 }
}

// conflicted narrows a match to requests that got a 409 response.
func conflicted(match wire.Match) wire.Match {
	return func(r *wire.Request) bool { return match(r) && r.Code == 409 }
}

// wantCalls fails the test unless an endpoint has had the given numbers of requests and effects, and never two
// concurrent requests with the same key.
func wantCalls(t *testing.T, endpoint *deliverytest.Endpoint, calls, effects int) {
	t.Helper()
	if got := len(endpoint.Calls()); got != calls {
		t.Errorf("the receiver got %d requests, want %d: %s", got, calls, describeRequests(endpoint))
	}
	if got := endpoint.Effects(); got != effects {
		t.Errorf("the requests had %d effects, want %d: %s", got, effects, describeRequests(endpoint))
	}
	if perKey, _ := endpoint.Peak(); perKey > 1 {
		t.Errorf("%d requests with one key were in flight at once", perKey)
	}
}

// expectAfterFirstClaim fails the test if a request arrived before the first claim had expired. The claim
// starts when its Lease is created, which can be long before the first request arrives.
func expectAfterFirstClaim(env *framework.Env, request deliverytest.Call, managers ...*framework.Manager) {
	t := env.T
	t.Helper()
	var creations []wire.Request
	for _, m := range managers {
		creations = append(creations, m.Wire.Requests(succeeded(createLease))...)
	}
	if len(creations) != 1 {
		t.Fatalf("%d Leases were created, want 1", len(creations))
	}
	var lease coordinationv1.Lease
	if err := creations[0].Decode(&lease); err != nil {
		t.Fatal(err)
	}
	if age := env.Clock.At(request.Time).Sub(lease.Spec.AcquireTime.Time); age < framework.Lease {
		t.Errorf("request %d arrived %s after the claim, want at least %s", request.Nth, age, framework.Lease)
	}
}

func describeRequests(endpoint *deliverytest.Endpoint) string {
	var out strings.Builder
	for _, c := range endpoint.Calls() {
		fmt.Fprintf(&out, "\n  %s key=%s by=%s status=%d gone=%t", c.Time.Format(time.StampMilli), c.Key, c.Header.Get("User-Agent"), c.Status, c.ClientGone)
	}
	return out.String()
}

// wantIdenticalRequests fails the test unless all requests have the same key and body.
func wantIdenticalRequests(t *testing.T, calls []deliverytest.Call) {
	t.Helper()
	for _, c := range calls[1:] {
		if c.Key != calls[0].Key || c.WireKey != calls[0].WireKey || string(c.Body) != string(calls[0].Body) {
			t.Errorf("request %d differs from the first:\n%s %s\n%s %s", c.Nth, c.WireKey, c.Body, calls[0].WireKey, calls[0].Body)
		}
	}
}

// wantNoErrorsOrWarnings fails the test if a manager logged an error or if there is a Warning Event.
func wantNoErrorsOrWarnings(t *testing.T, env *framework.Env, managers ...*framework.Manager) {
	t.Helper()
	for _, m := range managers {
		if lines := m.ErrorLog(); len(lines) > 0 {
			t.Errorf("%s logged errors: %v", m.Name, lines)
		}
	}
	for _, ev := range env.Events() {
		if ev.Type == corev1.EventTypeWarning {
			t.Errorf("there is a Warning: %s on %s %s: %s", ev.Reason, ev.Regarding.Kind, ev.Regarding.Name, ev.Note)
		}
	}
}

// eventsOn returns an object's Events with the given reason.
func eventsOn(env *framework.Env, kind, name, reason string) []eventsv1.Event {
	var out []eventsv1.Event
	for _, ev := range env.Events() {
		if ev.Regarding.Kind == kind && ev.Regarding.Name == name && ev.Reason == reason {
			out = append(out, ev)
		}
	}
	return out
}

// hasAttempts returns a predicate that matches outboxes with n attempts.
func hasAttempts(n int32) func(*v1alpha1.NotificationOutbox) bool {
	return func(ob *v1alpha1.NotificationOutbox) bool { return ob.Status.Attempts == n }
}

// isSent reports whether an outbox is Sent.
func isSent(ob *v1alpha1.NotificationOutbox) bool { return ob.Status.Phase == v1alpha1.OutboxSent }

// errUnexpected returns an error for a condition that is not the expected one.
func errUnexpected(c metav1.Condition) error { return fmt.Errorf("the condition is %+v", c) }
