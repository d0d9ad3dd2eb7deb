// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deliverytest_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// reply is the response that a client sees. Status 0 means no response.
type reply struct {
	Status int
	Body   string
}

// post sends one request with key as the verbatim header value.
func post(ctx context.Context, client *http.Client, url, key, body string) reply {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(body))
	if err != nil {
		return reply{Body: err.Error()}
	}
	req.GetBody = nil
	if key != "" {
		req.Header.Set("Idempotency-Key", key)
		req.Header.Set("Webhook-Id", strings.Trim(key, `"`))
	}
	resp, err := client.Do(req)
	if err != nil {
		return reply{}
	}
	defer func() { _ = resp.Body.Close() }()
	text, _ := io.ReadAll(resp.Body)
	return reply{resp.StatusCode, string(text)}
}

func TestDialects(t *testing.T) {
	t.Parallel()
	type step struct {
		key, body string
		want      int
	}
	ok := deliverytest.Response{}
	fails := func(status int) deliverytest.Response { return deliverytest.Response{Status: status} }
	cases := map[string]struct {
		dialect deliverytest.Dialect
		script  deliverytest.Script
		steps   []step
		effects int
	}{
		"IETF requires quotes": {deliverytest.IETF, nil, []step{{"", "a", 400}, {"k", "a", 400}, {`"`, "a", 400}, {`""`, "a", 400}, {`"k"`, "a", 200}}, 1},
		"IETF replays and compares": {
			deliverytest.IETF, deliverytest.Always(deliverytest.Response{Status: 201}),
			[]step{{`"k"`, "a", 201}, {`"k"`, "a", 201}, {`"k"`, "b", 422}, {`"l"`, "b", 201}},
			2,
		},
		"IETF allows retrying a failed request": {
			deliverytest.IETF, deliverytest.Sequence(fails(500), fails(503), ok),
			[]step{{`"k"`, "a", 500}, {`"k"`, "a", 503}, {`"k"`, "a", 200}, {`"k"`, "a", 200}},
			1,
		},
		"IETF stores a side effect despite an error": {
			deliverytest.IETF, deliverytest.Always(deliverytest.Response{Status: 504, Effect: true}),
			[]step{{`"k"`, "a", 504}, {`"k"`, "a", 200}},
			1,
		},
		"IETF stores a side effect despite a dropped connection": {
			deliverytest.IETF, deliverytest.Sequence(deliverytest.Response{Drop: true, Effect: true}),
			[]step{{`"k"`, "a", 0}, {`"k"`, "a", 200}},
			1,
		},
		"IETF releases a key dropped before the side effect": {
			deliverytest.IETF, deliverytest.Sequence(deliverytest.Response{Drop: true}, ok),
			[]step{{`"k"`, "a", 0}, {`"k"`, "a", 200}},
			1,
		},
		"Raw uses the key verbatim": {deliverytest.Raw, nil, []step{{"", "a", 400}, {"k", "a", 200}, {`"k"`, "a", 200}, {"k", "b", 400}}, 2},
		"Raw replays a failure": {
			deliverytest.Raw, deliverytest.Sequence(fails(500), ok),
			[]step{{"k", "a", 500}, {"k", "a", 500}, {"l", "a", 500}},
			0,
		},
		"Raw stores nothing for unexecuted requests": {
			deliverytest.Raw, deliverytest.Sequence(fails(429), fails(503), fails(400), deliverytest.Response{Drop: true}, ok),
			[]step{{"k", "a", 429}, {"k", "a", 503}, {"k", "a", 400}, {"k", "a", 0}, {"k", "a", 200}, {"k", "a", 200}},
			1,
		},
		"Raw replays a failure with a side effect": {
			deliverytest.Raw, deliverytest.Always(deliverytest.Response{Status: 503, Effect: true}),
			[]step{{"k", "a", 503}, {"k", "a", 503}},
			1,
		},
		"SilentReplay does not compare": {deliverytest.SilentReplay, nil, []step{{"k", "a", 200}, {`"k"`, "b", 200}, {"", "a", 400}}, 1},
		"None ignores keys":             {deliverytest.None, nil, []step{{"k", "a", 200}, {"k", "a", 200}, {"", "a", 200}}, 3},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
			endpoint := server.Endpoint("/hook", tc.dialect, tc.script)
			for i, step := range tc.steps {
				if got := post(t.Context(), &http.Client{}, endpoint.URL(), step.key, step.body); got.Status != step.want {
					t.Errorf("step %d: %+v, want status %d", i, got, step.want)
				}
			}
			if got := endpoint.Effects(); got != tc.effects {
				t.Errorf("%d effects, want %d", got, tc.effects)
			}
		})
	}
}

