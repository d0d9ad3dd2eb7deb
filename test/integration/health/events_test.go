// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// summarizeEvents returns the kind and reason of each Event, sorted. An Event series is listed once per occurrence.
func summarizeEvents(events []eventsv1.Event) []string {
	var out []string
	for _, ev := range events {
		times := 1
		if ev.Series != nil {
			times = int(ev.Series.Count)
		}
		for range times {
			out = append(out, ev.Regarding.Kind+" "+ev.Reason)
		}
	}
	slices.Sort(out)
	return out
}

func TestEvents_OnePerTransitionAndOutcomeAndNoneForARetry(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	script := deliverytest.Sequence(
		deliverytest.Response{Status: 425}, deliverytest.Response{Status: 425}, deliverytest.Response{Status: 429}, deliverytest.Response{})
	flaky, boss := env.Provider("flaky", script), env.Provider("boss", script)
	env.Provider("strict", deliverytest.AlwaysStatus(400), wrappers.Suspended)
	env.Provider("unclear", deliverytest.AlwaysStatus(500), wrappers.HoldAmbiguous)
	env.StartManager()
	env.StartManager()
	env.Item("report", wrappers.Notify("flaky", "strict", "unclear"), wrappers.Escalate(0, "boss"))
	// The worse problem comes second, so that each has its Event.
	env.AwaitIntent("report", "unclear", v1alpha1.TransitionOverdue, v1alpha1.NotificationHeld)
	env.ChangeProvider("strict", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	item := env.EventuallyItem("report", "all notifications have finished", framework.Later, func(it *v1alpha1.WorkItem) bool {
		c := framework.Condition(it, v1alpha1.ConditionNotified)
		return c.Reason == v1alpha1.ReasonNotAllSent
	})
	env.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	env.EventuallyEvent(v1alpha1.KindWorkItem, item.Name, "Completed")
	if n := len(flaky.Calls()) + len(boss.Calls()); n != 8 {
		t.Fatalf("two notifications took %d requests, want 8: the test requires retries", n)
	}

	want := []string{
		"NotificationOutbox DeadLettered", "NotificationOutbox Held", "NotificationOutbox Sent", "NotificationOutbox Sent",
		"WorkItem Completed", "WorkItem Degraded", "WorkItem Degraded", "WorkItem Escalated", "WorkItem Overdue",
	}
	// Events are written asynchronously, after the changes that they report.
	env.Eventually("all Events are recorded", framework.Soon, func() error {
		if n := len(summarizeEvents(env.Events())); n < len(want) {
			return fmt.Errorf("there are %d", n)
		}
		return nil
	})
	if diff := cmp.Diff(want, summarizeEvents(env.Events())); diff != "" {
		t.Errorf("Events (-want +got):\n%s", diff)
	}
	for _, ev := range env.Events() {
		// Events from the core API have neither an action nor a reporting controller.
		if ev.Action == "" || ev.ReportingController == "" || ev.EventTime.IsZero() || ev.DeprecatedSource.Component != "" {
			t.Errorf("%s was not recorded by events.k8s.io: %+v", ev.Reason, ev)
		}
	}
}

// secretValues returns the data of a Secret with every kind of value that a provider can reference.
func secretValues(env *framework.Env) map[string]string {
	return map[string]string{
		"url":   env.Gateway.URL("/ops/T0K3N-in-the-path"),
		"whsec": "whsec_QUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUE=",
		"token": "Bearer s3cr3t-of-the-header",
	}
}

// The receiver echoes the whole request, as some do when they reject one.
func TestEvents_HaveNoSecret(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	values := secretValues(env)
	env.Create(&corev1.Secret{Namespace: env.Namespace, Name: "hook", StringData: values})
	from := func(key string) v1alpha1.SecretKeyReference {
		return v1alpha1.SecretKeyReference{Name: "hook", Key: key}
	}
	provider := env.NewProvider("ops", wrappers.SignedWith("hook", "whsec"), func(p *v1alpha1.NotificationProvider) {
		p.Spec.Webhook.URL = ""
		p.Spec.Webhook.URLFrom = &v1alpha1.SecretSource{SecretKeyRef: from("url")}
		p.Spec.Webhook.Headers = []v1alpha1.WebhookHeader{{Name: "Authorization", ValueFrom: &v1alpha1.SecretSource{SecretKeyRef: from("token")}}}
	})
	endpoint := env.Endpoint("ops/T0K3N-in-the-path", deliverytest.None, func(call deliverytest.Call) deliverytest.Response {
		return deliverytest.Response{Status: http.StatusBadRequest, Body: fmt.Sprint("bad request: ", values, call.Header)}
	})
	env.Create(provider)
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	item := env.AwaitReported("report", v1alpha1.NotificationDeadLettered, 1)
	ev := env.EventuallyEvent(v1alpha1.KindNotificationOutbox, item.Status.Notifications[0].OutboxName, "DeadLettered")
	if !strings.Contains(ev.Note, "bad request") {
		t.Fatalf("the test requires the receiver's response in the Event: %s", ev.Note)
	}
	if got := endpoint.Calls()[0].Header.Get("Authorization"); got != values["token"] {
		t.Fatalf("the request did not carry the secrets: %s", got)
	}
	for _, ev := range env.Events() {
		for _, secret := range []string{"T0K3N", "QUFBQUFB", "s3cr3t"} {
			if strings.Contains(fmt.Sprintf("%+v", ev), secret) {
				t.Errorf("%s has a secret: %s", ev.Reason, ev.Note)
			}
		}
	}
}
