// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestGettingStartedWorksWithoutThePlugin(t *testing.T) {
	t.Parallel()
	newEnvWithWarnings(t)
	env := framework.New(t) // The tables must not list the objects that probed the policies.
	startInstalledManager(env)
	slack := env.Endpoint("slack", deliverytest.None, func(deliverytest.Call) deliverytest.Response { return deliverytest.Response{Body: "ok"} })
	page, _, _ := strings.Cut(readPage(t, "getting-started.md"), "## Install the kubectl plugin")
	page = strings.ReplaceAll(page, "https://hooks.slack.com/services/YOUR/WEBHOOK/URL", slack.URL())
	user := newShell(env)
	for _, heading := range []string{
		"Create a provider", "Create a work item", "Inspect the outbox and its Lease", "Break and repair the provider", "Complete the item",
	} {
		user.follow(page, heading)
	}
	const want = "Completed: Renew the ingress certificate"
	if last := env.AwaitCalls(slack, 3)[2]; !strings.Contains(string(last.Body), want) {
		t.Errorf("got the last message %s, want %q in it", last.Body, want)
	}
}

func TestEverydayTasksWorkWithKubectl(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	startInstalledManager(env)
	rejection := deliverytest.Response{Status: 422}
	env.Provider("team-chat", deliverytest.Sequence(rejection, deliverytest.Response{}, rejection, deliverytest.Response{}))
	// The page's future dates must stay in the future.
	page := strings.ReplaceAll(readPage(t, "guides/kubectl.md"), "2030-", "2090-")
	if framework.IsKubernetesBefore(t, framework.Config(), "1.31") {
		page = strings.ReplaceAll(page, " --field-selector status.phase=Overdue", "")
		page = strings.ReplaceAll(page, "--field-selector status.phase=DeadLettered,spec.providerName=team-chat", "--all")
	}
	user := newShell(env)
	user.run(`kubectl create rolebinding ada --clusterrole=workitem-editor --user=ada
		kubectl config set "users.$(kubectl config view -o 'jsonpath={.users[0].name}').act-as" ada`)
	const name = "renew-certificate"
	expect := func(heading string, phase v1alpha1.WorkItemPhase) *v1alpha1.WorkItem {
		user.follow(page, heading)
		return env.EventuallyItem(name, "is "+string(phase)+" after "+heading, framework.Soon, func(item *v1alpha1.WorkItem) bool {
			return item.Status.ObservedGeneration == item.Generation && item.Status.Phase == phase
		})
	}

	expect("Create an item", v1alpha1.PhaseOverdue)
	env.AwaitReported(name, v1alpha1.NotificationDeadLettered, 1)
	user.follow(page, "Find items and problems")
	page = strings.ReplaceAll(page, "OUTBOX", env.OutboxOf(name, "team-chat").Name)
	user.follow(page, "Replay a notification")
	env.AwaitReported(name, v1alpha1.NotificationSent, 1)
	env.Item("audit", wrappers.Notify("team-chat"))
	env.AwaitReported("audit", v1alpha1.NotificationDeadLettered, 1)
	user.follow(page, "Replay after an outage")
	env.AwaitReported("audit", v1alpha1.NotificationSent, 1)
	if item := expect("Reassign", v1alpha1.PhaseOverdue); item.Status.Assignee != "bob" {
		t.Errorf("got the assignee %q, want bob", item.Status.Assignee)
	}
	item := expect("Acknowledge", v1alpha1.PhaseOverdue)
	if c := framework.Condition(item, v1alpha1.ConditionAcknowledged); c.Status != metav1.ConditionTrue {
		t.Errorf("got the condition %+v, want an acknowledged item", c)
	}
	expect("Snooze", v1alpha1.PhaseOpen)
	expect("Cancel", v1alpha1.PhaseCancelled)
	user.follow(page, "Wait for an item")
	expect("Reopen", v1alpha1.PhaseOverdue)

	expect("Snooze", v1alpha1.PhaseOpen)
	expect("Complete", v1alpha1.PhaseCompleted)
	if item := expect("Set the next due time", v1alpha1.PhaseOpen); item.Spec.SnoozedUntil != nil {
		t.Error("the snooze of the completed deadline silences the next one")
	}

	// The patch must name the renewed date, and must not inherit the record of the colleague who renewed the item.
	item = env.GetItem(name)
	next := metav1.NewTime(item.Spec.DueTime.AddDate(1, 0, 0))
	deadline.Renew(item, &next, deadline.Author{By: "bob", Time: time.Now()})
	if err := env.As("bob", masters).Update(t.Context(), item); err != nil {
		t.Fatal(err)
	}
	env.EventuallyItem(name, "is renewed", framework.Soon, func(item *v1alpha1.WorkItem) bool { return item.Status.RescheduledDueTime != nil })
	expect("Complete", v1alpha1.PhaseCompleted)
}
