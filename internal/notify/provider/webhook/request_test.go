// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook_test

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/webhook"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

func newMessage() delivery.Message {
	return delivery.Message{
		Key:  "work-item:5d0c3f8e:status:Overdue:1:ops-webhook",
		Body: []byte(`{"specversion":"1.0"}`),
		Time: time.Unix(1796115600, 987654321),
	}
}

// sendOne sends a message and returns the request that the receiver got.
func sendOne(t *testing.T, cfg webhook.Config, msg delivery.Message) deliverytest.Call {
	t.Helper()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, nil)
	cfg.URL = strings.Replace(endpoint.URL(), "http://", "http://"+cfg.URL, 1)
	if got := newSender(t, cfg).Send(t.Context(), msg); got.Class != outcome.Accepted {
		t.Fatalf("got %+v", got)
	}
	calls := endpoint.Calls()
	if len(calls) != 1 {
		t.Fatalf("%d requests, want 1", len(calls))
	}
	return calls[0]
}

func TestHeaders(t *testing.T) {
	t.Parallel()
	got := sendOne(t, webhook.Config{
		Network: delivery.Network{UserAgent: "workitem-operator/v0.1.0"},
		Headers: []webhook.Header{{Name: "x-team", Value: " sre\n"}, {Name: "X-Team", Value: "ops"}},
	}, newMessage()).Header
	want := http.Header{
		"Content-Length":    {"21"},
		"Content-Type":      {"application/cloudevents+json; charset=utf-8"},
		"Idempotency-Key":   {`"work-item:5d0c3f8e:status:Overdue:1:ops-webhook"`},
		"User-Agent":        {"workitem-operator/v0.1.0"},
		"Webhook-Id":        {"work-item:5d0c3f8e:status:Overdue:1:ops-webhook"},
		"Webhook-Timestamp": {"1796115600"},
		"X-Team":            {"sre", "ops"},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("headers (-want +got):\n%s", diff)
	}
}

// Only headers that the operator or the transport sets are reserved. For example, the CloudEvents webhook handshake
// uses a header of its own.
func TestCustomHeaders(t *testing.T) {
	t.Parallel()
	want := map[string]string{
		"Webhook-Request-Origin": "events.example.com", "Webhook-Request-Rate": "120", "User-Agent": "Acme/1.0",
		"Accept": "*/*", "Cookie": "a=b", "Cache-Control": "no-store",
	}
	var headers []webhook.Header
	for name, value := range want {
		headers = append(headers, webhook.Header{Name: name, Value: value})
	}
	got := sendOne(t, webhook.Config{Headers: headers}, newMessage()).Header
	for name, value := range want {
		if diff := cmp.Diff([]string{value}, got[name]); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestBasicAuthFromURL(t *testing.T) {
	t.Parallel()
	got := sendOne(t, webhook.Config{URL: "team:hunter%3222@"}, newMessage())
	want := "Basic " + base64.StdEncoding.EncodeToString([]byte("team:hunter222"))
	if got.Header.Get("Authorization") != want {
		t.Errorf("Authorization %q, want %q", got.Header.Get("Authorization"), want)
	}
}

func TestDefaultUserAgentAndEmptyBody(t *testing.T) {
	t.Parallel()
	msg := newMessage()
	msg.Body = nil
	got := sendOne(t, webhook.Config{}, msg)
	if got.Header.Get("User-Agent") != "workitem-operator" || len(got.Body) != 0 {
		t.Errorf("got %+v", got)
	}
}

// During a rotation, the receiver knows only one of the keys.
func TestEachSignatureVerifiesDuringKeyRotation(t *testing.T) {
	t.Parallel()
	msg := newMessage()
	for name, keys := range map[string][]string{"one key": {key1}, "the other": {key2}, "two keys": {key1, key2}} {
		call := sendOne(t, webhook.Config{SigningKeys: keys}, msg)
		signatures := strings.Split(call.Header.Get("Webhook-Signature"), " ")
		if len(signatures) != len(keys) {
			t.Fatalf("%s: signatures %q", name, signatures)
		}
		for i, key := range keys {
			secret, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(key, "whsec_"))
			if err != nil {
				t.Fatal(err)
			}
			mac := hmac.New(sha256.New, secret)
			mac.Write([]byte(msg.Key + ".1796115600." + string(msg.Body)))
			if want := "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil)); signatures[i] != want {
				t.Errorf("%s: signature %d is %q, want %q", name, i, signatures[i], want)
			}
			verifier, err := standardwebhooks.NewWebhook(key)
			if err != nil {
				t.Fatal(err)
			}
			if err := verifier.VerifyIgnoringTimestamp(call.Body, call.Header); err != nil {
				t.Errorf("%s: key %d: %v", name, i, err)
			}
		}
	}
	if got := sendOne(t, webhook.Config{}, msg).Header.Values("Webhook-Signature"); got != nil {
		t.Errorf("signed without a key: %q", got)
	}
}

