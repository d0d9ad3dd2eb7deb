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

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// service is a fake of a third-party service, based on its published API.
type service struct {
	// values replace the sample's placeholders. invalidValues are credentials that the service rejects with
	// rejectReason, or nil if it cannot reject credentials.
	values, invalidValues map[string]string
	rejectReason          string
	// handler responds to requests.
	handler deliverytest.Script
	// throttleResponse is the rate limit response, which must result in throttleReason.
	throttleResponse deliverytest.Response
	throttleReason   string
	// visibleText returns the text that users see for a request body.
	visibleText func(t *testing.T, body []byte) string
}

// services maps each sample's file name to its fake.
var services = map[string]service{
	"google-chat": {
		values:           map[string]string{"SPACE": "aaa", "KEY": "k", "TOKEN": "secret"},
		invalidValues:    map[string]string{"SPACE": "aaa", "KEY": "k", "TOKEN": "other"},
		rejectReason:     outcome.ReasonUnauthorized,
		handler:          googleChat,
		throttleResponse: newResponse(429, `{"error": {"code": 429, "status": "RESOURCE_EXHAUSTED"}}`),
		throttleReason:   outcome.ReasonRateLimited,
		visibleText: func(t *testing.T, body []byte) string {
			t.Helper()
			text := decodeJSON[chatMessage](t, body).Cards[0].Card.Sections[0].Widgets[0].Paragraph.Text
			text = strings.ReplaceAll(text, "<br>", "\n")
			if strings.Contains(text, "<") {
				t.Errorf("HTML in %q", text)
			}
			return html.UnescapeString(text)
		},
	},
	"discord": {
		values:           map[string]string{"ID": "1", "TOKEN": "secret"},
		invalidValues:    map[string]string{"ID": "1", "TOKEN": "other"},
		rejectReason:     outcome.ReasonUnauthorized,
		handler:          discord,
		throttleResponse: withRetryAfter(newResponse(429, `{"message": "You are being rate limited.", "retry_after": 1.5, "global": false}`)),
		throttleReason:   outcome.ReasonRateLimited,
		visibleText:      readDiscordContent,
	},
	"mattermost": {
		values:           map[string]string{"KEY": "secret"},
		invalidValues:    map[string]string{"KEY": "other"},
		rejectReason:     outcome.ReasonRefused,
		handler:          mattermost,
		throttleResponse: newResponse(429, "limit exceeded"),
		throttleReason:   outcome.ReasonRateLimited,
		visibleText:      readCodeBlock("text"),
	},
	"telegram": {
		values:           map[string]string{"TOKEN": "1:secret", "CHAT": "-1001234567890"},
		invalidValues:    map[string]string{"TOKEN": "1:other", "CHAT": "-1001234567890"},
		rejectReason:     outcome.ReasonUnauthorized,
		handler:          telegram,
		throttleResponse: withRetryAfter(newResponse(429, `{"ok":false,"error_code":429,"description":"Too Many Requests: retry after 9","parameters":{"retry_after":9}}`)),
		throttleReason:   outcome.ReasonRateLimited,
		visibleText:      readPlainField("text"),
	},
	"ntfy":           newTokenService("Bearer", ntfy, readPlainField("message")),
	"resend":         newTokenService("Bearer", resend, readPlainField("text")),
	"matrix":         newTokenService("Bearer", matrix, readPlainField("body")),
	"discord-bot":    newTokenService("Bot", discordBot, readDiscordContent),
	"mattermost-bot": newTokenService("Bearer", mattermostBot, readCodeBlock("message")),
	"gitea-issues":   newTokenService("token", gitea, readCodeBlock("body", "title")),
	"gitlab-issues":  newTokenService("Bearer", gitlab, readCodeBlock("description", "title")),
	"alertmanager": {
		handler:          alertmanager,
		throttleResponse: newResponse(429, ""), // From a proxy.
		throttleReason:   outcome.ReasonRateLimited,
		visibleText: func(t *testing.T, body []byte) string {
			t.Helper()
			return readJoinedFields("summary", "description")(t, decodeJSON[[]struct{ Annotations json.RawMessage }](t, body)[0].Annotations)
		},
	},
	"pushover": {
		values:           map[string]string{"TOKEN": "app", "USER": "ada"},
		invalidValues:    map[string]string{"TOKEN": "app", "USER": "nobody"},
		rejectReason:     outcome.ReasonRefused,
		handler:          pushover,
		throttleResponse: newResponse(429, `{"status":0,"errors":["application is over its quota"]}`),
		throttleReason:   outcome.ReasonRateLimited,
		visibleText:      readPlainField("message"),
	},
	"incident-io": {
		values:           map[string]string{"SOURCE": "01abc", "TOKEN": "secret"},
		invalidValues:    map[string]string{"SOURCE": "01abc", "TOKEN": "other"},
		rejectReason:     outcome.ReasonUnauthorized,
		handler:          incidentIO,
		throttleResponse: withRetryAfter(newResponse(429, `{"type":"too_many_requests","status":429}`)),
		throttleReason:   outcome.ReasonRateLimited,
		visibleText:      readCodeBlock("description", "title"),
	},
	"jira-service-management": {
		values:           map[string]string{"KEY": "secret"},
		invalidValues:    map[string]string{"KEY": "other"},
		rejectReason:     outcome.ReasonUnauthorized,
		handler:          jsm,
		throttleResponse: newResponse(429, `{"message":"You are making too many requests!"}`),
		throttleReason:   outcome.ReasonRateLimited,
		visibleText:      readJoinedFields("description"),
	},
	"grafana-irm": {
		values:           map[string]string{"TOKEN": "secret"},
		invalidValues:    map[string]string{"TOKEN": "other"},
		rejectReason:     outcome.ReasonForbidden,
		handler:          grafana,
		throttleResponse: newResponse(429, "Rate-limiting has been applied to your account"),
		throttleReason:   outcome.ReasonRateLimited,
		visibleText:      readJoinedFields("message", "title"),
	},
	"goalert": {
		values:           map[string]string{"TOKEN": "secret"},
		invalidValues:    map[string]string{"TOKEN": "other"},
		rejectReason:     outcome.ReasonUnauthorized,
		handler:          goAlert,
		throttleResponse: newResponse(429, ""), // From a proxy; the service has no rate limit.
		throttleReason:   outcome.ReasonRateLimited,
		visibleText:      readCodeBlock("details", "summary"),
	},
	"github-issues": {
		values:           map[string]string{"OWNER": "acme", "REPOSITORY": "ops", "TOKEN": "secret"},
		invalidValues:    map[string]string{"OWNER": "acme", "REPOSITORY": "ops", "TOKEN": "other"},
		rejectReason:     outcome.ReasonUnauthorized,
		handler:          github,
		throttleResponse: withRetryAfter(newResponse(403, `{"message":"You have exceeded a secondary rate limit"}`)),
		throttleReason:   outcome.ReasonRateLimited,
		visibleText:      readCodeBlock("body", "title"),
	},
}

