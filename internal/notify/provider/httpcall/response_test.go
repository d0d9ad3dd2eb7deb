// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// resultMessage returns the result message for a response, with the receiver's address replaced by {server}.
func resultMessage(t *testing.T, cfg httpcall.Config, response deliverytest.Response) string {
	t.Helper()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	cfg.URL = server.Endpoint("/hook", deliverytest.None, deliverytest.Always(response)).URL() + cfg.URL
	got := newSender(t, cfg).Send(t.Context(), newMessage())
	checkResult(t, "sending", got, httpcall.FromStatus(max(response.Status, http.StatusOK)))
	return strings.ReplaceAll(got.Message, server.URL(), "{server}")
}

func TestMessageOmitsBodyOfAcceptedRequest(t *testing.T) {
	t.Parallel()
	for _, status := range []int{200, 201, 202, 207} {
		got := resultMessage(t, httpcall.Config{}, deliverytest.Response{Status: status, Body: `{"session":"tok-4711"}`})
		if want := outcome.StatusMessage(status); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

// Some receivers respond with 200 and report the failure in the body.
func TestMessageIncludesBodyOf200ResponseOnRequest(t *testing.T) {
	t.Parallel()
	token := httpcall.Config{Secrets: []string{"hunter2222"}, Network: delivery.Network{QuotesAccepted: true}}
	for name, tc := range map[string]struct{ body, want string }{
		"a failure": {"Webhook message delivery failed with error:\r\n\tHTTP error 429", "the receiver returned HTTP 200: Webhook message delivery failed with error:   HTTP error 429"},
		"empty":     {"", "the receiver returned HTTP 200"},
		"a secret":  {"no room for hunter2222", "the receiver returned HTTP 200: no room for [REDACTED]"},
		"too long":  {strings.Repeat("no ", 1000), ("the receiver returned HTTP 200: " + strings.Repeat("no ", 1000))[:delivery.MaxText]},
	} {
		if got := resultMessage(t, token, deliverytest.Response{Body: tc.body}); got != tc.want {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}

// The message must omit any credentials in the location.
func TestRedirectMessageIncludesLocation(t *testing.T) {
	t.Parallel()
	open, secret := httpcall.Config{}, httpcall.Config{URL: "?key=hunter2222", URLIsSecret: true}
	token := httpcall.Config{Secrets: []string{"hunter2222"}}
	for name, tc := range map[string]struct {
		cfg            httpcall.Config
		location, want string
	}{
		"another host":        {open, "https://new.example.com/hooks/ops", " with a redirect to https://new.example.com/hooks/ops"},
		"a path":              {open, "/v2/hook", " with a redirect to {server}/v2/hook"},
		"credentials":         {open, "https://ada:hunter2222@example.com/login?token=hunter2222#hunter2222", " with a redirect to https://example.com/login"},
		"a header's value":    {token, "https://example.com/hunter2222/x", " with a redirect to https://example.com/[REDACTED]/x"},
		"escaped controls":    {open, "https://example.com/a%0d%0ab", " with a redirect to https://example.com/a%0d%0ab"},
		"long URL":            {open, "https://example.com/" + strings.Repeat("a", 2000), " with a redirect to https://example.com/" + strings.Repeat("a", 236) + "…"},
		"a secret URL":        {secret, "https://new.example.com/hooks/ops", " with a redirect to https://new.example.com"},
		"a secret URL's host": {secret, "/v2/hunter2222", " with a redirect to http://[REDACTED]"},
		"another scheme":      {open, "mailto:ada@example.com", ""},
		"none":                {open, "", ""},
		"invalid URL":         {open, "https://exa mple.com:x/", ""},
	} {
		response := deliverytest.Response{Status: 308, Body: "<a href=x>Moved</a>", Header: http.Header{"Location": {tc.location}}}
		want := "the receiver returned HTTP 308" + tc.want + "; redirects are not followed, so update the provider's URL"
		if got := resultMessage(t, tc.cfg, response); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
}
