// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The operator does not learn that a responder resolved an incident in PagerDuty. A trigger with the same key pages
// again in that case, and has no effect while the incident is open.
func TestIncident_RepeatTriggersTheLatestIncidentAgain(t *testing.T) {
	t.Parallel()
	env, clk := framework.New(t), newSkewedClock(0)
	pager := createChannels(env, acceptPost)["pager"]
	env.StartManager(framework.WithClock(clk))
	env.Item("renew", wrappers.Notify("pager"), wrappers.Escalate(2*time.Hour, "pager"), repeatHourly)
	sent := []string{"Overdue pager"}
	awaitIntents(env, "renew", sent...)
	for _, next := range []string{"Repeated pager", "Escalated pager", "Repeated pager"} {
		clk.Step(time.Hour)
		sent = append(sent, next)
		awaitIntents(env, "renew", sent...)
	}
	wantIncidentEvents(t, pager, "trigger 1", "trigger 1", "trigger 2", "trigger 2")

	env.ChangeItem("renew", markCompleted)
	awaitIntents(env, "renew", append(sent, "Cleared/Completed pager", "Cleared/Completed pager")...)
	if open := listOpenIncidents(t, pager); len(open) > 0 {
		t.Errorf("these incidents are open: %v", open)
	}
}

// An acknowledged incident pages no one, so a repeat opens a new incident before it resolves the old one.
func TestIncident_RepeatReplacesAnAcknowledgedIncident(t *testing.T) {
	t.Parallel()
	env, clk := framework.New(t), newSkewedClock(0)
	pager := createChannels(env, acceptPost)["pager"]
	env.StartManager(framework.WithClock(clk))
	env.Item("renew", wrappers.Notify("pager"), repeatHourly)
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	env.ChangeItem("renew", acknowledgeAsAda(clk.Now().Add(time.Hour)))
	sent := []string{"Overdue pager", "Acknowledged pager"}
	awaitIntents(env, "renew", sent...)

	clk.Step(time.Hour + time.Minute)
	sent = append(sent, "Repeated/AcknowledgementEnded pager", "Cleared/Replaced pager")
	awaitIntents(env, "renew", sent...)
	clk.Step(time.Hour)
	sent = append(sent, "Repeated pager")
	awaitIntents(env, "renew", sent...)
	env.ChangeItem("renew", markCompleted)
	awaitIntents(env, "renew", append(sent, "Cleared/Completed pager")...)
	wantIncidentEvents(t, pager, "trigger 1", "acknowledge 1", "trigger 2", "resolve 1", "trigger 2", "resolve 2")
}

func TestIncident_ResolveWaitsForAMissingProvider(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	pager := createChannels(env, acceptPost)["pager"]
	env.StartManager()
	env.Item("renew", wrappers.Notify("pager"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	deleted := providerOf(env, "pager")
	if err := env.Client.Delete(t.Context(), deleted); err != nil {
		t.Fatal(err)
	}
	env.EventuallyItem("renew", "the provider is missing", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return framework.Condition(it, v1alpha1.ConditionProviderMissing).Reason != ""
	})

	env.ChangeItem("renew", markCompleted)
	awaitIntents(env, "renew", "Overdue pager", "Cleared/Completed pager Pending")
	env.EventuallyOutbox(env.OutboxOf("renew", "pager").Name, "it waits", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderNotFound))

	env.Create(env.NewProvider("pager", func(p *v1alpha1.NotificationProvider) { p.Spec = deleted.Spec }))
	awaitIntents(env, "renew", "Overdue pager", "Cleared/Completed pager")
	wantIncidentEvents(t, pager, "trigger 1", "resolve 1")
}

// The resolve fails because the routing key was replaced. It can still be sent after the item has become overdue again.
func TestIncident_FailedResolveSurvivesTheNextOccurrence(t *testing.T) {
	t.Parallel()
	for name, retry := range map[string]func(*framework.Env, *v1alpha1.NotificationOutbox){
		"replayed": func(env *framework.Env, ob *v1alpha1.NotificationOutbox) {
			env.Decide(ob.Name, v1alpha1.DecisionReplay, "the key is back", "ada")
		},
		"outbox deleted": func(env *framework.Env, ob *v1alpha1.NotificationOutbox) {
			// The test's control plane has no garbage collector.
			env.Await("deleting the Lease", env.Client.Delete(env.T.Context(), env.GetLease(ob.Name)))
			env.Await("deleting the outbox", env.Client.Delete(env.T.Context(), ob))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			pager := createChannels(env, acceptPost)["pager"]
			env.StartManager()
			env.Item("renew", wrappers.Notify("pager"))
			env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
			selectRoutingKey(env, "token")
			env.ChangeItem("renew", wrappers.DueIn(time.Hour))
			awaitIntents(env, "renew", "Overdue pager", "Cleared/Rescheduled pager Held")
			resolve := env.OutboxOf("renew", "pager")

			env.ChangeItem("renew", wrappers.DueIn(-time.Minute))
			awaitIntents(env, "renew", "Overdue pager", "Cleared/Rescheduled pager Held", "Overdue pager")
			selectRoutingKey(env, "key")
			retry(env, resolve)
			env.AwaitCalls(pager, 3)
			wantIncidentEvents(t, pager, "trigger 1", "trigger 2", "resolve 1")
		})
	}
}

// selectRoutingKey makes the provider "pager" use another key of its Secret.
func selectRoutingKey(env *framework.Env, key string) {
	env.T.Helper()
	env.ChangeProvider("pager", func(p *v1alpha1.NotificationProvider) { p.Spec.PagerDuty.RoutingKeyFrom.SecretKeyRef.Key = key })
	env.Eventually("the provider uses the key "+key, framework.Soon, func() error {
		if p := providerOf(env, "pager"); p.Status.ObservedGeneration != p.Generation {
			return fmt.Errorf("the observed generation is %d", p.Status.ObservedGeneration)
		}
		return nil
	})
}
