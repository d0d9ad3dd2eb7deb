// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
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

func TestCancellation_LaterDueTimeCausesAWarning(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.StartManager()
	for name, change := range map[string]wrappers.ItemChange{
		"dated":   wrappers.DueIn(time.Hour),
		"undated": func(it *v1alpha1.WorkItem) { it.Spec.DueTime = nil },
	} {
		env.Item(name, change, func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCancelled })
		awaitIntents(env, name)

		env.ChangeItem(name, wrappers.DueIn(365*24*time.Hour))
		event := env.EventuallyEvent(v1alpha1.KindWorkItem, name, "DueTimeMoved")
		if event.Type != corev1.EventTypeWarning || !strings.Contains(event.Note, "Cancelled") {
			t.Errorf("the Event of the %s item is %s: %s", name, event.Type, event.Note)
		}
	}
}

func TestCompletion_ThatSilencesAnotherDueTimeCausesAWarning(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.StartManager()
	complete := wrappers.Complete(deadline.Author{By: "ada", Time: time.Now()})
	for name, changes := range map[string][]wrappers.ItemChange{
		"moved-earlier": {complete, wrappers.DueIn(time.Hour)},
		"moved-first":   {wrappers.DueIn(365 * 24 * time.Hour), complete},
		// The controller sees this if both edits are made while it is down.
		"cancelled-and-moved": {func(it *v1alpha1.WorkItem) {
			it.Spec.State, it.Spec.DueTime = v1alpha1.StateCancelled, wrappers.DueTime(time.Now().Add(48*time.Hour))
		}},
	} {
		env.Item(name, wrappers.DueIn(24*time.Hour))
		for _, change := range changes {
			awaitIntents(env, name)
			env.ChangeItem(name, change)
		}
		due := env.GetItem(name).Spec.DueTime.UTC().Format(time.RFC3339)
		event := env.EventuallyEvent(v1alpha1.KindWorkItem, name, "DueTimeMoved")
		if event.Type != corev1.EventTypeWarning || !strings.Contains(event.Note, "to "+due) {
			t.Errorf("the Event of %s is %s: %s", name, event.Type, event.Note)
		}
	}
}

func TestSnooze_ThatOutlastsANewDueTimeCausesAWarning(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.StartManager()
	until := apiutil.Timestamp(time.Now().Add(7 * 24 * time.Hour))
	env.Item("renew", wrappers.DueIn(time.Hour), func(it *v1alpha1.WorkItem) { it.Spec.SnoozedUntil = until })
	awaitIntents(env, "renew")

	env.ChangeItem("renew", wrappers.DueIn(48*time.Hour))
	due := env.GetItem("renew").Spec.DueTime.UTC().Format(time.RFC3339)
	event := env.EventuallyEvent(v1alpha1.KindWorkItem, "renew", "DueTimeMoved")
	if event.Type != corev1.EventTypeWarning || !strings.Contains(event.Note, "to "+due) || !strings.Contains(event.Note, "reopen renew") {
		t.Errorf("the Event is %s: %s", event.Type, event.Note)
	}
}
