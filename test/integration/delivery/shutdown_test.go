// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestShutdownDuringAWriteLogsNoError(t *testing.T) {
	t.Parallel()
	for name, write := range map[string]wire.Match{
		"workitem":   commitItem,
		"provider":   wire.Is("update", "notificationproviders/status"),
		"dispatcher": createLease,
		"events":     wire.Is("create", "events"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			manager := env.StartManager()
			// A controller that is stopped before its cache has synced logs an error, so let all three start.
			env.Provider("ops", ok)
			env.Item("first", wrappers.Notify("ops"))
			env.AwaitReported("first", v1alpha1.NotificationSent, 1)
			awaitProviderBaseline(env)

			manager.ExpectCleanShutdownDuring(write, func() {
				env.Provider("pager", ok)
				env.Item("second", wrappers.Notify("pager"))
			})
		})
	}
}
