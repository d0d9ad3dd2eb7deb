// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package pagerduty_test

import (
	"cmp"
	"net/http"
	"net/netip"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/pagerduty"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

const (
	newKey      = "0123456789abcdef0123456789ABCDEF"
	oldKey      = "R0ABCDEFGHIJKLMNOPQRSTUVWXYZ0123"
	successBody = `{"status":"success","message":"Event processed","dedup_key":"key"}`
)

// loopback allows the addresses that test servers listen on.
var loopback = delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)}

func TestSenderConformance(t *testing.T) {
	t.Parallel()
	keyOf := func(target providertest.Target) string { return cmp.Or(target.Credential, newKey) }
	providertest.RunConformance(t, providertest.Subject{
		HTTP: &providertest.HTTP{
			Dialect: deliverytest.None,
			Body: func(target providertest.Target, frozen []byte) []byte {
				return append([]byte(`{"routing_key":"`+keyOf(target)+`",`), frozen[1:]...)
			},
			Credential:  func(call deliverytest.Call) string { return string(call.Body) },
			SuccessBody: successBody,
			ExpectedResult: func(status int, body string) outcome.Result {
				result := httpcall.FromStatus(status)
				if status != http.StatusAccepted && body != successBody {
					result.Class, result.Follow, result.Reason = outcome.Ambiguous, outcome.FollowRetry, outcome.ReasonUnclearAnswer
				}
				return result
			},
		},
		New: func(t *testing.T, target providertest.Target) delivery.Sender {
			t.Helper()
			sender, err := pagerduty.New(httpcall.Config{
				URL: target.URL, URLIsSecret: target.URLIsSecret, CABundle: target.CABundle, Network: loopback,
			}, keyOf(target)+"\n")
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(sender.Close)
			return sender
		},
	})
}
