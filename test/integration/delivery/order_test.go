// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// lateWithThreeSteps makes an item 25 hours late, so that its first notification and three escalations fire together.
func lateWithThreeSteps(providers ...string) wrappers.ItemChange {
	return func(it *v1alpha1.WorkItem) {
		wrappers.DueIn(-25 * time.Hour)(it)
		wrappers.Notify(providers...)(it)
		for _, after := range []time.Duration{time.Hour, 2 * time.Hour, 24 * time.Hour} {
			wrappers.Escalate(after, providers...)(it)
		}
	}
}

// awaitResults waits until all notifications of the item "renew" have finished, and returns their results by provider.
func awaitResults(env *framework.Env) map[string][]string {
	env.T.Helper()
	item := env.EventuallyItem("renew", "all notifications have finished", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return len(it.Status.Notifications) > 0 && !slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
			return in.Phase == v1alpha1.NotificationRecorded || in.Phase == v1alpha1.NotificationPending
		})
	})
	results := map[string][]string{}
	for _, in := range item.Status.Notifications {
		results[in.ProviderName] = append(results[in.ProviderName], strings.TrimSpace(string(in.Phase)+" "+in.Reason))
	}
	return results
}

// listTransitions returns the transition in the idempotency key of each request to a webhook.
func listTransitions(hook *deliverytest.Endpoint) []string {
	var out []string
	for _, call := range hook.Calls() {
		_, rest, _ := strings.Cut(call.Key, ":status:")
		transition, _, _ := strings.Cut(rest, ":")
		out = append(out, transition)
	}
	return out
}

func TestOrder_StepsDueTogetherGiveOneMessageExceptToWebhooks(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoints := createChannels(env, acceptPost)
	events := env.Provider("events", ok)
	env.StartManager()
	env.Item("renew", lateWithThreeSteps("slack", "pager", "events"))

	combined := []string{"Superseded Outdated", "Superseded Outdated", "Superseded Outdated", "Sent"}
	want := map[string][]string{"slack": combined, "pager": combined, "events": {"Sent", "Sent", "Sent", "Sent"}}
	if diff := cmp.Diff(want, awaitResults(env)); diff != "" {
		t.Errorf("results (-want +got):\n%s", diff)
	}
	wantCalls(t, endpoints["slack"], 1, 1)
	wantCalls(t, endpoints["pager"], 1, 1)
	if diff := cmp.Diff([]string{"Overdue", "Escalated-1", "Escalated-2", "Escalated-3"}, listTransitions(events)); diff != "" {
		t.Errorf("webhook events (-want +got):\n%s", diff)
	}

	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	env.AwaitCalls(endpoints["pager"], 2)
	awaitResults(env)
	if open := listOpenIncidents(t, endpoints["pager"]); len(open) > 0 {
		t.Errorf("incidents are still open: %v", open)
	}
}

func TestOrder_EarlierStepIsSentIfTheLastIsRejected(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	pager := createChannels(env, acceptPost)["pager"]
	pager.SetScript(func(call deliverytest.Call) deliverytest.Response {
		var event incident
		if err := json.Unmarshal(call.Body, &event); err != nil || strings.Contains(event.Dedup, "Escalated-3") {
			return deliverytest.Response{Status: 400, Body: `{"status":"invalid event"}`}
		}
		return deliverytest.Response{Status: 202, Body: `{"status":"success"}`}
	})
	env.StartManager()
	env.Item("renew", lateWithThreeSteps("pager"))
	want := []string{"Superseded Outdated", "Superseded Outdated", "Sent", "DeadLettered Refused"}
	if diff := cmp.Diff(want, awaitResults(env)["pager"]); diff != "" {
		t.Errorf("results (-want +got):\n%s", diff)
	}
}

func TestOrder_WebhookEventWaitsForAnEarlierRetry(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	hook := env.Provider("hook", failFirst(1, 425), wrappers.Retry(24*time.Hour, time.Hour, time.Hour))
	env.StartManager()
	env.Item("renew", wrappers.Notify("hook"), wrappers.Escalate(0, "hook"))
	env.AwaitCalls(hook, 1)
	escalation := env.GetItem("renew").Status.Notifications[1].OutboxName
	waiting := env.EventuallyOutbox(escalation, "it waits", framework.Soon, framework.HasReason(v1alpha1.ReasonWaitingForOrder))
	if waiting.Status.Attempts != 0 || waiting.Status.ExcusedSince == nil {
		t.Errorf("the escalation is %+v", waiting.Status)
	}
	env.EventuallyEvent(v1alpha1.KindNotificationOutbox, escalation, v1alpha1.ReasonWaitingForOrder)

	env.ChangeProvider("hook", wrappers.Retry(24*time.Hour, time.Second, time.Second))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 2)
	if diff := cmp.Diff([]string{"Overdue", "Overdue", "Escalated-1"}, listTransitions(hook)); diff != "" {
		t.Errorf("requests (-want +got):\n%s", diff)
	}
}

// The recipient is chosen for each attempt, so a notification that is pending during a reassignment needs no repeat.
func TestOrder_NewAssigneeGetsOneMessageWhileANotificationIsPending(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	slack := createChannels(env, acceptPost)["slack"]
	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"ada": "#ada", "bob": "#bob"}
	})
	env.StartManager(framework.Run(options.WorkItem))
	env.Item("renew", wrappers.Notify("slack"), assignTo("ada"))
	env.OutboxOf("renew", "slack")
	env.ChangeItem("renew", assignTo("bob"))
	env.EventuallyItem("renew", "the repeat is recorded", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return len(it.Status.Notifications) == 2
	})

	env.StartManager(framework.Run(options.Dispatcher))
	if diff := cmp.Diff([]string{"Sent", "Superseded Outdated"}, awaitResults(env)["slack"]); diff != "" {
		t.Errorf("results (-want +got):\n%s", diff)
	}
	if calls := slack.Calls(); len(calls) != 1 || !strings.Contains(string(calls[0].Body), "#bob") {
		t.Errorf("want one message to #bob: %s", describeRequests(slack))
	}
}
