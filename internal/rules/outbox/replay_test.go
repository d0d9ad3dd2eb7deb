// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// failLatest dead-letters the latest notification to "team", and returns the name of its outbox.
func failLatest(s *stage.Stage) string {
	s.Reconcile().RunAttempt("a", "team", httpcall.FromStatus(413), 0).Reconcile()
	return s.LastOutboxFor("team").Name
}

// deliverLatest sends the latest notification to "team", unless it has finished.
func deliverLatest(s *stage.Stage) {
	s.Reconcile().AdvanceTime(time.Second).Reconcile()
	if !apiutil.IsFinished(&s.LastOutboxFor("team").Status) {
		s.RunAttempt("a", "team", httpcall.FromStatus(200), 0).Reconcile().Reconcile()
	}
}

// decideReplay replays an outbox to "team", and returns the dispatcher's next step.
func decideReplay(s *stage.Stage, name string) outbox.Decision {
	ob := s.Outbox(name)
	provider := s.Provider("team")
	ob.Status = outbox.RecordDecision(ob, provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay}, s.Now)
	return outbox.Decide(outbox.Facts{Outbox: ob, Item: s.Item, IsItemLive: true, Provider: provider, FindOutbox: s.Outbox, Now: s.Now})
}

func TestReplayIsCheckedLikeAPendingNotification(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	const beforeDue, afterDue, afterStep, afterRepeat = -20 * day, time.Duration(0), time.Hour, time.Hour + day
	due := noon.Add(20 * day)
	edit := func(change func(*v1alpha1.WorkItem)) func(*stage.Stage) {
		return func(s *stage.Stage) { s.AdvanceTime(time.Minute).UpdateSpec(change).Reconcile() }
	}
	pass := func(d time.Duration) func(*stage.Stage) {
		return func(s *stage.Stage) { s.AdvanceTime(d).Reconcile() }
	}
	deliverAfter := func(d time.Duration) func(*stage.Stage) {
		return func(s *stage.Stage) {
			s.AdvanceTime(d).Reconcile().RunAttempt("a", "team", httpcall.FromStatus(200), 0).Reconcile().Reconcile()
		}
	}
	snooze := edit(func(it *v1alpha1.WorkItem) { it.Spec.SnoozedUntil = wrappers.DueTime(due.Add(30 * day)) })
	acknowledge := edit(func(it *v1alpha1.WorkItem) { it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1} })
	for name, tc := range map[string]struct {
		failsAt time.Duration
		next    func(*stage.Stage)
		// reason is empty if the notification is still true.
		reason string
	}{
		"reminder":                    {beforeDue, pass(day), ""},
		"reminder, moved earlier":     {beforeDue, edit(wrappers.Due(due.Add(-day))), v1alpha1.ReasonLapsed},
		"reminder, moved later":       {beforeDue, edit(wrappers.Due(due.Add(day))), v1alpha1.ReasonLapsed},
		"reminder, snoozed past due":  {beforeDue, snooze, v1alpha1.ReasonLapsed},
		"reminder, overdue since":     {beforeDue, pass(20 * day), v1alpha1.ReasonOutdated},
		"reminder, removed":           {beforeDue, edit(func(it *v1alpha1.WorkItem) { it.Spec.Reminders = nil }), v1alpha1.ReasonNoLongerNotified},
		"overdue":                     {afterDue, pass(time.Minute), ""},
		"overdue, acknowledged":       {afterDue, acknowledge, ""},
		"overdue, rescheduled":        {afterDue, edit(wrappers.Due(due.Add(10 * day))), v1alpha1.ReasonNotOverdue},
		"overdue, snoozed":            {afterDue, snooze, v1alpha1.ReasonSnoozed},
		"overdue, escalation arrived": {afterDue, deliverAfter(time.Hour), v1alpha1.ReasonOutdated},
		"overdue, cancelled": {
			afterDue, edit(func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCancelled }), v1alpha1.ReasonWorkItemCancelled,
		},
		"escalation":               {afterStep, pass(time.Minute), ""},
		"escalation, acknowledged": {afterStep, acknowledge, v1alpha1.ReasonLapsed},
		"repeat":                   {afterRepeat, pass(time.Minute), ""},
		"repeat, another waits":    {afterRepeat, pass(day), v1alpha1.ReasonOutdated},
		"repeat, pruned":           {afterRepeat, deliverAfter(day), v1alpha1.ReasonOutdated},
	} {
		for _, format := range []v1alpha1.ProviderType{v1alpha1.ProviderMicrosoftTeams, v1alpha1.ProviderWebhook} {
			item := wrappers.MakeWorkItem("appeal", "ops").Due(due).Notify("team").Escalate(time.Hour, "team").Obj()
			item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
			item.Spec.RepeatEvery = "24h"
			s := stage.New(due.Add(tc.failsAt), item, wrappers.MakeProvider("team", "ops").Type(format).Obj())
			if tc.failsAt == afterRepeat {
				s.Now = due.Add(afterStep)
				deliverAfter(0)(s)
				s.AdvanceTime(day)
			}
			failed := failLatest(s)
			tc.next(s)

			f := outbox.Facts{Outbox: s.Outbox(failed), Item: s.Item, Provider: s.Provider("team"), FindOutbox: s.Outbox, Now: s.Now}
			got := outbox.DescribeStaleReplay(f)
			isRejected := tc.reason != "" && format != v1alpha1.ProviderWebhook
			if (got != "") != isRejected || (isRejected && !strings.Contains(got, "("+tc.reason+")")) {
				t.Errorf("%s, %s: got %q, want a rejection for %q: %t", name, format, got, tc.reason, isRejected)
			}
			degraded := meta.FindStatusCondition(s.Item.Status.Conditions, v1alpha1.ConditionDegraded)
			if degraded != nil && strings.Contains(degraded.Message, "=Replay") != (tc.reason == "") {
				t.Errorf("%s, %s: the problem is %q, want it to advise a replay only of what is still true", name, format, degraded.Message)
			}
		}
	}
}

