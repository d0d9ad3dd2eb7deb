// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestItemPageNamesDeliveryProblems(t *testing.T) {
	t.Parallel()
	mailed := func(owner string, recipient v1alpha1.Recipient) wrappers.ItemChange {
		return func(item *v1alpha1.WorkItem) {
			edit(item, day(1), func(deadline.Author) { item.Spec.Assignee = owner })
			item.Status.History.Deliveries = []v1alpha1.DeliveryRecord{{
				Transition: v1alpha1.TransitionReminder, ProviderName: "mail", Recipient: recipient,
				Result: v1alpha1.NotificationSent, Time: clitest.MetaTime(day(2)),
			}}
		}
	}
	handedOver := func(from string, recipient v1alpha1.Recipient, to string) wrappers.ItemChange {
		return func(item *v1alpha1.WorkItem) {
			mailed(from, recipient)(item)
			item.Status.History.Deliveries[0].DueTime = item.Spec.DueTime
			edit(item, day(3), func(deadline.Author) { item.Spec.Assignee = to })
		}
	}
	stuck := func(phase v1alpha1.NotificationPhase) wrappers.ItemChange {
		return func(item *v1alpha1.WorkItem) {
			item.Status.Notifications = []v1alpha1.Intent{{ProviderName: "mail", Deadline: 1, Phase: phase, TransitionTime: clitest.MetaTime(day(2))}}
		}
	}
	notifying := func(notify []v1alpha1.NotifyTarget, reminders ...v1alpha1.Reminder) wrappers.ItemChange {
		return func(item *v1alpha1.WorkItem) {
			item.Spec.Notify = notify
			item.Spec.Reminders = reminders
			edit(item, day(2), func(deadline.Author) {})
		}
	}
	mail := wrappers.Targets([]string{"mail"})
	withoutClass := func(kept []v1alpha1.NotifyTarget) wrappers.ItemChange {
		return func(item *v1alpha1.WorkItem) {
			item.Spec.Notify = nil
			item.Status.Inherited = &v1alpha1.Inherited{ClassName: "contracts", Notify: kept}
			item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDegraded, Reason: v1alpha1.ReasonClassNotFound}}
		}
	}
	for name, tc := range map[string]struct {
		change wrappers.ItemChange
		want   string
	}{
		"the owner's address":          {mailed("Ada@example.com", "ada@example.com"), ""},
		"a mapped name":                {mailed("Carla Rossi", "c.rossi@example.com"), ""},
		"a channel":                    {mailed("Carla Rossi", "#finance"), ""},
		"an unknown name":              {mailed("Carla Rossi", "finance@example.com"), "went to finance@example.com"},
		"a name within a word":         {mailed("Ed Smith", "credit@example.com"), "went to credit@example.com"},
		"a mistyped address":           {mailed("ada@exmaple.com", "finance@example.com"), "its owner, ada@exmaple.com"},
		"another mistyped address":     {handedOver("bob@exmaple.com", "finance@example.com", "priya@exmaple.com"), "went to finance@example.com"},
		"the previous owner's address": {handedOver("bob@example.com", "bob@example.com", "priya@example.com"), ""},
		"a failed delivery":            {stuck(v1alpha1.NotificationDeadLettered), "to mail could not be delivered"},
		"an ambiguous attempt":         {stuck(v1alpha1.NotificationHeld), "to mail may not have arrived"},
		"a late delivery":              {stuck(v1alpha1.NotificationPending), "to mail has not been delivered yet"},
		"no provider":                  {notifying(nil), "No one is notified of this deadline"},
		"only a reminder":              {notifying(nil, v1alpha1.Reminder{Before: "1d", Notify: mail}), "No one is notified if this deadline is missed"},
		"silence on purpose":           {notifying([]v1alpha1.NotifyTarget{}), ""},
		"a deleted class":              {withoutClass(mail), "keeps those that it had"},
		"a class that never existed":   {withoutClass(nil), "and no one is notified"},
	} {
		item := makeContract("x", day(90))
		item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "mail"}}
		tc.change(item)
		page := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, item))("items/ops/x")
		_, problems, hasProblems := strings.Cut(page, `id="problems"`)
		if hasProblems != (tc.want != "") || !strings.Contains(problems, tc.want) {
			t.Errorf("%s: want %q, got %s", name, tc.want, problems)
		}
	}
}

func TestRowAndItemPageShowTheSameProblem(t *testing.T) {
	t.Parallel()
	moved := makeContract("x", day(-80))
	edit(moved, day(-79), func(deadline.Author) { moved.Spec.State = v1alpha1.StateCompleted })
	completed := moved.Status
	edit(moved, day(-78), func(deadline.Author) { moved.Spec.DueTime = clitest.MetaTime(day(-60)) })
	completed.History, completed.ObservedGeneration = moved.Status.History, moved.Generation
	moved.Status = completed // As a163f13e has left it.
	edit(moved, day(29), func(deadline.Author) {})
	unseen := makeContract("x", day(90))
	unseen.Status = v1alpha1.WorkItemStatus{ObservedGeneration: -1}
	silent := makeContract("x", day(90))
	edit(silent, day(2), func(deadline.Author) { silent.Spec.Notify = nil })
	for _, tc := range []struct {
		item      *v1alpha1.WorkItem
		row, page string
	}{
		{moved, "New date will not notify", "changed after this deadline was finished"},
		{makeContract("x", day(2)), "Operator has not acted", "The operator has not acted"},
		{silent, "No one is notified", "No one is notified of this deadline"},
		{unseen, "Operator has not acted", "The operator has not acted"},
	} {
		get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, tc.item))
		if list := get("?phase=All"); !strings.Contains(list, tc.row) {
			t.Errorf("want %q in the row %s", tc.row, rowsPattern.FindString(list))
		}
		page := get("items/ops/x")
		promisesSilence := deadline.Of(tc.item).IsActive() && strings.Contains(page, "No further notifications")
		if !strings.Contains(page, tc.page) || promisesSilence {
			t.Errorf("want %q, and no claim that an active item sends nothing, in %s", tc.page, stripTags(page))
		}
	}
}
