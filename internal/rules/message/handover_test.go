// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestOnlyTheReminderOfAHandoverSaysThatItWasAssigned(t *testing.T) {
	t.Parallel()
	january := func(day int) time.Time { return time.Date(2027, time.January, day, 9, 0, 0, 0, time.UTC) }
	item := wrappers.MakeWorkItem("licence", "ops").Title("Licence").Assignee("ada").Due(january(29)).Notify("mail").Obj()
	item.Spec.AllDay = true
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}, {Before: "7d"}}
	routing := apiutil.Routing{Recipients: map[string]v1alpha1.Recipient{"bob": "bob@example.com"}}
	providers := lifecycle.Providers{"mail": {Routing: routing}}
	reconcile := func(day int) {
		item.Generation++
		facts := lifecycle.Facts{Item: item, Now: january(day), Providers: providers}
		item.Status = lifecycle.NextStatus(facts, lifecycle.Evaluate(item, providers, facts.Now)).Status
	}
	expect := func(day int, want string) {
		t.Helper()
		reconcile(day)
		last := &item.Status.Notifications[len(item.Status.Notifications)-1]
		event := message.NewEvent(item, last).In(nil)
		if event.Data.Headline != want || event.Data.Cause != "" || !last.TransitionTime.Time.Equal(january(day)) {
			t.Errorf("got %+v at %s, want %q on day %d without a cause", event.Data, event.Time, want, day)
		}
		last.Phase = v1alpha1.NotificationSent
	}

	const plain = "Due 29 January 2027: Licence"
	expect(2, plain)
	item.Spec.Assignee = "bob"
	expect(3, "Assigned to bob, due 29 January 2027: Licence")
	deadline.SetSnooze(item, apiutil.Timestamp(january(8)))
	reconcile(4)
	expect(8, plain)
	expect(22, plain)
}
