// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack_test

import (
	"cmp"
	"net/netip"
	"slices"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/slack"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

// loopback allows the loopback addresses of the test servers.
var loopback = delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)}

func newSender(t *testing.T, cfg slack.Config) *slack.Sender {
	t.Helper()
	cfg.HTTP.Network = loopback
	sender, err := slack.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(sender.Close)
	return sender
}

// acceptOnly returns an ExpectedResult function that accepts only the given response bodies.
func acceptOnly(successBody ...string) func(int, string) outcome.Result {
	return func(status int, body string) outcome.Result {
		if slices.Contains(successBody, body) {
			return httpcall.FromStatus(status)
		}
		return outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnclearAnswer, HTTPStatus: status}
	}
}

func httpConfigFor(target providertest.Target) httpcall.Config {
	return httpcall.Config{URL: target.URL, URLIsSecret: target.URLIsSecret, CABundle: target.CABundle}
}

func TestIncomingWebhookConformance(t *testing.T) {
	t.Parallel()
	providertest.RunConformance(t, providertest.Subject{
		HTTP: &providertest.HTTP{Dialect: deliverytest.None, SuccessBody: "ok", ExpectedResult: acceptOnly("ok", "")},
		New: func(t *testing.T, target providertest.Target) delivery.Sender {
			t.Helper()
			return newSender(t, slack.Config{HTTP: httpConfigFor(target)})
		},
	})
}

func TestBotConformance(t *testing.T) {
	t.Parallel()
	const successBody = `{"ok":true,"channel":"C0123456789","ts":"1796115600.000100"}`
	providertest.RunConformance(t, providertest.Subject{
		HTTP: &providertest.HTTP{
			Dialect: deliverytest.None, SuccessBody: successBody, ExpectedResult: acceptOnly(successBody),
			Body: func(_ providertest.Target, frozen []byte) []byte {
				return append([]byte(`{"channel":"C0123456789",`), frozen[1:]...)
			},
			Credential: func(call deliverytest.Call) string { return call.Header.Get("Authorization") },
		},
		New: func(t *testing.T, target providertest.Target) delivery.Sender {
			t.Helper()
			return newSender(t, slack.Config{HTTP: httpConfigFor(target), Token: cmp.Or(target.Credential, "xoxb-1"), Channel: "C0123456789"})
		},
	})
}
