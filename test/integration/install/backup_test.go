// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestBackupExcludesObjectsCreatedByTheOperator checks Velero's exclusion label.
func TestBackupExcludesObjectsCreatedByTheOperator(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	startInstalledManager(env)
	env.Provider("ops", deliverytest.Sequence())
	env.Item("report", wrappers.Notify("ops"))
	name := env.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	for what, obj := range map[string]client.Object{"the outbox": env.GetOutbox(name), "its Lease": env.GetLease(name)} {
		if got := obj.GetLabels()["velero.io/exclude-from-backup"]; got != "true" {
			t.Errorf("%s has the label value %q, want true", what, got)
		}
	}
}
