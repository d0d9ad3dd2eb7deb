// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/webhook"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// preview returns the request line, headers and body of a preview.
func preview(t *testing.T, cfg webhook.Config) (first string, header http.Header, body string) {
	t.Helper()
	text, err := newSender(t, cfg).Preview(newMessage())
	if err != nil {
		t.Fatal(err)
	}
	head, body, _ := strings.Cut(text, "\n\n")
	first, rest, _ := strings.Cut(head, "\n")
	header = http.Header{}
	for line := range strings.SplitSeq(rest, "\n") {
		name, value, _ := strings.Cut(line, ": ")
		header.Add(name, value)
	}
	return first, header, body
}

func TestPreviewMatchesRequest(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, nil)
	cfg := webhook.Config{
		URL: endpoint.URL() + "?team=sre", Dialect: webhook.Raw, SigningKeys: []string{key1, key2},
		Headers: []webhook.Header{{Name: "x-team", Value: "sre"}, {Name: "X-Team", Value: "ops"}},
	}
	first, header, body := preview(t, cfg)
	newSender(t, cfg).Send(t.Context(), newMessage())
	call := endpoint.Calls()[0]

	if want := "POST " + cfg.URL + " HTTP/1.1"; first != want {
		t.Errorf("the first line is %q, want %q", first, want)
	}
	header.Del("Host") // net/http moves it to Request.Host.
	if diff := cmp.Diff(call.Header, header); diff != "" {
		t.Errorf("headers (-sent +shown):\n%s", diff)
	}
	if body != string(call.Body) {
		t.Errorf("the body is %q, and %q was sent", body, call.Body)
	}
}

func TestPreviewRedactsSecrets(t *testing.T) {
	t.Parallel()
	first, header, body := preview(t, webhook.Config{
		URL: "https://team:hunter222@hooks.example.com/T0K3N/x?sig=abcdefgh", URLIsSecret: true, SigningKeys: []string{key1},
		Headers: []webhook.Header{{Name: "X-Api-Key", Value: "s3cr3t", Secret: true}, {Name: "X-Pin", Value: "77", Secret: true}},
	})
	if want := "POST [REDACTED] HTTP/1.1"; first != want {
		t.Errorf("the first line is %q, want %q", first, want)
	}
	for _, name := range []string{"Host", "Authorization", "X-Api-Key", "X-Pin"} {
		if got := header.Get(name); !strings.HasSuffix(got, "[REDACTED]") {
			t.Errorf("the header %s is %q", name, got)
		}
	}
	if header.Get("Webhook-Id") != newMessage().Key || body != string(newMessage().Body) {
		t.Errorf("non-secret values are missing: %v %s", header, body)
	}
}
