// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// humanTypes are the provider types that render a notice.
var humanTypes = []v1alpha1.ProviderType{v1alpha1.ProviderSlack, v1alpha1.ProviderMicrosoftTeams, v1alpha1.ProviderPagerDuty, v1alpha1.ProviderEmail}

// renderBody returns the payload for an event. It fails the test if an expression fails.
func renderBody(t *testing.T, spec v1alpha1.NotificationProviderSpec, event message.Event) string {
	t.Helper()
	p := wrappers.MakeProvider("ops", "ops").Obj()
	p.Spec = spec
	payload, err := provider.RenderPayload(p, event)
	if err != nil || payload.ExpressionError != "" || !json.Valid([]byte(payload.Body)) {
		t.Fatalf("%s: %v %s\n%s", spec.Type, err, payload.ExpressionError, payload.Body)
	}
	return payload.Body
}

func TestEveryMessageNamesTheCluster(t *testing.T) {
	t.Parallel()
	event := newEvent(message.TypeOverdue, "Renew", "")
	event.Data.Cluster = "prod-eu"
	for _, kind := range append([]v1alpha1.ProviderType{v1alpha1.ProviderWebhook}, humanTypes...) {
		for _, spec := range []v1alpha1.NotificationProviderSpec{{}, {Text: "'a'"}, {Text: `'a\nb'`}, {Headline: "'a'"}} {
			spec.Type = kind
			if body := renderBody(t, spec, event); !strings.Contains(body, "prod-eu") {
				t.Errorf("%s with text %q and headline %q:\n%s", kind, spec.Text, spec.Headline, body)
			}
		}
	}
}

func TestTimesUseTheProviderTimeZone(t *testing.T) {
	t.Parallel()
	event := newEvent(message.TypeReminder, "File the report", "")
	event.Data.DueTime = "2027-01-01T01:00:00Z"
	quiet := &v1alpha1.QuietHours{TimeZone: "Europe/Berlin"}
	for name, tc := range map[string]struct {
		spec v1alpha1.NotificationProviderSpec
		want string
	}{
		"default":          {v1alpha1.NotificationProviderSpec{}, "1 January 2027, 01:00 UTC"},
		"own zone":         {v1alpha1.NotificationProviderSpec{TimeZone: "America/Los_Angeles", Quiet: quiet}, "31 December 2026, 17:00 PST"},
		"quiet hours":      {v1alpha1.NotificationProviderSpec{Quiet: quiet}, "1 January 2027, 02:00 CET"},
		"no abbreviation":  {v1alpha1.NotificationProviderSpec{TimeZone: "Asia/Kathmandu"}, "1 January 2027, 06:45 UTC+05:45"},
		"unknown own zone": {v1alpha1.NotificationProviderSpec{TimeZone: "Berlin"}, "1 January 2027, 01:00 UTC"},
	} {
		for _, tc.spec.Type = range humanTypes {
			body := renderBody(t, tc.spec, event)
			if !strings.Contains(body, "Due "+tc.want+": File the report") || !strings.Contains(body, "day, "+tc.want) {
				t.Errorf("%s, %s: want %s in the headline and the due time:\n%s", name, tc.spec.Type, tc.want, body)
			}
		}
	}
}

func TestCustomHeadlineKeepsTheDetails(t *testing.T) {
	t.Parallel()
	const expression = "'Billing: ' + event.data.headline"
	event := newEvent(message.TypeOverdue, "Renew", "It expires.")
	for _, kind := range humanTypes {
		body := renderBody(t, v1alpha1.NotificationProviderSpec{Type: kind, Headline: expression}, event)
		if !strings.Contains(body, `"Billing: Overdue: Renew"`) || !strings.Contains(body, "It expires.") || !strings.Contains(body, "workitem complete") {
			t.Errorf("%s with headline:\n%s", kind, body)
		}
		// One line is a complete chat message, but would leave an email or an incident without a body.
		hasBody := kind == v1alpha1.ProviderEmail || kind == v1alpha1.ProviderPagerDuty
		body = renderBody(t, v1alpha1.NotificationProviderSpec{Type: kind, Text: expression}, event)
		if !strings.Contains(body, `"Billing: Overdue: Renew"`) || strings.Contains(body, "It expires.") != hasBody {
			t.Errorf("%s with one line of text:\n%s", kind, body)
		}
	}
}

// The API server would reject an outbox with a larger body, and the notification would not be sent.
func TestLargestItemFitsInAnOutbox(t *testing.T) {
	t.Parallel()
	_, link := longestLink()
	for _, c := range []string{`"`, "&", "😀", "\u2028"} {
		for _, eventType := range []string{message.TypeEscalated, message.TypeRepeated, message.TypeAcknowledged, message.TypeCleared} {
			event := newEvent(eventType, strings.Repeat(c, 256), strings.Repeat(c, 4096))
			data := &event.Data
			data.Namespace, data.Name, data.Entry = strings.Repeat("n", 63), strings.Repeat("i", 253), strings.Repeat("e", 63)
			data.Assignee, data.Cluster, data.AnswerURL = strings.Repeat(c, 253), strings.Repeat(c, 100), link
			data.BoardURL = longestBoardURL
			data.Reason, data.CompletedBy, data.CompletionNote = "Completed", data.Assignee, data.Description
			data.Cause, data.AcknowledgedBy, data.AcknowledgementNote = "Reassigned", data.Assignee, data.Description
			for _, kind := range append([]v1alpha1.ProviderType{v1alpha1.ProviderWebhook}, humanTypes...) {
				for _, headline := range []string{"", "'a' + event.data.description"} {
					if body := renderBody(t, v1alpha1.NotificationProviderSpec{Type: kind, Headline: headline}, event); len(body) > 20000 {
						t.Errorf("%s, %s, %q, headline %q: %d bytes", kind, eventType, c, headline, len(body))
					}
				}
			}
		}
	}
}
