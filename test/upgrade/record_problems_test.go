// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// recordHiddenMoves moves the due times of a completed item and of one that was snoozed with a note. Both become Degraded.
func (r *recorder) recordHiddenMoves() {
	r.T.Helper()
	for _, name := range []string{"moved-while-finished", "moved-while-snoozed"} {
		r.Item(name, wrappers.Notify("plain"))
		r.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	editAndAwait(r.Env, "moved-while-finished", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	r.ChangeItem("moved-while-finished", wrappers.DueIn(60*day))
	r.awaitCondition(v1alpha1.KindWorkItem, "moved-while-finished", v1alpha1.ReasonMovedWhileFinished)

	r.actOn("moved-while-snoozed", "snooze", "--for=20d", "--note=Waiting for the quote")
	r.ChangeItem("moved-while-snoozed", wrappers.DueIn(10*day))
	r.awaitCondition(v1alpha1.KindWorkItem, "moved-while-snoozed", v1alpha1.ReasonMovedWhileSnoozed)
}

// recordReroutedMail leaves a mail that went to the default recipients because its assignee was refused, one that has yet to
// go there, and one whose assignee is deferred. The provider then fails until it is suspended.
func (r *recorder) recordReroutedMail() {
	r.T.Helper()
	create := func(name, assignee string) string {
		r.Item(name, wrappers.Notify("mail"), func(item *v1alpha1.WorkItem) { item.Spec.Assignee = assignee })
		return r.OutboxOf(name, "mail").Name
	}
	r.services.mailReplies.Store("carol@example.com", "550 5.1.1 no such user")
	create("mail-rerouted", "carol")
	r.awaitCondition(v1alpha1.KindWorkItem, "mail-rerouted", v1alpha1.ReasonAssigneeNotReached)

	for _, address := range []string{"ada@example.com", "bob@example.com", "dave@example.com"} {
		r.services.mailReplies.Store(address, "450 4.2.1 try again later")
	}
	r.EventuallyOutbox(create("mail-rerouting", "carol"), "rerouted", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.Recipient == ""
	})
	r.EventuallyOutbox(create("mail-deferred", "dave"), "deferred", framework.Later, isDeferred)
}

func isDeferred(ob *v1alpha1.NotificationOutbox) bool {
	return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.DeferredSince != nil
}