// A different payload is a conflict even while the first request is in progress.
func TestPayloadConflictTakesPrecedenceOverInProgress(t *testing.T) {
	t.Parallel()
	for dialect, want := range map[deliverytest.Dialect][2]int{
		deliverytest.IETF: {422, 409}, deliverytest.Raw: {400, 409}, deliverytest.SilentReplay: {409, 409},
	} {
		server, release := deliverytest.StartServer(t, deliverytest.ServerOptions{}), make(chan struct{})
		endpoint := server.Endpoint("/hook", dialect, deliverytest.Always(deliverytest.Response{Hold: release}))
		first := make(chan reply, 1)
		go func() { first <- post(t.Context(), &http.Client{}, endpoint.URL(), `"k"`, "a") }()
		if err := endpoint.WaitForCalls(t.Context(), 1); err != nil {
			t.Fatal(err)
		}
		if got := post(t.Context(), &http.Client{}, endpoint.URL(), `"k"`, "b").Status; got != want[0] {
			t.Errorf("%s: another payload: %d, want %d", dialect, got, want[0])
		}
		if got := post(t.Context(), &http.Client{}, endpoint.URL(), `"k"`, "a").Status; got != want[1] {
			t.Errorf("%s: the same payload: %d, want %d", dialect, got, want[1])
		}
		close(release)
		if got := (<-first).Status; got != 200 {
			t.Errorf("%s: first request: %d", dialect, got)
		}
		if perKey, all := endpoint.Peak(); perKey != 2 || all != 2 {
			t.Errorf("%s: peaks of %d and %d, want 2", dialect, perKey, all)
		}
	}
}

func TestRequestLog(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, time.December, 1, 9, 0, 0, 0, time.UTC)
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{Now: func() time.Time { return now }})
	endpoint := server.Endpoint("/hook", deliverytest.IETF, deliverytest.Always(deliverytest.Response{
		Status: 202, Body: "taken", Header: http.Header{"X-A": {"b"}},
	}))
	for _, key := range []string{`"k"`, `"l"`, `"k"`} {
		if got := post(t.Context(), &http.Client{}, endpoint.URL()+"?q=1", key, "body"); got != (reply{202, "taken"}) {
			t.Errorf("got response %+v", got)
		}
	}
	post(t.Context(), &http.Client{}, server.URL()+"/stray", "", "")
	calls := endpoint.Calls()
	calls[0].Body[0], calls[0].Header = 'x', nil // Must not affect the log.
	var got []deliverytest.Call
	for _, call := range endpoint.Calls() {
		if call.Header.Get("Idempotency-Key") != call.WireKey {
			t.Errorf("header %v", call.Header)
		}
		call.Header = nil
		got = append(got, call)
	}
	want := deliverytest.Call{
		Time: now, EndTime: now, Method: "POST", Path: "/hook", Query: "q=1", Proto: "HTTP/1.1", Body: []byte("body"),
		Key: "k", WireKey: `"k"`, NthForKey: 1, Nth: 1, Status: 202,
	}
	second, third := want, want
	second.Key, second.WireKey, second.Nth = "l", `"l"`, 2
	third.NthForKey, third.Nth, third.Replayed = 2, 3, true
	if diff := cmp.Diff([]deliverytest.Call{want, second, third}, got); diff != "" {
		t.Errorf("request log (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff(map[string]int{"k": 1, "l": 1}, endpoint.EffectsByKey()); diff != "" {
		t.Errorf("effects (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]string{"POST /stray"}, server.UnmatchedRequests()); diff != "" {
		t.Errorf("unmatched requests (-want +got):\n%s", diff)
	}
	if perKey, all := endpoint.Peak(); perKey != 1 || all != 1 {
		t.Errorf("peaks of %d and %d", perKey, all)
	}
}

// A client disconnect is recorded, and the side effect still happens.
func TestClientGone(t *testing.T) {
	t.Parallel()
	server, release := deliverytest.StartServer(t, deliverytest.ServerOptions{}), make(chan struct{})
	endpoint := server.Endpoint("/hook", deliverytest.IETF, deliverytest.Always(deliverytest.Response{Hold: release}))
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan reply, 1)
	go func() { done <- post(ctx, &http.Client{}, endpoint.URL(), `"k"`, "a") }()
	if err := endpoint.WaitForCalls(t.Context(), 1); err != nil {
		t.Fatal(err)
	}
	cancel()
	<-done
	gone := func(calls []deliverytest.Call) bool { return calls[0].ClientGone }
	if err := endpoint.WaitFor(t.Context(), gone); err != nil {
		t.Fatal(err)
	}
	if n := endpoint.Effects(); n != 0 {
		t.Errorf("%d effects before the request is released", n)
	}
	if got := post(t.Context(), &http.Client{}, endpoint.URL(), `"k"`, "a").Status; got != 409 {
		t.Errorf("status %d while the first request is held", got)
	}
	close(release)
	happened := func([]deliverytest.Call) bool { return endpoint.Effects() == 1 }
	if err := endpoint.WaitFor(t.Context(), happened); err != nil {
		t.Fatal(err)
	}
	if call := endpoint.Calls()[0]; call.Status != 0 || !call.ClientGone {
		t.Errorf("logged request is %+v", call)
	}
}

