// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestList_AgreesWithTheDegradedCondition(t *testing.T) {
	t.Parallel()
	type step = func(*stage.Stage)
	edit := func(change wrappers.ItemChange) step { return func(s *stage.Stage) { s.UpdateSpec(change) } }
	respond := func(class outcome.Class, follow outcome.Follow, reason string) step {
		return func(s *stage.Stage) {
			s.RunAttempt("a", "hook", outcome.Result{Class: class, Follow: follow, Reason: reason}, time.Second)
			outbox.Trim(s.LastOutboxFor("hook")) // As in the controller's cache.
		}
	}
	decide := func(action v1alpha1.DecisionAction) step {
		return func(s *stage.Stage) { s.ApplyDecision("hook", action, "checked", "ada") }
	}
	setDue := func(days int) step { return edit(wrappers.Due(inDays(days).Time)) }
	setState := func(state v1alpha1.WorkItemState) step {
		return edit(func(item *v1alpha1.WorkItem) { item.Spec.State = state })
	}
	assign := func(name string) step { return edit(func(item *v1alpha1.WorkItem) { item.Spec.Assignee = name }) }
	snooze := func(days int) step { return func(s *stage.Stage) { snoozeUntil(s, inDays(days)) } }
	pass := func(days int) step {
		return func(s *stage.Stage) { s.AdvanceTime(time.Duration(days) * 24 * time.Hour) }
	}
	atOnce := func(first, second step) step {
		return func(s *stage.Stage) {
			first(s)
			second(s)
		}
	}
	report := func(reason string) step {
		return func(s *stage.Stage) {
			s.Provider("hook").Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: reason}}
		}
	}
	remind := edit(func(item *v1alpha1.WorkItem) { item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}} })
	acknowledge := edit(func(item *v1alpha1.WorkItem) {
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1}
	})
	undate := edit(func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil })
	accept := respond(outcome.Accepted, outcome.FollowRetry, outcome.ReasonAccepted)
	reject := respond(outcome.Rejected, outcome.FollowDeadLetter, outcome.ReasonRefused)
	reroute := atOnce(respond(outcome.Rejected, outcome.FollowRetry, outcome.ReasonRecipientRefused), accept)
	renew := func(s *stage.Stage) { renewTo(s, inDays(365)) }
	expire := func(s *stage.Stage) { s.DeleteOutboxes() }
	retype := func(s *stage.Stage) { s.Provider("hook").Spec.Type = v1alpha1.ProviderSlack }
	complete := setState(v1alpha1.StateCompleted)
	patchCompletion := edit(func(item *v1alpha1.WorkItem) {
		item.Spec.State = v1alpha1.StateCompleted
		item.Spec.Completion = &v1alpha1.Completion{DueTime: deadline.CurrentDueTime(item)}
	})
	patchReopening := edit(func(item *v1alpha1.WorkItem) {
		item.Spec.State = v1alpha1.StateActive
		item.Spec.Completion = nil
	})
	reschedule := func(days int) step {
		return func(s *stage.Stage) {
			s.UpdateSpec(func(item *v1alpha1.WorkItem) { deadline.Reschedule(item, inDays(days), s.Now) })
		}
	}
	allDay := edit(func(item *v1alpha1.WorkItem) { item.Spec.AllDay = true })
	shiftHours := func(hours int) step { return edit(wrappers.Due(inDays(20).Add(time.Duration(hours) * time.Hour))) }
	yearly := edit(func(item *v1alpha1.WorkItem) { item.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"} })

	for name, c := range map[string]struct {
		steps []step
		want  string
	}{
		"sent":                         {[]step{remind, accept}, ""},
		"retried":                      {[]step{remind, respond(outcome.Rejected, outcome.FollowRetry, outcome.ReasonUnavailable)}, ""},
		"held":                         {[]step{remind, respond(outcome.Ambiguous, outcome.FollowHold, outcome.ReasonUnclearAnswer)}, "Held"},
		"ticket deleted":               {[]step{remind, respond(outcome.Rejected, outcome.FollowDeadLetter, outcome.ReasonTicketNotFound)}, "TicketNotFound"},
		"rejected":                     {[]step{remind, reject}, "DeadLettered"},
		"rejected, outbox expired":     {[]step{remind, reject, expire}, "DeadLettered"},
		"rejected, next pending":       {[]step{remind, reject, pass(21)}, "DeadLettered"},
		"rejected, next sent":          {[]step{remind, reject, pass(21), accept}, ""},
		"rejected twice, abandoned":    {[]step{remind, reject, pass(21), reject, decide(v1alpha1.DecisionAbandon)}, ""},
		"rejected, marked sent":        {[]step{remind, reject, decide(v1alpha1.DecisionMarkSent)}, ""},
		"rejected, acknowledged":       {[]step{remind, reject, acknowledge}, ""},
		"rejected, completed":          {[]step{remind, reject, complete}, ""},
		"rejected, renewed":            {[]step{remind, reject, renew}, ""},
		"rejected, provider removed":   {[]step{remind, reject, edit(func(item *v1alpha1.WorkItem) { item.Spec.Notify = []v1alpha1.NotifyTarget{} })}, ""},
		"Secret missing":               {[]step{remind, report(v1alpha1.ReasonSecretNotFound)}, "SecretNotFound"},
		"Secret missing, nothing due":  {[]step{report(v1alpha1.ReasonSecretNotFound)}, ""},
		"expression invalid":           {[]step{report(v1alpha1.ReasonExpressionInvalid), remind}, "ExpressionInvalid"},
		"provider paused":              {[]step{remind, report(outcome.ReasonUnauthorized)}, ""},
		"provider of another type":     {[]step{remind, retype}, "FormatMismatch"},
		"rerouted":                     {[]step{assign("ada"), remind, reroute, expire}, "AssigneeNotReached"},
		"rerouted, reassigned":         {[]step{assign("ada"), remind, reroute, assign("bob")}, ""},
		"rerouted, next sent":          {[]step{assign("ada"), remind, reroute, pass(21), accept}, ""},
		"rerouted, renewed":            {[]step{assign("ada"), remind, reroute, renew}, ""},
		"completed, moved":             {[]step{complete, setDue(365), assign("bob"), pass(400)}, ""},
		"completed and moved at once":  {[]step{atOnce(complete, setDue(365))}, ""},
		"completed without a date":     {[]step{undate, complete, setDue(365)}, ""},
		"cancelled, moved twice":       {[]step{setState(v1alpha1.StateCancelled), setDue(365), setDue(364)}, ""},
		"completed, moved back":        {[]step{complete, setDue(365), setDue(20)}, ""},
		"completed, moved to the past": {[]step{complete, setDue(-5)}, ""},
		"completed, moved, reopened":   {[]step{complete, setDue(365), setState(v1alpha1.StateActive)}, ""},
		"completed, moved, confirmed":  {[]step{complete, setDue(365), completeItem}, ""},
		"completed, earlier hour":      {[]step{completeItem, shiftHours(-1)}, ""},
		"day done, earlier hour":       {[]step{allDay, completeItem, shiftHours(-1)}, ""},
		"day done, eve":                {[]step{allDay, completeItem, shiftHours(-10)}, ""},
		"day done, next day":           {[]step{allDay, complete, shiftHours(16)}, ""},
		"day cancelled, later hour":    {[]step{allDay, setState(v1alpha1.StateCancelled), shiftHours(1)}, ""},
		"day done, later hour":         {[]step{allDay, complete, shiftHours(1)}, ""},
		"day renewed, earlier hour":    {[]step{allDay, renew, shiftHours(-1)}, ""},
		"day renewed, eve":             {[]step{allDay, renew, shiftHours(-10)}, "DueTimeCompleted"},
		"day renewed, later hour":      {[]step{allDay, renew, shiftHours(1)}, ""},
		"day renewed, hour confirmed":  {[]step{allDay, renew, shiftHours(1), patchCompletion}, ""},
		"moved, completed":             {[]step{setDue(365), complete}, ""},
		"snoozed, moved":               {[]step{snooze(15), setDue(5), pass(10)}, ""},
		"snoozed, moved, snoozed":      {[]step{snooze(15), setDue(5), snooze(16)}, ""},
		"snoozed, moved, snooze over":  {[]step{snooze(15), setDue(5), pass(15)}, ""},
		"snoozed late, next year":      {[]step{pass(21), snooze(28), setDue(385)}, ""},
		"snoozed late, date at end":    {[]step{pass(21), snooze(28), setDue(28)}, ""},
		"snoozed late, date inside":    {[]step{pass(21), snooze(28), setDue(27)}, ""},
		"renewal dropped":              {[]step{renew, setDue(22)}, "DueTimeDropped"},
		"renewed, date removed":        {[]step{renew, undate}, "DueTimeDropped"},
		"renewed, earlier expiry":      {[]step{renew, setDue(364)}, ""},
		"renewed, later expiry":        {[]step{renew, setDue(367)}, ""},
		"renewed, moved, expiry":       {[]step{renew, reschedule(360), setDue(367)}, ""},
		"moved, renewed, expiry":       {[]step{reschedule(15), renew, setDue(367)}, ""},
		"expiry, reopened":             {[]step{renew, setDue(367), patchReopening}, ""},
		"expiry, completed":            {[]step{renew, setDue(367), patchCompletion}, ""},
		"expiry, completed, next year": {[]step{renew, setDue(367), patchCompletion, setDue(732)}, ""},
		"expiry, series ended":         {[]step{yearly, renew, setDue(367), patchCompletion}, "NotRenewed"},
		"rescheduling dropped":         {[]step{reschedule(30), setDue(32)}, "DueTimeDropped"},
		"reopened, move dropped":       {[]step{completeItem, patchReopening, reschedule(30), setDue(32)}, "DueTimeDropped"},
		"next year's move dropped":     {[]step{completeItem, setDue(385), reschedule(370), setDue(386)}, "DueTimeDropped"},
		"renewal with another hour":    {[]step{renew, edit(wrappers.Due(inDays(365).Add(3 * time.Hour)))}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newViewStage(20)
			for _, apply := range c.steps {
				apply(s.AdvanceTime(time.Minute))
				s.Reconcile()
			}
			degraded := cmp.Or(meta.FindStatusCondition(s.Item.Status.Conditions, v1alpha1.ConditionDegraded), &metav1.Condition{})
			if degraded.Reason != c.want {
				t.Errorf("Degraded is %+v, want the reason %q", degraded, c.want)
			}
			dueDay := "<none>"
			if s.Item.Spec.AllDay {
				dueDay = deadline.CurrentDueTime(s.Item).UTC().Format(time.DateOnly)
			}
			expectView(t, s, "list -o wide", "| "+cmp.Or(c.want, "<none>")+" | "+dueDay+"\n")
		})
	}
}

