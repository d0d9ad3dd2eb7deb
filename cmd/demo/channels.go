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
	"regexp"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// message is a notification as its recipient receives it.
type message struct {
	// key is the idempotency key, or empty if the service does not support one.
	key string
	// text is the text that the recipient reads.
	text string
	// raw is the complete message.
	raw []byte
}

// channel is a mock receiver of one provider type.
type channel struct {
	name string
	// extension is the file extension for saved messages.
	extension string
	// await blocks until n notifications have arrived. It returns an error if ctx is done first.
	await func(ctx context.Context, n int) error
	// received returns the notifications in order of arrival.
	received func() []message
	// effects returns the number of notifications that had a side effect.
	effects func() int
}

// newWebhookChannel returns the channel of the webhook receiver.
func newWebhookChannel(endpoint *deliverytest.Endpoint, name string) channel {
	received := func() []message {
		var all []message
		for _, call := range endpoint.Calls() {
			var event struct {
				Type string
				Data struct{ Title, AnswerURL string }
			}
			_ = json.Unmarshal(call.Body, &event)
			text := fmt.Sprintf("%s %q", event.Type, event.Data.Title)
			if event.Data.AnswerURL != "" {
				text += ", answer link " + event.Data.AnswerURL
			}
			all = append(all, message{key: call.Key, text: text, raw: call.Body})
		}
		return all
	}
	return channel{name: name, extension: ".json", await: endpoint.WaitForCalls, received: received, effects: endpoint.Effects}
}

// newWorkspace starts a mock Slack workspace with one channel. It also returns the chat.postMessage endpoint.
func newWorkspace(server *deliverytest.Server) (*channels.Workspace, *deliverytest.Endpoint) {
	return channels.NewWorkspace(server, time.Now, &channels.Channel{ID: "C0OPS", Name: "ops"})
}

// newSlackChannel returns the channel of the messages that an endpoint of the workspace receives.
func newSlackChannel(workspace *channels.Workspace, endpoint *deliverytest.Endpoint) channel {
	ops := workspace.Channels[0]
	return channel{
		name: "slack", extension: ".json", await: endpoint.WaitForCalls,
		effects: func() (posts int) {
			workspace.Change(func() { posts = len(ops.Posts) })
			return posts
		},
		received: func() []message {
			var all []message
			for _, call := range endpoint.Calls() {
				post, err := channels.ReadPost(call.Body)
				if err != nil {
					post.Notification = err.Error()
				}
				text := fmt.Sprintf("%q", post.Notification)
				if post.Thread != "" {
					text += " (thread reply)"
				}
				all = append(all, message{text: text, raw: call.Body})
			}
			return all
		},
	}
}

// newMailChannel returns the channel of the mock SMTP server.
func newMailChannel(server *channels.MailServer) channel {
	received := func() []message {
		var all []message
		for _, raw := range server.Mails() {
			m, err := mail.ReadMessage(bytes.NewReader(raw))
			if err != nil {
				all = append(all, message{text: err.Error(), raw: raw})
				continue
			}
			subject, _, _ := channels.ReadMail(m)
			all = append(all, message{key: m.Header.Get("Message-ID"), text: fmt.Sprintf("%q", subject), raw: raw})
		}
		return all
	}
	effects := func() int { return len(received()) }
	return channel{name: "email", extension: ".eml", await: server.WaitForMessages, received: received, effects: effects}
}

// boardLink matches the URL of an item on the board.
var boardLink = regexp.MustCompile(`(?m)^http://\S+/items/\S+`)

// newCompanyMailChannel is like newMailChannel, but shows the recipient and the link to the board instead of the key.
func newCompanyMailChannel(server *channels.MailServer) channel {
	c := newMailChannel(server)
	c.received = func() []message {
		var all []message
		for _, raw := range server.Mails() {
			all = append(all, message{text: describeCompanyMail(raw), raw: raw})
		}
		return all
	}
	return c
}

func describeCompanyMail(raw []byte) string {
	m, err := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil {
		return err.Error()
	}
	subject, text, _ := channels.ReadMail(m)
	return fmt.Sprintf("%q to %s, %s", subject, m.Header.Get("To"), boardLink.FindString(text))
}

// countMessages sums the requests, side effects and distinct notifications of the given channels.
func countMessages(all []channel) (calls, effects, distinct int) {
	for _, c := range all {
		keys := map[string]bool{}
		for _, a := range c.received() {
			keys[cmp.Or(a.key, a.text)] = true
			calls++
		}
		effects += c.effects()
		distinct += len(keys)
	}
	return calls, effects, distinct
}