func TestReplayedFollowUpReachesAUserOnlyIfItIsStillTrue(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	type edits = []func(*v1alpha1.WorkItem)
	moveTo := func(days int) func(*v1alpha1.WorkItem) { return wrappers.Due(noon.AddDate(0, 0, days)) }
	complete := func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted }
	cancel := func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCancelled }
	snooze := func(it *v1alpha1.WorkItem) { it.Spec.SnoozedUntil = wrappers.DueTime(noon.Add(3 * day)) }
	retitle := func(it *v1alpha1.WorkItem) { it.Spec.Title += " soon" }
	reopen := func(it *v1alpha1.WorkItem) {
		it.Spec.State = v1alpha1.StateActive
		it.Spec.SnoozedUntil = nil
	}
	renew := func(it *v1alpha1.WorkItem) {
		it.Spec.Completion = &v1alpha1.Completion{DueTime: it.Spec.DueTime}
		moveTo(364)(it)
	}
	completeAndRenew := func(it *v1alpha1.WorkItem) {
		complete(it)
		renew(it)
	}
	reopenSnoozed := func(it *v1alpha1.WorkItem) {
		reopen(it)
		snooze(it)
	}
	for name, tc := range map[string]struct {
		dueIn time.Duration
		// The follow-up of the first edit fails, and the notifications of the others arrive.
		edits  edits
		isTrue bool
	}{
		"rescheduled":                             {16 * day, edits{moveTo(24), retitle}, true},
		"rescheduled, and then earlier":           {16 * day, edits{moveTo(24), moveTo(7)}, false},
		"postponed twice":                         {-day, edits{moveTo(50), moveTo(60)}, true},
		"postponed, and then earlier":             {-day, edits{moveTo(60), moveTo(50)}, false},
		"postponed and snoozed":                   {-day, edits{moveTo(50), snooze}, true},
		"postponed and completed":                 {-day, edits{moveTo(50), complete}, false},
		"completed, and due next year":            {-day, edits{complete, renew}, true},
		"completed":                               {-day, edits{complete, retitle}, true},
		"completed and reopened":                  {-day, edits{complete, reopen}, false},
		"completed early and reopened":            {16 * day, edits{complete, reopen}, false},
		"completed and reopened, snoozed":         {-day, edits{complete, reopenSnoozed}, false},
		"cancelled and reopened, snoozed":         {-day, edits{cancel, reopenSnoozed}, false},
		"completed and cancelled":                 {-day, edits{complete, cancel}, false},
		"cancelled and completed":                 {-day, edits{cancel, complete}, false},
		"renewed":                                 {-day, edits{completeAndRenew, retitle}, true},
		"renewed, and then earlier":               {-day, edits{completeAndRenew, moveTo(100)}, false},
		"postponed and renewed":                   {-day, edits{moveTo(50), completeAndRenew}, false},
		"postponed, completed and reopened":       {-day, edits{moveTo(50), complete, reopen}, true},
		"completed twice, with a message between": {-day, edits{complete, reopen, complete}, false},
		"snoozed":               {-day, edits{snooze, retitle}, true},
		"snoozed and reopened":  {-day, edits{snooze, reopen}, false},
		"snoozed and completed": {-day, edits{snooze, complete}, false},
	} {
		for _, format := range []v1alpha1.ProviderType{v1alpha1.ProviderMicrosoftTeams, v1alpha1.ProviderWebhook, v1alpha1.ProviderPagerDuty} {
			item := wrappers.MakeWorkItem("permit", "ops").Due(noon.Add(tc.dueIn)).Notify("team").Obj()
			item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
			provider := wrappers.MakeProvider("team", "ops").Type(format).Obj()
			provider.Spec.OnEnd = v1alpha1.EndNotify
			s := stage.New(noon, item, provider)
			deliverLatest(s)
			failed := failLatest(s.AdvanceTime(time.Minute).UpdateSpec(tc.edits[0]))
			for _, edit := range tc.edits[1:] {
				deliverLatest(s.AdvanceTime(time.Minute).UpdateSpec(edit))
			}

			ob := s.Outbox(failed)
			got := decideReplay(s, failed)
			want := outbox.Decision{Action: outbox.Attempt}
			if !tc.isTrue && format == v1alpha1.ProviderMicrosoftTeams {
				want = outbox.Decision{Action: outbox.Finish, Reason: v1alpha1.ReasonOutdated}
			}
			if ob.Spec.Transition != v1alpha1.TransitionCleared || got.Action != want.Action || got.Reason != want.Reason {
				t.Errorf("%s, %s: the replay of %s gives %+v, want %+v for a Cleared", name, format, ob.Spec.Transition, got, want)
			}
		}
	}
}

