// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// A replica is ready once the caches that started with it have synced. If the list of Leases only began then, a rolling
// update would stop the old replica while the new one cannot send yet.
func TestLeasesAreListedTogetherWithTheOutboxes(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("ops", nil)
	env.Item("report", wrappers.Notify("ops"))
	proxy, gate := env.Proxy("manager"), wire.NewGate()
	defer gate.Open()
	proxy.Wire.Inject(wire.Is("list", "notificationoutboxes"), 0, wire.HoldUntil(gate))
	if _, err := env.LaunchProcess(launch.Options{Name: "manager", Proxy: proxy}); err != nil {
		t.Fatal(err)
	}
	if err := proxy.Wire.WaitFor(env.Within(framework.Soon), 1, wire.Is("list", "leases")); err != nil {
		t.Fatal(err)
	}
	gate.Open()
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
}
