// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// commitPlan applies the next status to the item of the facts, and reports whether that needed a write.
func commitPlan(f lifecycle.Facts) bool {
	plan := lifecycle.NextStatus(f, lifecycle.Evaluate(f.Item, nil, f.Now))
	f.Item.Status = plan.Status
	return plan.ShouldWrite
}

func TestFinishedIsAddedOnlyWithAnOrdinaryWrite(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("x", "ops").Obj()
	item.Spec.State = v1alpha1.StateCancelled
	f := lifecycle.Facts{Item: item, Now: noon}
	commitPlan(f)
	meta.RemoveStatusCondition(&item.Status.Conditions, v1alpha1.ConditionFinished)
	if commitPlan(f) {
		t.Error("want no write for an item that an older version finished")
	}
	item.Generation++
	commitPlan(f)
	if !meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionFinished) {
		t.Error("want Finished after an edit")
	}
}

func TestDegradedNamesNoSecretOfAnotherNamespace(t *testing.T) {
	t.Parallel()
	for provider, isNamed := range map[string]bool{"chat": true, "platform/chat": false} {
		item := wrappers.MakeWorkItem("x", "ops").Due(noon.Add(-time.Hour)).Notify(provider).Obj()
		configs := map[string]lifecycle.ProviderConfig{provider: {Fault: v1alpha1.ReasonSecretNotFound, Message: "chat-token is missing"}}
		commitPlan(lifecycle.Facts{Item: item, Now: noon, ProviderConfigs: configs})
		degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
		if degraded == nil || strings.Contains(degraded.Message, "chat-token") != isNamed {
			t.Errorf("%s: Degraded is %+v, want the Secret to be named: %t", provider, degraded, isNamed)
		}
	}
}

func TestSlowClockDoesNotRestoreTheProblemOfAnEndedSnooze(t *testing.T) {
	t.Parallel()
	now := noon
	end := now.Add(time.Hour)
	item := wrappers.MakeWorkItem("x", "ops").Due(now.Add(-time.Hour)).Obj()
	item.Spec.SnoozedUntil = wrappers.DueTime(end)
	commitPlan(lifecycle.Facts{Item: item, Now: now})
	item.Spec.DueTime = wrappers.DueTime(end.Add(-time.Minute))
	item.Generation++
	commitPlan(lifecycle.Facts{Item: item, Now: now})
	if !commitPlan(lifecycle.Facts{Item: item, Now: end.Add(time.Second)}) {
		t.Error("want a write that ends the problem")
	}
	if commitPlan(lifecycle.Facts{Item: item, Now: end.Add(-30 * time.Second)}) {
		t.Errorf("want no further write, got %+v", item.Status.Conditions)
	}
}

func TestFailedResolveHasARemedyWithoutThePlugin(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify(pager).Obj()
	f := lifecycle.Facts{Item: item, Now: noon, Providers: lifecycle.Providers{pager: pagerCapabilities}}
	commitPlan(f)
	item.Status.Notifications[0].Phase = v1alpha1.NotificationSent
	item.Spec.State = v1alpha1.StateCompleted
	commitPlan(f)
	resolve := &item.Status.Notifications[1]
	resolve.Phase = v1alpha1.NotificationDeadLettered
	commitPlan(f)

	want := "annotate notificationoutbox " + resolve.OutboxName
	degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
	if degraded == nil || !strings.Contains(degraded.Message, want) {
		t.Errorf("Degraded is %+v, want it to contain %q", degraded, want)
	}
}

func TestBlockedReplayOfAnOutdatedReminderIsAProblem(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("x", "ops").Due(noon.Add(time.Hour)).Notify("chat").Obj()
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
	f := lifecycle.Facts{Item: item, Now: noon}
	commitPlan(f)

	ob := &v1alpha1.NotificationOutbox{}
	f.Outboxes = map[string]*v1alpha1.NotificationOutbox{item.Status.Notifications[0].OutboxName: ob}
	f.ProviderConfigs = map[string]lifecycle.ProviderConfig{"chat": {Fault: v1alpha1.ReasonSecretNotFound}}
	f.Now = noon.Add(2 * time.Hour)
	commitPlan(f)
	item.Status.Notifications[1].Phase = v1alpha1.NotificationSent // This is the overdue notification.
	commitPlan(f)
	if meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionDegraded) {
		t.Fatal("want no problem for a reminder that is about to be superseded")
	}

	ob.Status.Decision = &v1alpha1.Decision{Action: v1alpha1.DecisionReplay}
	commitPlan(f)
	if !meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionDegraded) {
		t.Errorf("want Degraded after the replay, got %+v", item.Status.Conditions)
	}
}

func TestStallYieldsToTransitionsAndLastsUntilItsNotificationEnds(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("x", "ops").Due(noon).Notify("chat").Obj()
	f := lifecycle.Facts{Item: item, Now: noon}
	commitPlan(f)
	f.StalledProviders = []string{"chat"}
	if plan := lifecycle.NextStatus(f, lifecycle.Evaluate(item, nil, noon)); !plan.ShouldWrite || !plan.IsResultsOnly {
		t.Errorf("got %+v, want a write that yields to transitions", plan)
	}
	commitPlan(f)

	other := lifecycle.Facts{Item: item, Now: noon}
	if commitPlan(f) || commitPlan(other) {
		t.Error("want no further write, even by a replica that has seen no stall")
	}
	if problems := lifecycle.ListProblems(item, noon); len(problems) != 1 || problems[0].Reason != v1alpha1.ReasonNotDelivered {
		t.Errorf("got the problems %+v, want NotDelivered", problems)
	}
	item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1}
	commitPlan(f)
	if meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionDegraded) {
		t.Error("want no problem for an acknowledged item")
	}
}

