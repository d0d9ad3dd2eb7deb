// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// groupingTypes are the types for which admission allows spec.grouping.
var groupingTypes = []v1alpha1.ProviderType{v1alpha1.ProviderSlack, v1alpha1.ProviderMicrosoftTeams, v1alpha1.ProviderEmail}

func newProviderOfType(kind v1alpha1.ProviderType) *v1alpha1.NotificationProvider {
	p := wrappers.MakeProvider("p", "ops").Obj()
	p.Spec.Type = kind
	return p
}

// The providers have no spec.grouping, because a user may enable it after the outboxes were created.
func TestPayloadHasGroupEntry(t *testing.T) {
	t.Parallel()
	const link = "https://workitems.example.com/a/abc"
	longest := link + strings.Repeat("a", 2048-len(link))
	for name, tc := range map[string]struct {
		eventType, headline, text, link string
		want                            *v1alpha1.GroupEntry
	}{
		"default":           {link: link, want: &v1alpha1.GroupEntry{Headline: "Overdue: Renew it", AnswerURL: link}},
		"no link":           {want: &v1alpha1.GroupEntry{Headline: "Overdue: Renew it"}},
		"spec.headline":     {headline: "'Late: ' + event.data.name", want: &v1alpha1.GroupEntry{Headline: "Late: renew"}},
		"spec.text":         {text: `'First\nSecond'`, link: link, want: &v1alpha1.GroupEntry{Headline: "First", AnswerURL: link}},
		"failed expression": {text: "event.data.assignee.split('@')[1]", want: &v1alpha1.GroupEntry{Headline: "Overdue: Renew it"}},
		"long headline":     {headline: "event.data.description", want: &v1alpha1.GroupEntry{Headline: strings.Repeat("ü", 511) + "…"}},
		"longest link":      {link: longest, want: &v1alpha1.GroupEntry{Headline: "Overdue: Renew it", AnswerURL: longest}},
		"link too long":     {link: longest + "a"},
		"test event":        {eventType: message.TypeTest},
	} {
		for _, kind := range groupingTypes {
			p := newProviderOfType(kind)
			p.Spec.Headline, p.Spec.Text = tc.headline, tc.text
			event := newEvent(message.TypeOverdue, "Renew\nit", strings.Repeat("ü", 513))
			event.Data.AnswerURL = tc.link
			if tc.eventType != "" {
				event.Type = tc.eventType
			}
			got, err := provider.RenderPayload(p, event)
			if diff := cmp.Diff(tc.want, got.Entry); err != nil || diff != "" {
				t.Errorf("%s, %s: %v (-want +got):\n%s", kind, name, err, diff)
			}
		}
	}
}

func TestTypesWithoutGroupingHaveNoEntry(t *testing.T) {
	t.Parallel()
	for _, kind := range []v1alpha1.ProviderType{v1alpha1.ProviderWebhook, v1alpha1.ProviderPagerDuty} {
		got, err := provider.RenderPayload(newProviderOfType(kind), newEvent(message.TypeOverdue, "Renew", ""))
		if err != nil || got.Entry != nil {
			t.Errorf("%s: got %+v, %v", kind, got.Entry, err)
		}
	}
}
