// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest

import (
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

func (s suite) testStatuses(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	for _, status := range []int{
		200, 201, 202, 204, 205, 299, 300, 301, 302, 303, 304, 307, 308,
		400, 401, 402, 403, 404, 405, 407, 408, 409, 410, 411, 413, 415, 418, 421, 422, 425, 426, 428, 429, 431, 451, 499,
		500, 501, 502, 503, 504, 505, 507, 511, 599, 600, 999,
	} {
		endpoint := server.Endpoint("/hook", deliverytest.None, s.HTTP.wrapScript(deliverytest.AlwaysStatus(status)))
		checkResult(t, http.StatusText(status), s.newSender(t, server, endpoint).Send(timeoutContext(t), newMessage("status")), s.HTTP.expectedResult(status, s.HTTP.responseBody(status)))
		if got := len(endpoint.Calls()); got != 1 {
			t.Errorf("status %d: %d requests, want 1", status, got)
		}
	}
}

func (s suite) testRetryAfter(t *testing.T) {
	t.Parallel()
	msg := newMessage("retry-after")
	cases := map[string]struct {
		status int
		value  string
		want   time.Duration
	}{
		"seconds":          {429, "7", 7 * time.Second},
		"seconds with 503": {503, "7", 7 * time.Second},
		"seconds with 408": {408, "7", 7 * time.Second},
		"a date":           {429, msg.Time.Add(time.Minute).Format(http.TimeFormat), time.Minute - 999*time.Nanosecond},
		"far too long":     {429, "99999999999999999999", httpcall.MaxRetryAfter},
		"negative":         {429, "-1", 0},
		"exponent":         {429, "1e9", 0},
		"junk":             {503, "soon", 0},
		"past with 503":    {503, msg.Time.Add(-time.Minute).Format(http.TimeFormat), 0},
		"past":             {429, msg.Time.Add(-time.Minute).Format(http.TimeFormat), 0},
		"none":             {429, "", 0},
		"ignored with 202": {202, "7", 0},
		"ignored with 400": {400, "7", 0},
	}
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	for name, tc := range cases {
		response := deliverytest.Response{Status: tc.status, Header: http.Header{"Retry-After": {tc.value}}}
		endpoint := server.Endpoint("/hook", deliverytest.None, s.HTTP.wrapScript(deliverytest.Always(response)))
		got := s.newSender(t, server, endpoint).Send(timeoutContext(t), msg)
		want := httpcall.FromResponse(tc.status, tc.want)
		if want.Class == outcome.Accepted {
			want = s.HTTP.expectedResult(tc.status, s.HTTP.SuccessBody)
		}
		checkResult(t, name, got, want)
		if got.RetryAfter != tc.want {
			t.Errorf("%s: RetryAfter is %s, want %s", name, got.RetryAfter, tc.want)
		}
	}
}

func (s suite) testRedirects(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	trap := server.Endpoint("/trap", deliverytest.None, nil)
	for _, status := range []int{300, 301, 302, 303, 307, 308} {
		response := deliverytest.Response{Status: status, Header: http.Header{"Location": {trap.URL()}}}
		endpoint := server.Endpoint("/hook", deliverytest.None, deliverytest.Always(response))
		checkResult(t, http.StatusText(status), s.newSender(t, server, endpoint).Send(timeoutContext(t), newMessage("redirect")), httpcall.FromStatus(status))
	}
	if calls, unmatched := trap.Calls(), server.UnmatchedRequests(); len(calls) > 0 || len(unmatched) > 0 {
		t.Errorf("redirect was followed: %d requests, unmatched %q", len(calls), unmatched)
	}
}

// closedURL returns a URL that refuses connections until the test ends. The client side of an open connection reserves
// the port.
func closedURL(t *testing.T) string {
	t.Helper()
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	conn, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return "http://" + conn.LocalAddr().String() + "/hook"
}

func (s suite) testConnectionRefused(t *testing.T) {
	t.Parallel()
	got := s.New(t, Target{URL: closedURL(t)}).Send(timeoutContext(t), newMessage("refused"))
	checkResult(t, "closed port", got, outcome.NotSent(outcome.ReasonConnectionRefused, ""))
}

func (s suite) testUntrustedCertificate(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{TLS: true})
	other := deliverytest.StartServer(t, deliverytest.ServerOptions{TLS: true})
	endpoint := server.Endpoint("/hook", deliverytest.None, nil)
	want := outcome.NotSent(outcome.ReasonTLSFailed, "")
	for name, bundle := range map[string][]byte{"system CAs": nil, "another CA": other.CABundle()} {
		got := s.New(t, Target{URL: endpoint.URL(), CABundle: bundle}).Send(timeoutContext(t), newMessage("untrusted"))
		checkResult(t, name, got, want)
	}
	if calls := endpoint.Calls(); len(calls) > 0 {
		t.Errorf("%d requests to an untrusted server", len(calls))
	}
}
