// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// formatDateIn returns the date that is d from now.
func formatDateIn(d time.Duration) string { return time.Now().Add(d).Format(time.DateOnly) }

// moveDueTime changes spec.dueTime, as an edited manifest does.
func moveDueTime(by time.Duration) wrappers.ItemChange {
	return func(item *v1alpha1.WorkItem) { item.Spec.DueTime = &metav1.Time{Time: item.Spec.DueTime.Add(by)} }
}

// actOn runs a command of the plugin for an item, and waits until the manager has reconciled the result.
func (r *recorder) actOn(name string, args ...string) {
	r.T.Helper()
	r.runPlugin(append(args, name)...)
	r.EventuallyItem(name, "reconciled", framework.Soon, isReconciled)
}

// recordRenewals creates renewed items, including those whose spec.dueTime changed afterwards.
func (r *recorder) recordRenewals() {
	r.T.Helper()
	createOverdue := func(name string, renewal *v1alpha1.Renewal) {
		r.Item(name, wrappers.Notify("plain"), wrappers.DueIn(-3*day), func(item *v1alpha1.WorkItem) { item.Spec.Renewal = renewal })
		r.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	createOverdue("renewed-by-interval", &v1alpha1.Renewal{Every: "1y"})
	r.actOn("renewed-by-interval", "complete")
	for _, name := range []string{"renewed", "renewed-overridden", "renewed-overridden-overdue", "renewed-misleading"} {
		createOverdue(name, nil)
		r.actOn(name, "complete", "--next="+formatDateIn(365*day))
	}
	editAndAwait(r.Env, "renewed-overridden", moveDueTime(200*day))
	editAndAwait(r.Env, "renewed-overridden-overdue", moveDueTime(time.Hour))
	// A date before the completed one does not override the renewal.
	editAndAwait(r.Env, "renewed-misleading", moveDueTime(-time.Hour))
	r.awaitDelivered("renewed-overridden-overdue")
}

// recordReschedules creates rescheduled items, including those whose spec.dueTime changed afterwards.
func (r *recorder) recordReschedules() {
	r.T.Helper()
	notify := wrappers.Notify("plain")
	r.Item("rescheduled", notify)
	r.AwaitReported("rescheduled", v1alpha1.NotificationSent, 1)
	r.actOn("rescheduled", "reschedule", "--to="+formatDateIn(30*day))

	for _, name := range []string{"rescheduled-reminded", "rescheduled-overridden", "rescheduled-reverted"} {
		r.Item(name, notify, wrappers.DueIn(60*day), func(item *v1alpha1.WorkItem) { item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}} })
		r.EventuallyItem(name, "reconciled", framework.Soon, isReconciled)
	}
	r.actOn("rescheduled-reminded", "reschedule", "--to="+formatDateIn(3*day))
	r.AwaitIntent("rescheduled-reminded", "plain", v1alpha1.TransitionReminder, v1alpha1.NotificationSent)

	for _, name := range []string{"rescheduled-overridden", "rescheduled-reverted"} {
		r.actOn(name, "reschedule", "--to="+formatDateIn(30*day))
		editAndAwait(r.Env, name, moveDueTime(day))
	}
	// The spec now looks as it did after the rescheduling. Only the status records that it was overridden.
	editAndAwait(r.Env, "rescheduled-reverted", moveDueTime(-day))
}

// recordMissedReschedule lets the new due time of an item pass, while its spec.dueTime is still ahead.
func (r *recorder) recordMissedReschedule() {
	r.T.Helper()
	r.Item("rescheduled-overdue", wrappers.Notify("plain"), wrappers.DueIn(60*day))
	r.EventuallyItem("rescheduled-overdue", "reconciled", framework.Soon, isReconciled)
	r.actOn("rescheduled-overdue", "reschedule", "--to=10s")
	r.AwaitIntent("rescheduled-overdue", "plain", v1alpha1.TransitionOverdue, v1alpha1.NotificationSent)
}
