// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// service is what a service publishes of how it is called.
type service struct {
	// values replace the placeholders of the sample, and wrong are others that the service does
	// not know; nil if it has no way to refuse a credential. refuses is the reason then.
	values, wrong map[string]string
	refuses       string
	// answer is that to a call.
	answer deliverytest.Script
	// throttles is the answer to too many calls, and throttled the reason then.
	throttles deliverytest.Answer
	throttled string
	// reads is what people see of a body.
	reads func(t *testing.T, body []byte) string
}

// services are those of the samples, by the names of the files.
var services = map[string]service{
	"google-chat": {
		values:    map[string]string{"SPACE": "aaa", "KEY": "k", "TOKEN": "secret"},
		wrong:     map[string]string{"SPACE": "aaa", "KEY": "k", "TOKEN": "other"},
		refuses:   outcome.ReasonUnauthorized,
		answer:    googleChat,
		throttles: says(429, `{"error": {"code": 429, "status": "RESOURCE_EXHAUSTED"}}`),
		throttled: outcome.ReasonRateLimited,
		reads: func(t *testing.T, body []byte) string {
			t.Helper()
			text := decoded[chatMessage](t, body).Cards[0].Card.Sections[0].Widgets[0].Paragraph.Text
			text = strings.ReplaceAll(text, "<br>", "\n")
			if strings.Contains(text, "<") {
				t.Errorf("HTML in %q", text)
			}
			return html.UnescapeString(text)
		},
	},
	"discord": {
		values:    map[string]string{"ID": "1", "TOKEN": "secret"},
		wrong:     map[string]string{"ID": "1", "TOKEN": "other"},
		refuses:   outcome.ReasonUnauthorized,
		answer:    discord,
		throttles: later(says(429, `{"message": "You are being rate limited.", "retry_after": 1.5, "global": false}`)),
		throttled: outcome.ReasonRateLimited,
		reads: func(t *testing.T, body []byte) string {
			t.Helper()
			return unescaped(t, decoded[map[string]any](t, body)["content"].(string))
		},
	},
	"mattermost": {
		values:    map[string]string{"KEY": "secret"},
		wrong:     map[string]string{"KEY": "other"},
		refuses:   outcome.ReasonRefused,
		answer:    mattermost,
		throttles: says(429, "limit exceeded"),
		throttled: outcome.ReasonRateLimited,
		reads:     code("text"),
	},
	"telegram": {
		values:    map[string]string{"TOKEN": "1:secret", "CHAT": "-1001234567890"},
		wrong:     map[string]string{"TOKEN": "1:other", "CHAT": "-1001234567890"},
		refuses:   outcome.ReasonUnauthorized,
		answer:    telegram,
		throttles: later(says(429, `{"ok":false,"error_code":429,"description":"Too Many Requests: retry after 9","parameters":{"retry_after":9}}`)),
		throttled: outcome.ReasonRateLimited,
		reads:     plain("text"),
	},
	"ntfy": {
		values:    map[string]string{"TOPIC": "ops_x7Yq2"},
		answer:    ntfy,
		throttles: says(429, `{"code":42901,"http":429,"error":"limit reached: too many requests"}`),
		throttled: outcome.ReasonRateLimited,
		reads:     func(_ *testing.T, body []byte) string { return string(body) },
	},
	"pushover": {
		values:    map[string]string{"TOKEN": "app", "USER": "ada"},
		wrong:     map[string]string{"TOKEN": "app", "USER": "nobody"},
		refuses:   outcome.ReasonRefused,
		answer:    pushover,
		throttles: says(429, `{"status":0,"errors":["application is over its quota"]}`),
		throttled: outcome.ReasonRateLimited,
		reads:     plain("message"),
	},
	"incident-io": {
		values:    map[string]string{"SOURCE": "01abc", "TOKEN": "secret"},
		wrong:     map[string]string{"SOURCE": "01abc", "TOKEN": "other"},
		refuses:   outcome.ReasonUnauthorized,
		answer:    incidentIO,
		throttles: later(says(429, `{"type":"too_many_requests","status":429}`)),
		throttled: outcome.ReasonRateLimited,
		reads:     code("description", "title"),
	},
	"jira-service-management": {
		values:    map[string]string{"KEY": "secret"},
		wrong:     map[string]string{"KEY": "other"},
		refuses:   outcome.ReasonUnauthorized,
		answer:    jsm,
		throttles: says(429, `{"message":"You are making too many requests!"}`),
		throttled: outcome.ReasonRateLimited,
		reads:     joined("description"),
	},
	"grafana-irm": {
		values:    map[string]string{"TOKEN": "secret"},
		wrong:     map[string]string{"TOKEN": "other"},
		refuses:   outcome.ReasonForbidden,
		answer:    grafana,
		throttles: says(429, "Rate-limiting has been applied to your account"),
		throttled: outcome.ReasonRateLimited,
		reads:     joined("message", "title"),
	},
	"goalert": {
		values:    map[string]string{"TOKEN": "secret"},
		wrong:     map[string]string{"TOKEN": "other"},
		refuses:   outcome.ReasonUnauthorized,
		answer:    goAlert,
		throttles: says(429, ""), // Of a proxy: it has no limit of its own.
		throttled: outcome.ReasonRateLimited,
		reads:     code("details", "summary"),
	},
	"github-issues": {
		values:    map[string]string{"OWNER": "acme", "REPOSITORY": "ops", "TOKEN": "secret"},
		wrong:     map[string]string{"OWNER": "acme", "REPOSITORY": "ops", "TOKEN": "other"},
		refuses:   outcome.ReasonUnauthorized,
		answer:    github,
		throttles: later(says(403, `{"message":"You have exceeded a secondary rate limit"}`)),
		throttled: outcome.ReasonForbidden,
		reads:     code("body", "title"),
	},
}

