// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// maxBody is the longest body, as weight gives it. Slack refuses blocks of more than about
// 13,200 characters as msg_blocks_too_long. It does not say how it counts them, and they grow when
// it stores them.
const maxBody = 10000

// body is what both ways of posting take.
type body struct {
	// Text is what a phone's notification shows.
	Text string `json:"text"`
	// Mrkdwn is false: Text has no markup.
	Mrkdwn bool `json:"mrkdwn"`
	// UnfurlLinks and UnfurlMedia are false: Slack shows no previews of links.
	UnfurlLinks bool `json:"unfurl_links"`
	UnfurlMedia bool `json:"unfurl_media"`
	// Blocks are what people see in the channel, in place of Text.
	Blocks []part `json:"blocks"`
	// Attachments have the button. One in a block tells its app of each click, and shows people a warning
	// if that does not answer.
	Attachments []attachment `json:"attachments,omitempty"`
}

// attachment is shown below the blocks. Fallback stands for it where it cannot be shown.
type attachment struct {
	Fallback string   `json:"fallback"`
	Actions  []button `json:"actions"`
}

// button opens a page.
type button struct {
	Type  string `json:"type"`
	Text  string `json:"text"`
	URL   string `json:"url"`
	Style string `json:"style"`
}

// part is a block of rich text, or an element within one. Type says which fields it has.
type part struct {
	Type      string          `json:"type"`
	Text      string          `json:"text,omitempty"`
	Style     map[string]bool `json:"style,omitempty"`
	URL       string          `json:"url,omitempty"`
	Timestamp *int64          `json:"timestamp,omitempty"`
	Format    string          `json:"format,omitempty"`
	Fallback  string          `json:"fallback,omitempty"`
	Elements  []part          `json:"elements,omitempty"`
}

func text(s string) part            { return part{Type: "text", Text: s} }
func section(elements ...part) part { return part{Type: "rich_text_section", Elements: elements} }
func block(elements ...part) part   { return part{Type: "rich_text", Elements: elements} }
func preformatted(elements ...part) part {
	return part{Type: "rich_text_preformatted", Elements: elements}
}

// bodyOf is the message that tells of an event. Spaces stand for what its characters weigh more
// than their bytes, until it fits.
func bodyOf(event message.Event) string {
	fitted := message.Fit(event, maxBody, func(e message.Event) string {
		encoded := encode(e.Notice())
		return encoded + strings.Repeat(" ", weight(encoded)-len(encoded))
	})
	return strings.TrimRight(fitted, " ")
}

// weight is the length of JSON in which everything beyond ASCII is escaped: the longest form in
// which Slack may count it.
func weight(encoded string) int {
	total := 0
	for _, c := range encoded {
		if c < utf8.RuneSelf {
			total++
		} else {
			total += utf16.RuneLen(c) * len(`\u0000`)
		}
	}
	return total
}

func encode(n message.Notice) string {
	// These three are control characters in a text, whether it has markup or not.
	escaped := strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(n.Headline)
	out := body{Text: escaped, Blocks: []part{block(summary(n))}}
	if n.Description != "" {
		lines := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(n.Description)
		out.Blocks = append(out.Blocks, block(section(text(lines))))
	}
	if len(n.Links) > 0 {
		out.Blocks = append(out.Blocks, block(links(n.Links)))
	}
	if len(n.Answers) > 0 {
		var answers []part
		for _, answer := range n.Answers {
			answers = append(answers, section(text(answer.Does+":")), preformatted(text(answer.Command)))
		}
		out.Blocks = append(out.Blocks, block(answers...))
	}
	if n.AnswerURL != "" {
		out.Attachments = []attachment{{
			Fallback: message.AnswerTitle + ": " + n.AnswerURL,
			Actions:  []button{{Type: "button", Text: message.AnswerTitle, URL: n.AnswerURL, Style: "primary"}},
		}}
	}
	encoded, err := message.JSON(out)
	if err != nil {
		panic("encoding strings and numbers cannot fail: " + err.Error())
	}
	return encoded
}

// summary is the headline with what is known in a word or two. Slack shows the due time in the
// reader's time zone.
func summary(n message.Notice) part {
	headline := text(n.Headline)
	headline.Style = map[string]bool{"bold": true}
	elements := []part{headline}
	if !n.Due.IsZero() {
		elements = append(elements, text("\nDue: "),
			part{Type: "date", Timestamp: new(n.Due.Unix()), Format: "{date_long}, {time}", Fallback: n.DueText()})
	}
	var facts strings.Builder
	for _, fact := range n.Facts {
		facts.WriteString("\n" + fact.Name + ": " + fact.Value)
	}
	if facts.Len() > 0 {
		elements = append(elements, text(facts.String()))
	}
	return section(elements...)
}

// links has each link on a line of its own.
func links(pages []message.Link) part {
	var elements []part
	for i, page := range pages {
		if i > 0 {
			elements = append(elements, text("\n"))
		}
		link := part{Type: "link", URL: page.URL}
		if page.Title != page.URL {
			link.Text = page.Title
		}
		elements = append(elements, link)
	}
	return section(elements...)
}
