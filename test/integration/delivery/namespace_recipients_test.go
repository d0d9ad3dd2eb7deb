// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// company is a platform team that shares the provider "shared" with two teams.
type company struct {
	platform, payments, search *framework.Env
}

func newCompany(t *testing.T) company {
	t.Helper()
	c := company{platform: framework.New(t), payments: framework.New(t), search: framework.New(t)}
	labelNamespace(c.payments)
	labelNamespace(c.search)
	return c
}

// start shares the provider, gives each team its recipient, and starts a manager.
func (c company) start(payments, search v1alpha1.Recipient) {
	c.platform.T.Helper()
	c.platform.ChangeProvider("shared", func(p *v1alpha1.NotificationProvider) {
		sharedByTier(p)
		p.Spec.NamespaceRecipients = map[string]v1alpha1.Recipient{c.payments.Namespace: payments, c.search.Namespace: search}
	})
	c.platform.StartManager(framework.AlsoWatch(c.payments), framework.AlsoWatch(c.search))
}

// createItem creates an overdue item whose title is its name.
func (c company) createItem(team *framework.Env, name, assignee string) {
	team.T.Helper()
	provider := "shared"
	if team != c.platform {
		provider = c.platform.Namespace + "/shared"
	}
	team.Item(name, wrappers.Notify(provider), func(it *v1alpha1.WorkItem) {
		it.Spec.Title = name
		it.Spec.Assignee = assignee
	})
}

// notify creates an overdue item, and returns it when its notification is sent.
func (c company) notify(team *framework.Env, name, assignee string) *v1alpha1.WorkItem {
	team.T.Helper()
	c.createItem(team, name, assignee)
	return team.AwaitReported(name, v1alpha1.NotificationSent, 1)
}

// createBot creates a Slack bot whose default channel is #ops. fields are added to its spec.
func (c company) createBot(followUps v1alpha1.SlackFollowUps, fields string, archived ...string) *mocks.Workspace {
	env := c.platform
	env.T.Helper()
	now := time.Now()
	workspace := &mocks.Workspace{Now: func() time.Time {
		now = now.Add(time.Second) // Slack accepts one post per second. The workspace calls this under its lock.
		return now
	}}
	for _, name := range []string{"ops", "payments", "search", "billing", "gone"} {
		channel := &mocks.Channel{ID: "C" + strings.ToUpper(name), Name: name, Archived: slices.Contains(archived, name)}
		workspace.Channels = append(workspace.Channels, channel)
	}
	env.Endpoint("slack/chat.postMessage", deliverytest.None, workspace.PostMessage)
	env.Endpoint("slack/chat.update", deliverytest.None, workspace.Update)
	createCredentials(env, map[string]string{"token": mocks.Token})
	createProvider(env, "shared", `type: Slack, onEnd: Notify, rateLimit: {requests: 1000, period: 1s},
		slack: {channel: "#ops", apiURL: %q, followUps: %s, tokenFrom: {secretKeyRef: {name: credentials, key: token}}},
		recipients: {ada: U0ADA, bob: U0BOB, billing: "#billing", former: "#gone"}, %s`, env.Gateway.URL("/slack/"), followUps, fields)
	return workspace
}

// expectPosts checks the posts that name an item, such as "#ops reply @U0ADA", in the order of the channels.
func expectPosts(t *testing.T, workspace *mocks.Workspace, item string, want ...string) {
	t.Helper()
	var got []string
	workspace.Change(func() {
		for _, channel := range workspace.Channels {
			for _, post := range channel.Posts {
				if !strings.Contains(post.Text, item) {
					continue
				}
				text := "#" + channel.Name
				if post.Thread != "" {
					text += " reply"
				}
				for _, user := range post.Notified {
					text += " @" + user
				}
				got = append(got, text)
			}
		}
	})
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the posts about %s (-want +got):\n%s", item, diff)
	}
}

