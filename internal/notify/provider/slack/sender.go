// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"

	"golang.org/x/net/http/httpguts"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// mediaType is the content type of all requests.
const mediaType = "application/json; charset=utf-8"

// Config configures the Slack endpoint and channel.
type Config struct {
	// HTTP configures the client. Its URL is that of an incoming webhook or of chat.postMessage.
	HTTP httpcall.Config
	// Token is the bot token. It is empty for an incoming webhook.
	Token string
	// Channel is the name or ID of the bot's default channel. It is empty for an incoming webhook, which is bound to
	// a channel.
	Channel string
	// HasQuietFollowUps is true if follow-ups are neither broadcast from their thread nor mention the recipient.
	HasQuietFollowUps bool
	// EditsMessages is true if a follow-up replaces the message that it refers to.
	EditsMessages bool
}

// Sender sends notifications to the configured channel, unless a message specifies another one. It is safe for
// concurrent use.
type Sender struct {
	httpcall.Sender
	channel           string
	hasQuietFollowUps bool
	editsMessages     bool
	// rejectedThreads holds the receipts of threads in which Slack rejected a message, and rejectedEdits those of
	// messages that it refused to edit.
	rejectedThreads, rejectedEdits sync.Map
}

var _ delivery.Previewer = (*Sender)(nil)

// New validates cfg and returns a Sender. Errors never contain the token or the webhook URL.
func New(cfg Config) (*Sender, error) {
	if cfg.Token != "" {
		if !httpguts.ValidHeaderFieldValue(cfg.Token) {
			return nil, errors.New("the token contains invalid characters")
		}
		cfg.HTTP.Header = http.Header{"Authorization": {"Bearer " + cfg.Token}}
		cfg.HTTP.Secrets = []string{cfg.Token}
	}
	client, err := httpcall.New(cfg.HTTP)
	if err != nil {
		return nil, err
	}
	s := &Sender{channel: cfg.Channel, hasQuietFollowUps: cfg.HasQuietFollowUps, editsMessages: cfg.EditsMessages}
	s.Sender = httpcall.Sender{Client: client.AwaitingBody(), Request: s.buildRequest, Classify: s.classifyResponse}
	return s, nil
}

// isIncomingWebhook reports whether the Sender posts to an incoming webhook and not to the Web API.
func (s *Sender) isIncomingWebhook() bool { return s.channel == "" }

// Send implements delivery.Sender.
func (s *Sender) Send(ctx context.Context, msg delivery.Message) outcome.Result {
	if !s.shouldEditRoot(msg) {
		return s.sendMessage(ctx, msg)
	}
	if msg.IsFollowUp {
		return s.sendAfterRoot(ctx, msg)
	}
	return s.sendBeforeRoot(ctx, msg)
}

// sendMessage makes one request. If Slack rejects a reply in a thread, the next attempt posts directly to the
// channel, so that the recipients are still notified.
func (s *Sender) sendMessage(ctx context.Context, msg delivery.Message) outcome.Result {
	if s.shouldEdit(msg) {
		return s.sendEdit(ctx, msg)
	}
	if _, rejected := s.rejectedThreads.Load(msg.Thread); rejected {
		msg.Thread = ""
	}
	result := s.Sender.Send(ctx, msg)
	channel, _ := s.resolveRecipient(msg)
	_, threaded := parseThread(msg.Thread, channel)
	if result.Receipt != "" {
		// Extend "channel ID/timestamp" from Slack's response to the form that receiptPattern describes.
		_, ownTimestamp, _ := strings.Cut(result.Receipt, "/")
		if threaded {
			result.Receipt, _, _ = strings.Cut(msg.Thread, "@") // A thread is identified by its first message.
		} else if !strings.HasPrefix(result.Receipt, channel+"/") {
			result.Receipt += "/" + channel // The channel is configured by name, and parseThread compares that name.
		}
		if s.editsMessages && !msg.IsGrouped { // An edit would remove the other items.
			result.Receipt += "@" + ownTimestamp
		}
	}
	result.IsRecipientSpecific = channel != s.channel && isChannelSpecific(result)
	if threaded && shouldLeaveThread(result) {
		s.rejectedThreads.Store(msg.Thread, true)
		return s.retryDifferently(result, "replying in the thread failed, so the next attempt posts outside it")
	}
	return result
}

// retryDifferently turns a rejection into a retry. The earlier message may be the cause, so the failure is not attributed
// to the provider or this message yet.
func (s *Sender) retryDifferently(result outcome.Result, how string) outcome.Result {
	result.Follow = outcome.FollowRetry
	result.Reason = outcome.ReasonNotProcessed
	result.Message = s.Client.Redactor().Text(how + ": " + result.Message)
	return result
}

// buildRequest builds the HTTP request for msg.
func (s *Sender) buildRequest(msg delivery.Message) (httpcall.Request, error) {
	req := httpcall.Request{Header: http.Header{"Content-Type": {mediaType}}, Body: msg.Body, Time: msg.Time}
	channel, mention := s.resolveRecipient(msg)
	isQuiet := s.hasQuietFollowUps && msg.IsFollowUp
	if mention != "" && !isQuiet {
		req.Body = addMention(msg.Body, mention)
	}
	if channel == "" {
		return req, nil // The message goes to the incoming webhook's own channel.
	}
	if s.isIncomingWebhook() {
		return req, errors.New("an incoming webhook can post only to its own channel")
	}
	envelope := []httpcall.Member{{Name: "channel", Value: channel}}
	if t, ok := parseThread(msg.Thread, channel); ok {
		// Slack notifies only a thread's followers of a reply, and a bot's thread has none, so broadcast the reply to
		// the channel.
		envelope = []httpcall.Member{
			{Name: "channel", Value: t.channel},
			{Name: "thread_ts", Value: t.first},
			{Name: "reply_broadcast", Value: !isQuiet},
		}
	}
	var err error
	req.Body, err = httpcall.PrependMembers(req.Body, envelope...)
	return req, err
}
