// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestSharedProviderIsExplained(t *testing.T) {
	t.Parallel()
	const name, notification = "platform/pager", "platform/pager/overdue-1"
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify(name)
	shared := wrappers.MakeProvider("pager", "platform").Obj()
	for what, tc := range map[string]struct {
		stage    *stage.Stage
		want     explain.State
		contains string
	}{
		"not shared":  {stage.New(noon, item.Obj()).Reconcile(), explain.State(v1alpha1.ReasonProviderNotFound), "No NotificationProvider platform/pager is shared with namespace ops."},
		"sent":        {stage.New(noon, item.Obj(), shared).Reconcile().RunAttempt(replicaA, name, httpcall.FromStatus(200), 0), explain.State(v1alpha1.OutboxSent), "platform/pager accepted the notification on attempt 1"},
		"unavailable": {stage.New(noon, item.Obj(), shared).Reconcile().RunAttempt(replicaA, name, httpcall.FromStatus(503), 0).AdvanceTime(time.Millisecond), explain.State("Unavailable"), "the owners of namespace platform"},
	} {
		a := getFinding(t, explain.Build(&tc.stage.Snapshot), notification)
		if text := a.Why + a.Next + a.Do; a.State != tc.want || !strings.Contains(text, tc.contains) {
			t.Errorf("%s: %+v, want %s and %q", what, a, tc.want, tc.contains)
		}
	}
}

// PagerDuty gets repeats like any other provider, so the forecast does not depend on a type that the user cannot read.
func TestRepeatsToSharedPagerDutyAreExplained(t *testing.T) {
	t.Parallel()
	pager := wrappers.MakeProvider("pager", "platform").With(func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook, p.Spec.PagerDuty = v1alpha1.ProviderPagerDuty, nil, &v1alpha1.PagerDutyProvider{}
	}).Obj()
	overdue := func(steps ...string) *stage.Stage {
		item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("platform/pager")
		if len(steps) > 0 {
			item = item.Escalate(90*time.Minute, steps...)
		}
		obj := item.Obj()
		obj.Spec.RepeatEvery = "1h"
		s := stage.New(noon.Add(-time.Hour), obj, pager).Reconcile().AdvanceTime(time.Hour).Reconcile()
		s.Providers = []v1alpha1.NotificationProvider{*makeWebhookProvider().Obj()} // The pager is in another namespace.
		return s
	}
	acknowledged := overdue().UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Status.Notifications = append(item.Status.Notifications, v1alpha1.Intent{
			OutboxName: "renew-acknowledged-1-1", Transition: v1alpha1.TransitionAcknowledged, Occurrence: 1, ProviderName: "platform/pager",
			IdempotencyKey: "work-item:u:status:Acknowledged-1:1:platform/pager", Phase: v1alpha1.NotificationSent, Acknowledges: item.Status.Notifications[0].OutboxName,
		})
		item.Generation--
	})
	deleted := overdue().UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Status.MissingProviders = []v1alpha1.MissingProvider{{Name: "platform/pager"}}
		item.Generation--
	})
	if got := getFinding(t, explain.Build(&deleted.Snapshot), ""); !strings.HasPrefix(got.Next, "The next repeat") {
		t.Errorf("a deleted provider: %q, want the next repeat", got.Next)
	}
	collected := overdue()
	collected.Outboxes = nil
	const repeat = "The next repeat is at 2026-12-01T13:00:00Z, in 60m, then every 1h; platform/pager will be notified."
	for name, tc := range map[string]struct {
		stage *stage.Stage
		next  string
		at    time.Duration
	}{
		"unacknowledged incident": {overdue(), repeat, time.Hour},
		"upcoming escalation":     {overdue("hook"), repeat + " The next escalation is at 2026-12-01T13:30:00Z, in 90m; hook will be notified.", time.Hour},
		"acknowledged incident":   {acknowledged, repeat, time.Hour},
		"unknown provider type":   {collected, repeat, time.Hour},
	} {
		got := getFinding(t, explain.Build(&tc.stage.Snapshot), "")
		if got.Next != tc.next {
			t.Errorf("%s: %q, want %q", name, got.Next, tc.next)
		}
		if tc.at == 0 != (got.Time == nil) || (got.Time != nil && !got.Time.Time.Equal(noon.Add(tc.at))) {
			t.Errorf("%s: got time %v, want %s after noon", name, got.Time, tc.at)
		}
	}
}