func completeAndAwaitFollowUp(team *framework.Env, item string, sent int) {
	team.T.Helper()
	team.ChangeItem(item, func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	team.AwaitReported(item, v1alpha1.NotificationSent, sent)
}

func expectDegraded(t *testing.T, item *v1alpha1.WorkItem, reason, text string) {
	t.Helper()
	if got := framework.Condition(item, v1alpha1.ConditionDegraded); got.Reason != reason || !strings.Contains(got.Message, text) {
		t.Errorf("%s is Degraded with %q: %s; want %q with %q", item.Name, got.Reason, got.Message, reason, text)
	}
}

// expectHidden checks that nothing in a team's namespace contains some texts.
func expectHidden(team *framework.Env, texts ...string) {
	team.T.Helper()
	stored, err := json.Marshal([]any{team.Items(), team.Outboxes(), team.Events()})
	if err != nil {
		team.T.Fatal(err)
	}
	for _, text := range texts {
		if strings.Contains(string(stored), text) {
			team.T.Errorf("the team can read %q in %s", text, stored)
		}
	}
}

func TestNamespaceRecipients_EachTeamGetsItsOwnThreads(t *testing.T) {
	t.Parallel()
	c := newCompany(t)
	slack := c.createBot(v1alpha1.SlackFollowUpsBroadcast, "")
	c.start("#payments", "#search")
	c.notify(c.platform, "item-unlisted", "")
	c.notify(c.search, "item-search", c.payments.Namespace) // An assignee cannot select a namespace's entry.
	c.notify(c.payments, "item-team", "")
	c.notify(c.payments, "item-channel", "billing")
	c.notify(c.payments, "item-mention", "ada")
	c.payments.ChangeItem("item-mention", func(it *v1alpha1.WorkItem) { it.Spec.Assignee = "bob" })
	c.payments.AwaitReported("item-mention", v1alpha1.NotificationSent, 2)

	// Follow-ups go to the original threads, although the entries have changed.
	c.platform.ChangeProvider("shared", func(p *v1alpha1.NotificationProvider) {
		p.Spec.NamespaceRecipients[c.platform.Namespace] = "#search"
		p.Spec.NamespaceRecipients[c.payments.Namespace] = "#billing"
	})
	completeAndAwaitFollowUp(c.platform, "item-unlisted", 2)
	completeAndAwaitFollowUp(c.search, "item-search", 2)
	completeAndAwaitFollowUp(c.payments, "item-team", 2)
	completeAndAwaitFollowUp(c.payments, "item-channel", 2)
	completeAndAwaitFollowUp(c.payments, "item-mention", 3)
	expectPosts(t, slack, "item-unlisted", "#ops", "#ops reply")
	expectPosts(t, slack, "item-search", "#search", "#search reply")
	expectPosts(t, slack, "item-team", "#payments", "#payments reply")
	expectPosts(t, slack, "item-channel", "#billing", "#billing reply")
	expectPosts(t, slack, "item-mention", "#payments @U0ADA", "#payments reply @U0BOB", "#payments reply @U0BOB")
	expectHidden(c.search, "#payments", "#billing", "#ops")
}

func TestNamespaceRecipients_FollowUpEditsTheTeamsMessage(t *testing.T) {
	t.Parallel()
	c := newCompany(t)
	slack := c.createBot(v1alpha1.SlackFollowUpsEdit, "")
	c.start("#payments", "#search")
	c.notify(c.payments, "item-edited", "ada")
	completeAndAwaitFollowUp(c.payments, "item-edited", 2)
	slack.Change(func() {
		ops, payments := slack.Channels[0].Posts, slack.Channels[1].Posts
		if len(ops) != 0 || len(payments) != 1 || !strings.Contains(payments[0].Text, "Completed") {
			t.Errorf("got %+v in #ops and %+v in #payments, want only the team's message, edited", ops, payments)
		}
	})
}

func TestNamespaceRecipients_ArchivedChannelFallsBack(t *testing.T) {
	t.Parallel()
	c := newCompany(t)
	slack := c.createBot(v1alpha1.SlackFollowUpsBroadcast, "", "search", "gone")
	c.start("#payments", "#search")

	expectDegraded(t, c.notify(c.search, "item-team", ""), v1alpha1.ReasonNamespaceNotReached, "namespaceRecipients")
	event := c.platform.EventuallyEvent(v1alpha1.KindNotificationProvider, "shared", outcome.ReasonRecipientRefused)
	if want := "#search, the recipient for namespace " + c.search.Namespace + ", was rejected"; !strings.HasPrefix(event.Note, want) {
		t.Errorf("the Event is %q, want it to start with %q", event.Note, want)
	}
	expectDegraded(t, c.notify(c.search, "item-mention", "ada"), v1alpha1.ReasonNamespaceNotReached, "namespaceRecipients")
	expectDegraded(t, c.notify(c.search, "item-both", "former"), v1alpha1.ReasonAssigneeNotReached, "went to the default recipient")
	expectDegraded(t, c.notify(c.payments, "item-assignee", "former"), v1alpha1.ReasonAssigneeNotReached, "went to #payments")
	expectDegraded(t, c.notify(c.payments, "item-unaffected", ""), "", "")
	if ready := readyOf(c.platform, "shared"); ready.Status != metav1.ConditionTrue {
		t.Errorf("the provider is not Ready: %s", ready.Message)
	}

	completeAndAwaitFollowUp(c.search, "item-team", 2)
	completeAndAwaitFollowUp(c.search, "item-mention", 2)
	completeAndAwaitFollowUp(c.payments, "item-assignee", 2)
	expectPosts(t, slack, "item-team", "#ops", "#ops reply")
	expectPosts(t, slack, "item-mention", "#ops @U0ADA", "#ops reply @U0ADA")
	expectPosts(t, slack, "item-both", "#ops")
	expectPosts(t, slack, "item-assignee", "#payments", "#payments reply")
	expectPosts(t, slack, "item-unaffected", "#payments")
	expectHidden(c.search, "#payments")
	expectHidden(c.payments, "#search", "#ops")
}

func TestNamespaceRecipients_EachTeamGetsItsOwnGroup(t *testing.T) {
	t.Parallel()
	c := newCompany(t)
	slack := c.createBot(v1alpha1.SlackFollowUpsBroadcast, "suspend: true")
	c.platform.ChangeProvider("shared", groupFor(shortWait))
	c.start("#payments", "#search")
	teams := map[string]*framework.Env{"item-pay-": c.payments, "item-find-": c.search}
	for prefix, team := range teams {
		for i, assignee := range []string{"", "ada", "carla"} {
			name := prefix + strconv.Itoa(i)
			c.createItem(team, name, assignee)
			ob := team.OutboxOf(name, c.platform.Namespace+"/shared")
			team.EventuallyOutbox(ob.Name, "it waits", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
		}
	}
	c.platform.ChangeProvider("shared", resumeProvider)
	for prefix, team := range teams {
		for i := range 3 {
			team.AwaitReported(prefix+strconv.Itoa(i), v1alpha1.NotificationSent, 1)
		}
	}
	expectPosts(t, slack, "item-pay-", "#payments @U0ADA")
	expectPosts(t, slack, "item-find-", "#search @U0ADA")
}

func TestNamespaceRecipients_MailReachesATeamWhileOtherAddressesAreDead(t *testing.T) {
	t.Parallel()
	c := newCompany(t)
	server := startMailServer(t, mocks.NoTLS, func(s *mocks.MailServer) {
		s.Recipient = func(address string) string {
			if address == "payments@x.test" || address == "ada@x.test" || address == "fixed@x.test" {
				return "250 ok"
			}
			return "550 5.1.1 unknown user"
		}
	})
	createProvider(c.platform, "shared", `type: Email,
		email: {host: 127.0.0.1, port: %d, tls: {mode: None}, from: work@x.test, to: [ops@x.test]}`, server.Port())
	c.platform.ChangeProvider("shared", func(p *v1alpha1.NotificationProvider) { p.Spec.Retry = v1alpha1.RetryPolicy{} })
	c.start("payments@x.test", "search@x.test")
	c.createItem(c.search, "item-search", "")
	awaitProviderStatus(c.platform, "shared", metav1.ConditionFalse)
	c.notify(c.payments, "item-team", "ada@x.test")
	if ready := readyOf(c.platform, "shared"); !strings.Contains(ready.Message, "only notifications for the default recipient are paused") {
		t.Errorf("Ready has the message %q, want the pause to stay", ready.Message)
	}

	c.platform.ChangeProvider("shared", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Email.To = []v1alpha1.EmailAddress{"fixed@x.test"}
		p.Spec.Email.AssigneeDomains = []v1alpha1.EmailDomain{"x.test"}
	})
	expectDegraded(t, c.search.AwaitReported("item-search", v1alpha1.NotificationSent, 1), v1alpha1.ReasonNamespaceNotReached, "namespaceRecipients")
	c.notify(c.payments, "item-owner", "ada@x.test")
	expectDegraded(t, c.notify(c.payments, "item-left", "gone@x.test"), v1alpha1.ReasonAssigneeNotReached, "went to payments@x.test")
	for item, want := range map[string]string{
		"item-search": "fixed@x.test", "item-team": "payments@x.test", "item-owner": "ada@x.test", "item-left": "payments@x.test",
	} {
		if got := listMailRecipients(t, server, item); !slices.Equal(got, []string{want}) {
			t.Errorf("%s went to %q, want only %s", item, got, want)
		}
	}
	expectHidden(c.search, "payments@x.test", "ops@x.test", "fixed@x.test")
}
