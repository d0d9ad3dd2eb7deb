// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// unseenItem has an action that no manager of the release has seen.
const unseenItem = "assigned-unseen"

// recordMovedActions moves the due times of items that a user has acted on. Two actions lapse, and one still holds.
func (r *recorder) recordMovedActions() {
	r.T.Helper()
	for _, name := range []string{"lapsed-completion", "lapsed-snooze", "holding-completion"} {
		r.Item(name, wrappers.Notify("plain"), wrappers.DueIn(-3*day))
		r.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	// A completion with a record names its own due time, and so needs no entry in status.movedActions.
	completeWithoutRecord := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }
	editAndAwait(r.Env, "lapsed-completion", completeWithoutRecord)
	editAndAwait(r.Env, "lapsed-completion", moveDueTime(60*day))

	r.actOn("lapsed-snooze", "snooze", "--for=20d", "--note=Waiting for the quote")
	editAndAwait(r.Env, "lapsed-snooze", moveDueTime(10*day))

	editAndAwait(r.Env, "holding-completion", completeWithoutRecord)
	editAndAwait(r.Env, "holding-completion", moveDueTime(-time.Hour))
}

// recordUndo undoes the completion of an escalated item, which then continues its occurrence.
func (r *recorder) recordUndo() {
	r.T.Helper()
	r.Item("undone", wrappers.Notify("plain"), wrappers.Escalate(0, "plain"))
	r.AwaitReported("undone", v1alpha1.NotificationSent, 2)
	r.actOn("undone", "complete")
	r.actOn("undone", "reopen")
	r.awaitDelivered("undone")
}

// recordUnseenAction leaves a record that the history lacks. No manager may run.
func (r *recorder) recordUnseenAction() {
	r.T.Helper()
	r.runPlugin("assign", "--to=bob", unseenItem)
}
