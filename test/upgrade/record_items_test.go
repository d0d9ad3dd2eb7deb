// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// channelProviders are the recorded providers of each type other than Webhook.
var channelProviders = []string{"slack", "teams", "pager", "mail"}

// groupingProvider is the recorded Slack provider with grouping. createMembers names its items.
const groupingProvider = "grouping"

// recordUserActions creates items with reminders, repeats and every action of the plugin.
func (r *recorder) recordUserActions() {
	r.T.Helper()
	notify := wrappers.Notify("plain")
	r.Item("reminded", notify, wrappers.DueIn(48*time.Hour), func(item *v1alpha1.WorkItem) {
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}, {Before: "1d"}}
	})
	r.AwaitReported("reminded", v1alpha1.NotificationSent, 1)
	// Repeats count from the due time, so the first one follows in 15 seconds and the next in a day.
	r.Item("repeated", notify, wrappers.DueIn(15*time.Second-24*time.Hour), func(item *v1alpha1.WorkItem) { item.Spec.RepeatEvery = "1d" })
	for name, args := range map[string][]string{
		"plugin-acknowledged": {"ack", "--for=4h", "--note=Waiting for the CA"},
		"plugin-ack-expired":  {"ack", "--for=5s"},
		"plugin-snoozed":      {"snooze", "--for=1d"},
		"plugin-completed":    {"complete", "--note=Serial 4711"},
		"plugin-cancelled":    {"cancel", "--yes"},
	} {
		r.Item(name, notify)
		r.AwaitReported(name, v1alpha1.NotificationSent, 1)
		r.runPlugin(append(args, name)...)
		r.EventuallyItem(name, "reconciled", framework.Soon, isReconciled)
	}
	r.Item("plugin-reopened", notify, wrappers.DueIn(48*time.Hour))
	for _, args := range [][]string{{"assign", "--to=bob"}, {"complete", "--note=Too early"}, {"reopen"}} {
		r.EventuallyItem("plugin-reopened", "reconciled", framework.Soon, isReconciled)
		r.runPlugin(append(args, "plugin-reopened")...)
	}
	r.AwaitReported("repeated", v1alpha1.NotificationSent, 2)
	r.EventuallyItem("plugin-ack-expired", "no longer acknowledged", framework.Soon, func(item *v1alpha1.WorkItem) bool { return !isAcknowledged(item) })
}

// createChannels creates channelProviders and groupingProvider.
func (r *recorder) createChannels() {
	r.T.Helper()
	secret := func(key string) v1alpha1.SecretSource {
		return v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "services", Key: key}}
	}
	for name, spec := range map[string]v1alpha1.NotificationProviderSpec{
		"slack": {Type: v1alpha1.ProviderSlack, Slack: &v1alpha1.SlackProvider{WebhookURLFrom: new(secret("slack"))}},
		groupingProvider: {
			Type: v1alpha1.ProviderSlack, Slack: &v1alpha1.SlackProvider{WebhookURLFrom: new(secret(groupingProvider))},
			Grouping: &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: 2 * time.Second}},
		},
		"teams": {Type: v1alpha1.ProviderMicrosoftTeams, MicrosoftTeams: &v1alpha1.MicrosoftTeamsProvider{URLFrom: secret("teams")}},
		"pager": {Type: v1alpha1.ProviderPagerDuty, PagerDuty: &v1alpha1.PagerDutyProvider{
			RoutingKeyFrom: secret("pager"), URL: r.services.endpoints["pager"].URL(),
		}},
		"mail": {Type: v1alpha1.ProviderEmail, Email: &v1alpha1.EmailProvider{
			Host: "127.0.0.1", Port: r.services.mailPort, TLS: &v1alpha1.EmailTLS{Mode: channels.NoTLS},
			From: "work@example.com", To: []v1alpha1.EmailAddress{"ada@example.com", "bob@example.com"},
		}, Recipients: map[string]v1alpha1.Recipient{"carol": "carol@example.com", "dave": "dave@example.com"}},
	} {
		r.Create(&v1alpha1.NotificationProvider{Namespace: r.Namespace, Name: name, Spec: spec})
	}
}

// recordChannels leaves sent and pending notifications for each provider type, and PagerDuty incidents that are
// triggered, acknowledged, resolved, and still open after their item was deleted.
func (r *recorder) recordChannels() {
	r.T.Helper()
	r.Item("incident-deleted", wrappers.Notify("pager"))
	r.AwaitReported("incident-deleted", v1alpha1.NotificationSent, 1)
	r.Item("channels-sent", wrappers.Notify(channelProviders...))
	r.AwaitReported("channels-sent", v1alpha1.NotificationSent, len(channelProviders))
	for name, command := range map[string]string{"incident-acknowledged": "ack", "incident-resolved": "complete"} {
		r.Item(name, wrappers.Notify("pager"))
		r.AwaitReported(name, v1alpha1.NotificationSent, 1)
		r.runPlugin(command, name)
		r.AwaitReported(name, v1alpha1.NotificationSent, 2)
	}
	r.recordReroutedMail()
	for _, name := range channelProviders {
		r.suspendProvider(name)
	}
	r.Item("channels-pending", wrappers.Notify(channelProviders...))
	for _, name := range channelProviders {
		r.OutboxOf("channels-pending", name)
	}
	r.deleteItem("incident-deleted")
}

// recordGroups leaves one group that was sent, and one that waits for its provider.
func (r *recorder) recordGroups() {
	r.T.Helper()
	for _, ob := range createMembers(r.Env, groupingProvider) {
		r.AwaitReported(ob.Spec.WorkItemRef.Name, v1alpha1.NotificationSent, 1)
	}
	r.suspendProvider(groupingProvider)
	for i := range groupSize {
		item := r.Item(fmt.Sprintf("%s-%d", groupingProvider, groupSize+i), wrappers.Notify(groupingProvider))
		r.OutboxOf(item.Name, groupingProvider)
	}
}

func isReconciled(item *v1alpha1.WorkItem) bool {
	return item.Status.ObservedGeneration == item.Generation
}

func hasPendingNotification(item *v1alpha1.WorkItem) bool {
	return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool { return intent.IsPending(in.Phase) })
}

func isAcknowledged(item *v1alpha1.WorkItem) bool {
	return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionAcknowledged)
}

// groupSize is the number of items that createMembers creates.
const groupSize = 5

// createMembers creates overdue items that are named after their provider, and returns their outboxes.
func createMembers(env *framework.Env, provider string) []*v1alpha1.NotificationOutbox {
	env.T.Helper()
	outboxes := make([]*v1alpha1.NotificationOutbox, groupSize)
	for i := range outboxes {
		item := env.Item(fmt.Sprintf("%s-%d", provider, i), wrappers.Notify(provider))
		outboxes[i] = env.OutboxOf(item.Name, provider)
	}
	return outboxes
}

// editAndAwait changes an item, and waits until a manager has reconciled that.
func editAndAwait(env *framework.Env, name string, change wrappers.ItemChange) {
	env.T.Helper()
	env.ChangeItem(name, change)
	env.EventuallyItem(name, "is reconciled", framework.Soon, isReconciled)
}