func says(status int, body string) deliverytest.Answer {
	return deliverytest.Answer{Status: status, Body: body}
}

func later(a deliverytest.Answer) deliverytest.Answer {
	a.Header = http.Header{"Retry-After": {"9"}}
	return a
}

func refused(format string, args ...any) deliverytest.Answer {
	return says(400, fmt.Sprintf(format, args...))
}

func decoded[T any](t *testing.T, body []byte) (value T) {
	t.Helper()
	if err := json.Unmarshal(body, &value); err != nil {
		t.Fatalf("%v in %s", err, body)
	}
	return value
}

// strictly reads a body that must be JSON and have no other members than those of T.
func strictly[T any](call deliverytest.Call) (value T, err error) {
	if kind := call.Header.Get("Content-Type"); kind != "application/json" {
		return value, fmt.Errorf("the media type is %s", kind)
	}
	reader := json.NewDecoder(bytes.NewReader(call.Body))
	reader.DisallowUnknownFields()
	return value, reader.Decode(&value)
}

// units is the length of a text for services that count UTF-16, in which some characters are two.
func units(text string) int { return len(utf16.Encode([]rune(text))) }

type chatMessage struct {
	Text         string
	FallbackText string
	Cards        []struct {
		Card struct {
			Sections []struct {
				Widgets []struct {
					Paragraph *struct{ Text string } `json:"textParagraph"`
					Buttons   *struct {
						Buttons []struct {
							Text    string
							OnClick struct {
								OpenLink struct{ URL string }
							}
						}
					} `json:"buttonList"`
				}
			}
		}
	} `json:"cardsV2"`
}

func googleChat(call deliverytest.Call) deliverytest.Answer {
	if call.Query != "key=k&token=secret" {
		return says(401, `{"error": {"code": 401, "status": "UNAUTHENTICATED"}}`)
	}
	m, err := strictly[chatMessage](call)
	if err != nil || m.Text == "" && len(m.Cards) == 0 || len(call.Body) > 32000 {
		return refused(`{"error": {"code": 400, "message": "%v", "status": "INVALID_ARGUMENT"}}`, err)
	}
	for _, widget := range m.Cards[0].Card.Sections[0].Widgets {
		if (widget.Paragraph == nil) == (widget.Buttons == nil) {
			return refused("a widget must have one kind")
		}
		if widget.Buttons != nil && (widget.Buttons.Buttons[0].Text == "" || widget.Buttons.Buttons[0].OnClick.OpenLink.URL == "") {
			return refused("a button needs a text and an action")
		}
	}
	return says(200, `{"name": "spaces/aaa/messages/1"}`)
}

