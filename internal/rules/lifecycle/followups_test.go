// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// overdueItem returns an overdue item with one notification for hook and two for pager, including an escalation.
func overdueItem(t *testing.T) *v1alpha1.WorkItem {
	t.Helper()
	return reconciled(t, item().Due(noon.Add(-time.Hour)).Notify("pager").Escalate(0, "pager").Obj(), lifecycle.Facts{})
}

// outboxesOf returns an outbox for each intent that has an entry in how, modified by that entry.
func outboxesOf(obj *v1alpha1.WorkItem, how map[string]func(*wrappers.Outbox) *wrappers.Outbox) map[string]*v1alpha1.NotificationOutbox {
	out := map[string]*v1alpha1.NotificationOutbox{}
	for _, in := range obj.Status.Notifications {
		if change := how[string(in.Transition)+"/"+in.ProviderName]; change != nil {
			out[in.OutboxName] = change(outboxOf(obj, in)).Obj()
		}
	}
	return out
}

func sent(o *wrappers.Outbox) *wrappers.Outbox    { return o.Phase(v1alpha1.OutboxSent).Attempts(1, noon) }
func pending(o *wrappers.Outbox) *wrappers.Outbox { return o }
func superseded(o *wrappers.Outbox) *wrappers.Outbox {
	return o.Phase(v1alpha1.OutboxSuperseded)
}

type outboxChanges = map[string]func(*wrappers.Outbox) *wrappers.Outbox

func TestCleared_ProviderSelection(t *testing.T) {
	t.Parallel()
	capabilities := lifecycle.Providers{"hook": chatCapabilities, "pager": pagerCapabilities}
	allSent := outboxChanges{"Overdue/hook": sent, "Overdue/pager": sent, "Escalated/pager": sent}
	complete := func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted }
	cases := map[string]struct {
		capabilities lifecycle.Providers
		ends         outboxChanges
		change       func(*v1alpha1.WorkItem)
		reason       v1alpha1.ClearReason
		want         []string
	}{
		"none if no provider sends resolved notifications": {ends: allSent, change: complete},
		"one per chat provider and one per incident":       {capabilities: capabilities, ends: allSent, change: complete, reason: v1alpha1.ClearCompleted, want: []string{"Cleared-1/hook", "Cleared-1/pager", "Cleared-2/pager"}},
		"cancelled": {
			capabilities: capabilities, ends: allSent, reason: v1alpha1.ClearCancelled, want: []string{"Cleared-1/hook", "Cleared-1/pager", "Cleared-2/pager"},
			change: func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCancelled },
		},
		"rescheduled": {
			capabilities: capabilities, ends: allSent, reason: v1alpha1.ClearRescheduled, want: []string{"Cleared-1/hook", "Cleared-1/pager", "Cleared-2/pager"},
			change: func(it *v1alpha1.WorkItem) { it.Spec.DueTime = &metav1.Time{Time: noon.Add(time.Hour)} },
		},
		"snoozed": {
			capabilities: capabilities, ends: allSent, reason: v1alpha1.ClearSnoozed, want: []string{"Cleared-1/hook", "Cleared-1/pager", "Cleared-2/pager"},
			change: func(it *v1alpha1.WorkItem) { it.Spec.SnoozedUntil = &metav1.Time{Time: noon.Add(time.Hour)} },
		},
		"skips providers that were never notified": {
			capabilities: capabilities, ends: outboxChanges{"Overdue/hook": superseded, "Overdue/pager": sent, "Escalated/pager": superseded},
			change: complete, reason: v1alpha1.ClearCompleted, want: []string{"Cleared-1/pager"},
		},
		"includes providers with a pending notification": {
			capabilities: capabilities, ends: outboxChanges{"Overdue/hook": pending, "Overdue/pager": sent, "Escalated/pager": pending},
			change: complete, reason: v1alpha1.ClearCompleted, want: []string{"Cleared-1/hook", "Cleared-1/pager", "Cleared-2/pager"},
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			obj := overdueItem(t)
			f := lifecycle.Facts{Outboxes: outboxesOf(obj, c.ends), Providers: c.capabilities}
			c.change(obj)
			obj = reconciled(t, obj, f)
			if diff := cmp.Diff(c.want, clearedIn(obj, c.reason)); diff != "" {
				t.Errorf("Cleared (-want +got):\n%s", diff)
			}
			f.Item, f.Now = obj, noon
			if again := lifecycle.NextStatus(f, lifecycle.Evaluate(obj, nil, noon)); again.ShouldWrite {
				t.Errorf("the next reconcile writes again: %v", describeIntents(again.Status))
			}
		})
	}
}

// clearedIn lists the pending Cleared intents with this reason, by sequence number and provider.
func clearedIn(obj *v1alpha1.WorkItem, reason v1alpha1.ClearReason) []string {
	var out []string
	for _, in := range obj.Status.Notifications {
		if in.Cleared != nil && in.Cleared.Reason == reason && intent.IsPending(in.Phase) {
			part := in.IdempotencyKey[len("work-item:"+string(obj.UID)+":status:"):]
			out = append(out, part[:len("Cleared-1")]+"/"+in.ProviderName)
		}
	}
	return out
}

