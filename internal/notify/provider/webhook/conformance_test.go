// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook_test

import (
	"net/netip"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/webhook"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

// loopback allows the addresses that test servers listen on.
var loopback = delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)

// key1 and key2 are 24 and 64 bytes long.
const (
	key1 = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"
	key2 = "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8gISIjJCUmJygpKissLS4vMDEyMzQ1Njc4OTo7PD0+Pw=="
)

func newSender(t *testing.T, cfg webhook.Config) *webhook.Sender {
	t.Helper()
	if cfg.Network.Guard == nil {
		cfg.Network.Guard = loopback
	}
	sender, err := webhook.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(sender.Close)
	return sender
}

func TestSenderConformance(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		dialect webhook.Dialect
		keys    deliverytest.Dialect
		wire    func(string) string
	}{
		{webhook.IETF, deliverytest.IETF, func(key string) string { return `"` + key + `"` }},
		{webhook.Raw, deliverytest.Raw, func(key string) string { return key }},
	} {
		t.Run(string(tc.dialect), func(t *testing.T) {
			t.Parallel()
			providertest.RunConformance(t, providertest.Subject{
				SendsKeys: true,
				HTTP: &providertest.HTTP{
					Dialect: tc.keys, WireKey: tc.wire,
					Credential: func(call deliverytest.Call) string { return call.Header.Get("Authorization") },
				},
				New: func(t *testing.T, target providertest.Target) delivery.Sender {
					t.Helper()
					cfg := webhook.Config{
						URL: target.URL, URLIsSecret: target.URLIsSecret, CABundle: target.CABundle,
						Keyed: true, Dialect: tc.dialect, SigningKeys: []string{key1},
					}
					if target.Credential != "" {
						cfg.Headers = []webhook.Header{{Name: "authorization", Value: "Bearer " + target.Credential + "\n", Secret: true}}
					}
					return newSender(t, cfg)
				},
			})
		})
	}
}