func TestSetScript(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, deliverytest.AlwaysStatus(500))
	for _, want := range []int{500, 200} {
		if got := post(t.Context(), &http.Client{}, endpoint.URL(), "", "").Status; got != want {
			t.Errorf("status %d, want %d", got, want)
		}
		endpoint.SetScript(nil)
	}
}

func TestWaitReturnsWhenContextIsDone(t *testing.T) {
	t.Parallel()
	endpoint := deliverytest.StartServer(t, deliverytest.ServerOptions{}).Endpoint("/hook", deliverytest.None, nil)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := endpoint.WaitForCalls(ctx, 1); err == nil {
		t.Error("got no error without a request")
	}
}

// Close releases all held requests.
func TestClose(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	held := server.Endpoint("/held", deliverytest.Raw, deliverytest.Always(deliverytest.Response{Hold: make(chan struct{})}))
	done := make(chan reply, 1)
	go func() { done <- post(t.Context(), &http.Client{}, held.URL(), "k", "a") }()
	if err := held.WaitForCalls(t.Context(), 1); err != nil {
		t.Fatal(err)
	}
	server.Close()
	server.Close()
	if got := <-done; got.Status != 0 {
		t.Errorf("got response %+v", got)
	}
	if n := held.Effects(); n != 0 {
		t.Errorf("%d effects", n)
	}
}

// The test is not parallel, so that no other server takes the port.
func TestConnectionsAreRefusedOnceCloseReturns(t *testing.T) {
	for range 20 {
		server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
		server.Close()
		expectRefused(t, server.URL())

		proxy, err := deliverytest.NewProxy()
		if err != nil {
			t.Fatal(err)
		}
		proxy.Close()
		expectRefused(t, proxy.URL())
	}
}

func expectRefused(t *testing.T, url string) {
	t.Helper()
	conn, err := new(net.Dialer).DialContext(t.Context(), "tcp", strings.TrimPrefix(url, "http://"))
	if err == nil {
		_ = conn.Close()
	}
	if !errors.Is(err, syscall.ECONNREFUSED) {
		t.Fatalf("connecting to %s: got %v, want connection refused", url, err)
	}
}

func TestSchemes(t *testing.T) {
	t.Parallel()
	for want, opts := range map[string]deliverytest.ServerOptions{
		"HTTP/1.1": {TLS: true}, "HTTP/2.0": {TLS: true, HTTP2: true},
	} {
		server := deliverytest.StartServer(t, opts)
		endpoint := server.Endpoint("/hook", deliverytest.None, nil)
		pool := x509.NewCertPool()
		if !pool.AppendCertsFromPEM(server.CABundle()) {
			t.Fatal("no certificate")
		}
		transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}, ForceAttemptHTTP2: true}
		for range 2 {
			if got := post(t.Context(), &http.Client{Transport: transport}, endpoint.URL(), "", "").Status; got != 200 {
				t.Errorf("%s: status %d", want, got)
			}
		}
		if got := endpoint.Calls()[0].Proto; got != want {
			t.Errorf("served over %s, want %s", got, want)
		}
		if n := server.Connections(); n != 1 {
			t.Errorf("%s: %d connections", want, n)
		}
		transport.CloseIdleConnections()
	}
	if _, err := deliverytest.NewServer(deliverytest.ServerOptions{HTTP2: true}); err == nil {
		t.Error("HTTP/2 without TLS was accepted")
	}
	if _, err := deliverytest.NewServer(deliverytest.ServerOptions{Addr: "256.0.0.1:x"}); err == nil {
		t.Error("an invalid address was accepted")
	}
}
