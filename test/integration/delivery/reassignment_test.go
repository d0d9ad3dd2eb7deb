// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func assignTo(assignee string) wrappers.ItemChange {
	return func(it *v1alpha1.WorkItem) { it.Spec.Assignee = assignee }
}

func TestReassignment_NotifiesTheNewRecipientOnce(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoints := createChannels(env, acceptPost)
	for name, recipients := range map[string]map[string]v1alpha1.Recipient{
		"slack": {"ada": "#ada", "bob": "#bob"},
		"hook":  {"ada": "@here", "bob": "@here"},
	} {
		env.ChangeProvider(name, func(p *v1alpha1.NotificationProvider) { p.Spec.Recipients = recipients })
	}
	env.StartManager()
	sent := []string{"Overdue slack", "Overdue hook", "Overdue teams"}
	for _, name := range []string{"open", "acknowledged"} {
		env.Item(name, wrappers.Notify("slack", "hook", "teams"), assignTo("ada"), func(it *v1alpha1.WorkItem) { it.Spec.Title = name })
		env.AwaitReported(name, v1alpha1.NotificationSent, 3)
	}
	env.ChangeItem("open", assignTo("Bob"))
	awaitIntents(env, "open", append(sent, "Repeated/Reassigned slack")...)

	env.ChangeItem("acknowledged", acknowledgeAsAda(time.Time{}))
	env.ChangeItem("acknowledged", assignTo("Ada"))
	if !intent.IsAcknowledged(awaitIntents(env, "acknowledged", sent...)) {
		t.Error("a change of case ended the acknowledgement")
	}
	// The other providers are notified only because the acknowledgement ends.
	env.ChangeItem("acknowledged", assignTo("Bob"))
	sent = append(sent, "Repeated/Reassigned slack", "Repeated/AcknowledgementEnded hook", "Repeated/AcknowledgementEnded teams")
	if intent.IsAcknowledged(awaitIntents(env, "acknowledged", sent...)) {
		t.Error("the acknowledgement still applies")
	}
	for _, name := range []string{"open", "acknowledged"} {
		want := []slackPost{{"#ada", "", "Overdue: " + name}, {"#bob", "", "Assigned to Bob, Overdue: " + name}}
		if diff := cmp.Diff(want, listPostsFor(t, endpoints["slack"], name)); diff != "" {
			t.Errorf("the messages in Slack (-want +got):\n%s", diff)
		}
	}
}

// The pending notification goes to the new recipient, who needs no second one.
func TestReassignment_ReroutesAPendingNotification(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	slack := createChannels(env, acceptPost)["slack"]
	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Suspend, p.Spec.Recipients = true, map[string]v1alpha1.Recipient{"ada": "#ada", "bob": "#bob"}
	})
	env.StartManager()
	env.Item("renew", wrappers.Notify("slack"), assignTo("ada"), func(it *v1alpha1.WorkItem) { it.Spec.Title = "renew" })
	env.OutboxOf("renew", "slack")
	env.ChangeItem("renew", assignTo("Bob"))
	env.EventuallyItem("renew", "the assignee is observed", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Assignee == "Bob" })

	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.EventuallyItem("renew", "nothing is pending", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return !slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool { return intent.IsPending(in.Phase) })
	})
	if posts := listPostsFor(t, slack, "renew"); len(posts) != 1 || posts[0].Channel != "#bob" {
		t.Errorf("the messages in Slack are %+v, want one to #bob", posts)
	}
}
