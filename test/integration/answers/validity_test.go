// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"net/http"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestLinkCompletesASnoozedItemOnlyForItsDueTime(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createProviders(env, "ops")
	env.StartManager()
	snooze := func(name string) visitor {
		env.Item(name, wrappers.Notify("ops"))
		v := newVisitor(t, env, env.AwaitReported(name, v1alpha1.NotificationSent, 1))
		v.press("week", http.StatusOK, "Snoozed until")
		env.EventuallyItem(name, "is open", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
		return v
	}

	v, undo := snooze("approve"), `value="undo"`
	v.press("done", http.StatusOK, undo)
	env.EventuallyItem("approve", "is completed", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.Phase == v1alpha1.PhaseCompleted
	})
	v.request(nil, http.StatusGone, undo)

	v = snooze("renew")
	form := fillForm(v.request(nil, http.StatusOK, `value="done"`), "done")
	env.ChangeItem("renew", wrappers.DueIn(day))
	v.request(form, http.StatusConflict, "Your action was not saved")
	env.EventuallyItem("renew", "ignores the snooze", framework.Soon, func(it *v1alpha1.WorkItem) bool { return deadline.SnoozeEnd(it) == nil })
	v.request(nil, http.StatusGone, "Notifications continue for that due date")
}

// remindEarly creates an item that is due in 89 days, and returns a visitor with the link in its 90-day reminder.
func remindEarly(t *testing.T, env *framework.Env) visitor {
	t.Helper()
	createProviders(env, "ops")
	env.StartManager()
	env.Item("renew", wrappers.Notify("ops"), wrappers.DueIn(89*day), func(it *v1alpha1.WorkItem) {
		it.Spec.Reminders = []v1alpha1.Reminder{{Before: "90d"}}
	})
	return newVisitor(t, env, env.AwaitReported("renew", v1alpha1.NotificationSent, 1))
}

func TestReminderLinkLastsUntil30DaysAfterItsDueTime(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	v := remindEarly(t, env)
	expiry := env.GetItem("renew").Spec.DueTime.Add(30 * day)
	v.clock.SetTime(expiry.Add(-time.Second))
	form := fillForm(v.request(nil, http.StatusOK, `value="done"`), "done")
	v.clock.SetTime(expiry)
	v.request(nil, http.StatusGone, "Link expired")
	v.request(form, http.StatusGone, "Link expired")

	// Without reminders, the status no longer records when the due time moved.
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) {
		it.Spec.DueTime, it.Spec.Reminders = wrappers.DueTime(expiry.Add(day)), nil
	})
	env.EventuallyItem("renew", "is reconciled", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.ObservedGeneration == it.Generation
	})
	v.request(nil, http.StatusGone, "Link expired")
	v.clock.SetTime(time.Now())
	v.request(nil, http.StatusGone, "rescheduled")
}

func TestCompletionBeforeTheDueTimeNeedsConfirmation(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	v := remindEarly(t, env)
	prompt := v.press("done", http.StatusPreconditionRequired, "is not due until")
	if completion := env.GetItem("renew").Spec.Completion; completion != nil {
		t.Fatalf("the item was completed without confirmation: %+v", completion)
	}
	v.request(fillForm(prompt, "done"), http.StatusOK, "Marked as done.")
}

// The manager is stopped, as it is during a restore.
func TestLinkWorksOnARestoredItemButNotOnACopy(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createProviders(env, "ops")
	manager := env.StartManager()
	env.Item("approve", wrappers.Notify("ops"))
	backup := env.AwaitReported("approve", v1alpha1.NotificationSent, 1)
	manager.Stop()
	v := newVisitor(t, env, backup)
	if err := env.Client.Delete(t.Context(), backup.DeepCopy()); err != nil {
		t.Fatal(err)
	}
	restored := env.Item("approve", func(it *v1alpha1.WorkItem) { it.Spec = backup.Spec })
	v.request(nil, http.StatusGone, "was deleted")

	framework.ChangeStatus(env, &v1alpha1.WorkItem{}, "approve", func(it *v1alpha1.WorkItem) { it.Status = backup.Status })
	v.request(nil, http.StatusOK, `value="done"`)
	framework.ChangeStatus(env, &v1alpha1.WorkItem{}, "approve", func(it *v1alpha1.WorkItem) {
		it.Status.UID, it.Status.PreviousUIDs = restored.UID, []types.UID{backup.UID}
	})
	v.press("done", http.StatusOK, "Marked as done.")
}
