// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The thread would otherwise end with "Snoozed". The snooze has already resolved the incident.
func TestCompletion_OfASnoozedItemEndsTheThread(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoints := createChannels(env, acceptPost)
	env.ChangeProvider("slack", notifyOnEnd)
	env.StartManager()
	env.Item("renew", wrappers.Notify("slack", "pager"), func(it *v1alpha1.WorkItem) { it.Spec.Title = "renew" })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 2)
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.SnoozedUntil = wrappers.DueTime(time.Now().Add(time.Hour)) })
	sent := []string{"Overdue slack", "Overdue pager", "Cleared/Snoozed slack", "Cleared/Snoozed pager"}
	awaitIntents(env, "renew", sent...)

	env.ChangeItem("renew", markCompleted)
	awaitIntents(env, "renew", append(sent, "Cleared/Completed slack")...)
	const thread = "1796115600.000100"
	want := []slackPost{{"C1", "", "Overdue: renew"}, {"C1", thread, "Snoozed: renew"}, {"C1", thread, "Completed: renew"}}
	if diff := cmp.Diff(want, listPostsFor(t, endpoints["slack"], "renew")); diff != "" {
		t.Fatalf("the messages in Slack (-want +got):\n%s", diff)
	}
	if body := string(endpoints["slack"].Calls()[2].Body); strings.Contains(body, "Snoozed") {
		t.Errorf("the last message mentions the snooze: %s", body)
	}
	wantIncidentEvents(t, endpoints["pager"], "trigger 1", "resolve 1")
}

func TestAction_LapsesWhenTheItemGetsAnotherDeadline(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	owner := env.Provider("owner", deliverytest.AlwaysStatus(http.StatusOK))
	env.StartManager()
	cancel := func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCancelled }
	actions := map[string]wrappers.ItemChange{
		"cancelled": cancel,
		"patched":   markCompleted,
		"completed": wrappers.Complete(deadline.Author{By: "ada", Time: time.Now()}),
		"snoozed": func(it *v1alpha1.WorkItem) {
			it.Spec.SnoozedUntil = wrappers.DueTime(time.Now().Add(56 * 24 * time.Hour))
		},
		"undated": func(it *v1alpha1.WorkItem) { it.Spec.State, it.Spec.DueTime = v1alpha1.StateCancelled, nil },
	}
	due := time.Now().Add(time.Hour)
	for name, action := range actions {
		env.Item(name, wrappers.DueIn(24*time.Hour), wrappers.Notify("owner"))
		for _, change := range []wrappers.ItemChange{action, wrappers.Due(due)} {
			awaitIntents(env, name)
			env.ChangeItem(name, change)
		}
		if event := env.EventuallyEvent(v1alpha1.KindWorkItem, name, "ActionLapsed"); event.Type != corev1.EventTypeNormal {
			t.Errorf("the Event of %s is %s: %s", name, event.Type, event.Note)
		}
	}

	env.SkipUntil(due)
	for name := range actions {
		env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Spec.Description = "Reconcile" })
		awaitIntents(env, name, "Overdue owner")
	}
	if got := len(owner.Calls()); got != len(actions) {
		t.Errorf("got %d messages, want one for each of %d items", got, len(actions))
	}
}

func TestFinishing_WithoutADueTimeAfterAMoveCausesAWarning(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.StartManager()
	remedies := map[v1alpha1.WorkItemState]string{v1alpha1.StateCompleted: "spec.completion.dueTime", v1alpha1.StateCancelled: "spec.state"}
	for state, remedy := range remedies {
		name := strings.ToLower(string(state))
		env.Item(name, wrappers.DueIn(24*time.Hour))
		awaitIntents(env, name)
		env.ChangeItem(name, wrappers.DueIn(365*24*time.Hour))
		awaitIntents(env, name)

		env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Spec.State = state })
		event := env.EventuallyEvent(v1alpha1.KindWorkItem, name, "DueTimeMoved")
		if event.Type != corev1.EventTypeWarning || !strings.Contains(event.Note, remedy) {
			t.Errorf("the Event is %s: %s, want a warning that names %s", event.Type, event.Note, remedy)
		}
	}
}

func TestCompletion_ThatEndsASeriesIsAnnouncedOnce(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoints := createChannels(env, acceptPost)
	owner := env.Provider("owner", deliverytest.AlwaysStatus(http.StatusOK))
	env.StartManager()
	env.Item("renew", wrappers.DueIn(24*time.Hour), wrappers.Notify("owner", "slack", "pager"), func(it *v1alpha1.WorkItem) {
		it.Spec.Title = "renew"
		it.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"}
	})
	awaitIntents(env, "renew")

	for _, change := range []wrappers.ItemChange{markCompleted, func(it *v1alpha1.WorkItem) { it.Spec.Description = "Edited" }} {
		env.ChangeItem("renew", change)
		awaitIntents(env, "renew", "Cleared/Completed owner", "Cleared/Completed slack")
	}
	for _, receiver := range []*deliverytest.Endpoint{owner, endpoints["slack"]} {
		calls := receiver.Calls()
		if len(calls) != 1 || !strings.Contains(string(calls[0].Body), "complete renew --next ") {
			t.Errorf("got %+v, want one message with the command that continues the series", calls)
		}
	}
	wantIncidentEvents(t, endpoints["pager"])
}
