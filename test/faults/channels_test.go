// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"fmt"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// keyless is the dialect of chat and email providers, none of which deduplicates.
var keyless = []deliverytest.Dialect{deliverytest.None}

// slack notifies a channel through a bot when the item becomes overdue and when it is completed.
func slack() *scenario {
	return &scenario{
		name: "slack",
		setup: func(w *world) {
			start(w, w.openWorkspace(), w.useSlackBot(), func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify })
		},
		actions: []action{{
			description: "complete the item",
			when:        reported(reportedSent),
			do:          func(w *world) error { return w.changeItem(`{"state":"Completed"}`) },
		}},
		finalState: finalState{
			phase: v1alpha1.PhaseCompleted, occurrence: 1,
			intents:  map[string]v1alpha1.NotificationPhase{overdue1: reportedSent, cleared1: reportedSent},
			outboxes: map[string]v1alpha1.OutboxPhase{overdue1: sent, cleared1: sent},
		},
		calls:   map[string]int{callOverdue1: 1, callCleared1: 1},
		effects: map[string]int{callOverdue1: 1, callCleared1: 1},
		verify:  checkResolvedInThread,
		events:  []string{"create.events.Overdue", "create.events.Sent", "create.events.Completed", "create.events.Sent.2"}, dialects: keyless,
	}
}

// openWorkspace creates the world's Slack workspace and returns the script of its API.
func (w *world) openWorkspace() deliverytest.Script {
	// Each read of the clock advances it by an hour, so that the rate limit never applies.
	now := time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)
	w.workspace = &channels.Workspace{Channels: []*channels.Channel{{ID: "C0OPS", Name: "ops"}}, Now: func() time.Time {
		now = now.Add(time.Hour)
		return now
	}}
	return w.workspace.PostMessage
}

// useSlackBot creates the Secret of a bot token, and returns the change that makes a provider post with it.
func (w *world) useSlackBot() wrappers.ProviderChange {
	token := w.secret("bot", channels.Token)
	return func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Slack = v1alpha1.ProviderSlack, &v1alpha1.SlackProvider{TokenFrom: &token, Channel: "#ops"}
	}
}

// checkResolvedInThread checks that every completion message is a reply to an overdue message.
func checkResolvedInThread(w *world) (err error) {
	w.workspace.Change(func() {
		textByTime := map[string]string{}
		for _, post := range w.workspace.Channels[0].Posts {
			textByTime[post.Time] = post.Notification
			if strings.HasPrefix(post.Notification, "Completed: ") && !strings.Contains(strings.ToLower(textByTime[post.Thread]), "overdue: ") {
				err = fmt.Errorf("the completion message is not in the thread of an overdue message: %+v", post)
			}
		}
	})
	return err
}

// teams notifies a Microsoft Teams channel through a workflow.
func teams() *scenario {
	return &scenario{
		name: "teams",
		setup: func(w *world) {
			start(w, nil, func(p *v1alpha1.NotificationProvider) { p.Spec.Type = v1alpha1.ProviderMicrosoftTeams })
		},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 1}, effects: map[string]int{callOverdue1: 1},
		events: []string{"create.events.Overdue", "create.events.Sent"}, dialects: keyless,
	}
}

// email sends a message that the server accepts, but whose reply to the final dot is lost.
func email() *scenario {
	return &scenario{
		name: "email",
		setup: func(w *world) {
			start(w, deliverytest.Sequence(lostWithEffect, deliverytest.Response{}), func(p *v1alpha1.NotificationProvider) {
				p.Spec.Type = v1alpha1.ProviderEmail
				p.Spec.Email = &v1alpha1.EmailProvider{
					TLS: &v1alpha1.EmailTLS{Mode: v1alpha1.EmailNoTLS}, From: "work@example.com", To: []v1alpha1.EmailAddress{"ops@example.com"},
				}
			})
		},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 2}, effects: map[string]int{callOverdue1: 2},
		events: []string{"create.events.Overdue", "create.events.Sent"}, dialects: keyless,
	}
}