func newResponse(status int, body string) deliverytest.Response {
	return deliverytest.Response{Status: status, Body: body}
}

func withRetryAfter(a deliverytest.Response) deliverytest.Response {
	a.Header = http.Header{"Retry-After": {"9"}}
	return a
}

func badRequest(format string, args ...any) deliverytest.Response {
	return newResponse(400, fmt.Sprintf(format, args...))
}

func decodeJSON[T any](t *testing.T, body []byte) (value T) {
	t.Helper()
	if err := json.Unmarshal(body, &value); err != nil {
		t.Fatalf("%v in %s", err, body)
	}
	return value
}

// decodeStrict decodes a JSON request and rejects unknown fields.
func decodeStrict[T any](call deliverytest.Call) (value T, err error) {
	if kind := call.Header.Get("Content-Type"); kind != "application/json" {
		return value, fmt.Errorf("the media type is %s", kind)
	}
	reader := json.NewDecoder(bytes.NewReader(call.Body))
	reader.DisallowUnknownFields()
	return value, reader.Decode(&value)
}

// utf16Length returns the length in UTF-16 code units, which some services use for their limits.
func utf16Length(text string) int { return len(utf16.Encode([]rune(text))) }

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

func googleChat(call deliverytest.Call) deliverytest.Response {
	if !strings.HasPrefix(call.Query, "key=k&token=secret&requestId=") {
		return newResponse(401, `{"error": {"code": 401, "status": "UNAUTHENTICATED"}}`)
	}
	m, err := decodeStrict[chatMessage](call)
	if err != nil || (m.Text == "" && len(m.Cards) == 0) || len(call.Body) > 32000 {
		return badRequest(`{"error": {"code": 400, "message": "%v", "status": "INVALID_ARGUMENT"}}`, err)
	}
	for _, widget := range m.Cards[0].Card.Sections[0].Widgets {
		if (widget.Paragraph == nil) == (widget.Buttons == nil) {
			return badRequest("a widget must have one kind")
		}
		if widget.Buttons != nil && (widget.Buttons.Buttons[0].Text == "" || widget.Buttons.Buttons[0].OnClick.OpenLink.URL == "") {
			return badRequest("a button needs a text and an action")
		}
	}
	return newResponse(200, `{"name": "spaces/aaa/messages/1"}`)
}

