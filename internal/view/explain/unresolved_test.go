// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newIncidentStage returns a stage whose item has triggered an incident through the provider "hook".
func newIncidentStage() *stage.Stage {
	pager := makeWebhookProvider().Type(v1alpha1.ProviderPagerDuty).Obj()
	pager.Spec.PagerDuty = &v1alpha1.PagerDutyProvider{}
	return newOverdueStage(pager).RunAttempt(replicaA, "hook", httpcall.FromStatus(202), 0).Reconcile()
}

func TestUnresolvedIncidentIsExplained(t *testing.T) {
	t.Parallel()
	fail := func(s *stage.Stage) { s.RunAttempt(replicaA, "hook", httpcall.FromStatus(413), 0).Reconcile() }
	for name, tc := range map[string]struct {
		change     func(*stage.Stage)
		do         string
		canReplay  bool
		isResolved bool
	}{
		"dead-lettered": {change: fail, do: "Fix the cause", canReplay: true},
		"held": {canReplay: true, change: func(s *stage.Stage) {
			s.RunAttempt(replicaA, "hook", outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowHold, Reason: outcome.ReasonKeyGone}, 0)
		}},
		"no longer in the status": {canReplay: true, change: func(s *stage.Stage) { fail(s); s.Item.Status.Notifications = nil }},
		"outboxes are unreadable": {canReplay: true, change: func(s *stage.Stage) {
			fail(s)
			s.DeleteOutboxes().Unread = []snapshot.Unread{{Kind: v1alpha1.KindNotificationOutbox, Cause: "forbidden"}}
		}},
		"provider renamed":      {do: "Restore hook", change: func(s *stage.Stage) { s.Providers[0].Name = "hooks"; s.Dispatch("hook") }},
		"provider type changed": {do: "Restore hook", change: func(s *stage.Stage) { s.Providers[0] = *makeWebhookProvider().Obj(); s.Dispatch("hook") }},
		"just queued":           {isResolved: true, change: func(*stage.Stage) {}},
		"abandoned": {isResolved: true, change: func(s *stage.Stage) {
			fail(s)
			s.ApplyDecision("hook", v1alpha1.DecisionAbandon, "closed", "ada").AdvanceTime(time.Minute).Reconcile()
		}},
	} {
		s := newIncidentStage()
		key := s.LastOutboxFor("hook").Spec.IdempotencyKey
		s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
		ob := s.LastOutboxFor("hook")
		ob.Spec.Payload.Body = `{"event_action":"resolve","dedup_key":"` + key + `"}`
		ob.Spec.PayloadDigest = apiutil.Hash(ob.Spec.Payload.Body)
		tc.change(s)

		explanation := explain.Build(&s.Snapshot)
		item, resolve := getFinding(t, explanation, ""), getFinding(t, explanation, "hook/cleared-1-1")
		for what, isRight := range map[string]bool{
			"item":      strings.Contains(item.Why, "may still be open") != tc.isResolved,
			"dedup_key": strings.Contains(resolve.Why, "dedup_key "+key) != tc.isResolved,
			"abandon":   strings.Contains(fmt.Sprint(resolve), "outbox resolve "+ob.Name+" --mark abandoned") != tc.isResolved,
			"replay":    strings.HasSuffix(resolve.Command, "outbox replay "+ob.Name) == tc.canReplay,
			"advice":    strings.Contains(resolve.Do, tc.do) && !strings.Contains(resolve.Next, "ttlAfterFinished"),
		} {
			if !isRight {
				t.Errorf("%s: wrong %s in %+v and %+v", name, what, item, resolve)
			}
		}
	}
}

// The outbox and the item's IncidentUnresolved condition keep the reason while the resolve waits, as for a rate limit.
func TestRestoredProviderOfAResolveIsNotShownAsMissing(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"pager", "platform/pager"} {
		pager := wrappers.MakeProvider("pager", apiutil.ProviderKey("ops", name).Namespace).Type(v1alpha1.ProviderPagerDuty).Obj()
		pager.Spec.PagerDuty = &v1alpha1.PagerDutyProvider{}
		s := newBlockedResolveStage(name, pager)
		if got := getFinding(t, explain.Build(&s.Snapshot), name+"/cleared-1-1"); !strings.Contains(got.Do, "Restore") {
			t.Errorf("%s is missing: %+v, want the advice to restore it", name, got)
		}

		if apiutil.IsCrossNamespace("ops", name) {
			s.SharedProviders = map[string]*v1alpha1.NotificationProvider{name: pager}
		} else {
			s.Providers = []v1alpha1.NotificationProvider{*pager}
		}
		got := getFinding(t, explain.Build(&s.Snapshot), name+"/cleared-1-1")
		if got.State != explain.Expected || strings.Contains(got.Do, "Restore") {
			t.Errorf("%s is back: %+v, want %s and no advice to restore it", name, got, explain.Expected)
		}
	}
}

// newBlockedResolveStage returns a stage whose item is completed, and whose resolve has found its provider missing.
func newBlockedResolveStage(name string, pager *v1alpha1.NotificationProvider) *stage.Stage {
	s := stage.New(noon, wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify(name).Obj(), pager).Reconcile()
	key := s.LastOutboxFor(name).Spec.IdempotencyKey
	s.RunAttempt(replicaA, name, httpcall.FromStatus(202), 0).Reconcile()
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
	ob := s.LastOutboxFor(name)
	ob.Spec.Payload.Body = `{"event_action":"resolve","dedup_key":"` + key + `"}`
	ob.Spec.PayloadDigest = apiutil.Hash(ob.Spec.Payload.Body)
	s.Providers = nil
	return s.Dispatch(name).Reconcile()
}