func discord(call deliverytest.Call) deliverytest.Answer {
	if !strings.HasSuffix(call.Path, "/api/webhooks/1/secret") {
		return says(401, `{"message": "Invalid Webhook Token", "code": 50027}`)
	}
	m, err := strictly[struct {
		Content         string
		AllowedMentions *struct{ Parse []string } `json:"allowed_mentions"`
	}](call)
	if err != nil || m.Content == "" || units(m.Content) > 2000 {
		return refused(`{"code": 50035, "errors": "%v, %d characters"}`, err, units(m.Content))
	}
	if m.AllowedMentions == nil || m.AllowedMentions.Parse == nil || len(m.AllowedMentions.Parse) > 0 {
		return refused("everybody is notified")
	}
	if call.Query != "wait=true" {
		return says(204, "")
	}
	return says(200, `{"id": "1"}`)
}

func mattermost(call deliverytest.Call) deliverytest.Answer {
	if !strings.HasSuffix(call.Path, "/hooks/secret") {
		return refused(`{"id":"web.incoming_webhook.invalid.app_error","status_code":400}`)
	}
	m, err := strictly[struct{ Text string }](call)
	if err != nil || m.Text == "" { // A longer text than a post can have becomes several posts.
		return refused(`{"id":"web.incoming_webhook.text.app_error","status_code":400}`)
	}
	return says(200, "ok")
}

func telegram(call deliverytest.Call) deliverytest.Answer {
	if !strings.HasSuffix(call.Path, "/bot1:secret/sendMessage") {
		return says(401, `{"ok":false,"error_code":401,"description":"Unauthorized"}`)
	}
	m, err := strictly[struct {
		Text    string
		Preview struct {
			Disabled bool `json:"is_disabled"`
		} `json:"link_preview_options"`
	}](call)
	switch {
	case call.Query != "chat_id=-1001234567890":
		return refused(`{"ok":false,"error_code":400,"description":"Bad Request: chat not found"}`)
	case err != nil || m.Text == "" || units(m.Text) > 4096:
		return refused(`{"ok":false,"error_code":400,"description":"Bad Request: message is too long (%d), or %v"}`, units(m.Text), err)
	}
	return says(200, `{"ok":true,"result":{"message_id":1}}`)
}

func ntfy(call deliverytest.Call) deliverytest.Answer {
	if !utf8.Valid(call.Body) || len(call.Body) > 4096 {
		return refused(`{"code":40014,"http":400,"error":"invalid request: attachments not allowed"}`)
	}
	if call.Header.Get("Content-Type") != "text/plain; charset=utf-8" {
		return refused("no text")
	}
	return says(200, `{"id":"x","event":"message"}`)
}

func pushover(call deliverytest.Call) deliverytest.Answer {
	m, err := strictly[struct{ Title, Message string }](call)
	switch {
	case call.Query != "token=app&user=ada":
		return refused(`{"user":"invalid","errors":["user identifier is not a valid user"],"status":0}`)
	case err != nil || m.Message == "" || utf8.RuneCountInString(m.Message) > 1024 || utf8.RuneCountInString(m.Title) > 250:
		return refused(`{"message":"cannot be blank or too long","status":0}`)
	}
	return says(200, `{"status":1,"request":"x"}`)
}

func incidentIO(call deliverytest.Call) deliverytest.Answer {
	if call.Header.Get("Authorization") != "Bearer secret" {
		return says(401, `{"type":"authentication_error","status":401}`)
	}
	m, err := strictly[struct {
		Key                        string `json:"deduplication_key"`
		Status, Title, Description string
		Metadata                   map[string]any
	}](call)
	if err != nil || m.Title == "" || m.Status != "firing" || m.Key == "" || len(call.Body) > 512<<10 {
		return says(422, `{"type":"validation_error","status":422}`)
	}
	return says(202, `{"status":"success","message":"Event accepted for processing"}`)
}

