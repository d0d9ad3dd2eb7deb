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
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
)

// mediaType is that of every body.
const mediaType = "application/json; charset=utf-8"

// Config is what a Sender needs to know of a channel.
type Config struct {
	// HTTP says how Slack is called. The URL is that of an incoming webhook or of the method
	// chat.postMessage.
	HTTP httpcall.Config
	// Token is that of a bot; empty for an incoming webhook.
	Token string
	// Channel is the name or the ID of the channel that the bot usually writes to; empty for an
	// incoming webhook, which has a channel of its own.
	Channel string
}

// Sender sends notifications to a channel, unless they have one of their own. It is safe for
// concurrent use.
type Sender struct {
	httpcall.Sender
	channel string
	// left has the receipts of threads that refused a message.
	left sync.Map
}

var _ delivery.Previewer = (*Sender)(nil)

// New returns a Sender, or an error that says what is wrong with the configuration, without
// showing the token or the URL of an incoming webhook.
func New(cfg Config) (*Sender, error) {
	if cfg.Token != "" {
		if !httpguts.ValidHeaderFieldValue(cfg.Token) {
			return nil, errors.New("the token has characters that no token has")
		}
		cfg.HTTP.Header = http.Header{"Authorization": {"Bearer " + cfg.Token}}
		cfg.HTTP.Secrets = []string{cfg.Token}
	}
	client, err := httpcall.New(cfg.HTTP)
	if err != nil {
		return nil, err
	}
	s := &Sender{channel: cfg.Channel}
	s.Sender = httpcall.Sender{Client: client, Request: s.request, Judge: s.judge}
	return s, nil
}

// Send implements delivery.Sender. Once Slack has refused a message in a thread, the next attempt
// goes to the channel: people have to be told.
func (s *Sender) Send(ctx context.Context, msg delivery.Message) outcome.Result {
	if _, refused := s.left.Load(msg.Thread); refused {
		msg.Thread = ""
	}
	result := s.Sender.Send(ctx, msg)
	channel, _ := s.addressees(msg)
	_, threaded := threadOf(msg.Thread, channel)
	switch {
	case result.Receipt == "":
	case threaded:
		result.Receipt = msg.Thread // A thread is known by its first message.
	case !strings.HasPrefix(result.Receipt, channel+"/"):
		result.Receipt += "/" + channel
	}
	result.Apart = channel != s.channel && aboutChannel(result)
	if threaded && leaves(result) {
		s.left.Store(msg.Thread, true)
		// Neither the provider nor the message is at fault so far.
		result.Follow, result.Reason = outcome.FollowRetry, outcome.ReasonNotProcessed
		result.Message = s.Client.Redactor().Text("the next attempt leaves the thread, in which " + result.Message)
	}
	return result
}

// request returns the request for msg.
func (s *Sender) request(msg delivery.Message) (httpcall.Request, error) {
	req := httpcall.Request{Header: http.Header{"Content-Type": {mediaType}}, Body: msg.Body, Time: msg.Time}
	channel, person := s.addressees(msg)
	if person != "" {
		req.Body = mention(msg.Body, person)
	}
	switch {
	case channel == "":
		return req, nil
	case s.channel == "":
		return req, errors.New("an incoming webhook cannot write to another channel than its own")
	}
	around := []httpcall.Member{{Name: "channel", Value: channel}}
	if t, ok := threadOf(msg.Thread, channel); ok {
		// Slack notifies only those of a reply who follow the thread, and nobody follows that of a
		// bot. So the channel is shown the reply too.
		around = []httpcall.Member{{Name: "channel", Value: t.channel}, {Name: "thread_ts", Value: t.first}, {Name: "reply_broadcast", Value: true}}
	}
	var err error
	req.Body, err = httpcall.Envelope(req.Body, around...)
	return req, err
}