// The test vector comes from the Standard Webhooks reference libraries.
func TestSignatureVector(t *testing.T) {
	t.Parallel()
	msg := delivery.Message{
		Key: "msg_p5jXN8AQM9LWM0D4loKWxJek", Body: []byte(`{"test": 2432232314}`),
		Time: time.Unix(1614265330, 0),
	}
	got := sendOne(t, webhook.Config{SigningKeys: []string{key1}}, msg).Header.Get("Webhook-Signature")
	if want := "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="; got != want {
		t.Errorf("signature %q, want %q", got, want)
	}
}

func TestAttemptsDifferInTimeAndSignatureOnly(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, deliverytest.AlwaysStatus(500))
	sender, msg := newSender(t, webhook.Config{URL: endpoint.URL(), SigningKeys: []string{key1}}), newMessage()
	sender.Send(t.Context(), msg)
	msg.Time = msg.Time.Add(time.Minute)
	sender.Send(t.Context(), msg)
	calls := endpoint.Calls()
	for _, name := range []string{"Webhook-Timestamp", "Webhook-Signature"} {
		if calls[0].Header.Get(name) == calls[1].Header.Get(name) {
			t.Errorf("%s did not change", name)
		}
		calls[0].Header.Del(name)
		calls[1].Header.Del(name)
	}
	if diff := cmp.Diff(calls[0].Header, calls[1].Header); diff != "" {
		t.Errorf("headers:\n%s", diff)
	}
	if diff := cmp.Diff(calls[0].Body, calls[1].Body); diff != "" {
		t.Errorf("body:\n%s", diff)
	}
}

func TestUnsendableMessages(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, nil)
	cases := map[string]func(*delivery.Message){
		"no key":       func(m *delivery.Message) { m.Key = "" },
		"a line break": func(m *delivery.Message) { m.Key = "a\r\nX-Other: b" },
		"a space":      func(m *delivery.Message) { m.Key = "a " },
		"non-ASCII":    func(m *delivery.Message) { m.Key = "ä" },
	}
	for _, dialect := range []webhook.Dialect{webhook.IETF, webhook.Raw} {
		sender := newSender(t, webhook.Config{URL: endpoint.URL(), Dialect: dialect})
		for name, change := range cases {
			msg := newMessage()
			change(&msg)
			got := sender.Send(t.Context(), msg)
			if got.Class != outcome.Rejected || got.Follow != outcome.FollowDeadLetter || got.Reason != outcome.ReasonInvalidMessage {
				t.Errorf("%s: got %+v", name, got)
			}
		}
	}
	if calls := endpoint.Calls(); len(calls) > 0 {
		t.Errorf("%d requests, want 0", len(calls))
	}
}

func TestStatus422IsAKeyConflictOnlyInTheIETFDialect(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, deliverytest.AlwaysStatus(http.StatusUnprocessableEntity))
	for dialect, want := range map[webhook.Dialect]string{
		"": outcome.ReasonIdempotencyKeyConflict, webhook.IETF: outcome.ReasonIdempotencyKeyConflict,
		webhook.Raw: outcome.ReasonRefused, webhook.UUID: outcome.ReasonRefused,
	} {
		sender := newSender(t, webhook.Config{URL: endpoint.URL(), Keyed: true, Dialect: dialect})
		if got := sender.Send(t.Context(), newMessage()); got.Reason != want {
			t.Errorf("dialect %q: got %+v, want the reason %s", dialect, got, want)
		}
	}
}
