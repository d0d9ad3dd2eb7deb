// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack_test

import (
	"strings"
	"testing"
	"time"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/slack"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func overdue() message.Event {
	return message.Event{
		Type: message.TypeOverdue,
		Data: message.Data{
			Namespace: "ops", Name: "renew", Title: "Renew the certificate <ingress> & co.", Description: "It expires.\r\nSee the runbook.",
			Assignee: "sre-oncall", Priority: "Critical", DueTime: "2026-12-01T09:00:00Z",
			Links: []message.Link{{Title: "Runbook", URL: "https://wiki.example.com/certs?a=b&c=d"}, {URL: "https://example.com/"}},
		},
	}
}

func escalated() message.Event {
	e := overdue()
	e.Type, e.Data.EscalationLevel = message.TypeEscalated, 2
	return e
}

func acknowledged() message.Event {
	e := overdue()
	e.Type, e.Data.AcknowledgedUntil = message.TypeAcknowledged, "2026-12-02T09:00:00Z"
	e.Data.AcknowledgedBy, e.Data.AcknowledgementNote = "Ada <@U1>", "<b>Ordered</b> *today* <!channel>"
	return e
}

func cleared() message.Event {
	e := overdue()
	e.Type, e.Data.Reason = message.TypeCleared, "Completed"
	return e
}

func TestGolden(t *testing.T) {
	t.Parallel()
	for name, event := range map[string]message.Event{
		"overdue.json": overdue(), "escalated.json": escalated(), "cleared.json": cleared(), "acknowledged.json": acknowledged(),
		"test.json": message.NewTestEvent(wrappers.MakeProvider("slack", "ops").Obj(), "key", time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)),
	} {
		body, contentType := slack.Type{}.Render(nil, event)
		if contentType != "application/json; charset=utf-8" {
			t.Errorf("%s: content type %q", name, contentType)
		}
		providertest.CheckGoldenJSON(t, name, body)
	}
}

// User text is shown literally, without markup or mentions.
func TestUserTextIsShownLiterally(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"<!channel> <!here> <@U0123> <#C0123> <!subteam^S0123>", "@everyone @channel @here", "*bold* _italic_ ~struck~ `code`",
		"[a](http://b) <http://b|a>", "{{DATE(2026-12-01,SHORT)}} {date_long} :tada:", "<b>bold</b> &lt;b&gt; &amp; <script>",
		"\u202eright to left\u202c שלום مرحبا", strings.Repeat("🎉", 256), `"quoted" \n \u0041 'single'`, "$(id) `id` ; rm",
	} {
		event := overdue()
		event.Data.Title = text
		if utf8.RuneCountInString(text) < 256 { // Several fields of that length would be truncated.
			event.Data.Assignee = text
			event.Data.Description = text + "\r\nBcc: x\n\n> " + text
			event.Data.Links = []message.Link{{Title: text, URL: "https://example.com/"}}
		}
		body, _ := slack.Type{}.Render(nil, event)
		post, err := channels.ReadPost([]byte(body))
		if err != nil {
			t.Errorf("%q: %v", text, err)
			continue
		}
		want := "Overdue: " + text + "\nDue: {Tuesday, 1 December 2026, 09:00 UTC}\nAssignee: " + event.Data.Assignee +
			"\nPriority: Critical\nWork item: ops/renew\n" + strings.ReplaceAll(event.Data.Description, "\r", "") + "\n"
		for _, link := range event.Data.Links {
			want += strings.TrimSpace(link.Title+" "+link.URL) + "\n"
		}
		const item = " renew -n ops --due 2026-12-01T09:00:00Z"
		want += "Acknowledge:\nkubectl workitem ack" + item + " --for 24h\nSnooze:\nkubectl workitem snooze" + item + " --for 2h\n" +
			"Mark as done:\nkubectl workitem complete" + item + "\n"
		if diff := cmp.Diff(want, post.Text); diff != "" {
			t.Errorf("%q (-want +got):\n%s", text, diff)
		}
		if post.Notification != "Overdue: "+text {
			t.Errorf("notification is %q for title %q", post.Notification, text)
		}
	}
}

// Slack does not document how it counts, so the payload must fit by the most conservative measure.
func TestLongTextsFit(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]string{"ASCII": "a", "quotes": `"`, "two bytes": "ü", "three bytes": "証", "emoji": "🎉", "line separators": "\u2028"} {
		event := overdue()
		event.Data.Description = strings.Repeat(c, 4096)
		for range 8 {
			event.Data.Links = append(event.Data.Links, message.Link{Title: strings.Repeat(c, 128), URL: "https://example.com/" + strings.Repeat("a", 1000)})
		}
		event.Data.Links = event.Data.Links[2:]
		body, _ := slack.Type{}.Render(nil, event)
		if !utf8.ValidString(body) || strings.HasSuffix(body, " ") {
			t.Errorf("%s: invalid UTF-8 or trailing spaces", name)
		}
		counted := 0
		for _, r := range body {
			if r < utf8.RuneSelf {
				counted++
			} else {
				counted += len(utf16.Encode([]rune{r})) * len(`\u0000`)
			}
		}
		if counted > 10000 || counted < 6000 {
			t.Errorf("%s: %d characters, want 6000 to 10000", name, counted)
		}
		if _, err := channels.ReadPost([]byte(body)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