func discord(call deliverytest.Call) deliverytest.Response {
	if !strings.HasSuffix(call.Path, "/api/webhooks/1/secret") {
		return newResponse(401, `{"message": "Invalid Webhook Token", "code": 50027}`)
	}
	m, err := decodeStrict[struct {
		Content         string
		AllowedMentions *struct{ Parse []string } `json:"allowed_mentions"`
	}](call)
	if err != nil || m.Content == "" || utf16Length(m.Content) > 2000 {
		return badRequest(`{"code": 50035, "errors": "%v, %d characters"}`, err, utf16Length(m.Content))
	}
	if m.AllowedMentions == nil || m.AllowedMentions.Parse == nil || len(m.AllowedMentions.Parse) > 0 {
		return badRequest("mentions are not disabled")
	}
	if call.Query != "wait=true" {
		return newResponse(204, "")
	}
	return newResponse(200, `{"id": "1"}`)
}

func mattermost(call deliverytest.Call) deliverytest.Response {
	if !strings.HasSuffix(call.Path, "/hooks/secret") {
		return badRequest(`{"id":"web.incoming_webhook.invalid.app_error","status_code":400}`)
	}
	m, err := decodeStrict[struct{ Text string }](call)
	if err != nil || m.Text == "" { // Longer text is split into several posts.
		return badRequest(`{"id":"web.incoming_webhook.text.app_error","status_code":400}`)
	}
	return newResponse(200, "ok")
}

func telegram(call deliverytest.Call) deliverytest.Response {
	if !strings.HasSuffix(call.Path, "/bot1:secret/sendMessage") {
		return newResponse(401, `{"ok":false,"error_code":401,"description":"Unauthorized"}`)
	}
	m, err := decodeStrict[struct {
		Text    string
		Preview struct {
			Disabled bool `json:"is_disabled"`
		} `json:"link_preview_options"`
	}](call)
	switch {
	case call.Query != "chat_id=-1001234567890":
		return badRequest(`{"ok":false,"error_code":400,"description":"Bad Request: chat not found"}`)
	case err != nil || m.Text == "" || utf16Length(m.Text) > 4096:
		return badRequest(`{"ok":false,"error_code":400,"description":"Bad Request: message is too long (%d), or %v"}`, utf16Length(m.Text), err)
	}
	return newResponse(200, `{"ok":true,"result":{"message_id":1}}`)
}

func pushover(call deliverytest.Call) deliverytest.Response {
	m, err := decodeStrict[struct{ Title, Message, URL string }](call)
	switch {
	case len(m.URL) > 512:
		return badRequest(`{"url":"is too long","status":0}`)
	case call.Query != "token=app&user=ada":
		return badRequest(`{"user":"invalid","errors":["user identifier is not a valid user"],"status":0}`)
	case err != nil || m.Message == "" || utf8.RuneCountInString(m.Message) > 1024 || utf8.RuneCountInString(m.Title) > 250:
		return badRequest(`{"message":"cannot be blank or too long","status":0}`)
	}
	return newResponse(200, `{"status":1,"request":"x"}`)
}

func incidentIO(call deliverytest.Call) deliverytest.Response {
	if call.Header.Get("Authorization") != "Bearer secret" {
		return newResponse(401, `{"type":"authentication_error","status":401}`)
	}
	m, err := decodeStrict[struct {
		Key                        string `json:"deduplication_key"`
		Status, Title, Description string
		Metadata                   map[string]any
	}](call)
	if err != nil || m.Title == "" || m.Status != "firing" || m.Key == "" || len(call.Body) > 512<<10 {
		return newResponse(422, `{"type":"validation_error","status":422}`)
	}
	return newResponse(202, `{"status":"success","message":"Event accepted for processing"}`)
}

func jsm(call deliverytest.Call) deliverytest.Response {
	if call.Header.Get("Authorization") != "GenieKey secret" {
		return newResponse(401, `{"message":"Could not authenticate"}`)
	}
	m, err := decodeStrict[struct{ Message, Alias, Description, Priority, Entity, Source string }](call)
	if err != nil || m.Message == "" || utf8.RuneCountInString(m.Message) > 130 || m.Alias == "" || len(m.Alias) > 512 ||
		utf8.RuneCountInString(m.Description) > 15000 || !regexp.MustCompile(`^P[1-5]$`).MatchString(m.Priority) {
		return newResponse(422, fmt.Sprintf(`{"message":"Request body is not processable: %v"}`, err))
	}
	return newResponse(202, `{"result":"Request will be processed","requestId":"x"}`)
}

