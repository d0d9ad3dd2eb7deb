// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestIncompleteDeliveriesAppearInExplanationAndTimeline(t *testing.T) {
	t.Parallel()
	ambiguous := newOverdueStage(makeWebhookProvider().Obj())
	for range 3 {
		ambiguous.RunAttempt(replicaA, "hook", outcome.NoResponse(outcome.ReasonUnclearAnswer, "HTML"), 0)
	}
	relay := makeWebhookProvider().Type(v1alpha1.ProviderEmail).Obj()
	relay.Spec.Email = &v1alpha1.EmailProvider{Auth: &v1alpha1.EmailAuth{Username: "work"}}
	gmail := relay.DeepCopy()
	gmail.Spec.Email.Host = "smtp.gmail.com"
	for name, tc := range map[string]struct {
		stage            *stage.Stage
		why, do, history string
	}{
		"deferred recipient": {
			newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", stage.PartialResult(outcome.RecipientDeferred), 0),
			"Accepted: ada@x.test. Deferred: bob@x.test.", "Only the deferred", "only some recipients (RecipientsDeferred)",
		},
		"rejected recipient": {
			newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", stage.PartialResult(outcome.RecipientRejected), 0),
			"Rejected: bob@x.test.", "spec.email.to", "only some recipients (PartiallyDelivered)",
		},
		"duplicate limit":         {ambiguous, "does not deduplicate", "mark it as sent", "DuplicateLimitReached"},
		"Gmail password rejected": {newOverdueStage(gmail).RunAttempt(replicaA, "hook", httpcall.FromStatus(401), 0), "Unauthorized", "app password", "Unauthorized"},
		"password rejected":       {newOverdueStage(relay).RunAttempt(replicaA, "hook", httpcall.FromStatus(401), 0), "Unauthorized", "spec.email.auth.oauth2", "Unauthorized"},
	} {
		if got := getFinding(t, explain.Build(&tc.stage.Snapshot), firstNotification); !strings.Contains(got.Why, tc.why) || !strings.Contains(got.Do, tc.do) {
			t.Errorf("%s: got %+v", name, got)
		}
		if got := fmt.Sprint(timeline.Build(&tc.stage.Snapshot)); !strings.Contains(got, tc.history) {
			t.Errorf("%s: unexpected timeline: %s", name, got)
		}
	}
}

func TestRateLimitIsExplainedWithAndWithoutQuietHours(t *testing.T) {
	t.Parallel()
	for reason, s := range map[string]*stage.Stage{
		v1alpha1.ReasonWaitingForRateLimit: newOverdueStage(makeWebhookProvider().Obj()),
		v1alpha1.ReasonQuietHours:          newOverdueStage(makeWebhookProvider().With(wrappers.Quiet("08:00", "13:00")).Obj()).Dispatch("hook"),
	} {
		s.AdvanceTime(2 * time.Hour).Provider("hook").Spec.RateLimit = &v1alpha1.RateLimit{Requests: 25, Period: v1alpha1.Duration{Duration: 5 * time.Minute}}
		ob := s.LastOutboxFor("hook")
		ob.Status = outbox.MarkRateLimited(ob, s.Now)
		if got := apiutil.DeliveredCondition(&ob.Status).Reason; got != reason {
			t.Errorf("got Delivered reason %s, want %s", got, reason)
		}
		if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); got.State != v1alpha1.ReasonWaitingForRateLimit || !strings.Contains(got.Why, "25 requests in 5m") {
			t.Errorf("%s: got %+v", reason, got)
		}
		if got := fmt.Sprint(timeline.Build(&s.Snapshot)); !strings.Contains(got, v1alpha1.ReasonWaitingForRateLimit) {
			t.Errorf("%s: unexpected timeline: %s", reason, got)
		}
		if got := diagnosis.Notified(s.Item, diagnosis.Lookup{Outbox: s.Outbox, Provider: s.Provider}, s.Now); got != diagnosis.NoticePending {
			t.Errorf("%s: the list shows %s", reason, got)
		}
	}
}

func TestOutboxWithoutAnIntentShouldBeDeleted(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj())
	s.Item.Status.Notifications = nil
	got := getFinding(t, explain.Build(&s.Snapshot), firstNotification)
	if got.State != v1alpha1.ReasonNotRequested || got.Do != "Delete the outbox." || !strings.Contains(got.Command, " delete ") {
		t.Errorf("got %+v", got)
	}
}