// A Cleared waits for its trigger. It is superseded if the trigger was never sent, and revived if the trigger is sent
// later.
func TestCleared_WaitsForItsTrigger(t *testing.T) {
	t.Parallel()
	obj := overdueItem(t)
	capabilities := lifecycle.Providers{"pager": pagerCapabilities}
	at := func(step func(*wrappers.Outbox) *wrappers.Outbox) lifecycle.Facts {
		return lifecycle.Facts{Providers: capabilities, Outboxes: outboxesOf(obj, outboxChanges{"Overdue/hook": sent, "Overdue/pager": step, "Escalated/pager": superseded})}
	}
	obj.Spec.State = v1alpha1.StateCompleted
	obj = reconciled(t, obj, at(pending))
	last := func() *v1alpha1.Intent { return &obj.Status.Notifications[len(obj.Status.Notifications)-1] }
	clearable := func(f lifecycle.Facts) bool {
		f.Item = obj
		return !lifecycle.IsBlockedByTrigger(f, last())
	}
	if last().Transition != v1alpha1.TransitionCleared || clearable(at(pending)) || !clearable(at(sent)) {
		t.Errorf("%s may be sent while the notification is pending: %t, and once it is sent: %t", describeIntents(obj.Status), clearable(at(pending)), clearable(at(sent)))
	}
	obj = reconciled(t, obj, at(superseded))
	if last().Phase != v1alpha1.NotificationSuperseded || last().Reason != v1alpha1.ReasonNothingToClear {
		t.Errorf("nothing was sent, and the Cleared is %s for %q", last().Phase, last().Reason)
	}
	obj = reconciled(t, obj, at(sent))
	if last().Phase != v1alpha1.NotificationRecorded || !clearable(at(sent)) {
		t.Errorf("the trigger was sent later, and the Cleared is %s", last().Phase)
	}
}

// After a rollback, release 1 has ended occurrences without a Cleared, dropped the link from a Cleared to its trigger, and
// superseded it. None of that may leave an incident open.
func TestCleared_RestoredAfterOlderVersionLed(t *testing.T) {
	t.Parallel()
	allSent := outboxChanges{"Overdue/hook": sent, "Overdue/pager": sent, "Escalated/pager": sent}
	f := func(obj *v1alpha1.WorkItem) lifecycle.Facts {
		return lifecycle.Facts{Outboxes: outboxesOf(obj, allSent), Providers: lifecycle.Providers{"pager": pagerCapabilities}}
	}
	want := []string{"Cleared-1/pager", "Cleared-2/pager"}

	ended := overdueItem(t)
	ended.Spec.State = v1alpha1.StateCompleted
	ended = reconciled(t, ended, lifecycle.Facts{Outboxes: f(ended).Outboxes})
	ended = reconciled(t, ended, f(ended))
	if diff := cmp.Diff(want, clearedIn(ended, v1alpha1.ClearCompleted)); diff != "" {
		t.Errorf("after an older version has ended the occurrence (-want +got):\n%s", diff)
	}
	for i := range ended.Status.Notifications {
		ended.Status.Notifications[i].Cleared = nil
	}
	ended = reconciled(t, ended, f(ended))
	if diff := cmp.Diff(want, clearedIn(ended, v1alpha1.ClearCompleted)); diff != "" {
		t.Errorf("after an older version has dropped their references (-want +got):\n%s", diff)
	}
	for i := range ended.Status.Notifications {
		if in := &ended.Status.Notifications[i]; in.Transition == v1alpha1.TransitionCleared {
			in.Phase, in.Reason = v1alpha1.NotificationSuperseded, v1alpha1.ReasonWorkItemCompleted
		}
	}
	ended = reconciled(t, ended, f(ended))
	if diff := cmp.Diff([]string{"Cleared-3/pager", "Cleared-4/pager"}, clearedIn(ended, v1alpha1.ClearCompleted)); diff != "" {
		t.Errorf("after an older version has superseded them (-want +got):\n%s", diff)
	}
}

// The incidents of an occurrence are resolved even if the next one starts in the same write.
func TestCleared_WhenTheNextOccurrenceBeginsAtOnce(t *testing.T) {
	t.Parallel()
	obj := overdueItem(t)
	f := lifecycle.Facts{
		Outboxes:  outboxesOf(obj, outboxChanges{"Overdue/hook": sent, "Overdue/pager": sent, "Escalated/pager": sent}),
		Providers: lifecycle.Providers{"pager": pagerCapabilities},
	}
	for i := range obj.Status.Notifications {
		obj.Status.Notifications[i].Phase = v1alpha1.NotificationSent
	}
	obj.Status.OccurrenceTime = &metav1.Time{Time: noon.Add(-time.Hour)}
	obj.Spec.DueTime = &metav1.Time{Time: noon.Add(-time.Minute)}
	obj = reconciled(t, obj, f)
	if diff := cmp.Diff([]string{"Cleared-1/pager", "Cleared-2/pager"}, clearedIn(obj, v1alpha1.ClearRescheduled)); diff != "" || obj.Status.Occurrence != 2 {
		t.Errorf("occurrence %d (-want +got):\n%s", obj.Status.Occurrence, diff)
	}
}