func TestUndeliveredNotificationOutranksANoteButNoProblemWithAnAlert(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change func(*v1alpha1.WorkItem)
		// before is the problem until the notification stalls.
		before, want string
	}{
		"unknown zone": {
			func(it *v1alpha1.WorkItem) { it.Spec.TimeZone = "Australia/Sidney" }, v1alpha1.ReasonTimeZoneUnknown, v1alpha1.ReasonNotDelivered,
		},
		"two zones": {
			func(it *v1alpha1.WorkItem) {
				it.Spec.TimeZone = "UTC"
				it.Spec.Renewal = &v1alpha1.Renewal{Every: "1y", TimeZone: "America/New_York"}
			},
			v1alpha1.ReasonTimeZoneMismatch, v1alpha1.ReasonNotDelivered,
		},
		"dead letter": {
			func(it *v1alpha1.WorkItem) { it.Status.Notifications[1].Phase = v1alpha1.NotificationDeadLettered },
			v1alpha1.ReasonDeadLettered, v1alpha1.ReasonDeadLettered,
		},
	} {
		due := time.Date(2027, 7, 1, 3, 59, 0, 0, time.UTC)
		item := wrappers.MakeWorkItem("x", "ops").Due(due).Notify("chat", "mail").Obj()
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "6mo"}, {Before: "1mo"}}
		f := lifecycle.Facts{Item: item, Now: due.AddDate(0, -5, 0)}
		commitPlan(f)
		tc.change(item)
		checkProblem := func(want string) {
			t.Helper()
			commitPlan(f)
			degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
			if degraded == nil || degraded.Reason != want {
				t.Errorf("%s: Degraded is %+v, want %s", name, degraded, want)
			}
		}
		checkProblem(tc.before)
		f.StalledProviders = []string{"chat"}
		checkProblem(tc.want)
		item.Status.Notifications[0].Phase = v1alpha1.NotificationSent
		checkProblem(tc.before)
	}
}

// stallSecondProvider returns an item whose notification to "chat" is reported, while an earlier one to "mail" waits too.
func stallSecondProvider() lifecycle.Facts {
	f := lifecycle.Facts{Item: wrappers.MakeWorkItem("x", "ops").Due(noon).Notify("mail", "chat").Obj(), Now: noon}
	commitPlan(f)
	commitPlan(lifecycle.Facts{Item: f.Item, Now: noon, StalledProviders: []string{"chat"}})
	return f
}

func TestStallDoesNotDependOnTheWordingOfItsCondition(t *testing.T) {
	t.Parallel()
	f := stallSecondProvider()
	meta.FindStatusCondition(f.Item.Status.Conditions, v1alpha1.ConditionDegraded).Message = "another wording"
	commitPlan(f)
	degraded := meta.FindStatusCondition(f.Item.Status.Conditions, v1alpha1.ConditionDegraded)
	if degraded == nil || !strings.Contains(degraded.Message, "notification to chat") {
		t.Fatalf("Degraded is %+v, want a new leader to keep reporting chat", degraded)
	}

	f.Item.Status.Notifications[1].Phase = v1alpha1.NotificationSent
	commitPlan(f)
	if degraded := meta.FindStatusCondition(f.Item.Status.Conditions, v1alpha1.ConditionDegraded); degraded != nil {
		t.Errorf("Degraded is %+v, want it to end with the stalled notification", degraded)
	}
}

func TestStoredStallWithoutItsMarkStaysUntilItIsObserved(t *testing.T) {
	t.Parallel()
	f := stallSecondProvider()
	f.Item.Status.Notifications[1].Problem = ""
	if commitPlan(f) {
		t.Errorf("got %+v, want no write", f.Item.Status.Conditions)
	}
	f.StalledProviders = []string{"chat"}
	commitPlan(f)
	if f.Item.Status.Notifications[1].Problem != v1alpha1.IntentStalled {
		t.Error("want the observed stall to be marked")
	}
}

func TestStatusListsEveryMissingProviderWithItsNamesakes(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("x", "ops").Due(noon).Notify("chat", "mail").Escalate(time.Hour, "platform/pager").Obj()
	f := lifecycle.Facts{
		Item: item, Now: noon, MissingProviders: map[string]bool{"chat": true, "platform/pager": true},
		SharedNamesakes: map[string][]string{"chat": {"a/chat", "b/chat"}},
	}
	commitPlan(f)
	want := []v1alpha1.MissingProvider{{Name: "chat", SharedNamesakes: []v1alpha1.SharedProviderName{"a/chat", "b/chat"}}}
	if diff := cmp.Diff(want, item.Status.MissingProviders); diff != "" {
		t.Errorf("during the grace period (-want +got):\n%s", diff)
	}
	f.ReportedMissing = []string{"chat", "platform/pager"}
	commitPlan(f)
	if diff := cmp.Diff(append(want, v1alpha1.MissingProvider{Name: "platform/pager"}), item.Status.MissingProviders); diff != "" {
		t.Errorf("after the grace period (-want +got):\n%s", diff)
	}
	commitPlan(lifecycle.Facts{Item: item, Now: noon})
	if got := item.Status.MissingProviders; got != nil {
		t.Errorf("got %v, want none once they exist", got)
	}
}