func TestRestoredNotificationIsSearchedByItsFormerKey(t *testing.T) {
	t.Parallel()
	provider := makeWebhookProvider().Obj()
	provider.Spec.OnAmbiguous = v1alpha1.AmbiguousHold
	s := newOverdueStage(provider)
	ob := s.LastOutboxFor("hook")
	ob.Spec.PreviousKey = "former-key"
	got := getFinding(t, explain.Build(&s.Dispatch("hook").Snapshot), firstNotification)
	if got.State != explain.State(v1alpha1.OutboxHeld) || !strings.Contains(got.Do, "former-key") || strings.Contains(got.Do, ob.Spec.IdempotencyKey) {
		t.Errorf("got %+v", got)
	}
}

func TestSupersededNotificationMayHaveArrived(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(500), 0).
		UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Notify = nil }).Reconcile().Dispatch("hook").Reconcile().
		UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Notify = makeItem().Obj().Spec.Notify }).Reconcile()
	got := getFinding(t, explain.Build(&s.Snapshot), firstNotification)
	if !strings.Contains(got.Why, "may or may not") || !strings.Contains(got.Do, "search the receiver") {
		t.Errorf("got %+v", got)
	}
}

func TestRecipientOfALostAttemptIsUnknownAfterAReassignment(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj()).
		UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "ada" }).Reconcile().AdvanceTime(time.Minute)
	lost := &v1alpha1.Attempt{Number: 1, Recipient: "#ada", Reason: v1alpha1.ReasonHolderLost, StartTime: apiutil.Timestamp(s.Now)}
	if got := s.DescribeRecipient("hook", lost); got != "#ada" {
		t.Errorf("got %q before the reassignment", got)
	}
	s.AdvanceTime(time.Minute).UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "bob" }).Reconcile()
	lost.Recipient = "#bob"
	if strings.Contains(s.DescribeRecipient("hook", lost), "bob") {
		t.Errorf("got %q after the reassignment", s.DescribeRecipient("hook", lost))
	}
}

func TestStaleHeldNotificationIsNotRecommendedForReplay(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().OnAmbiguous(v1alpha1.AmbiguousHold).Obj())
	s.RunAttempt(replicaA, "hook", httpcall.FromStatus(500), 0)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
	got := getFinding(t, explain.Build(&s.Snapshot), firstNotification)
	if !strings.Contains(got.Do, "a replay would not be sent") || strings.Contains(got.Why+got.Next+got.Command, "replay") {
		t.Errorf("got %+v, want no advice to replay", got)
	}
}

func TestOutdatedFailureIsAdvisedToBeAbandonedWhileTheItemIsDegraded(t *testing.T) {
	t.Parallel()
	nextWeek := wrappers.DueTime(noon.Add(7 * 24 * time.Hour))
	postpone := func(item *v1alpha1.WorkItem) { deadline.Reschedule(item, nextWeek, noon) }
	renew := func(item *v1alpha1.WorkItem) { deadline.Renew(item, nextWeek, deadline.Author{By: "ada", Time: noon}) }
	cancel := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled }
	const rejected, held = 400, 500
	for name, tc := range map[string]struct {
		status     int
		change     func(*v1alpha1.WorkItem)
		isDegraded bool
	}{
		"postponed":          {rejected, postpone, true},
		"snoozed":            {rejected, snoozeItem, true},
		"held and postponed": {held, postpone, true},
		"renewed":            {rejected, renew, false},
		"cancelled":          {rejected, cancel, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := makeWebhookProvider().Type(v1alpha1.ProviderSlack).OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
			p.Spec.Slack = &v1alpha1.SlackProvider{}
			s := newOverdueStage(p).RunAttempt(replicaA, "hook", httpcall.FromStatus(tc.status), 0).Reconcile()
			s.UpdateSpec(tc.change).Reconcile()
			isDegraded := func() bool { return meta.IsStatusConditionTrue(s.Item.Status.Conditions, v1alpha1.ConditionDegraded) }
			if isDegraded() != tc.isDegraded {
				t.Fatalf("got the conditions %+v, want Degraded: %t", s.Item.Status.Conditions, tc.isDegraded)
			}

			got := getFinding(t, explain.Build(&s.Snapshot), firstNotification)
			abandon := "outbox resolve " + s.LastOutboxFor("hook").Name + " --mark abandoned"
			if got.NeedsUserAction() != tc.isDegraded || strings.Contains(got.Command, abandon) != tc.isDegraded {
				t.Errorf("got %+v, want advice to abandon it: %t", got, tc.isDegraded)
			}
			s.ApplyDecision("hook", v1alpha1.DecisionAbandon, "outdated", "ada").Reconcile()
			if isDegraded() {
				t.Error("want no problem after the notification is abandoned")
			}
		})
	}
}
