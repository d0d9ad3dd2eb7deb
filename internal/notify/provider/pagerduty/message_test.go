// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package pagerduty_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/pagerduty"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// overdueEvent returns an event for an item with all fields set.
func overdueEvent() message.Event {
	return message.Event{
		ID: "work-item:5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10:status:Overdue:1:pager", Type: message.TypeOverdue,
		Subject: "renew", Time: "2026-12-01T11:00:02Z",
		Data: message.Data{
			Namespace: "ops", Name: "renew", Title: "Renew the ingress certificate",
			Description: "It expires on the 8th.\nThe CA takes two days.", Assignee: "sre-oncall", Priority: "Critical",
			DueTime: "2026-12-01T11:00:00Z", Transition: "Overdue", Occurrence: 1,
			Links: []message.Link{{Title: "Runbook", URL: "https://wiki.example.com/certs?a=1&b=2"}, {URL: "https://ca.example.com/"}},
		},
	}
}

func escalatedEvent() message.Event {
	event := overdueEvent()
	event.ID, event.Type = strings.Replace(event.ID, "Overdue", "Escalated-1", 1), message.TypeEscalated
	event.Data.Transition, event.Data.EscalationLevel = "Escalated", 1
	return event
}

func clearedEvent() message.Event {
	event := overdueEvent()
	event.Type, event.Data.Transition, event.Data.Reason, event.Data.Clears = message.TypeCleared, "Cleared", "Completed", []string{event.ID}
	event.ID = strings.Replace(event.ID, "Overdue", "Cleared-1", 1)
	return event
}

func testEvent() message.Event {
	return message.NewTestEvent(wrappers.MakeProvider("pager", "ops").Obj(), "provider-test:1", time.Date(2026, 12, 1, 11, 0, 0, 0, time.UTC))
}

func render(event message.Event) string {
	body, _ := pagerduty.Type{}.Render(nil, event)
	return body
}

// body is the request body as PagerDuty parses it.
type body struct {
	Routing string `json:"routing_key"`
	Action  string `json:"event_action"`
	Dedup   string `json:"dedup_key"`
	Payload struct {
		Summary, Source, Severity string
		Details                   map[string]string `json:"custom_details"`
	}
	Links []struct{ Href, Text string }
}

func parseBody(t *testing.T, raw string) body {
	t.Helper()
	var b body
	if err := json.Unmarshal([]byte(raw), &b); err != nil || !utf8.ValidString(raw) {
		t.Fatalf("invalid JSON or UTF-8: %v\n%s", err, raw)
	}
	return b
}

func TestBodies(t *testing.T) {
	t.Parallel()
	for name, event := range map[string]message.Event{"overdue": overdueEvent(), "escalated": escalatedEvent(), "cleared": clearedEvent(), "test": testEvent()} {
		providertest.CheckGoldenJSON(t, name+".json", render(event))
	}
}

// PagerDuty displays all fields as plain text, so nothing needs to be escaped or removed.
func TestUserTextIsNotEscaped(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"a mention":               "<!channel> @everyone <at>all</at>",
		"Markdown":                "*bold* [a](http://b) `code`",
		"a formula":               "{{DATE(2026-12-01T11:00:00Z)}}",
		"right to left":           "\u202eשלום \u200fمرحبا",
		"maximum number of emoji": strings.Repeat("😀", 256),
		"HTML":                    `<b onclick="a()">&amp;</b>`,
		"JSON":                    `","routing_key":"x`,
		"multiple lines":          "a\r\nBcc: x",
	} {
		event := overdueEvent()
		event.Data.Title, event.Data.Description, event.Data.Assignee, event.Data.Links[0].Title = text, text, text, text
		got := parseBody(t, render(event))
		line := strings.ReplaceAll(text, "\r\n", " ")
		want := []string{"Overdue: " + line, strings.ReplaceAll(text, "\r", ""), line, line}
		if diff := cmp.Diff(want, []string{got.Payload.Summary, got.Payload.Details["Description"], got.Payload.Details["Assignee"], got.Links[0].Text}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		if got.Routing != "" {
			t.Errorf("%s: the body has a routing key", name)
		}
	}
}

func TestLongTextsFit(t *testing.T) {
	t.Parallel()
	event := overdueEvent()
	event.Data.Title, event.Data.Description = strings.Repeat("é", 2000), strings.Repeat("\u2028.", 4096)
	raw := render(event)
	if got := utf8.RuneCountInString(parseBody(t, raw).Payload.Summary); got != 1024 {
		t.Errorf("the summary has %d characters", got)
	}
	if len(raw) > 20000 || len(raw) < 20000-16 {
		t.Errorf("%d bytes, want just under 20000", len(raw))
	}
}

func TestPriorityMapsToSeverity(t *testing.T) {
	t.Parallel()
	for priority, want := range map[string]string{
		"Critical": "critical", "High": "error", "Normal": "warning", "Low": "info", "OfALaterVersion": "warning",
	} {
		event := overdueEvent()
		event.Data.Priority = priority
		if got := parseBody(t, render(event)).Payload.Severity; got != want {
			t.Errorf("%s: %s, want %s", priority, got, want)
		}
	}
}
