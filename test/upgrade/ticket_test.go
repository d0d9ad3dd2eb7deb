// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// An older manager would create a ticket called "Completed", or send a request without its key in the URL.
func TestTicketsAndUUIDKeysWaitForANewerManager(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, thirdRelease)
	env := framework.New(t)
	creations := env.Endpoint("issues", deliverytest.None, deliverytest.Always(deliverytest.Response{Body: `{"number":17}`}))
	updates, chat := env.Endpoint("issues/17", deliverytest.None, nil), env.Provider("chat", nil, func(p *v1alpha1.NotificationProvider) {
		p.Spec.Idempotency.Dialect, p.Spec.Idempotency.QueryParameter = v1alpha1.DialectUUID, "requestId"
	})
	env.Create(env.NewProvider("tracker", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook, p.Spec.OnEnd = v1alpha1.ProviderTicket, nil, v1alpha1.EndTell
		p.Spec.Ticket = &v1alpha1.TicketProvider{URL: env.Gateway.URL("/issues"), IDField: "number", Body: "{'title': event.data.headline}"}
	}))
	env.Provider("ops", nil)
	current := env.StartManager()
	env.Item("ending", wrappers.Notify("tracker"))
	env.AwaitReported("ending", v1alpha1.NotificationSent, 1)
	current.Stop()
	// This item has an outbox that the older manager's dispatcher could send.
	current = env.StartManager(framework.Run("workitem"))
	env.Item("rendered", wrappers.Notify("tracker"))
	env.OutboxOf("rendered", "tracker")
	current.Stop()

	older := env.StartProcessWith(launch.Options{Name: "rolled-back", Binary: binary})
	env.ChangeItem("ending", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	env.AwaitIntent("ending", "tracker", v1alpha1.TransitionCleared, v1alpha1.NotificationRecorded)
	env.Item("new", wrappers.Notify("tracker", "chat", "ops"))
	env.AwaitIntent("new", "ops", v1alpha1.TransitionOverdue, v1alpha1.NotificationSent)
	for item, name := range map[string]string{"rendered": "tracker", "new": "chat"} {
		env.Eventually("the older manager blocks the notification to "+name, framework.Soon, func() error {
			p := &v1alpha1.NotificationProvider{}
			err := env.Client.Get(t.Context(), client.ObjectKey{Namespace: env.Namespace, Name: name}, p)
			if st := env.OutboxOf(item, name).Status; err == nil && (!meta.IsStatusConditionFalse(p.Status.Conditions, v1alpha1.ConditionReady) || st.ExcusedSince == nil) {
				err = fmt.Errorf("the provider has %+v, and the outbox %+v", p.Status, st)
			}
			return err
		})
	}
	older.Kill()
	if got := []int{len(creations.Calls()), len(updates.Calls()), len(chat.Calls())}; got[0] != 1 || got[1] != 0 || got[2] != 0 {
		t.Errorf("there were %v creations, updates and messages, want only the creation from before the rollback", got)
	}

	env.StartManager()
	env.AwaitReported("ending", v1alpha1.NotificationSent, 2)
	env.AwaitReported("rendered", v1alpha1.NotificationSent, 1)
	env.AwaitReported("new", v1alpha1.NotificationSent, 3)
	if got := []int{len(creations.Calls()), len(updates.Calls()), len(chat.Calls())}; got[0] != 3 || got[1] != 1 || got[2] != 1 {
		t.Errorf("there were %v creations, updates and messages, want 3, 1 and 1", got)
	}
}