func TestViews_ShowThatAReminderWaitsForTheOperator(t *testing.T) {
	t.Parallel()
	s := newViewStage(20).UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}} })
	s.Now = lifecycle.NextNotification(s.Reconcile().Item, nil, s.Now).At
	expectView(t, s.AdvanceTime(time.Second), "list -o wide", "| <none> | <none>\n")
	expectView(t, s.AdvanceTime(time.Minute), "list -o wide", "| NotWatched | <none>\n")
	expectView(t, s, "explain x", "NotWatched")
}

func TestList_KeepsTheTitleAndTheAssigneeInATerminal(t *testing.T) {
	t.Parallel()
	item := clitest.MakeAcknowledgedItem("ada", func(*v1alpha1.Acknowledgement) {})
	item.Spec.Assignee = "ada@example.com"
	snoozed := wrappers.MakeWorkItem("renew-ingress-certificate", "ops").Due(inDays(3).Time).Obj()
	deadline.SetSnooze(snoozed, inDays(5))
	shell := clitest.NewShell(t, interceptor.Funcs{}, item, snoozed)
	shell.Width = 120
	if out, _, _ := shell.Run("list"); !strings.Contains(out, "ASSIGNEE") || !strings.Contains(out, "TITLE") {
		t.Errorf("want the assignee and the title:\n%s", out)
	}
}
