// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest

import (
	"bytes"
	"net/http"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// testHTTP runs the tests that apply only to HTTP-based types.
func (s suite) testHTTP(t *testing.T) {
	t.Parallel()
	t.Run("retries send identical requests", s.testIdenticalRequests)
	t.Run("idempotency keys", s.testIdempotencyKeys)
	t.Run("status classification", s.testStatuses)
	t.Run("Retry-After is reported", s.testRetryAfter)
	t.Run("redirects are not followed", s.testRedirects)
	t.Run("connection refused", s.testConnectionRefused)
	t.Run("untrusted certificate", s.testUntrustedCertificate)
	t.Run("long response is truncated", s.testLongResponse)
	t.Run("endless response does not block", s.testEndlessResponse)
	t.Run("secrets in responses are redacted", s.testSecretsInResponses)
	t.Run("secrets in errors are redacted", s.testSecretsInErrors)
}

// newSender returns a sender for an endpoint of server.
func (s suite) newSender(t *testing.T, server *deliverytest.Server, endpoint *deliverytest.Endpoint) delivery.Sender {
	t.Helper()
	return s.New(t, Target{URL: endpoint.URL(), CABundle: server.CABundle()})
}

// checkResult compares the classification of two results and checks the message length.
func checkResult(t *testing.T, what string, got, want outcome.Result) {
	t.Helper()
	if got.Class != want.Class || got.Follow != want.Follow || got.Reason != want.Reason || got.HTTPStatus != want.HTTPStatus {
		t.Errorf("%s: got %+v, want %+v", what, got, want)
	}
	if len(got.Message) > delivery.MaxText {
		t.Errorf("%s: the message has %d bytes", what, len(got.Message))
	}
}

func (s suite) testIdenticalRequests(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, s.HTTP.wrapScript(nil))
	sender := s.newSender(t, server, endpoint)
	msg := newMessage("request")
	sent := bytes.Clone(msg.Body)
	for range 3 {
		checkResult(t, "sending", sender.Send(timeoutContext(t), msg), s.HTTP.expectedResult(http.StatusOK, s.HTTP.SuccessBody))
		msg.Time = msg.Time.Add(time.Minute)
	}
	if !bytes.Equal(msg.Body, sent) {
		t.Errorf("the message's body was changed")
	}
	calls := endpoint.Calls()
	if len(calls) != 3 {
		t.Fatalf("%d requests, want 3", len(calls))
	}
	want := s.expectedBody(Target{URL: endpoint.URL()}, sent)
	for _, call := range calls {
		if call.Method != http.MethodPost || !bytes.Equal(call.Body, want) {
			t.Errorf("request %d: %s with body %q, want %q", call.Nth, call.Method, call.Body, want)
		}
		if got := call.Header.Get("Content-Type"); got == "" || got != calls[0].Header.Get("Content-Type") {
			t.Errorf("request %d: content type %q", call.Nth, got)
		}
		if s.HTTP.WireKey != nil && call.WireKey != s.HTTP.WireKey(msg.Key) {
			t.Errorf("request %d: key %q on the wire, want %q", call.Nth, call.WireKey, s.HTTP.WireKey(msg.Key))
		}
		if s.HTTP.Dialect != deliverytest.None && call.Key != msg.Key {
			t.Errorf("request %d: key %q, want %q", call.Nth, call.Key, msg.Key)
		}
	}
	if unmatched := server.UnmatchedRequests(); len(unmatched) > 0 {
		t.Errorf("unmatched requests: %q", unmatched)
	}
}

// testIdempotencyKeys tests the sender against each kind of receiver that it may encounter.
func (s suite) testIdempotencyKeys(t *testing.T) {
	t.Parallel()
	if s.HTTP.Dialect == deliverytest.None {
		t.Skip("this provider type does not support idempotency keys")
	}
	conflict := httpcall.FromStatus(http.StatusUnprocessableEntity)
	cases := map[deliverytest.Dialect]outcome.Result{ // Expected result for a changed payload.
		deliverytest.SilentReplay: httpcall.FromStatus(http.StatusOK),
		deliverytest.None:         httpcall.FromStatus(http.StatusOK),
	}
	switch s.HTTP.Dialect {
	case deliverytest.IETF:
		cases[deliverytest.IETF] = conflict
	case deliverytest.Raw:
		cases[deliverytest.Raw] = httpcall.FromStatus(http.StatusBadRequest)
	case deliverytest.SilentReplay, deliverytest.None:
	}
	for dialect, changed := range cases {
		t.Run(string(dialect), s.newDialectTest(dialect, changed))
	}
}

// newDialectTest returns a test that resends a message during the first request, after it, and with a different
// payload.
func (s suite) newDialectTest(dialect deliverytest.Dialect, changed outcome.Result) func(*testing.T) {
	return func(t *testing.T) {
		server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
		release := make(chan struct{})
		endpoint := server.Endpoint("/hook", dialect, deliverytest.Sequence(deliverytest.Response{Hold: release}, deliverytest.Response{}))
		sender := s.newSender(t, server, endpoint)
		msg := newMessage("dialect")
		ctx := timeoutContext(t)

		first := make(chan outcome.Result, 1)
		go func() { first <- sender.Send(ctx, msg) }()
		if err := endpoint.WaitForCalls(ctx, 1); err != nil {
			t.Fatal(err)
		}
		effects := 1
		if dialect == deliverytest.None {
			checkResult(t, "during the first request", sender.Send(ctx, msg), httpcall.FromStatus(http.StatusOK))
			effects = 4
		} else {
			checkResult(t, "during the first request", sender.Send(ctx, msg), httpcall.FromStatus(http.StatusConflict))
		}
		close(release)
		checkResult(t, "first request", <-first, httpcall.FromStatus(http.StatusOK))
		checkResult(t, "after the first request", sender.Send(ctx, msg), httpcall.FromStatus(http.StatusOK))
		msg.Body = []byte(`{"title":"another"}`)
		checkResult(t, "with another payload", sender.Send(ctx, msg), changed)
		if got := endpoint.Effects(); got != effects {
			t.Errorf("%d effects, want %d", got, effects)
		}
		if got := len(endpoint.Calls()); got != 4 {
			t.Errorf("%d requests, want 4", got)
		}
	}
}