func grafana(call deliverytest.Call) deliverytest.Response {
	if !strings.HasSuffix(call.Path, "/formatted_webhook/secret/") {
		return newResponse(403, "Integration key was not found. Permission denied.")
	}
	m, err := decodeStrict[struct {
		UID                   string `json:"alert_uid"`
		Title, Message, State string
		Link                  string `json:"link_to_upstream_details"`
	}](call)
	if err != nil || m.UID == "" || m.State != "alerting" {
		return badRequest("%v", err)
	}
	return newResponse(200, `"Ok."`)
}

func goAlert(call deliverytest.Call) deliverytest.Response {
	if call.Query != "token=secret" {
		return newResponse(401, "unauthorized")
	}
	m, err := decodeStrict[struct{ Summary, Details, Dedup, Action string }](call)
	if err != nil || strings.TrimSpace(m.Summary) == "" || m.Dedup == "" || len(m.Dedup) > 512 {
		return badRequest("invalid value: %v", err)
	}
	return newResponse(204, "")
}

func github(call deliverytest.Call) deliverytest.Response {
	if call.Header.Get("Authorization") != "Bearer secret" {
		return newResponse(401, `{"message":"Bad credentials"}`)
	}
	if call.Header.Get("User-Agent") == "" {
		return newResponse(403, "Request forbidden by administrative rules.")
	}
	m, err := decodeStrict[struct{ Title, Body, State string }](call)
	if err != nil || strings.TrimSpace(m.Title) == "" || utf8.RuneCountInString(m.Title) > 256 || utf8.RuneCountInString(m.Body) > 65536 {
		return newResponse(422, fmt.Sprintf(`{"message":"Validation Failed: %v"}`, err))
	}
	return newResponse(201, `{"number":1}`)
}

func readDiscordContent(t *testing.T, body []byte) string {
	t.Helper()
	return unescapeMarkdown(t, decodeJSON[map[string]any](t, body)["content"].(string))
}

// readPlainField reads a field that is displayed verbatim.
func readPlainField(member string) func(*testing.T, []byte) string {
	return func(t *testing.T, body []byte) string {
		t.Helper()
		m := decodeJSON[map[string]any](t, body)
		title, _ := m["title"].(string)
		return title + "\n" + m[member].(string)
	}
}

// readJoinedFields reads fields in which a < followed by a letter would be markup.
func readJoinedFields(members ...string) func(*testing.T, []byte) string {
	return func(t *testing.T, body []byte) string {
		t.Helper()
		m, text := decodeJSON[map[string]any](t, body), ""
		for _, member := range members {
			text += m[member].(string) + "\n"
		}
		if tag := regexp.MustCompile(`<[a-zA-Z/!@]`).FindString(text); tag != "" {
			t.Errorf("%s is markup in %q", tag, text)
		}
		return strings.ReplaceAll(text, "\u2060", "")
	}
}

// readCodeBlock reads user text from the indented code block of a Markdown field, and from other fields that are
// displayed verbatim.
func readCodeBlock(member string, others ...string) func(*testing.T, []byte) string {
	return func(t *testing.T, body []byte) string {
		t.Helper()
		m, text := decodeJSON[map[string]any](t, body), ""
		for _, other := range others {
			text += strings.ReplaceAll(m[other].(string), "\u2060", "") + "\n"
		}
		previous := ""
		for line := range strings.SplitSeq(strings.ReplaceAll(m[member].(string), "\r", "\n"), "\n") {
			content, isCode := strings.CutPrefix(line, "    ")
			if isCode && previous == "" { // A code block starts after an empty line.
				text += content + "\n"
				continue
			}
			previous = line
		}
		return text
	}
}

// unescapeMarkdown unescapes Markdown and fails the test if it contains unescaped markup.
func unescapeMarkdown(t *testing.T, text string) string {
	t.Helper()
	if markup := regexp.MustCompile("(^|[^\\\\])([*`<\\[]|~~|\\|\\|)").FindString(text); markup != "" {
		t.Errorf("%q is markup in %q", markup, text)
	}
	return regexp.MustCompile(`\\([[:punct:]])`).ReplaceAllString(text, "$1")
}