func jsm(call deliverytest.Call) deliverytest.Answer {
	if call.Header.Get("Authorization") != "GenieKey secret" {
		return says(401, `{"message":"Could not authenticate"}`)
	}
	m, err := strictly[struct{ Message, Alias, Description, Priority, Entity, Source string }](call)
	if err != nil || m.Message == "" || utf8.RuneCountInString(m.Message) > 130 || m.Alias == "" || len(m.Alias) > 512 ||
		utf8.RuneCountInString(m.Description) > 15000 || !regexp.MustCompile(`^P[1-5]$`).MatchString(m.Priority) {
		return says(422, fmt.Sprintf(`{"message":"Request body is not processable: %v"}`, err))
	}
	return says(202, `{"result":"Request will be processed","requestId":"x"}`)
}

func grafana(call deliverytest.Call) deliverytest.Answer {
	if !strings.HasSuffix(call.Path, "/formatted_webhook/secret/") {
		return says(403, "Integration key was not found. Permission denied.")
	}
	m, err := strictly[struct {
		UID                   string `json:"alert_uid"`
		Title, Message, State string
		Link                  string `json:"link_to_upstream_details"`
	}](call)
	if err != nil || m.UID == "" || m.State != "alerting" {
		return refused("%v", err)
	}
	return says(200, `"Ok."`)
}

func goAlert(call deliverytest.Call) deliverytest.Answer {
	if call.Query != "token=secret" {
		return says(401, "unauthorized")
	}
	m, err := strictly[struct{ Summary, Details, Dedup, Action string }](call)
	if err != nil || strings.TrimSpace(m.Summary) == "" || m.Dedup == "" || len(m.Dedup) > 512 {
		return refused("invalid value: %v", err)
	}
	return says(204, "")
}

func github(call deliverytest.Call) deliverytest.Answer {
	if call.Header.Get("Authorization") != "Bearer secret" {
		return says(401, `{"message":"Bad credentials"}`)
	}
	if call.Header.Get("User-Agent") == "" {
		return says(403, "Request forbidden by administrative rules.")
	}
	m, err := strictly[struct{ Title, Body string }](call)
	if err != nil || strings.TrimSpace(m.Title) == "" || utf8.RuneCountInString(m.Title) > 256 || utf8.RuneCountInString(m.Body) > 65536 {
		return says(422, fmt.Sprintf(`{"message":"Validation Failed: %v"}`, err))
	}
	return says(201, `{"number":1}`)
}

// plain reads a member that is shown as it is.
func plain(member string) func(*testing.T, []byte) string {
	return func(t *testing.T, body []byte) string {
		t.Helper()
		m := decoded[map[string]any](t, body)
		title, _ := m["title"].(string)
		return title + "\n" + m[member].(string)
	}
}

// joined reads members in which a < is no markup only if no letter follows it.
func joined(members ...string) func(*testing.T, []byte) string {
	return func(t *testing.T, body []byte) string {
		t.Helper()
		m, text := decoded[map[string]any](t, body), ""
		for _, member := range members {
			text += m[member].(string) + "\n"
		}
		if tag := regexp.MustCompile(`<[a-zA-Z/!@]`).FindString(text); tag != "" {
			t.Errorf("%s is markup in %q", tag, text)
		}
		return strings.ReplaceAll(text, "\u2060", "")
	}
}

// code reads a member in Markdown, of which only an indented block of code has words of people, and
// others that are shown as they are.
func code(member string, others ...string) func(*testing.T, []byte) string {
	return func(t *testing.T, body []byte) string {
		t.Helper()
		m, text := decoded[map[string]any](t, body), ""
		for _, other := range others {
			text += strings.ReplaceAll(m[other].(string), "\u2060", "") + "\n"
		}
		previous := ""
		for line := range strings.SplitSeq(strings.ReplaceAll(m[member].(string), "\r", "\n"), "\n") {
			words, isCode := strings.CutPrefix(line, "    ")
			if isCode && previous == "" { // Code begins after an empty line, and goes on.
				text += words + "\n"
				continue
			}
			previous = line
		}
		return text
	}
}

// unescaped reads Markdown in which a backslash stands before everything that would be markup.
func unescaped(t *testing.T, text string) string {
	t.Helper()
	if markup := regexp.MustCompile("(^|[^\\\\])([*`<\\[]|~~|\\|\\|)").FindString(text); markup != "" {
		t.Errorf("%q is markup in %q", markup, text)
	}
	return regexp.MustCompile(`\\([[:punct:]])`).ReplaceAllString(text, "$1")
}
