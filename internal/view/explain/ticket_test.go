// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestHeldTicketOfACompletedItemNeedsADecision(t *testing.T) {
	t.Parallel()
	p := makeWebhookProvider().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
	p.Spec.Type, p.Spec.Webhook, p.Spec.Ticket = v1alpha1.ProviderTicket, nil, &v1alpha1.TicketProvider{}
	s := newOverdueStage(p).RunAttempt(replicaA, "hook", outcome.NoResponse(outcome.ReasonTimeout, "late"), 0)
	command := outbox.AbandonCommand("ops", s.LastOutboxFor("hook").Name)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
	if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); !strings.Contains(got.Do, "close it") || got.Command != command {
		t.Errorf("got %+v, want the advice to close the ticket and run %s", got, command)
	}
}

func TestTicketWhoseProviderIsGoneIsExplained(t *testing.T) {
	t.Parallel()
	p := makeWebhookProvider().Obj()
	p.Spec.Type, p.Spec.Webhook, p.Spec.Ticket = v1alpha1.ProviderTicket, nil, &v1alpha1.TicketProvider{}
	s := newOverdueStage(p).UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
	const message = "the ticket 7 is still open"
	meta.SetStatusCondition(&s.Item.Status.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionDegraded, Status: metav1.ConditionTrue, Reason: v1alpha1.ConditionIncidentUnresolved, Message: message,
	})
	if got := explain.Build(&s.Snapshot).Findings[0]; !strings.Contains(got.Why, message) || got.Command != "" {
		t.Errorf("got %+v, want the advice of the condition", got)
	}
}

func TestPausedTrackerGetsAdviceForItsCause(t *testing.T) {
	t.Parallel()
	for want, pause := range map[string]*v1alpha1.ProviderPause{
		"spec.ticket.previousURLs": {Reason: outcome.ReasonRedirected},
		"Give the token access":    {Reason: outcome.ReasonEndpointNotFound},
		"unarchive it":             {Reason: outcome.ReasonForbidden},
		"Fix the credential":       {Reason: outcome.ReasonForbidden},
	} {
		p := makeWebhookProvider().Obj()
		p.Spec.Type = v1alpha1.ProviderTicket
		p.Spec.Ticket = &v1alpha1.TicketProvider{}
		s := newOverdueStage(p)
		pause.Generation = s.Provider("hook").Generation
		pause.Since = apiutil.Timestamp(s.Now)
		pause.Until = apiutil.Timestamp(s.Now.Add(time.Hour))
		s.Provider("hook").Status.Pause = pause
		if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); !strings.Contains(got.Do, want) {
			t.Errorf("got the advice %q, want it to contain %q", got.Do, want)
		}
	}
}

func TestOverdueItemWithADeletedTicketIsAdvisedToGetANewOne(t *testing.T) {
	t.Parallel()
	p := makeWebhookProvider().Obj()
	p.Spec.Type = v1alpha1.ProviderTicket
	p.Spec.Ticket = &v1alpha1.TicketProvider{}
	notFound := outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonTicketNotFound}
	s := newOverdueStage(p).RunAttempt(replicaA, "hook", notFound, 0)
	if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); !strings.Contains(got.Command, "snooze") {
		t.Errorf("got %+v, want the command to snooze the item", got)
	}
}

func TestFailedClosingGetsAdviceThatCanSucceed(t *testing.T) {
	t.Parallel()
	created := outcome.Result{Class: outcome.Accepted, Receipt: "17@ab"}
	mismatch := outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonTicketMismatch}
	for name, tc := range map[string]struct {
		creation, closing outcome.Result
		advice, command   string
	}{
		"an unrelated ticket": {created, mismatch, "previousURLs", "--mark abandoned"},
		"another URL":         {created, outcome.Unsendable("no ticket"), "previousURLs", "outbox replay"},
		"an unknown ticket":   {outcome.Result{Class: outcome.Accepted}, outcome.Unsendable("no ticket"), "close it", "--mark abandoned"},
	} {
		p := makeWebhookProvider().Obj()
		p.Spec.Type, p.Spec.Webhook, p.Spec.Ticket = v1alpha1.ProviderTicket, nil, &v1alpha1.TicketProvider{}
		p.Spec.OnEnd = v1alpha1.EndNotify
		s := newOverdueStage(p).RunAttempt(replicaA, "hook", tc.creation, 0).Reconcile()
		s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
		s.RunAttempt(replicaA, "hook", tc.closing, 0)
		findings := explain.Build(&s.Snapshot).Findings
		i := slices.IndexFunc(findings, func(f explain.Finding) bool { return f.State == explain.State(v1alpha1.OutboxDeadLettered) })
		if i < 0 || !strings.Contains(findings[i].Do, tc.advice) || !strings.Contains(findings[i].Command, tc.command) {
			t.Errorf("%s: got %+v, want a dead letter with %q and %q", name, findings, tc.advice, tc.command)
		}
	}
}

func TestAdviceForAnOutdatedHeldCreationSparesTheCurrentTicket(t *testing.T) {
	t.Parallel()
	p := makeWebhookProvider().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
	p.Spec.Type, p.Spec.Webhook, p.Spec.Ticket = v1alpha1.ProviderTicket, nil, &v1alpha1.TicketProvider{}
	s := newOverdueStage(p).RunAttempt(replicaA, "hook", outcome.NoResponse(outcome.ReasonTimeout, "late"), 0).Reconcile()
	end := s.Now.Add(time.Hour)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = wrappers.DueTime(end) }).Reconcile()
	s.AdvanceTime(time.Hour).Reconcile().RunAttempt(replicaA, "hook", outcome.Result{Class: outcome.Accepted, Receipt: "17@ab"}, 0).Reconcile()
	if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); !strings.Contains(got.Do, "Keep the ticket 17") {
		t.Errorf("got %+v, want the advice to keep the ticket 17", got)
	}
}
