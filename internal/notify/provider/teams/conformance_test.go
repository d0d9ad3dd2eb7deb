// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams_test

import (
	"net/netip"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/teams"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

// loopback allows the addresses of the test servers.
var loopback = delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)}

func TestSenderConformance(t *testing.T) {
	t.Parallel()
	providertest.RunConformance(t, providertest.Subject{
		HTTP: &providertest.HTTP{Dialect: deliverytest.None},
		New: func(t *testing.T, target providertest.Target) delivery.Sender {
			t.Helper()
			sender, err := teams.New(httpcall.Config{URL: target.URL, CABundle: target.CABundle, Network: loopback})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(sender.Close)
			return sender
		},
	})
}
