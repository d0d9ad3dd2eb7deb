// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"context"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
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

func TestRestorerMayWriteOnlyTheFirstStatus(t *testing.T) {
	env := newEnvWithPolicies(t)
	for _, account := range []string{"backup", "tenant"} {
		env.Token(account)
	}
	env.BindClusterWide("workitem-restorer", "backup")
	env.Allow("tenant", rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"*"}})
	prefix := "system:serviceaccount:" + env.Namespace + ":"
	restorer, tenant, admin := env.As(prefix+"backup"), env.As(prefix+"tenant"), env.As("root", masters)
	schedule := &v1alpha1.WorkItemSchedule{Namespace: env.Namespace, Name: "review"}
	schedule.Spec.Schedule, schedule.Spec.Template.Spec.Title = "0 9 * * *", "Review"
	env.Create(schedule)
	item, other := env.GetItem("report"), env.Item("other")
	const (
		restored, changed = `{"status":{"observedGeneration":3}}`, `{"status":{"observedGeneration":4}}`
		operatorOnly      = "only the WorkItem operator can write the status"
		exists            = "already has a status"
	)
	updateLikeVelero := func(ctx context.Context, c client.Client) error {
		other.UID, other.Status.ObservedGeneration = "", 3
		return c.Status().Update(ctx, other)
	}
	runAttempts(t, []attempt{
		{"a wildcard Role", tenant, patchStatus(item, restored), operatorOnly},
		{"an item", restorer, patchStatus(item, restored), ""},
		{"the same status again", restorer, patchStatus(item, restored), ""},
		{"another status", restorer, patchStatus(item, changed), exists},
		{"another status by a cluster administrator", admin, patchStatus(item, changed), exists},
		{"removing the status", admin, patchStatus(item, `{"status":null}`), exists},
		{"a schedule", restorer, patchStatus(schedule, restored), ""},
		{"another status of the schedule", restorer, patchStatus(schedule, changed), exists},
		{"an update by a cluster administrator", admin, updateLikeVelero, ""},
		{"an outbox", admin, patchStatus(newOutbox(env, item), restored), operatorOnly},
	})
}
