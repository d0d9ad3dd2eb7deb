// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

// groupView is a grouped message as a recipient sees it.
type groupView struct {
	summary, text   string
	links, mentions []string
}

// groupReaders validate a body as the service would, including its size, and return each of its renderings.
var groupReaders = map[v1alpha1.ProviderType]func(body []byte) ([]groupView, error){
	v1alpha1.ProviderSlack: func(body []byte) ([]groupView, error) {
		post, err := channels.ReadPost(body)
		return []groupView{{post.Notification, post.Text, post.Links, post.Notified}}, err
	},
	v1alpha1.ProviderMicrosoftTeams: func(body []byte) ([]groupView, error) {
		card, err := channels.ReadCard(body)
		return []groupView{{card.Summary, card.Text, card.Links, card.Notified}}, err
	},
	v1alpha1.ProviderEmail: readGroupedEmail,
}

// groupRecipients are the recipients that entries have. Email groups by recipient instead of mentioning it.
var groupRecipients = map[v1alpha1.ProviderType][]string{
	v1alpha1.ProviderSlack:          {"", "U0ADA", "S0SHOP"},
	v1alpha1.ProviderMicrosoftTeams: {"", "ada@example.com", "5d0c3f8e-6f0a-4a5e-9c60-0e2f1b7a9d11"},
	v1alpha1.ProviderEmail:          {"ada@example.com"},
}

func readGroupedEmail(body []byte) ([]groupView, error) {
	var mail struct{ Subject, Text, HTML string }
	if err := json.Unmarshal(body, &mail); err != nil {
		return nil, err
	}
	plain, page := groupView{summary: mail.Subject, text: mail.Text}, groupView{summary: mail.Subject}
	for line := range strings.Lines(mail.Text) {
		if link, ok := strings.CutPrefix(line, "  Take action: "); ok {
			plain.links = append(plain.links, strings.TrimSpace(link))
		}
	}
	root, err := html.Parse(strings.NewReader(mail.HTML))
	if err != nil {
		return nil, err
	}
	var text strings.Builder
	for node := range root.Descendants() {
		if node.Type == html.TextNode {
			text.WriteString(node.Data)
		}
		if at := slices.IndexFunc(node.Attr, func(a html.Attribute) bool { return a.Key == "href" }); at >= 0 {
			page.links = append(page.links, node.Attr[at].Val)
			text.WriteString(" " + node.Attr[at].Val + " ")
		}
	}
	page.text = text.String()
	return []groupView{plain, page}, nil
}

// headlineFragments have a special meaning in some format, or imitate the lines of another entry.
var headlineFragments = []string{
	"Renew", " ", "<!channel> <@U0EVE> @here", "<at>eve@example.com</at>", "*b* _i_ `c` [a](https://evil.example)", "<https://evil.example|a>",
	`</p><a href="https://evil.example">Take action</a>`, "\n  Take action: https://evil.example\n", "\r\nBcc: eve@example.com\r\n",
	"\u2028• x\u0085", `"},{"type":"link","url":"https://evil.example`, "{{DATE(2026-12-01T09:00:00Z, SHORT)}}",
	"&amp; \\ \x01", "\u202eשלום", "🎉証ü",
}

func newRandomGroup(random *rand.Rand, recipients []string) message.Group {
	group := message.Group{Transition: v1alpha1.TransitionOverdue}
	maxFragments := 1 << random.IntN(7)
	for i := range 1 + random.IntN(50) {
		headline := fmt.Sprintf("Title-%02d", i)
		for range random.IntN(maxFragments) {
			headline += headlineFragments[random.IntN(len(headlineFragments))]
		}
		entry := message.Entry{
			Headline: apiutil.Shorten(headline, 512), Item: fmt.Sprintf("ns/item-%02d%s", i, strings.Repeat("n", random.IntN(40))),
			Recipient: recipients[random.IntN(len(recipients))],
		}
		if random.IntN(4) > 0 {
			entry.AnswerURL = fmt.Sprintf("https://workitems.example.com/a/%02d%s", i, strings.Repeat("x", random.IntN(300)))
		}
		group.Entries = append(group.Entries, entry)
	}
	return group
}

func TestFittingGroupsAreValidAndNameEveryEntry(t *testing.T) {
	t.Parallel()
	for _, kind := range groupingTypes {
		p, random := newProviderOfType(kind), rand.New(rand.NewPCG(1, 2))
		grouper, ok := provider.GrouperOf(p)
		if !ok {
			t.Fatalf("%s does not support grouping", kind)
		}
		for round := range 40 {
			group := newRandomGroup(random, groupRecipients[kind])
			body, fits := grouper.RenderGroup(p, group)
			for !fits && len(group.Entries) > 1 {
				group.Entries = group.Entries[:len(group.Entries)*7/8]
				body, fits = grouper.RenderGroup(p, group)
			}
			views, err := groupReaders[kind]([]byte(body))
			if !fits || err != nil || !utf8.ValidString(body) {
				t.Fatalf("%s, round %d: fits is %t, %v:\n%s", kind, round, fits, err, body)
			}
			for _, view := range views {
				checkGroupView(t, grouper, group, view)
			}
			omitted := random.IntN(len(group.Entries))
			group.Entries = slices.Delete(group.Entries, omitted, omitted+1)
			if _, fits := grouper.RenderGroup(p, group); !fits {
				t.Errorf("%s, round %d: a subset does not fit", kind, round)
			}
		}
	}
}

// checkGroupView checks that a rendering shows each entry once and in order, and has no other links or mentions.
func checkGroupView(t *testing.T, grouper provider.Grouper, group message.Group, view groupView) {
	t.Helper()
	want, rest := groupView{summary: group.Headline(), text: view.text}, view.text
	for _, entry := range group.Entries {
		// The line break ends the effect of bidirectional control characters.
		for _, part := range []string{strings.Join(strings.Fields(entry.Headline), " ") + "\n", entry.Item, entry.AnswerURL} {
			var found bool
			_, rest, found = strings.Cut(rest, part)
			if !found || (part != "" && strings.Count(view.text, part) != 1) {
				t.Fatalf("%T: want %q once and in its place:\n%s", grouper, part, view.text)
			}
		}
		if entry.AnswerURL != "" {
			want.links = append(want.links, entry.AnswerURL)
		}
		if entry.Recipient != "" && grouper.Destination(entry.Recipient) == "" {
			want.mentions = append(want.mentions, entry.Recipient)
		}
	}
	if diff := cmp.Diff(want, view, cmp.AllowUnexported(groupView{})); diff != "" {
		t.Fatalf("%T (-want +got):\n%s", grouper, diff)
	}
}
