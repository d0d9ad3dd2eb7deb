// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"golang.org/x/net/html"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/email"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

const key = "work-item:5d0c3f8e-6f0a-4a5e-9c60-0e2f1b7a9d11:status:Overdue:1:mail"

func overdue() message.Event {
	return message.Event{
		ID: key, Type: message.TypeOverdue, Time: "2026-12-01T09:00:00Z",
		Data: message.Data{
			Namespace: "ops", Name: "renew-ingress", Title: "Renew the certificate of ingress", Assignee: "Zoë", Priority: "High",
			Description: "It expires on the 8th:\r\n  1. order\r\n  2. install & test <all> hosts\r\n", DueTime: "2026-12-01T09:00:00Z",
			Links: []message.Link{{Title: "Runbook", URL: "https://wiki.example.com/tls?a=1&b=2"}, {URL: "https://ca.example.com"}},
		},
	}
}

func escalated() message.Event {
	event := overdue()
	event.Type, event.Data.EscalationLevel, event.Data.Priority = message.TypeEscalated, 2, "Normal"
	event.Data.Title = "Продлить сертификат"
	event.Data.Description = "Срок действия истекает восьмого числа. Сначала закажите новый, затем установите его."
	event.Data.Links = nil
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
	event.Type, event.Data.Reason, event.Data.SnoozedUntil = message.TypeCleared, "Snoozed", "2026-12-02T09:00:00Z"
	return event
}

func testEvent() message.Event {
	return message.NewTestEvent(wrappers.MakeProvider("mail", "ops").Obj(), key, noon)
}

// The golden files contain the messages as sent.
func TestGoldenEmails(t *testing.T) {
	t.Parallel()
	sender := newSender(t, email.Config{Host: "smtp.example.com", Port: 587, TLS: email.StartTLS, From: "Work items <work@example.com>", To: []string{"ops@example.com", "Zoë <zoe@example.com>"}})
	for name, event := range map[string]message.Event{
		"overdue": overdue(), "escalated": escalated(), "acknowledged": acknowledged(), "cleared": cleared(), "test": testEvent(),
	} {
		body, contentType := email.Type{}.Render(nil, event)
		if contentType != "application/json" {
			t.Errorf("%s: the content type is %q", name, contentType)
		}
		msg := delivery.Message{Key: key, Body: []byte(body), Time: noon}
		if name == "escalated" || event.IsFollowUp() {
			msg.Thread = "<first@example.com>"
		}
		got, err := sender.Preview(msg)
		if err != nil {
			t.Fatal(err)
		}
		providertest.CheckGolden(t, name+".txt", got+"\n")
	}
}

// specialTexts holds strings with a special meaning in some format. An email must show them literally.
var specialTexts = []string{
	"<!channel> @everyone *bold* [a](http://b)", "{{DATE(2026-12-01T09:00:00Z, SHORT)}} {{.Headline}}", "x\r\nBcc: x@example.com\r\n\r\nhello",
	"\u202eright to left\u202c עברית", strings.Repeat("🎉", 256), "<script>alert(1)</script><b>&amp;", ".\r\n.\r\nQUIT",
	strings.Repeat("long", 60), "tab\tand  two spaces",
}

func TestUserTextIsShownLiterally(t *testing.T) {
	t.Parallel()
	for _, text := range specialTexts {
		server := startServer(t, email.None)
		event := overdue()
		event.Data.Title, event.Data.Assignee, event.Data.Description = text, text, text
		event.Data.Links = []message.Link{{Title: text, URL: "https://example.com/" + strings.Repeat("x", 900)}}
		body, _ := email.Type{}.Render(nil, event)
		result := newSender(t, configFor(t, server.Target())).Send(t.Context(), delivery.Message{Key: key, Body: []byte(body), Time: noon})
		if result.Reason != "Accepted" {
			t.Fatalf("%q: %+v", text, result)
		}
		m, line := readSingleMessage(t, server), strings.Join(strings.Fields(text), " ")
		if len(m.Header) != 9 || m.Header.Get("Bcc") != "" {
			t.Errorf("%q: headers %v", text, m.Header)
		}
		subject, plain, page := channels.ReadMail(m)
		if subject != "Overdue: "+line {
			t.Errorf("%q: subject %q", text, subject)
		}
		for _, want := range []string{"Assignee: " + line + "\n", "\n" + strings.ReplaceAll(strings.TrimSpace(text), "\r\n", "\n") + "\n", "\n" + line + ":\nhttps://"} {
			if !strings.Contains(plain, want) {
				t.Errorf("%q is not in the text:\n%s", want, plain)
			}
		}
		shown := extractText(t, page)
		if strings.Count(shown, line) < 3 || !strings.Contains(shown, strings.ReplaceAll(strings.TrimSpace(text), "\r\n", "")) {
			t.Errorf("%q does not appear literally in the page:\n%s", text, shown)
		}
	}
}

// extractText returns the text of an HTML page. It fails the test if the page contains an injected element.
func extractText(t *testing.T, page string) string {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	for node := range root.Descendants() {
		switch {
		case node.Type == html.TextNode:
			text.WriteString(node.Data)
		case node.Type == html.ElementNode && (node.Data == "script" || node.Data == "img"):
			t.Errorf("the page has the element %s", node.Data)
		}
	}
	return text.String()
}

func TestPayloadFitsSizeLimit(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"x", "\"", "&", "é", "語", "🎉", "\n"} {
		event := overdue()
		event.Data.Title, event.Data.Assignee, event.Data.Description = strings.Repeat(text, 256), strings.Repeat(text, 253), strings.Repeat(text, 4096)
		event.Data.Links = nil
		for range 8 {
			event.Data.Links = append(event.Data.Links, message.Link{Title: strings.Repeat(text, 128), URL: "https://example.com/" + strings.Repeat("&", 1000)})
		}
		body, _ := email.Type{}.Render(nil, event)
		if len(body) > 20480 || !utf8.ValidString(body) || !json.Valid([]byte(body)) {
			t.Errorf("%q: %d bytes: %.100s", text, len(body), body)
		}
	}
}

func TestImportanceFollowsPriority(t *testing.T) {
	t.Parallel()
	for priority, want := range map[v1alpha1.WorkItemPriority]bool{
		v1alpha1.PriorityLow: false, v1alpha1.PriorityNormal: false, v1alpha1.PriorityHigh: true, v1alpha1.PriorityCritical: true,
	} {
		event := overdue()
		event.Data.Priority = string(priority)
		if body, _ := (email.Type{}).Render(nil, event); strings.Contains(body, `"importance":"high"`) != want {
			t.Errorf("%s: %.100s", priority, body)
		}
	}
}
