// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createAdoptedItem creates an overdue item whose notifications were pending when it was backed up.
func createAdoptedItem(env *framework.Env, providers ...string) {
	env.T.Helper()
	env.Item("renew", wrappers.Notify(providers...))
	framework.ChangeStatus(env, &v1alpha1.WorkItem{}, "renew", func(item *v1alpha1.WorkItem) {
		now := time.Now()
		item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
		for i := range item.Status.Notifications {
			in := &item.Status.Notifications[i]
			in.PreviousKey = strings.Replace(in.IdempotencyKey, string(item.UID), string(wrappers.UID("before the restore")), 1)
		}
	})
}

func TestI11_RestoredNotificationIsEffectivelyOnceOnlyForIncidents(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createChannels(env, acceptPost)
	env.Provider("keyed", nil, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	createAdoptedItem(env, "keyed", "pager")
	env.StartManager()
	env.AwaitReported("renew", v1alpha1.NotificationSent, 2)
	want := map[string]v1alpha1.Guarantee{"keyed": v1alpha1.GuaranteeAtLeastOnce, "pager": v1alpha1.GuaranteeEffectivelyOnce}
	for _, in := range env.GetItem("renew").Status.Notifications {
		if got := env.GetOutbox(in.OutboxName).Status.Guarantee; got != want[in.ProviderName] {
			t.Errorf("the guarantee for %s is %s, want %s", in.ProviderName, got, want[in.ProviderName])
		}
	}
}

func TestI12_RestoredNotificationIsHeldUntilItIsReplayed(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	receiver := env.Provider("ops", nil, wrappers.HoldAmbiguous)
	createAdoptedItem(env, "ops")
	env.StartManager()
	held := env.EventuallyOutbox(env.OutboxOf("renew", "ops").Name, "is finished", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return apiutil.IsFinished(&ob.Status)
	})
	message := apiutil.DeliveredCondition(&held.Status).Message
	if held.Status.Phase != v1alpha1.OutboxHeld || len(receiver.Calls()) > 0 || !strings.Contains(message, held.Spec.PreviousKey) {
		t.Fatalf("after %d requests the status is %+v", len(receiver.Calls()), held.Status)
	}
	env.Decide(held.Name, v1alpha1.DecisionReplay, "not received", "ada")
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	if calls := receiver.Calls(); len(calls) != 1 {
		t.Errorf("got %d requests, want 1", len(calls))
	}
}

// The old cluster may have triggered the incident after the backup.
func TestCleared_ResolvesARestoredTriggerThatWasNeverAttempted(t *testing.T) {
	t.Parallel()
	for name, hasOutbox := range map[string]bool{"with an outbox": true, "without an outbox": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			pager := createChannels(env, acceptPost)["pager"]
			env.ChangeProvider("pager", wrappers.Suspended)
			createAdoptedItem(env, "pager")
			incidentKey := intent.IncidentKey(&env.GetItem("renew").Status.Notifications[0])
			if hasOutbox {
				env.StartManager()
				env.OutboxOf("renew", "pager")
			}
			env.ChangeItem("renew", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
			if !hasOutbox {
				env.StartManager()
			}
			env.EventuallyItem("renew", "the trigger is superseded", framework.Soon, func(item *v1alpha1.WorkItem) bool {
				return item.Status.Notifications[0].Phase == v1alpha1.NotificationSuperseded
			})
			env.ChangeProvider("pager", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
			env.AwaitCalls(pager, 1)
			if got := listIncidentEvents(t, pager)[0]; got.Action != "resolve" || got.Dedup != incidentKey {
				t.Errorf("got %+v, want a resolve of %s", got, incidentKey)
			}
		})
	}
}
