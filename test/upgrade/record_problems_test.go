// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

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
