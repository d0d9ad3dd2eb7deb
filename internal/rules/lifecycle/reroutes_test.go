// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// stageWithProviders returns a reconciled item of Ada's at noon. It can notify mail and oncall.
func stageWithProviders(builder *wrappers.WorkItem) *stage.Stage {
	item := builder.Obj()
	item.Spec.Assignee = "ada"
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
	return stage.New(noon, item, wrappers.MakeProvider("mail", "ops").Obj(), wrappers.MakeProvider("oncall", "ops").Obj()).Reconcile()
}

// missAssignee delivers the last notification of mail to the default recipient.
func missAssignee(s *stage.Stage) *stage.Stage {
	s.RunAttempt("a", "mail", outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonRecipientRefused}, time.Second)
	s.RunAttempt("a", "mail", outcome.Result{Class: outcome.Accepted, Reason: outcome.ReasonAccepted}, time.Second)
	return s.AdvanceTime(time.Minute).Reconcile() // The status waits briefly for the results of other providers.
}

func getDegraded(t *testing.T, s *stage.Stage, reason string) *metav1.Condition {
	t.Helper()
	c := meta.FindStatusCondition(s.Item.Status.Conditions, v1alpha1.ConditionDegraded)
	if c == nil || c.Reason != reason {
		t.Fatalf("Degraded is %+v, want the reason %s", c, reason)
	}
	return c
}

func makeItemDueIn(d time.Duration) *wrappers.WorkItem {
	return wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(d))
}

func TestMissedAssigneeGetsNoAdviceThatPostponesAnEscalation(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		item        *wrappers.WorkItem
		wantsSnooze bool
	}{
		"a step has fired":       {makeItemDueIn(-72*time.Hour).Notify("mail").Escalate(48*time.Hour, "oncall"), false},
		"a step is ahead":        {makeItemDueIn(-time.Hour).Notify("mail").Escalate(48*time.Hour, "oncall"), false},
		"only a step sends mail": {makeItemDueIn(-72*time.Hour).Notify("oncall").Escalate(48*time.Hour, "mail"), false},
		"no escalations":         {makeItemDueIn(-time.Hour).Notify("mail"), true},
		"not due yet":            {makeItemDueIn(time.Hour).Notify("mail").Escalate(48*time.Hour, "oncall"), true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := missAssignee(stageWithProviders(tc.item))
			got := getDegraded(t, s, v1alpha1.ReasonAssigneeNotReached).Message
			if strings.Contains(got, "snooze") != tc.wantsSnooze {
				t.Errorf("got %q, want advice to snooze: %t", got, tc.wantsSnooze)
			}
			if !tc.wantsSnooze && !strings.Contains(got, "notify the assignee yourself") {
				t.Errorf("got %q, want another remedy", got)
			}
		})
	}
}

func TestAdviceToSnoozeAfterAFailureNamesTheEscalation(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		failure, problem string
		hasExpired       bool
	}{
		"the ticket is gone": {outcome.ReasonTicketNotFound, outcome.ReasonTicketNotFound, false},
		"the outbox is gone": {outcome.ReasonRefused, v1alpha1.ReasonDeadLettered, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := stageWithProviders(makeItemDueIn(-time.Hour).Notify("mail").Escalate(48*time.Hour, "oncall"))
			s.RunAttempt("a", "mail", outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: tc.failure}, time.Second)
			s.Reconcile()
			if tc.hasExpired {
				s.DeleteOutboxes().Reconcile()
			}
			stored := getDegraded(t, s, tc.problem)
			if !strings.Contains(stored.Message, " (escalation starts again)") {
				t.Errorf("got %q, want it to say that escalation starts again", stored.Message)
			}
		})
	}
}

func TestMissedNamespaceIsReportedUntilALaterDelivery(t *testing.T) {
	t.Parallel()
	s := stageWithProviders(makeItemDueIn(-time.Hour).Notify("mail").Escalate(48*time.Hour, "mail"))
	s.RunAttempt("a", "mail", outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonRecipientRefused}, time.Second)
	s.LastOutboxFor("mail").Status.History[0].NamespaceRecipient = "team@example.com"
	accepted := outcome.Result{Class: outcome.Accepted, Reason: outcome.ReasonAccepted}
	s.RunAttempt("a", "mail", accepted, time.Second).AdvanceTime(time.Minute).Reconcile()
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "" }).Reconcile()
	if got := getDegraded(t, s, v1alpha1.ReasonNamespaceNotReached).Message; strings.Contains(got, "snooze") || strings.Contains(got, "assignee") {
		t.Errorf("got %q, want no advice to snooze or reassign", got)
	}

	s.AdvanceTime(48 * time.Hour).Reconcile()
	s.RunAttempt("a", "mail", accepted, time.Second).AdvanceTime(time.Minute).Reconcile()
	if c := meta.FindStatusCondition(s.Item.Status.Conditions, v1alpha1.ConditionDegraded); c != nil {
		t.Errorf("Degraded is %+v, want none", c)
	}
}
