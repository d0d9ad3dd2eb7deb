// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest

import (
	"bytes"
	"net/http"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
)

// http tests what only a type that calls by HTTP can do right or wrong.
func (s suite) http(t *testing.T) {
	t.Parallel()
	t.Run("the request is the same in every attempt", s.request)
	t.Run("keys are understood", s.keys)
	t.Run("every status has its outcome", s.statuses)
	t.Run("a pause that is asked for is reported", s.retryAfter)
	t.Run("redirects are not followed", s.redirects)
	t.Run("nothing listens", s.refused)
	t.Run("a certificate is not trusted", s.untrusted)
	t.Run("a long answer is bounded", s.longAnswer)
	t.Run("an endless answer is not waited for", s.endlessAnswer)
	t.Run("secrets are not in answers' texts", s.secretsInAnswers)
	t.Run("secrets are not in errors' texts", s.secretsInErrors)
}

// sender returns a sender to an endpoint of server.
func (s suite) sender(t *testing.T, server *deliverytest.Server, endpoint *deliverytest.Endpoint) delivery.Sender {
	t.Helper()
	return s.New(t, Target{URL: endpoint.URL(), CABundle: server.CABundle()})
}

// check compares an outcome with what the status, or its absence, stands for.
func check(t *testing.T, what string, got, want outcome.Result) {
	t.Helper()
	if got.Class != want.Class || got.Follow != want.Follow || got.Reason != want.Reason || got.HTTPStatus != want.HTTPStatus {
		t.Errorf("%s: got %+v, want %+v", what, got, want)
	}
	if len(got.Message) > delivery.MaxText {
		t.Errorf("%s: the message has %d bytes", what, len(got.Message))
	}
}

func (s suite) request(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, s.HTTP.script(nil))
	sender := s.sender(t, server, endpoint)
	msg := message("request")
	sent := bytes.Clone(msg.Body)
	for range 3 {
		check(t, "sending", sender.Send(within(t), msg), s.HTTP.means(http.StatusOK, s.HTTP.Yes))
		msg.Time = msg.Time.Add(time.Minute)
	}
	if !bytes.Equal(msg.Body, sent) {
		t.Errorf("the message's body was changed")
	}
	calls := endpoint.Calls()
	if len(calls) != 3 {
		t.Fatalf("%d calls, want 3", len(calls))
	}
	want := s.wire(Target{URL: endpoint.URL()}, sent)
	for _, call := range calls {
		if call.Method != http.MethodPost || !bytes.Equal(call.Body, want) {
			t.Errorf("call %d: %s with body %q, want %q", call.Nth, call.Method, call.Body, want)
		}
		if got := call.Header.Get("Content-Type"); got == "" || got != calls[0].Header.Get("Content-Type") {
			t.Errorf("call %d: content type %q", call.Nth, got)
		}
		if s.HTTP.WireKey != nil && call.WireKey != s.HTTP.WireKey(msg.Key) {
			t.Errorf("call %d: key %q on the wire, want %q", call.Nth, call.WireKey, s.HTTP.WireKey(msg.Key))
		}
		if s.HTTP.Dialect != deliverytest.None && call.Key != msg.Key {
			t.Errorf("call %d: key %q, want %q", call.Nth, call.Key, msg.Key)
		}
	}
	if strays := server.Strays(); len(strays) > 0 {
		t.Errorf("stray requests: %q", strays)
	}
}

// keys has the provider meet every kind of counterpart.
func (s suite) keys(t *testing.T) {
	t.Parallel()
	if s.HTTP.Dialect == deliverytest.None {
		t.Skip("this provider's counterpart keeps no keys")
	}
	conflict := httpcall.FromStatus(http.StatusUnprocessableEntity)
	cases := map[deliverytest.Dialect]outcome.Result{ // what a changed payload leads to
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
		t.Run(string(dialect), s.dialect(dialect, changed))
	}
}

// dialect sends a message while its first call is held, again after it, and
// once more with another payload.
func (s suite) dialect(dialect deliverytest.Dialect, changed outcome.Result) func(*testing.T) {
	return func(t *testing.T) {
		server, release := deliverytest.StartServer(t, deliverytest.ServerOptions{}), make(chan struct{})
		endpoint := server.Endpoint("/hook", dialect, deliverytest.Sequence(deliverytest.Answer{Hold: release}, deliverytest.Answer{}))
		sender, msg, ctx := s.sender(t, server, endpoint), message("dialect"), within(t)

		first := make(chan outcome.Result, 1)
		go func() { first <- sender.Send(ctx, msg) }()
		if err := endpoint.WaitForCalls(ctx, 1); err != nil {
			t.Fatal(err)
		}
		effects := 1
		if dialect == deliverytest.None {
			check(t, "beside the first call", sender.Send(ctx, msg), httpcall.FromStatus(http.StatusOK))
			effects = 4
		} else {
			check(t, "beside the first call", sender.Send(ctx, msg), httpcall.FromStatus(http.StatusConflict))
		}
		close(release)
		check(t, "the first call", <-first, httpcall.FromStatus(http.StatusOK))
		check(t, "after the first call", sender.Send(ctx, msg), httpcall.FromStatus(http.StatusOK))
		msg.Body = []byte(`{"title":"another"}`)
		check(t, "with another payload", sender.Send(ctx, msg), changed)
		if got := endpoint.Effects(); got != effects {
			t.Errorf("%d effects, want %d", got, effects)
		}
		if got := len(endpoint.Calls()); got != 4 {
			t.Errorf("%d calls, want 4", got)
		}
	}
}
