// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// listActions returns the actions of all events that a PagerDuty service received.
func listActions(t *testing.T, pager *deliverytest.Endpoint) []string {
	t.Helper()
	var out []string
	for _, event := range listIncidentEvents(t, pager) {
		out = append(out, event.Action)
	}
	return out
}

func remind(before string, providers ...string) wrappers.ItemChange {
	return func(it *v1alpha1.WorkItem) {
		it.Spec.Reminders = append(it.Spec.Reminders, v1alpha1.Reminder{Before: before, Notify: wrappers.Targets(providers)})
	}
}

// A reminder is sent before the due time, and its incident stays triggered until a user acknowledges the item. If the
// item is completed in time, the incident is resolved and no other notification is sent.
func TestReminder_IsSentAcknowledgedAndCleared(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoints := createChannels(env, acceptPost)
	env.StartManager()
	due := time.Now().Add(24 * time.Hour).Truncate(time.Second)
	env.Item("renew", wrappers.Due(due), wrappers.Notify("hook"), remind("30d", "slack"), remind("7d", "hook", "pager"), remind("1h"))
	item := env.AwaitReported("renew", v1alpha1.NotificationSent, 2)
	if item.Status.Phase != v1alpha1.PhaseOpen || len(endpoints["slack"].Calls()) > 0 {
		t.Errorf("the item is %s, and Slack got %d messages; only the nearest reminder is sent", item.Status.Phase, len(endpoints["slack"].Calls()))
	}
	if body, want := string(endpoints["hook"].Calls()[0].Body), "Due "+due.UTC().Format("2 January 2006, 15:04 MST")+": "; !strings.Contains(body, want) {
		t.Errorf("the reminder lacks %q: %s", want, body)
	}

	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) {
		it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", UID: it.UID, Occurrence: 1, Phase: v1alpha1.PhaseOpen}
	})
	env.EventuallyItem("renew", "the item and the incident are acknowledged", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return slices.ContainsFunc(it.Status.Conditions, func(c metav1.Condition) bool {
			return c.Type == v1alpha1.ConditionAcknowledged && c.Status == metav1.ConditionTrue && c.Message == "acknowledged by ada"
		}) && slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
			return in.Transition == v1alpha1.TransitionAcknowledged && in.Phase == v1alpha1.NotificationSent
		})
	})
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	env.EventuallyItem("renew", "the incident is resolved", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
			return in.Transition == v1alpha1.TransitionCleared && in.Phase == v1alpha1.NotificationSent
		})
	})
	if diff := cmp.Diff([]string{"trigger", "acknowledge", "resolve"}, listActions(t, endpoints["pager"])); diff != "" {
		t.Errorf("PagerDuty (-want +got):\n%s", diff)
	}
	if calls := len(endpoints["hook"].Calls()); calls != 1 {
		t.Errorf("the webhook got %d messages, want 1", calls)
	}
}

// The Cleared for the old date comes first, so that it does not withdraw the new reminder.
func TestReminder_IsSentWhenTheDueTimeMovesCloser(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	hook := env.Provider("hook", ok, notifyOnEnd)
	env.StartManager()
	env.Item("renew", wrappers.DueIn(20*24*time.Hour), wrappers.Notify("hook"), remind("30d"), remind("7d"), remind("1h"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)

	env.ChangeItem("renew", wrappers.DueIn(48*time.Hour))
	env.AwaitCalls(hook, 3)
	got := listTransitions(hook)
	if len(got) != 3 || got[1] != "Cleared-1" || !strings.HasPrefix(got[2], "Reminder-604800-") {
		t.Errorf("the webhook got %v, want a reminder, a Cleared and the 7-day reminder", got)
	}
}

func TestReminder_IsSentBeforeQuietHoursThatLastUntilTheDueTime(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	team, boss := env.Provider("team", ok), env.Provider("boss", ok)
	env.StartManager()
	now := time.Now().UTC()
	env.Item("renew", wrappers.Due(now.Add(5*time.Hour)), wrappers.Notify("team", "boss"), remind("1h"))
	env.EventuallyItem("renew", "reconciled", framework.Later, func(it *v1alpha1.WorkItem) bool { return it.Status.ReminderDueTime != nil })

	env.ChangeProvider("team", wrappers.Quiet(now.Add(45*time.Minute).Format("15:04"), now.Add(6*time.Hour).Format("15:04")))
	if item := env.AwaitReported("renew", v1alpha1.NotificationSent, 1); len(item.Status.Notifications) != 1 {
		t.Errorf("the notifications are %+v, want only the reminder to the team", item.Status.Notifications)
	}
	wantCalls(t, team, 1, 1)
	wantCalls(t, boss, 0, 0)
}

// An acknowledgement without a phase, as from kubectl patch, applies to the phase in which it was made, even if the item
// was already acknowledged before it was due.
func TestAcknowledgement_WithoutAPhaseAppliesAgainAfterTheDueTime(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("hook", ok)
	env.StartManager()
	env.Item("renew", wrappers.DueIn(time.Hour), wrappers.Notify("hook"))
	awaitAcknowledged := func(by string) {
		env.EventuallyItem("renew", "acknowledged by "+by, framework.Later, func(it *v1alpha1.WorkItem) bool {
			return slices.ContainsFunc(it.Status.Conditions, func(c metav1.Condition) bool {
				return c.Type == v1alpha1.ConditionAcknowledged && c.Status == metav1.ConditionTrue && strings.HasPrefix(c.Message, "acknowledged by "+by)
			})
		})
	}
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) {
		it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1}
	})
	awaitAcknowledged("ada")
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) {
		it.Spec.DueTime = &metav1.Time{Time: time.Now().Add(-time.Minute).Truncate(time.Second)}
	})
	env.EventuallyItem("renew", "overdue and unacknowledged", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return it.Status.Phase == v1alpha1.PhaseOverdue && !slices.ContainsFunc(it.Status.Conditions, func(c metav1.Condition) bool { return c.Type == v1alpha1.ConditionAcknowledged })
	})
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) {
		it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "bob", Occurrence: 1}
	})
	awaitAcknowledged("bob")
}

