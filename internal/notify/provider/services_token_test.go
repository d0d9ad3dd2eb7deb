// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"net/http"
	"path"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/uuid"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// newTokenService returns a service that expects a token with the given scheme in the Authorization header.
func newTokenService(scheme string, handler deliverytest.Script, visibleText func(*testing.T, []byte) string) service {
	withToken := func(token string) map[string]string {
		return map[string]string{"OWNER": "acme", "REPOSITORY": "ops", "PROJECT": "7", "CHANNEL": "1", "ROOM": "!room:example.com", "TOKEN": token}
	}
	return service{
		values: withToken("secret"), invalidValues: withToken("other"), rejectReason: outcome.ReasonUnauthorized,
		throttleResponse: newResponse(429, ""), throttleReason: outcome.ReasonRateLimited, visibleText: visibleText,
		handler: func(call deliverytest.Call) deliverytest.Response {
			if call.Header.Get("Authorization") != scheme+" secret" {
				return newResponse(401, "")
			}
			return handler(call)
		},
	}
}

func ntfy(call deliverytest.Call) deliverytest.Response {
	m, err := decodeStrict[struct {
		Topic, Title, Message, Click string
		Priority                     int
	}](call)
	if err != nil || m.Topic == "" || m.Priority < 1 || m.Priority > 5 || len(m.Message) > 4096 || len(call.Body) > 8192 {
		return badRequest("%v, %d bytes", err, len(m.Message))
	}
	return newResponse(200, `{"id":"x","event":"message"}`)
}

func resend(call deliverytest.Call) deliverytest.Response {
	m, err := decodeStrict[struct {
		From, Subject, Text string
		To                  []string
	}](call)
	if err != nil || m.From == "" || len(m.To) == 0 || m.Subject == "" || strings.ContainsAny(m.Subject, "\r\n") || len(call.WireKey) > 256 {
		return badRequest("%v", err)
	}
	return newResponse(200, `{"id":"1"}`)
}

func matrix(call deliverytest.Call) deliverytest.Response {
	m, err := decodeStrict[struct {
		MsgType, Body string
		Mentions      *struct{} `json:"m.mentions"`
	}](call)
	if err != nil || call.Method != http.MethodPut || uuid.Validate(path.Base(call.Path)) != nil || m.Mentions == nil || len(call.Body) > 60000 {
		return badRequest("%v in %s %s", err, call.Method, call.Path)
	}
	return newResponse(200, `{"event_id":"$1"}`)
}

func discordBot(call deliverytest.Call) deliverytest.Response {
	m, err := decodeStrict[struct {
		Content, Nonce  string
		EnforceNonce    bool                      `json:"enforce_nonce"`
		AllowedMentions *struct{ Parse []string } `json:"allowed_mentions"`
	}](call)
	if err != nil || utf16Length(m.Content) > 2000 || len(m.Nonce) > 25 || !m.EnforceNonce || m.AllowedMentions == nil {
		return badRequest("%v, %d characters", err, utf16Length(m.Content))
	}
	return newResponse(200, `{"id":"1"}`)
}

func mattermostBot(call deliverytest.Call) deliverytest.Response {
	m, err := decodeStrict[struct {
		Message string
		Channel string `json:"channel_id"`
		Pending string `json:"pending_post_id"`
	}](call)
	if err != nil || m.Channel == "" || utf8.RuneCountInString(m.Message) > 16383 {
		return badRequest("%v, %d characters", err, utf8.RuneCountInString(m.Message))
	}
	return newResponse(201, `{"id":"1"}`)
}

func gitea(call deliverytest.Call) deliverytest.Response {
	m, err := decodeStrict[struct{ Title, Body, State string }](call)
	if err != nil || m.Title == "" || utf8.RuneCountInString(m.Title) > 255 {
		return badRequest("%v", err)
	}
	return newResponse(201, `{"id":70,"number":1}`)
}

func gitlab(call deliverytest.Call) deliverytest.Response {
	m, err := decodeStrict[struct {
		Title, Description string
		StateEvent         string `json:"state_event"`
	}](call)
	hasMention := regexp.MustCompile("@[^\u2060…]").MatchString(m.Title)
	if err != nil || m.Title == "" || utf8.RuneCountInString(m.Title) > 255 || hasMention || strings.Contains(m.Description, "\n/") {
		return badRequest("%v", err)
	}
	return newResponse(201, `{"id":70,"iid":1}`)
}

func alertmanager(call deliverytest.Call) deliverytest.Response {
	alerts, err := decodeStrict[[]struct {
		Labels, Annotations map[string]string
		StartsAt, EndsAt    time.Time
		GeneratorURL        string
	}](call)
	if err != nil {
		return badRequest("%v", err)
	}
	for _, alert := range alerts {
		if alert.Labels["alertname"] == "" || alert.EndsAt.Before(alert.StartsAt) {
			return badRequest("invalid alert %v", alert)
		}
	}
	return newResponse(200, "")
}
