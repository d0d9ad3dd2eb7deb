// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The item is recreated with a new UID and its old status, but without its outboxes.
func TestI15_RestoredItemContinuesWhereTheBackupEnded(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	pager := createChannels(env, acceptPost)["pager"]
	team, late, boss := env.Provider("team", ok), env.Provider("late", ok, wrappers.Suspended), env.Provider("boss", ok)
	first := env.StartManager()
	env.Item("renew", wrappers.Notify("pager", "team", "late"), wrappers.Escalate(time.Hour, "boss"))
	awaitIntents(env, "renew", "Overdue pager", "Overdue team", "Overdue late Pending")
	env.ChangeItem("renew", acknowledgeAsAda(time.Time{}))
	backup := awaitIntents(env, "renew", "Overdue pager", "Overdue team", "Overdue late Pending", "Acknowledged pager")
	pendingKey := env.OutboxOf("renew", "late").Spec.IdempotencyKey
	first.Stop()

	for _, kind := range []client.Object{&v1alpha1.WorkItem{}, &v1alpha1.NotificationOutbox{}, &coordinationv1.Lease{}} {
		env.Await("emptying the namespace", env.Client.DeleteAllOf(t.Context(), kind, client.InNamespace(env.Namespace)))
	}
	env.Item("renew", func(it *v1alpha1.WorkItem) { it.Spec = backup.Spec })
	framework.ChangeStatus(env, &v1alpha1.WorkItem{}, "renew", func(it *v1alpha1.WorkItem) { it.Status = backup.Status })
	env.ChangeProvider("late", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.StartManager(framework.WithClock(newSkewedClock(2 * time.Hour))) // The escalation would be due.

	sent := []string{"Overdue pager", "Overdue team", "Overdue late", "Acknowledged pager"}
	if !intent.IsAcknowledged(awaitIntents(env, "renew", sent...)) {
		t.Error("the acknowledgement no longer applies")
	}
	if spec := env.OutboxOf("renew", "late").Spec; spec.PreviousKey != pendingKey {
		t.Errorf("the previous key is %q, want %q", spec.PreviousKey, pendingKey)
	}
	env.ChangeItem("renew", markCompleted)
	awaitIntents(env, "renew", append(sent, "Cleared/Completed pager")...)
	wantIncidentEvents(t, pager, "trigger 1", "acknowledge 1", "resolve 1")
	wantCalls(t, team, 1, 1)
	wantCalls(t, late, 1, 1)
	wantCalls(t, boss, 0, 0)
}