// An escalation is rejected by the receiver and then superseded by an acknowledgement. It is sent when the
// acknowledgement ends.
func TestAcknowledgement_EndRequeuesARejectedNotification(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	boss := env.Provider("boss", failFirst(1, 429), wrappers.Retry(24*time.Hour, time.Hour, time.Hour))
	env.StartManager()
	env.Item("renew", wrappers.Due(time.Now().Add(-time.Hour)), wrappers.Escalate(time.Minute, "boss"))
	rejected := env.AwaitCalls(boss, 1)
	outbox := env.OutboxOf("renew", "boss").Name
	env.EventuallyOutbox(outbox, "the rejection is recorded", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool { return ob.Status.Attempts == 1 })

	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) {
		it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
	})
	env.EventuallyItem("renew", "the escalation is superseded", framework.Later, func(it *v1alpha1.WorkItem) bool {
		in := it.Status.Notification(outbox)
		return in.Phase == v1alpha1.NotificationSuperseded && in.Reason == v1alpha1.ReasonLapsed
	})
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.Acknowledgement = nil })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	if calls := boss.Calls(); len(calls) != 2 || calls[1].Key != rejected[0].Key || string(calls[1].Body) != string(rejected[0].Body) {
		t.Errorf("want a retry with the same key and body: %s", describeRequests(boss))
	}
}

// Repeats that were missed while the operator was down are combined into one.
func TestRepeated_MissedRepeatsAreSentOnce(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoints := createChannels(env, acceptPost)
	env.StartManager()
	env.Item("review", wrappers.Due(time.Now().Add(-32*time.Minute)), wrappers.Notify("hook", "pager"), func(it *v1alpha1.WorkItem) { it.Spec.RepeatEvery = "5m" })
	env.AwaitReported("review", v1alpha1.NotificationSent, 2)

	backdateNotifications(env, "review")
	item := env.AwaitReported("review", v1alpha1.NotificationSent, 4)
	for _, repeat := range item.Status.Notifications[2:] {
		if repeat.Transition != v1alpha1.TransitionRepeated || !strings.Contains(repeat.IdempotencyKey, ":Repeated-1:1:") {
			t.Errorf("the notification %s is not the first repeat", repeat.IdempotencyKey)
		}
	}
	wantIncidentEvents(t, endpoints["pager"], "trigger 1", "trigger 1")
}

// The recorded repeat makes the item report that it cannot notify.
func TestRepeated_DeletedIncidentProviderGetsRepeats(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createChannels(env, acceptPost)
	env.StartManager()
	env.Item("review", wrappers.Due(time.Now().Add(-32*time.Minute)), wrappers.Notify("pager"), func(it *v1alpha1.WorkItem) { it.Spec.RepeatEvery = "5m" })
	env.AwaitReported("review", v1alpha1.NotificationSent, 1)
	if err := env.Client.Delete(t.Context(), wrappers.MakeProvider("pager", env.Namespace).Obj()); err != nil {
		t.Fatal(err)
	}
	env.EventuallyItem("review", "the provider is missing", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return meta.IsStatusConditionTrue(it.Status.Conditions, v1alpha1.ConditionProviderMissing)
	})

	backdateNotifications(env, "review")
	env.EventuallyItem("review", "a repeat waits for the provider", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		all := it.Status.Notifications
		return all[len(all)-1].Transition == v1alpha1.TransitionRepeated && meta.IsStatusConditionFalse(it.Status.Conditions, v1alpha1.ConditionNotified)
	})
}

// backdateNotifications makes a repeat due, because a test cannot wait for the shortest period of five minutes.
func backdateNotifications(env *framework.Env, name string) {
	at := &metav1.Time{Time: time.Now().Add(-20 * time.Minute).Truncate(time.Second)}
	framework.ChangeStatus(env, &v1alpha1.WorkItem{}, name, func(it *v1alpha1.WorkItem) {
		for i := range it.Status.Notifications {
			it.Status.Notifications[i].TransitionTime = at
		}
		it.Status.OccurrenceTime = at
	})
}

// Items that wait for a reminder or a repeat cause no API requests.
func TestReminder_WaitingCausesNoAPIRequests(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("hook", ok)
	m := env.StartManager()
	for i := range 10 {
		env.Item(fmt.Sprintf("ahead-%d", i), wrappers.DueIn(40*24*time.Hour), wrappers.Notify("hook"), remind("30d"), remind("1d"))
		env.Item(fmt.Sprintf("late-%d", i), wrappers.Notify("hook"), func(it *v1alpha1.WorkItem) { it.Spec.RepeatEvery = "1d" })
	}
	for i := range 10 {
		env.EventuallyItem(fmt.Sprintf("ahead-%d", i), "reconciled", framework.Later, func(it *v1alpha1.WorkItem) bool { return it.Status.ReminderDueTime != nil })
		env.AwaitReported(fmt.Sprintf("late-%d", i), v1alpha1.NotificationSent, 1)
	}
	awaitIdle(env)
	mark := m.Wire.Mark()
	env.Consistently("there are no API requests", 5*time.Second, func() error {
		if got := m.Wire.Since(mark, isNotWatch); len(got) > 0 {
			return fmt.Errorf("there are %d requests: %v", len(got), got[:min(len(got), 5)])
		}
		return nil
	})
}