// The reopening prunes the follow-up. No other follows, because the provider has not been notified again.
func TestReplayedCompletionArrivesIfItIsTrueAgain(t *testing.T) {
	t.Parallel()
	setState := func(state v1alpha1.WorkItemState) func(*v1alpha1.WorkItem) {
		return func(it *v1alpha1.WorkItem) { it.Spec.State = state }
	}
	for last, want := range map[v1alpha1.WorkItemState]outbox.Action{
		v1alpha1.StateCompleted: outbox.Attempt, v1alpha1.StateCancelled: outbox.Finish, v1alpha1.StateActive: outbox.Finish,
	} {
		item := wrappers.MakeWorkItem("permit", "ops").Due(noon).Notify("team").Obj()
		provider := wrappers.MakeProvider("team", "ops").Type(v1alpha1.ProviderMicrosoftTeams).Obj()
		provider.Spec.OnEnd = v1alpha1.EndNotify
		s := stage.New(noon, item, provider)
		deliverLatest(s)
		failed := failLatest(s.AdvanceTime(time.Minute).UpdateSpec(setState(v1alpha1.StateCompleted)))
		failLatest(s.AdvanceTime(time.Minute).UpdateSpec(setState(v1alpha1.StateActive)))
		s.AdvanceTime(time.Minute).UpdateSpec(setState(last)).Reconcile()

		if got := decideReplay(s, failed); got.Action != want || s.Item.Status.Notification(failed) != nil {
			t.Errorf("%s: got %+v for %+v, want the action %d for a pruned follow-up", last, got, s.Item.Status.Notifications, want)
		}
	}
}

func TestReplaysOfOneItemSendOnlyTheLatestToAUser(t *testing.T) {
	t.Parallel()
	for format, want := range map[v1alpha1.ProviderType]string{v1alpha1.ProviderSlack: "1", v1alpha1.ProviderWebhook: "1 0"} {
		s := newSiblings(format)
		s.add(v1alpha1.TransitionOverdue)
		s.addLater(v1alpha1.TransitionEscalated)
		for i, ob := range s.outboxes {
			s.attempt(ob, 413)
			s.item.Status.Notifications[i].Phase = v1alpha1.NotificationDeadLettered
			ob.Status = outbox.RecordDecision(ob, s.provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay}, s.now)
		}
		if got := s.run(time.Minute, func(int) int { return 200 }); got != want {
			t.Errorf("%s: got the deliveries %q, want %q", format, got, want)
		}
	}
}

func TestNewestTriggerOfAnItemIsReplayedFirst(t *testing.T) {
	t.Parallel()
	var outboxes []v1alpha1.NotificationOutbox
	add := func(name, item string, format v1alpha1.ProviderType, transition v1alpha1.Transition) {
		outboxes = append(outboxes, *wrappers.MakeOutbox(name, "ops").Spec(v1alpha1.NotificationOutboxSpec{
			WorkItemRef: v1alpha1.WorkItemReference{Name: item}, ProviderName: string(format), Transition: transition,
			Payload: v1alpha1.Payload{Format: format},
		}).Obj())
	}
	add("overdue", "a", v1alpha1.ProviderEmail, v1alpha1.TransitionOverdue)
	add("event-1", "a", v1alpha1.ProviderWebhook, v1alpha1.TransitionOverdue)
	add("other-item", "b", v1alpha1.ProviderEmail, v1alpha1.TransitionOverdue)
	add("event-2", "a", v1alpha1.ProviderWebhook, v1alpha1.TransitionRepeated)
	add("repeat", "a", v1alpha1.ProviderEmail, v1alpha1.TransitionRepeated)
	add("follow-up", "a", v1alpha1.ProviderEmail, v1alpha1.TransitionAcknowledged)
	outbox.SortForReplay(outboxes)
	var names []string
	for i := range outboxes {
		names = append(names, outboxes[i].Name)
	}
	if got, want := strings.Join(names, " "), "repeat event-1 other-item event-2 overdue follow-up"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReplayOpensNoIncidentAfterItsAcknowledgement(t *testing.T) {
	t.Parallel()
	for status, isRejected := range map[int]bool{500: true, 413: false} {
		s := newSiblings(v1alpha1.ProviderPagerDuty)
		ob := s.add(v1alpha1.TransitionOverdue)
		s.attempt(ob, status)
		s.item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAcknowledged, Status: metav1.ConditionTrue}}
		if got := outbox.DescribeStaleReplay(s.facts(ob)); (got != "") != isRejected {
			t.Errorf("after %d: got %q, want a rejection only if the trigger may have arrived", status, got)
		}
	}
}
