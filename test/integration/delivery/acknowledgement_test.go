// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// Each item is acknowledged for three hours. Whether the acknowledgement then expires or is removed, one notification
// follows.
func TestI13_EndOfAnAcknowledgementNotifiesOnce(t *testing.T) {
	t.Parallel()
	repeat := []string{"Overdue team", "Repeated/AcknowledgementEnded team"}
	step := append([]string{"Escalated boss"}, repeat...)
	items := map[string]struct {
		changes []wrappers.ItemChange
		want    []string
	}{
		"no-steps":      {nil, repeat},
		"later-step":    {[]wrappers.ItemChange{wrappers.Escalate(24*time.Hour, "boss")}, repeat},
		"repeats":       {[]wrappers.ItemChange{repeatHourly}, repeat},
		"due-step":      {[]wrappers.ItemChange{wrappers.Escalate(3*time.Hour, "boss")}, step},
		"deferred-step": {[]wrappers.ItemChange{wrappers.Escalate(time.Hour, "boss"), repeatHourly}, step},
	}
	for _, end := range []string{"expiry", "removal"} {
		t.Run(end, func(t *testing.T) {
			t.Parallel()
			env, clk := framework.New(t), newSkewedClock(0)
			team, boss := env.Provider("team", ok), env.Provider("boss", ok)
			env.StartManager(framework.WithClock(clk))
			var until time.Time
			if end == "expiry" {
				until = clk.Now().Add(3 * time.Hour)
			}
			for name, tc := range items {
				env.Item(name, append(tc.changes, wrappers.Notify("team"))...)
				env.AwaitReported(name, v1alpha1.NotificationSent, 1)
				env.ChangeItem(name, acknowledgeAsAda(until))
				awaitIntents(env, name, "Overdue team")
			}
			clk.Step(2 * time.Hour)
			for name := range items {
				awaitIntents(env, name, "Overdue team")
			}
			clk.Step(time.Hour + time.Minute)
			for name, tc := range items {
				if end == "removal" {
					env.ChangeItem(name, removeAcknowledgement)
				}
				env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Spec.Description = "Reconcile again" })
				item := env.EventuallyItem(name, "is reconciled", framework.Soon, func(it *v1alpha1.WorkItem) bool {
					return it.Status.ObservedGeneration == it.Generation
				})
				if len(item.Status.Notifications) < len(tc.want) { // awaitIntents would fail only after its timeout.
					t.Fatalf("%s has only %q, want %q", name, summarizeIntents(item), tc.want)
				}
				awaitIntents(env, name, tc.want...)
			}
			wantCalls(t, team, 10, 10)
			wantCalls(t, boss, 2, 2)
		})
	}
}

// An escalation that had not been delivered when the item was acknowledged is the one notification, although a repeat
// has become due as well.
func TestAcknowledgement_EndSendsAnUndeliveredStepWithoutARepeat(t *testing.T) {
	t.Parallel()
	env, clk := framework.New(t), newSkewedClock(0)
	boss := env.Provider("boss", ok, wrappers.Suspended, wrappers.Retry(24*time.Hour, time.Second, time.Second))
	env.StartManager(framework.WithClock(clk))
	env.Item("renew", wrappers.Escalate(0, "boss"), repeatHourly)
	env.EventuallyOutbox(env.OutboxOf("renew", "boss").Name, "it waits", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
	env.ChangeItem("renew", acknowledgeAsAda(clk.Now().Add(2*time.Hour)))
	env.EventuallyOutbox(env.OutboxOf("renew", "boss").Name, "it is superseded", framework.Later, framework.InPhase(v1alpha1.OutboxSuperseded))
	awaitIntents(env, "renew")
	env.ChangeProvider("boss", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })

	clk.Step(2*time.Hour + time.Minute)
	awaitIntents(env, "renew", "Escalated boss")
	wantCalls(t, boss, 1, 1)
}

func TestAcknowledgement_ReachesProvidersThatOptIn(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	optIn := func(p *v1alpha1.NotificationProvider) { p.Spec.OnAcknowledge = v1alpha1.AcknowledgeNotify }
	endpoints, events := createChannels(env, acceptPost), env.Provider("events", ok, optIn)
	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) {
		optIn(p)
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"ada": "U0614TZR7"}
	})
	env.ChangeProvider("pager", func(p *v1alpha1.NotificationProvider) { p.Spec.OnAcknowledge = v1alpha1.AcknowledgeIgnore })
	env.StartManager()
	env.Item("renew", wrappers.Notify("slack", "teams", "pager", "events"), assignTo("ada"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 4)
	trigger := env.OutboxOf("renew", "events").Spec.IdempotencyKey

	// The follow-up goes to the original recipient, even if the routing has changed.
	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) { p.Spec.Recipients["ada"] = "#elsewhere" })
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) {
		acknowledgeAsAda(time.Now().Add(time.Hour))(it)
		it.Spec.Acknowledgement.Note = "Waiting for the CA"
	})
	awaitIntents(env, "renew", "Overdue slack", "Overdue teams", "Overdue pager", "Overdue events", "Acknowledged slack", "Acknowledged events")
	for body, parts := range map[string][]string{
		string(endpoints["slack"].Calls()[1].Body): {
			`"channel":"C1"`, `"thread_ts":"1796115600.000100"`, "Acknowledged by Ada until ", "Note: Waiting for the CA",
		},
		string(events.Calls()[1].Body): {`"acknowledges":"` + trigger + `"`, `"acknowledgedBy":"Ada"`},
	} {
		for _, part := range parts {
			if !strings.Contains(body, part) {
				t.Errorf("the follow-up lacks %s: %s", part, body)
			}
		}
	}
	wantIncidentEvents(t, endpoints["pager"], "trigger 1")
}
