// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newEvent returns an event for a typical WorkItem.
func newEvent(kind, title, description string, links ...message.Link) message.Event {
	event := message.Event{
		SpecVersion: "1.0", ID: "work-item:3a92fdb0-e8a9-4b7c-bba1-62a9dc4b97a4:status:Overdue:1:sample",
		Source: "/namespaces/ops/workitems/renew", Type: kind, Subject: "renew", Time: "2026-12-01T09:00:02Z", DataContentType: "application/json",
		Data: message.Data{
			Namespace: "ops", Name: "renew", UID: "3a92fdb0-e8a9-4b7c-bba1-62a9dc4b97a4", Title: title, Description: description,
			Priority: "Normal", DueTime: "2026-12-01T09:00:00Z", Transition: "Overdue", Occurrence: 1, Links: links,
		},
	}
	if kind == message.TypeEscalated {
		event.Data.Transition, event.Data.EscalationLevel = "Escalated", 1
	}
	return event
}

// newExpressionWebhook returns a webhook provider with a body expression.
func newExpressionWebhook(body string) *v1alpha1.NotificationProvider {
	p := wrappers.MakeProvider("ops", "ops").Generation(7).Obj()
	p.Spec.Webhook.Format, p.Spec.Webhook.Body = v1alpha1.FormatExpression, body
	return p
}

func TestExpressionRendersBody(t *testing.T) {
	t.Parallel()
	event := newEvent(message.TypeOverdue, `<b> & "c"`, "")
	for body, want := range map[string]v1alpha1.Payload{
		"{'text': event.data.title, 'level': event.data.escalationLevel}": {Body: `{"level":0,"text":"<b> & \"c\""}`, ContentType: "application/json"},
		"[event.data.priority]":                   {Body: `["Normal"]`, ContentType: "application/json"},
		"event.data.title + ' is due'":            {Body: `<b> & "c" is due`, ContentType: "text/plain; charset=utf-8"},
		"event.data.assignee.split('@')[1]":       {Body: event.In(time.UTC).JSON(), ExpressionError: "spec.webhook.body failed: line 1, column 31: index out of bounds: 1; check size() first, as in parts.size() > 1 ? parts[1] : ''", ProviderGeneration: 7},
		"dyn(event.data.occurrence)":              {Body: event.In(time.UTC).JSON(), ExpressionError: "spec.webhook.body failed: the expression returns int, but must return a map, a list or a string; convert a number with string(…)", ProviderGeneration: 7},
		"event.data.title.matches('(') ? '' : ''": {Body: event.In(time.UTC).JSON(), ExpressionError: "spec.webhook.body failed: line 1, column 25: error parsing regexp: missing closing ): `(`", ProviderGeneration: 7},
	} {
		want.Format = v1alpha1.ProviderWebhook
		got, err := provider.RenderPayload(newExpressionWebhook(body), event)
		if err != nil {
			t.Errorf("%s: %v", body, err)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", body, diff)
		}
	}
}

// Only the description is truncated.
func TestLongBodyIsTruncated(t *testing.T) {
	t.Parallel()
	event := newEvent(message.TypeOverdue, "Renew", strings.Repeat("😀", 4096))
	got, err := provider.RenderPayload(newExpressionWebhook("{'a': event.data.description, 'b': event.data.description, 'c': event.data.title}"), event)
	if err != nil || got.ExpressionError != "" {
		t.Fatalf("got %v, %s", err, got.ExpressionError)
	}
	if len(got.Body) > 20000 || len(got.Body) < 19980 || !strings.HasSuffix(got.Body, `…","c":"Renew"}`) {
		t.Errorf("%d bytes, ending with %s", len(got.Body), got.Body[len(got.Body)-30:])
	}
	got, err = provider.RenderPayload(newExpressionWebhook("{'a': '"+strings.Repeat("x", 4000)+"'.replace('x', 'xxxxxx')}"), event)
	if err != nil || !strings.Contains(got.ExpressionError, "24008 bytes, which exceeds the limit of 20000") || !strings.HasPrefix(got.Body, `{"specversion"`) {
		t.Errorf("got %v, %s", err, got.ExpressionError)
	}
}

