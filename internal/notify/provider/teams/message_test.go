// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/teams"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// overdue returns an event for an item with all fields set.
func overdue() message.Event {
	return message.Event{
		ID: "work-item:5d0c3a52:status:Overdue:1:chat", Type: message.TypeOverdue, Subject: "renew", Time: "2026-12-01T11:00:02Z",
		Data: message.Data{
			Namespace: "ops", Name: "renew", Title: "Renew the ingress certificate",
			Description: "It expires on the 8th.\nThe CA takes two days.", Assignee: "sre-oncall", Priority: "Critical",
			DueTime: "2026-12-01T11:00:00Z", Transition: "Overdue", Occurrence: 1,
			Links: []message.Link{{Title: "Runbook", URL: "https://wiki.example.com/certs?a=1&b=2"}, {URL: "https://ca.example.com/"}},
		},
	}
}

func escalated() message.Event {
	event := overdue()
	event.Type, event.Data.Transition, event.Data.EscalationLevel = message.TypeEscalated, "Escalated", 1
	return event
}

func acknowledged() message.Event {
	e := overdue()
	e.Type, e.Data.AcknowledgedUntil = message.TypeAcknowledged, "2026-12-02T09:00:00Z"
	e.Data.AcknowledgedBy, e.Data.AcknowledgementNote = "Ada <@U1>", "<b>Ordered</b> *today* <!channel>"
	return e
}

func cleared() message.Event {
	event := overdue()
	event.Type, event.Data.Transition, event.Data.Reason = message.TypeCleared, "Cleared", "Rescheduled"
	return event
}

func testEvent() message.Event {
	return message.NewTestEvent(wrappers.MakeProvider("chat", "ops").Obj(), "provider-test:1", time.Date(2026, 12, 1, 11, 0, 0, 0, time.UTC))
}

func render(event message.Event) string {
	body, _ := teams.Type{}.Render(nil, event)
	return body
}

// post holds the user-visible parts of a workflow request.
type post struct {
	Type, Summary string
	Attachments   []struct {
		ContentType string
		Content     struct {
			Type, Version, FallbackText string
			Body                        []struct {
				Type    string
				Inlines []struct{ Type, Text string }
				Actions []struct{ Type, Title, URL string }
			}
		}
	}
}

// expandedFormula matches the formulas that clients expand to a date or time in a TextRun.
var expandedFormula = regexp.MustCompile(`\{\{(DATE|TIME)\([^)]*\)\}\}`)

// parseCard decodes a payload and returns the text of each card element, with button titles in brackets.
func parseCard(t *testing.T, raw string) (post, []string) {
	t.Helper()
	var p post
	if err := json.Unmarshal([]byte(raw), &p); err != nil || !utf8.ValidString(raw) || len(p.Attachments) != 1 {
		t.Fatalf("want a UTF-8 message with one card: %v\n%s", err, raw)
	}
	var texts []string
	for _, element := range p.Attachments[0].Content.Body {
		text := ""
		for _, run := range element.Inlines {
			text += expandedFormula.ReplaceAllString(run.Text, "a date")
		}
		for _, action := range element.Actions {
			text += "[" + action.Title + "]"
		}
		texts = append(texts, text)
	}
	return p, texts
}

func TestGoldenPayloads(t *testing.T) {
	t.Parallel()
	for name, event := range map[string]message.Event{
		"overdue": overdue(), "escalated": escalated(), "acknowledged": acknowledged(), "cleared": cleared(), "test": testEvent(),
	} {
		providertest.CheckGoldenJSON(t, name+".json", render(event))
	}
}

func TestCardText(t *testing.T) {
	t.Parallel()
	got, texts := parseCard(t, render(overdue()))
	if diff := cmp.Diff([]string{
		"Overdue: Renew the ingress certificate",
		"Due: Tuesday, 1 December 2026, 11:00 UTC",
		"Assignee: sre-oncall",
		"Priority: Critical",
		"Work item: ops/renew",
		"It expires on the 8th.\nThe CA takes two days.",
		"Acknowledge: kubectl workitem ack renew -n ops --due 2026-12-01T11:00:00Z --for 24h",
		"Snooze: kubectl workitem snooze renew -n ops --due 2026-12-01T11:00:00Z --for 2h",
		"Mark as done: kubectl workitem complete renew -n ops --due 2026-12-01T11:00:00Z",
		"[Runbook][https://ca.example.com/]",
	}, texts); diff != "" {
		t.Errorf("the card (-want +got):\n%s", diff)
	}
	if got.Summary != texts[0] || got.Attachments[0].Content.FallbackText != texts[0] {
		t.Errorf("summary and fallback text: %q, %q", got.Summary, got.Attachments[0].Content.FallbackText)
	}
}

func TestUserTextIsShownLiterally(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"a mention":                  "<!channel> @everyone <at>all</at>",
		"Markdown":                   "*bold* **b** _i_ [a](http://b) `code` - 1. #",
		"formulas":                   "{{DATE(2026-12-01T11:00:00Z, SHORT)}} {{{TIME(2026-12-01T11:00:00Z)}}} {{ .Values }} ${title}",
		"right to left":              "\u202eשלום \u200fمرحبا",
		"maximum number of emoji":    strings.Repeat("😀", 256),
		"maximum number of formulas": strings.Repeat("{{DATE(", 36),
		"HTML":                       `<b onclick="a()">&amp;</b><br>`,
		"JSON":                       `"},{"type":"Image`,
		"multiple lines":             "a\r\nBcc: x",
	} {
		event := overdue()
		event.Data.Title, event.Data.Description, event.Data.Assignee, event.Data.Links[0].Title = text, text, text, text
		raw := render(event)
		got, texts := parseCard(t, raw)
		line := strings.ReplaceAll(text, "\r\n", " ")
		want := []string{"Overdue: " + line, "Assignee: " + line, strings.ReplaceAll(text, "\r", ""), "[" + line + "][https://ca.example.com/]"}
		if diff := cmp.Diff(want, []string{texts[0], texts[2], texts[5], texts[9]}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		for _, element := range got.Attachments[0].Content.Body {
			if element.Type != "RichTextBlock" && element.Type != "ActionSet" {
				t.Errorf("%s: a %s may interpret text as markup", name, element.Type)
			}
		}
	}
}

// Teams shows six buttons per ActionSet and measures messages in UTF-16.
func TestAllLinksAreShownAndLongTextsFit(t *testing.T) {
	t.Parallel()
	event := overdue()
	event.Data.Links = nil
	for range 8 {
		event.Data.Links = append(event.Data.Links, message.Link{Title: "Page", URL: "https://wiki.example.com/"})
	}
	_, texts := parseCard(t, render(event))
	if want := []string{strings.Repeat("[Page]", 6), strings.Repeat("[Page]", 2)}; !cmp.Equal(texts[9:], want) {
		t.Errorf("got %q, want %q", texts[9:], want)
	}
	event.Data.Description = strings.Repeat("\u2028.", 4096)
	if got := len(render(event)); got > 13400 || got < 13400-16 {
		t.Errorf("%d bytes, want just under 13400", got)
	}
	event.Data.Links[0].URL += strings.Repeat("a", 13400)
	if got := len(render(event)); got > 13400 {
		t.Errorf("%d bytes", got)
	}
}