// The outbox keeps the reason of a block until its next attempt has ended.
func TestEndedBlockOfASharedProvider(t *testing.T) {
	t.Parallel()
	const name = "platform/pager"
	suspended := wrappers.MakeProvider("pager", "platform").With(wrappers.Suspended).Obj()
	for what, tc := range map[string]struct {
		provider *v1alpha1.NotificationProvider
		want     explain.State
		contains string
	}{
		"resumed":    {wrappers.MakeProvider("pager", "platform").Obj(), explain.Expected, "no longer blocked by ProviderSuspended"},
		"suspended":  {suspended, v1alpha1.ReasonProviderSuspended, "is suspended"},
		"unreadable": {nil, v1alpha1.ReasonProviderSuspended, "may be out of date"},
	} {
		s := stage.New(noon, wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify(name).Obj(), suspended).Reconcile().Dispatch(name)
		s.Providers, s.SharedProviders = nil, map[string]*v1alpha1.NotificationProvider{name: tc.provider}
		if got := getFinding(t, explain.Build(&s.Snapshot), name+"/overdue-1"); got.State != tc.want || !strings.Contains(got.Why, tc.contains) {
			t.Errorf("%s: %+v, want %s and %q", what, got, tc.want, tc.contains)
		}
	}
}

func TestUnconfirmedBlockIsNotShownAsCertain(t *testing.T) {
	t.Parallel()
	const name = "platform/pager"
	newStage := func() *stage.Stage {
		item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify(name).Obj()
		s := stage.New(noon, item, wrappers.MakeProvider("pager", "platform").With(wrappers.Suspended).Obj()).Reconcile().Dispatch(name)
		s.Providers = nil
		return s
	}
	setReason := func(s *stage.Stage, reason string) {
		recorded := s.LastOutboxFor(name).Status.Conditions
		for i := range recorded {
			recorded[i].Reason = reason
		}
	}
	recreated := newStage()
	setReason(recreated, v1alpha1.ReasonProviderNotFound)
	deleted := newStage()
	deleted.Item.Status.MissingProviders = []v1alpha1.MissingProvider{{Name: name}}
	unreported := newStage() // The dispatcher finds a missing Secret before the provider's status reports it.
	unreported.SharedProviders = map[string]*v1alpha1.NotificationProvider{name: wrappers.MakeProvider("pager", "platform").Obj()}
	setReason(unreported, v1alpha1.ReasonSecretNotFound)
	for what, s := range map[string]*stage.Stage{"recreated": recreated, "deleted": deleted, "unreported": unreported} {
		if got := getFinding(t, explain.Build(&s.Snapshot), name+"/overdue-1"); !strings.Contains(got.Why, "may be out of date") {
			t.Errorf("%s: unexpected finding: %+v", what, got)
		}
	}
}

func TestObsoleteNotificationDoesNotWaitForItsSharedProvider(t *testing.T) {
	t.Parallel()
	const name = "platform/pager"
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify(name).Obj()
	suspended := wrappers.MakeProvider("pager", "platform").With(wrappers.Suspended).Obj()
	s := stage.New(noon, item, suspended).Reconcile().Dispatch(name)
	s = s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
	s.Providers = nil
	s.SharedProviders = nil
	if got := getFinding(t, explain.Build(&s.Snapshot), name+"/overdue-1"); !strings.Contains(got.Why, "marked Superseded") {
		t.Errorf("got %+v, want a notification that is about to be superseded", got)
	}
}
