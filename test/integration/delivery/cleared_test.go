// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// incident is an event received by a PagerDuty service.
type incident struct {
	Action string `json:"event_action"`
	Dedup  string `json:"dedup_key"`
	Key    string `json:"routing_key"`
}

func listIncidentEvents(t *testing.T, pager *deliverytest.Endpoint) []incident {
	t.Helper()
	var out []incident
	for _, call := range pager.Calls() {
		var event incident
		if err := json.Unmarshal(call.Body, &event); err != nil {
			t.Fatal(err)
		}
		out = append(out, event)
	}
	return out
}

// listOpenIncidents returns the incidents that were triggered and not resolved, each with the routing key that triggered
// it.
func listOpenIncidents(t *testing.T, pager *deliverytest.Endpoint) []string {
	t.Helper()
	open := map[string]bool{}
	for _, event := range listIncidentEvents(t, pager) {
		if name := event.Dedup + " " + event.Key; event.Action == "trigger" {
			open[name] = true
		} else {
			delete(open, name)
		}
	}
	return slices.Sorted(maps.Keys(open))
}

func notifyOnEnd(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify }

func TestCleared_ResolvesEachIncidentAndEndsTheThread(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoints := createChannels(env, acceptPost)
	env.ChangeProvider("slack", notifyOnEnd)
	env.StartManager()
	env.Item("renew", wrappers.Notify("slack", "hook", "pager"), wrappers.Escalate(time.Hour, "slack", "pager"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 3)
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.Escalations[0].After.Duration = 0 })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 5)
	if open := listOpenIncidents(t, endpoints["pager"]); len(open) != 2 {
		t.Fatalf("the open incidents are %v, want 2", open)
	}

	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 8)
	if open := listOpenIncidents(t, endpoints["pager"]); len(open) > 0 {
		t.Errorf("these incidents are open: %v", open)
	}
	calls := endpoints["slack"].Calls()
	if last := string(calls[len(calls)-1].Body); len(calls) != 3 || !strings.Contains(last, `"thread_ts":"1796115600.000100"`) || !strings.Contains(last, "Completed: ") {
		t.Errorf("the last of %d messages in Slack is %s", len(calls), last)
	}
	if got := len(endpoints["hook"].Calls()); got != 1 {
		t.Errorf("a provider without onEnd: Tell got %d requests, want 1", got)
	}
}

// An incident can be resolved only with the routing key that triggered it. That works while the Secret has both keys.
// Without the old key, an Event names the incident that stays open.
func TestCleared_UsesTheRoutingKeyThatOpenedTheIncident(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoints := createChannels(env, acceptPost)
	env.StartManager()
	env.Item("renew", wrappers.Notify("pager"))
	env.Item("rotate", wrappers.Notify("pager"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	env.AwaitReported("rotate", v1alpha1.NotificationSent, 1)
	env.Create(&corev1.Secret{Namespace: env.Namespace, Name: "rotated", StringData: map[string]string{
		"both": "r0uting-new " + credentials["key"], "new": "r0uting-new",
	}})
	use := func(key string) {
		env.ChangeProvider("pager", func(p *v1alpha1.NotificationProvider) {
			p.Spec.PagerDuty.RoutingKeyFrom.SecretKeyRef = v1alpha1.SecretKeyReference{Name: "rotated", Key: key}
		})
		env.Eventually("the provider uses the key "+key, framework.Soon, func() error {
			p := &v1alpha1.NotificationProvider{}
			if err := env.Client.Get(t.Context(), client.ObjectKey{Namespace: env.Namespace, Name: "pager"}, p); err != nil {
				return err
			}
			if p.Status.ObservedGeneration != p.Generation {
				return fmt.Errorf("the observed generation is %d", p.Status.ObservedGeneration)
			}
			return nil
		})
	}
	complete := func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted }

	first, second := env.OutboxOf("renew", "pager").Spec.IdempotencyKey, env.OutboxOf("rotate", "pager").Spec.IdempotencyKey

	use("both")
	env.ChangeItem("renew", complete)
	env.AwaitReported("renew", v1alpha1.NotificationSent, 2)
	if diff := cmp.Diff(incident{Action: "resolve", Dedup: first, Key: credentials["key"]}, listIncidentEvents(t, endpoints["pager"])[2]); diff != "" {
		t.Errorf("the event that resolves it (-want +got):\n%s", diff)
	}

	use("new")
	env.ChangeItem("rotate", complete)
	env.EventuallyItem("rotate", "a notification is Held", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool { return in.Phase == v1alpha1.NotificationHeld })
	})
	event := env.EventuallyEvent(v1alpha1.KindNotificationOutbox, env.OutboxOf("rotate", "pager").Name, string(v1alpha1.OutboxHeld))
	if event.Type != corev1.EventTypeWarning || !strings.Contains(event.Note, second) {
		t.Errorf("the Event is %s: %s", event.Type, event.Note)
	}
	if open := listOpenIncidents(t, endpoints["pager"]); len(open) != 1 || !strings.HasPrefix(open[0], second) {
		t.Errorf("the open incidents are %v", open)
	}
}