func TestExpressionErrorIsTruncated(t *testing.T) {
	t.Parallel()
	got, err := provider.RenderPayload(newExpressionWebhook("{'x': 'y'}[event.data.description]"), newEvent(message.TypeOverdue, "Renew", strings.Repeat("😀", 4096)))
	if err != nil || utf8.RuneCountInString(got.ExpressionError) != 1024 || !strings.HasSuffix(got.ExpressionError, "😀…") {
		t.Errorf("got %v, %q", err, got.ExpressionError)
	}
}

func TestNothingIsRenderedForABrokenExpression(t *testing.T) {
	t.Parallel()
	slack := wrappers.MakeProvider("ops", "ops").Obj()
	slack.Spec.Type, slack.Spec.Text = v1alpha1.ProviderSlack, "event.data.titel"
	for want, p := range map[string]*v1alpha1.NotificationProvider{
		"spec.webhook.body is invalid: line 1, column 11: undefined field 'titel'; event.data has ": newExpressionWebhook("event.data.titel"),
		"spec.text is invalid: line 1, column 11: undefined field 'titel'; event.data has ":         slack,
	} {
		if err := provider.Validate(p); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
		if got, err := provider.RenderPayload(p, message.Event{}); err == nil {
			t.Errorf("got %+v", got)
		}
	}
	// Webhooks ignore spec.text, and body without the format Expression.
	p := newExpressionWebhook("event.data.titel")
	p.Spec.Text, p.Spec.Webhook.Format = "nonsense", v1alpha1.FormatJSON
	if err := provider.Validate(p); err != nil {
		t.Error(err)
	}
}

// User-facing types show the custom text and the links, but no other fields of the item.
func TestTextExpressionReplacesDefaultText(t *testing.T) {
	t.Parallel()
	event := newEvent(message.TypeOverdue, "Renew", "It expires.", message.Link{Title: "Wiki", URL: "https://wiki.example.com"})
	for _, kind := range []v1alpha1.ProviderType{v1alpha1.ProviderSlack, v1alpha1.ProviderMicrosoftTeams, v1alpha1.ProviderPagerDuty, v1alpha1.ProviderEmail} {
		p := wrappers.MakeProvider("ops", "ops").Obj()
		p.Spec.Type, p.Spec.Text = kind, "event.data.title + ' soon\\nBefore ' + event.data.dueTime"
		got, err := provider.RenderPayload(p, event)
		if err != nil || got.ExpressionError != "" {
			t.Errorf("%s: %v, %s", kind, err, got.ExpressionError)
		}
		for text, want := range map[string]bool{
			"Renew soon": true, "Before 2026-12-01T09:00:00Z": true, "https://wiki.example.com": true, "It expires.": false, "kubectl": false, "Assignee": false,
		} {
			if strings.Contains(got.Body, text) != want {
				t.Errorf("%s: %q is in the body: %t, in\n%s", kind, text, !want, got.Body)
			}
		}
	}
}

func TestFailedTextExpressionFallsBackToDefault(t *testing.T) {
	t.Parallel()
	p := wrappers.MakeProvider("ops", "ops").Generation(7).Obj()
	p.Spec.Type, p.Spec.Slack = v1alpha1.ProviderSlack, &v1alpha1.SlackProvider{}
	p.Spec.Text = "event.data.title + ' is due\\nAsk ' + event.data.assignee.split('@')[1]"
	event := newEvent(message.TypeOverdue, "Renew", "")
	plain, err := provider.RenderPayload(p, event)
	if err != nil || !strings.HasPrefix(plain.ExpressionError, "spec.text failed: ") || plain.ProviderGeneration != 7 {
		t.Errorf("got %+v, %v", plain, err)
	}
	p.Spec.Text = ""
	if own, err := provider.RenderPayload(p, event); err != nil || own.Body != plain.Body {
		t.Errorf("got %+v, %v, want %s", own, err, plain.Body)
	}
}