func TestPartiallyDeliveredCompletionDoesNotBlockDeletion(t *testing.T) {
	t.Parallel()
	in := v1alpha1.Intent{Transition: v1alpha1.TransitionCleared, Phase: v1alpha1.NotificationDeadLettered, Reason: outcome.ReasonPartiallyDelivered}
	if !lifecycle.IsFullyDelivered(&v1alpha1.WorkItemStatus{Notifications: []v1alpha1.Intent{in}}) {
		t.Error("the item is kept")
	}
}

func TestCleared_CompletionAfterSnoozeIsAnnounced(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, team, pager)
	w.capabilities[team] = chatCapabilities
	checkSent(t, w.runDay(t, 41, func(s *v1alpha1.WorkItemSpec) { s.SnoozedUntil = metaTime(minute(50 * day)) }), pager+": Cleared-1:1", "team: Cleared-1:1")
	checkSent(t, w.runDay(t, 42, completeItem), "team: Cleared-2:1")
	checkSent(t, w.runDay(t, 43, retitled))
}

func TestAcknowledged_ReachesProvidersThatOptIn(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, repeatDaily, team, "boss")
	w.capabilities[team] = intent.Capabilities{SendsAcknowledged: true}
	checkSent(t, w.runDay(t, 41, retitled), "boss: Repeated-1:1", "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 41, acknowledgeUntil(50)), "team: Acknowledged-1:1")
	w.capabilities["boss"] = w.capabilities[team]
	checkSent(t, w.runDay(t, 42, retitled))
}

// The provider's capabilities are unknown once it is deleted, and its outbox may be gone too.
func TestCleared_IsRecordedForMissingIncidentProvider(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, pager)
	clear(w.outboxes)
	delete(w.capabilities, pager)
	w.providers[pager] = false
	w.runDay(t, 41, completeItem)
	if all := w.item.Status.Notifications; len(all) != 2 || !intent.IsResolve(&all[1]) {
		t.Errorf("no resolve is recorded: %+v", all)
	}
}

func TestCleared_FailedResolveOutlivesItsOccurrenceAndOutbox(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, pager)
	w.isDown = true
	w.runDay(t, 41, due(50))
	name := w.item.Status.Notifications[1].OutboxName
	w.finish(name, v1alpha1.OutboxDeadLettered)
	w.isDown = false
	checkSent(t, w.runDay(t, 50, retitled), pager+": Overdue:2")
	if in := w.item.Status.Notification(name); in == nil || !intent.IsFailedResolve(in) {
		t.Fatalf("the failed resolve is %+v in the next occurrence", in)
	}
	delete(w.outboxes, name)
	checkSent(t, w.runDay(t, 51, retitled), pager+": Cleared-1:1")
}

func TestCleared_RemovingAProviderKeepsItsOptOut(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(pager)
	w.item.Spec.Reminders, w.capabilities[pager] = nil, neverResolvedIncident
	checkSent(t, w.runDay(t, 40, due(40)), pager+": Overdue:1")
	checkSent(t, w.runDay(t, 41, completeItem))
	delete(w.capabilities, pager)
	checkSent(t, w.runDay(t, 42, retitled))
}

func TestAcknowledged_FollowsAnIncidentThatALaterRepeatOpened(t *testing.T) {
	t.Parallel()
	obj := item().Obj()
	obj.Status.Notifications = []v1alpha1.Intent{
		{OutboxName: "step", Transition: v1alpha1.TransitionEscalated, IncidentKey: "k", Phase: v1alpha1.NotificationSuperseded},
		{OutboxName: "ack", Transition: v1alpha1.TransitionAcknowledged, Acknowledges: "step", Phase: v1alpha1.NotificationRecorded},
		{OutboxName: "repeat", Transition: v1alpha1.TransitionRepeated, IncidentKey: "k", Phase: v1alpha1.NotificationSent},
	}
	if lifecycle.IsBlockedByTrigger(lifecycle.Facts{Item: obj}, &obj.Status.Notifications[1]) {
		t.Error("the acknowledgement of an open incident gets no outbox")
	}
}

func TestCleared_IsNotRevivedAfterALaterMessage(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.capabilities[team] = chatCapabilities
	w.isDown = true
	checkSent(t, w.runDay(t, 12, due(40)))
	checkSent(t, w.runDay(t, 13, state(v1alpha1.StateCompleted)))
	w.isDown = false
	checkSent(t, w.runDay(t, 14, state(v1alpha1.StateActive)), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 39, retitled), "team: Reminder-1440:1")
	checkSent(t, w.runDay(t, 39, state(v1alpha1.StateCompleted)), "team: Cleared-2:1")
	if first := w.item.Status.Notifications[1]; first.Reason != v1alpha1.ReasonNothingToClear {
		t.Errorf("the first Cleared is %+v, want it to keep the reason NothingToClear", first)
	}
}
