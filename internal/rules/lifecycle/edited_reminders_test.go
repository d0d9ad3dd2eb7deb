// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func remindAt(leadTimes ...string) func(*v1alpha1.WorkItem) {
	return func(item *v1alpha1.WorkItem) {
		item.Spec.Reminders = nil
		for _, before := range leadTimes {
			item.Spec.Reminders = append(item.Spec.Reminders, v1alpha1.Reminder{Before: before})
		}
	}
}

func stageReminder(leadTimes ...string) *stage.Stage {
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(5 * time.Hour)).Notify("hook").With(remindAt(leadTimes...)).Obj()
	return stage.New(noon, item, wrappers.MakeProvider("hook", "ops").Obj()).Reconcile()
}

func TestReminderIsSentIfItsUnsentReplacementIsRemoved(t *testing.T) {
	t.Parallel()
	s := stageReminder("12h")
	s.UpdateSpec(remindAt("12h", "6h")).Reconcile()
	first := &s.Outboxes[0]
	outdated := outbox.Decision{Phase: v1alpha1.OutboxSuperseded, Reason: v1alpha1.ReasonOutdated}
	first.Status = outbox.RecordFinish(first, s.Provider("hook"), nil, outdated, s.Now)
	s.UpdateSpec(remindAt("12h")).Reconcile().Dispatch("hook").Reconcile().Reconcile()
	if n := len(s.Outboxes); n != 3 || s.Outboxes[2].Status.Phase != "" {
		t.Errorf("got %d outboxes for %+v, want a third that is pending", n, s.Item.Status.Notifications)
	}
}

func TestRemovingTheReminderThatFollowedASnoozeSendsNoOther(t *testing.T) {
	t.Parallel()
	accepted := httpcall.FromStatus(200)
	s := stageReminder("12h", "4h").RunAttempt("a", "hook", accepted, 0).Reconcile()
	s.UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Spec.SnoozedUntil = wrappers.DueTime(noon.Add(2 * time.Hour))
		item.Spec.LastAction = &v1alpha1.LastAction{Until: item.Spec.SnoozedUntil, DueTime: item.Spec.DueTime}
	}).Reconcile()
	s.AdvanceTime(2*time.Hour).Reconcile().RunAttempt("a", "hook", accepted, 0).Reconcile()
	s.AdvanceTime(time.Minute).UpdateSpec(remindAt("12h")).Reconcile()
	if n := len(s.Outboxes); n != 2 {
		t.Errorf("got %d outboxes for %+v, want one before the snooze and one after it", n, s.Item.Status.Notifications)
	}
}
