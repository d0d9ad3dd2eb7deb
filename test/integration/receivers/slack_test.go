// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newEditingSlack creates the provider "slack" with followUps: Edit, and returns its workspace.
func newEditingSlack(env *framework.Env, changes ...wrappers.ProviderChange) *channels.Workspace {
	env.T.Helper()
	now := time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)
	w := &channels.Workspace{Channels: []*channels.Channel{{ID: "C0OPS", Name: "ops"}}, Now: func() time.Time {
		now = now.Add(time.Hour) // The rate limit never applies.
		return now
	}}
	env.Endpoint("api/chat.postMessage", deliverytest.None, w.PostMessage)
	env.Endpoint("api/chat.update", deliverytest.None, w.Update)
	env.Create(&corev1.Secret{Namespace: env.Namespace, Name: "slack", StringData: map[string]string{"token": channels.Token}})
	env.Create(env.NewProvider("slack", append(changes, func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook, p.Spec.Slack = v1alpha1.ProviderSlack, nil, &v1alpha1.SlackProvider{
			TokenFrom: &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "slack", Key: "token"}},
			Channel:   "#ops", APIURL: env.Gateway.URL("/api/"), FollowUps: v1alpha1.SlackFollowUpsEdit,
		}
	})...))
	return w
}

// wantPosts returns the messages in the channel, and fails the test unless their headlines contain these texts.
func wantPosts(t *testing.T, w *channels.Workspace, want ...string) (posts []channels.Post) {
	t.Helper()
	w.Change(func() { posts = slices.Clone(w.Channels[0].Posts) })
	if !slices.EqualFunc(posts, want, func(p channels.Post, text string) bool { return strings.Contains(p.Notification, text) }) {
		t.Fatalf("the messages are %+v, want %q", posts, want)
	}
	return posts
}

func TestSlackFollowUpsEditTheRootAndTheLatestMessage(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	w, page := newEditingSlack(env), env.NewActionPage()
	m := env.StartManager(framework.WithActionPage(page), framework.Run("workitem", "dispatcher", "answers"))
	env.Item(itemName, remindAndEscalate("slack"), func(it *v1alpha1.WorkItem) { it.Spec.Description = "See the runbook" })
	awaitSent(env, itemName, v1alpha1.TransitionReminder)
	advance(env, makeOverdue, v1alpha1.TransitionOverdue)
	advance(env, escalate, v1alpha1.TransitionEscalated)
	if posts := wantPosts(t, w, "Due ", "Overdue", "Escalation 1"); len(posts[2].Buttons) == 0 || posts[2].Thread != posts[0].Time {
		t.Errorf("the escalation is %+v, want a reply with a button", posts[2])
	}

	advance(env, acknowledge, v1alpha1.TransitionAcknowledged)
	acknowledged := wantPosts(t, w, "Acknowledged by Ada", "Overdue", "Acknowledged by Ada")[2]
	if len(acknowledged.Buttons) > 0 || len(acknowledged.Links) != 1 || !strings.Contains(acknowledged.Text, "See the runbook") {
		t.Fatalf("the acknowledged message is %+v, want the description and a link, but no button", acknowledged)
	}
	answers := &server{address: strings.TrimPrefix(page.URL, "http://")}
	status, body, err := answers.request(t.Context(), http.MethodGet, strings.TrimPrefix(acknowledged.Links[0], page.URL), "", "")
	if err != nil || status != http.StatusOK || !strings.Contains(body, "<form") {
		t.Errorf("the link offers no action: %d, %v: %s", status, err, body)
	}

	m.Stop()
	restore(env)
	env.StartManager(framework.WithActionPage(page))
	advance(env, complete, v1alpha1.TransitionCleared)
	posts := wantPosts(t, w, "Completed", "Overdue", "Completed")
	for _, completed := range []channels.Post{posts[0], posts[2]} {
		if len(completed.Buttons)+len(completed.Links) > 0 {
			t.Errorf("the completed message still offers an action: %+v", completed)
		}
	}
}

