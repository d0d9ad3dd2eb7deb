// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/mail"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

// arrival is a notification as its recipient receives it.
type arrival struct {
	// key is its idempotency key; empty where the service has none.
	key string
	// says is the text that the recipient reads.
	says string
	// raw is the complete message.
	raw []byte
}

// channel is a mock receiver of one provider type.
type channel struct {
	name string
	// kind is the file extension for saved messages.
	kind string
	// await returns once n notifications have arrived, or with an error when ctx ends.
	await func(ctx context.Context, n int) error
	// arrivals are the notifications in their order.
	arrivals func() []arrival
	// effects is how many of them took effect.
	effects func() int
}

// webhook returns the channel of the webhook receiver.
func webhook(endpoint *deliverytest.Endpoint, name string) channel {
	return channel{name: name, kind: ".json", await: endpoint.WaitForCalls, effects: endpoint.Effects, arrivals: func() []arrival {
		var all []arrival
		for _, call := range endpoint.Calls() {
			var event struct {
				Type string
				Data struct{ Title, AnswerURL string }
			}
			_ = json.Unmarshal(call.Body, &event)
			says := fmt.Sprintf("%s %q", event.Type, event.Data.Title)
			if event.Data.AnswerURL != "" {
				says += ", to be answered at " + event.Data.AnswerURL
			}
			all = append(all, arrival{key: call.Key, says: says, raw: call.Body})
		}
		return all
	}}
}

// chat starts a mock Slack workspace with one channel.
func chat(server *deliverytest.Server) channel {
	ops := &channels.Channel{ID: "C0OPS", Name: "ops"}
	workspace, endpoint := channels.NewWorkspace(server, time.Now, ops)
	return channel{
		name: "chat", kind: ".json", await: endpoint.WaitForCalls,
		effects: func() (posts int) {
			workspace.Change(func() { posts = len(ops.Posts) })
			return posts
		},
		arrivals: func() []arrival {
			var all []arrival
			for _, call := range endpoint.Calls() {
				post, err := channels.ReadPost(call.Body)
				if err != nil {
					post.Notification = err.Error()
				}
				says := fmt.Sprintf("%q", post.Notification)
				if post.Thread != "" {
					says += " in the thread"
				}
				all = append(all, arrival{says: says, raw: call.Body})
			}
			return all
		},
	}
}

// mailbox returns the channel of the mock SMTP server.
func mailbox(server *channels.MailServer) channel {
	arrivals := func() []arrival {
		var all []arrival
		for _, raw := range server.Mails() {
			m, err := mail.ReadMessage(bytes.NewReader(raw))
			if err != nil {
				all = append(all, arrival{says: err.Error(), raw: raw})
				continue
			}
			subject, _, _ := channels.ReadMail(m)
			all = append(all, arrival{key: m.Header.Get("Message-ID"), says: fmt.Sprintf("%q", subject), raw: raw})
		}
		return all
	}
	return channel{name: "e-mail", kind: ".eml", await: server.WaitForMessages, arrivals: arrivals, effects: func() int { return len(arrivals()) }}
}

// count sums the arrivals, the effects and the distinct notifications of the given channels.
func count(all []channel) (calls, effects, different int) {
	for _, c := range all {
		keys := map[string]bool{}
		for _, a := range c.arrivals() {
			keys[cmp.Or(a.key, a.says)] = true
			calls++
		}
		effects += c.effects()
		different += len(keys)
	}
	return calls, effects, different
}
