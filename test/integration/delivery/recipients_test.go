// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// slackPost holds the destination and text of a request to Slack.
type slackPost struct {
	Channel string `json:"channel"`
	Thread  string `json:"thread_ts"`
	Text    string `json:"text"`
}

// lateness matches the part of a headline that depends on the speed of the machine.
var lateness = regexp.MustCompile(`(\d+ minutes )?overdue:`)

// listPostsFor returns the posts about an item whose title is its name.
func listPostsFor(t *testing.T, slack *deliverytest.Endpoint, item string) []slackPost {
	t.Helper()
	var out []slackPost
	for _, call := range slack.Calls() {
		var post slackPost
		if err := json.Unmarshal(call.Body, &post); err != nil {
			t.Fatal(err)
		}
		if _, title, _ := strings.Cut(post.Text, ": "); title == item {
			post.Text = lateness.ReplaceAllString(post.Text, "Overdue:")
			out = append(out, post)
		}
	}
	return out
}

// All of an item's notifications go to the recipient that the provider maps its assignee to. An unreachable recipient
// falls back to the default channel, and does not affect the others.
func TestRecipients_AreRoutedByAssigneeUntilTheItemEnds(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	slack := createChannels(env, func(call deliverytest.Call) deliverytest.Response {
		var post slackPost
		_ = json.Unmarshal(call.Body, &post)
		switch post.Channel {
		case "#payments", "C9":
			return deliverytest.Response{Body: `{"ok":true,"channel":"C9","ts":"1796115600.000900"}`}
		case "C1":
			return acceptPost(call)
		}
		return deliverytest.Response{Body: `{"ok":false,"error":"channel_not_found"}`}
	})["slack"]
	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) {
		notifyOnEnd(p)
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"payments": "#payments", "ada": "U0614TZR7", "former team": "#gone"}
	})
	env.StartManager()
	items := map[string]string{"pay": "payments", "renew": "ada", "lost": "former team", "other": "bob"}
	for name, assignee := range items {
		env.Item(name, wrappers.Notify("slack"), wrappers.Escalate(time.Hour, "slack"), func(it *v1alpha1.WorkItem) {
			it.Spec.Title, it.Spec.Assignee = name, assignee
		})
	}
	for name := range items {
		env.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	if ready := readyOf(env, "slack"); ready.Status != metav1.ConditionTrue {
		t.Errorf("the provider is not Ready: %s", ready.Message)
	}
	event := env.EventuallyEvent(v1alpha1.KindNotificationProvider, "slack", outcome.ReasonRecipientRefused)
	if event.Type != corev1.EventTypeWarning || !strings.Contains(event.Note, `"former team"`) || !strings.Contains(event.Note, "Check spec.recipients") {
		t.Errorf("the Event is %s: %s", event.Type, event.Note)
	}
	if event := env.EventuallyEvent(v1alpha1.KindWorkItem, "lost", v1alpha1.ConditionDegraded); !strings.Contains(event.Note, `"former team"`) {
		t.Errorf("the item's problem is %q, want it to name the assignee", event.Note)
	}

	env.ChangeItem("pay", func(it *v1alpha1.WorkItem) { it.Spec.Escalations[0].After = v1alpha1.Duration{Duration: time.Second} })
	env.AwaitReported("pay", v1alpha1.NotificationSent, 2)
	// The final message goes to the original thread, even if the routing has changed.
	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) { p.Spec.Recipients = nil })
	for name := range items {
		env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	}
	const inPayments, usual = "1796115600.000900", "1796115600.000100"
	for name, want := range map[string][]slackPost{
		"pay":   {{"#payments", "", "Overdue: pay"}, {"C9", inPayments, "Escalation 1, Overdue: pay"}, {"C9", inPayments, "Completed: pay"}},
		"renew": {{"C1", "", "Overdue: renew"}, {"C1", usual, "Completed: renew"}},
		"lost":  {{"#gone", "", "Overdue: lost"}, {"C1", "", "Overdue: lost"}, {"C1", usual, "Completed: lost"}},
		"other": {{"C1", "", "Overdue: other"}, {"C1", usual, "Completed: other"}},
	} {
		sent := len(want)
		if name == "lost" {
			sent--
		}
		env.AwaitReported(name, v1alpha1.NotificationSent, sent)
		if diff := cmp.Diff(want, listPostsFor(t, slack, name)); diff != "" {
			t.Errorf("the messages about %s (-want +got):\n%s", name, diff)
		}
	}
	for _, call := range slack.Calls() {
		body := string(call.Body)
		if mentions, about := strings.Contains(body, "<@U0614TZR7>"), strings.Contains(body, ": renew\""); mentions != about {
			t.Errorf("Ada should be mentioned only in posts about her item: %s", body)
		}
	}
}
