// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// longestLink returns an answer link of the maximum length.
func longestLink() (g signedlink.Grant, url string) {
	g = signedlink.Grant{
		Namespace: strings.Repeat("n", 63), Name: strings.Repeat("i", 253), UID: strings.Repeat("u", 36), Occurrence: 1<<31 - 1,
		Provider: strings.Repeat("p", 63) + "/" + strings.Repeat("p", 63), Since: time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC),
	}
	return g, g.UnsignedURL("https://" + strings.Repeat("a", 245))
}

// Each type renders the link as a button, even with custom text. Signing the link changes nothing else in the body.
func TestUserFacingPayloadsIncludeAnswerLink(t *testing.T) {
	t.Parallel()
	grant, url := longestLink()
	keys := signedlink.Keys{{Secret: []byte(strings.Repeat("k", 32))}}
	for kind, parts := range map[v1alpha1.ProviderType][]string{
		v1alpha1.ProviderSlack: {
			`"attachments":[{"fallback":"Take action: URL","actions":[{"type":"button","text":"Take action","url":"URL","style":"primary"}]}]`,
			// The channel shows only the blocks of a broadcast reply.
			`{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"link","text":"Take action","url":"URL"}]}]}`,
		},
		v1alpha1.ProviderMicrosoftTeams: {`{"type":"ActionSet","actions":[{"type":"Action.OpenUrl","title":"Take action","url":"URL"}]}`},
		v1alpha1.ProviderPagerDuty:      {`"client_url":"URL"`},
		v1alpha1.ProviderEmail:          {`\nTake action:\nURL\n`, `<a href=\"URL\" style=`},
	} {
		for _, text := range []string{"", "'Custom: ' + event.data.title"} {
			p := wrappers.MakeProvider("p", "ops").Obj()
			p.Spec.Type, p.Spec.Text = kind, text
			event := newEvent(message.TypeOverdue, strings.Repeat("ü", 256), strings.Repeat("ü", 4096))
			without, err := provider.RenderPayload(p, event)
			if err != nil {
				t.Fatal(err)
			}
			event.Data.AnswerURL = url
			got, err := provider.RenderPayload(p, event)
			if err != nil || len(got.Body) > 20000 || !json.Valid([]byte(got.Body)) {
				t.Fatalf("%s: %v, %d bytes", kind, err, len(got.Body))
			}
			signed := string(grant.Sign([]byte(got.Body), keys))
			token := grant.Token(keys)
			for _, part := range parts {
				part = strings.ReplaceAll(part, "URL", url[:len(url)-len(token)]+token)
				if !strings.Contains(signed, part) || strings.Contains(without.Body, "Take action") {
					t.Errorf("%s: want %s in\n%s", kind, part, signed)
				}
			}
			if len(signed) != len(got.Body) || strings.Contains(got.Body, token) {
				t.Errorf("%s: the stored body contains a valid token, or signing changed its length", kind)
			}
		}
	}
}

// Webhook payloads are often stored where others can read them.
func TestWebhookAnswerLinkIsOptIn(t *testing.T) {
	t.Parallel()
	event := newEvent(message.TypeOverdue, "Renew", "")
	before := event.In(time.UTC).JSON()
	event.Data.AnswerURL = "https://workitems.example.com/a/abc"
	for setting, want := range map[v1alpha1.WebhookAnswerURL]string{
		"": before, v1alpha1.AnswerURLOmit: before,
		v1alpha1.AnswerURLInclude: strings.Replace(before, `,"headline":`, `,"answerURL":"https://workitems.example.com/a/abc","headline":`, 1),
	} {
		p := wrappers.MakeProvider("p", "ops").Obj()
		p.Spec.Webhook.AnswerURL = setting
		if got, err := provider.RenderPayload(p, event); err != nil || got.Body != want {
			t.Errorf("%q: got %v, %s", setting, err, got.Body)
		}
		p.Spec.Webhook.Format, p.Spec.Webhook.Body = v1alpha1.FormatExpression, "'<' + event.data.answerURL + '>'"
		if got, err := provider.RenderPayload(p, event); err != nil || (got.Body == "<>") == (setting == v1alpha1.AnswerURLInclude) {
			t.Errorf("%q: expression returned %v, %s", setting, err, got.Body)
		}
	}
}