func TestSlackRootFollowsAnItemThatNeedsActionAgain(t *testing.T) {
	t.Parallel()
	for outcome, change := range map[string]wrappers.ItemChange{"Completed": complete, "Snoozed": snoozeForADay} {
		t.Run(outcome, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			w := newEditingSlack(env)
			env.StartManager(framework.WithActionPage(env.NewActionPage()))
			env.Item(itemName, remindAndEscalate("slack"))
			awaitSent(env, itemName, v1alpha1.TransitionReminder)
			advance(env, change, v1alpha1.TransitionCleared)
			wantPosts(t, w, outcome)

			advance(env, func(it *v1alpha1.WorkItem) {
				it.Spec.State = v1alpha1.StateActive
				it.Spec.SnoozedUntil = nil
			}, v1alpha1.TransitionReminder)
			if root := wantPosts(t, w, "Due ", "Due ")[0]; len(root.Buttons) == 0 {
				t.Errorf("the root is %+v, want it to have its button again", root)
			}
			advance(env, complete, v1alpha1.TransitionCleared)
			wantPosts(t, w, "Completed", "Completed")
		})
	}
}

func snoozeForADay(it *v1alpha1.WorkItem) {
	it.Spec.SnoozedUntil = wrappers.DueTime(time.Now().Add(24 * time.Hour))
}

func TestSlackRepliesIfTheMessageWasDeleted(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	w := newEditingSlack(env)
	env.StartManager()
	env.Item(itemName, remindAndEscalate("slack"))
	awaitSent(env, itemName, v1alpha1.TransitionReminder)
	advance(env, makeOverdue, v1alpha1.TransitionOverdue)
	w.Change(func() { w.Channels[0].Posts = w.Channels[0].Posts[:1] })
	advance(env, complete, v1alpha1.TransitionCleared)
	if posts := wantPosts(t, w, "Completed", "Completed"); posts[1].Thread != posts[0].Time {
		t.Errorf("the follow-up is not a reply: %+v", posts)
	}
}

func TestSlackDoesNotEditAnotherMessageIfAReceiptIsMissing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	w := newEditingSlack(env, wrappers.HoldAmbiguous)
	env.Endpoint("api/chat.postMessage", deliverytest.None, func(call deliverytest.Call) deliverytest.Response {
		response := w.PostMessage(call)
		response.Drop = call.Nth == 2
		return response
	})
	env.StartManager()
	env.Item(itemName, remindAndEscalate("slack"))
	awaitSent(env, itemName, v1alpha1.TransitionReminder)
	env.ChangeItem(itemName, makeOverdue)
	env.AwaitIntent(itemName, "slack", v1alpha1.TransitionOverdue, v1alpha1.NotificationHeld)
	advance(env, acknowledge, v1alpha1.TransitionAcknowledged)
	wantPosts(t, w, "Due ", "Overdue", "Acknowledged")
}

func TestSlackEditsNoGroupedMessageAndGroupsNoEdit(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	w := newEditingSlack(env)
	var names []string
	addItems := func() {
		for range 3 {
			names = append(names, env.Item(fmt.Sprint("item-", len(names)), wrappers.Notify("slack")).Name)
		}
	}
	await := func(transition v1alpha1.Transition, names ...string) {
		for _, name := range names {
			awaitSent(env, name, transition)
		}
	}
	// step runs a dispatcher only once all outboxes exist, so that no member misses its group.
	step := func(outboxes int, transition v1alpha1.Transition, names ...string) {
		env.Eventually("creating the outboxes", framework.Soon, func() error {
			if got := len(env.Outboxes()); got != outboxes {
				return fmt.Errorf("there are %d", got)
			}
			return nil
		})
		m := env.StartManager(framework.Run("dispatcher"))
		defer m.Stop()
		await(transition, names...)
	}
	env.StartManager(framework.Run("workitem"))
	addItems()
	step(3, v1alpha1.TransitionOverdue, names...)
	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: 3 * time.Second}}
	})
	addItems()
	step(6, v1alpha1.TransitionOverdue, names...)
	for _, name := range names[:4] {
		env.ChangeItem(name, complete)
	}
	step(10, v1alpha1.TransitionCleared, names[:4]...)
	if posts := wantPosts(t, w, "Completed", "Completed", "Completed", "3 ", "Completed"); posts[4].Thread != posts[3].Time {
		t.Errorf("the follow-up is not a reply to the grouped message: %+v", posts)
	}

	// An escalation is a reply that can be edited, but its root still lists other items.
	env.ChangeItem(names[4], wrappers.Escalate(time.Second, "slack"))
	step(11, v1alpha1.TransitionEscalated, names[4])
	env.ChangeItem(names[4], complete)
	step(12, v1alpha1.TransitionCleared, names[4])
	wantPosts(t, w, "Completed", "Completed", "Completed", "3 ", "Completed", "Completed")
}
