// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams

import (
	"regexp"
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

const (
	// mediaType is the content type of all requests. Without the charset, Teams may corrupt emoji.
	mediaType = "application/json; charset=utf-8"
	// maxBody is the payload size limit in bytes. Teams accepts about 28 KB measured in UTF-16, which can double the
	// size of the text. The limit leaves room for a mention.
	maxBody = 13400
	// maxActions is the number of buttons that Teams shows per ActionSet.
	maxActions = 6
)

// post is the request body sent to the workflow.
type post struct {
	Type string `json:"type"`
	// Summary is shown in push notifications if the workflow forwards it.
	Summary     string       `json:"summary"`
	Attachments []attachment `json:"attachments"`
}

type attachment struct {
	ContentType string  `json:"contentType"`
	ContentURL  *string `json:"contentUrl"`
	Content     card    `json:"content"`
}

// card is an Adaptive Card.
type card struct {
	Schema string `json:"$schema"`
	Type   string `json:"type"`
	// Version is the lowest schema version with all the features used here. Every client supports it.
	Version string `json:"version"`
	// FallbackText may be shown in previews of the card.
	FallbackText string    `json:"fallbackText"`
	Teams        layout    `json:"msteams"`
	Body         []element `json:"body"`
}

type layout struct {
	Width string `json:"width"`
	// Entities are the users that the card mentions.
	Entities []entity `json:"entities,omitempty"`
}

// element is a RichTextBlock with inlines, an ActionSet with actions, or a TextBlock with a mention. User text is never
// in a TextBlock or FactSet, because they interpret it as Markdown.
type element struct {
	Type      string   `json:"type"`
	Spacing   string   `json:"spacing,omitempty"`
	Separator bool     `json:"separator,omitempty"`
	Text      string   `json:"text,omitempty"`
	Wrap      bool     `json:"wrap,omitempty"`
	Inlines   []run    `json:"inlines,omitempty"`
	Actions   []action `json:"actions,omitempty"`
}

// run is a TextRun: plain text in one style.
type run struct {
	Type   string `json:"type"`
	Text   string `json:"text"`
	Size   string `json:"size,omitempty"`
	Weight string `json:"weight,omitempty"`
	Font   string `json:"fontType,omitempty"`
	// Open makes the text a link. Some clients ignore it, so a message must not depend on it.
	Open *action `json:"selectAction,omitempty"`
}

// action is an Action.OpenUrl: a button that opens a page.
type action struct {
	Type  string `json:"type"`
	Title string `json:"title"`
	URL   string `json:"url"`
}

// renderPayload renders the payload for an event within maxBody.
func renderPayload(event message.Event) string {
	return message.Fit(event, maxBody, func(event message.Event) string {
		notice := event.Notice()
		return encodeCard(notice.Headline, renderElements(notice), nil)
	})
}

func encodeCard(summary string, elements []element, mentions []entity) string {
	content := card{
		Schema:       "http://adaptivecards.io/schemas/adaptive-card.json",
		Type:         "AdaptiveCard",
		Version:      "1.2",
		FallbackText: summary,
		Teams:        layout{Width: "Full", Entities: mentions},
		Body:         elements,
	}
	return message.MustJSON(post{
		Type:        "message",
		Summary:     summary,
		Attachments: []attachment{{ContentType: "application/vnd.microsoft.card.adaptive", Content: content}},
	})
}

func renderElements(notice message.Notice) []element {
	elements := []element{heading(notice.Headline)}
	if due := notice.DueText(); due != "" {
		// Teams does not support the card functions that format a time in the reader's time zone.
		elements = append(elements, labelledLine("Due", run{Text: due}))
	}
	for _, fact := range notice.Facts {
		elements = append(elements, labelledLine(fact.Name, run{Text: fact.Value}))
	}
	if notice.Description != "" {
		elements = append(elements, renderSpans(notice.Spans()))
	}
	for _, command := range notice.Actions {
		elements = append(elements, labelledLine(command.Label, run{Text: command.Command, Font: "Monospace"}))
	}
	if notice.MainLink != nil {
		elements = append(elements, buttons("", *notice.MainLink))
	}
	for links := range slices.Chunk(notice.Links, maxActions) {
		elements = append(elements, buttons("", links...))
	}
	return elements
}

func heading(text string) element {
	return paragraph("", run{Text: text, Size: "Medium", Weight: "Bolder"})
}

func buttons(spacing string, links ...message.Link) element {
	set := element{Type: "ActionSet", Spacing: spacing}
	for _, link := range links {
		set.Actions = append(set.Actions, action{Type: "Action.OpenUrl", Title: link.Title, URL: link.URL})
	}
	return set
}

func renderSpans(spans []message.Span) element {
	var runs []run
	for _, span := range spans {
		text := run{Text: span.Text}
		if span.URL != "" {
			text.Open = &action{Type: "Action.OpenUrl", Title: message.BoardItemTitle, URL: span.URL}
		}
		runs = append(runs, text)
	}
	return paragraph("", runs...)
}

// labelledLine returns a line with a bold label.
func labelledLine(label string, text run) element {
	return paragraph("Small", run{Text: label + ": ", Weight: "Bolder"}, text)
}

func paragraph(spacing string, texts ...run) element {
	block := element{Type: "RichTextBlock", Spacing: spacing}
	for _, text := range texts {
		block.Inlines = append(block.Inlines, escapeFormulas(text)...)
	}
	return block
}

// formulaPattern matches the start of {{DATE(…)}} and {{TIME(…)}}, which some clients expand in a TextRun.
var formulaPattern = regexp.MustCompile(`\{\{(DATE|TIME)\(`)

// escapeFormulas splits a run between the opening braces of each formula, so that the text is displayed literally.
func escapeFormulas(text run) []run {
	text.Type = "TextRun"
	var runs []run
	for {
		match := formulaPattern.FindStringIndex(text.Text)
		if match == nil {
			return append(runs, text)
		}
		afterFirstBrace := match[0] + 1
		before := text
		before.Text = text.Text[:afterFirstBrace]
		runs = append(runs, before)
		text.Text = text.Text[afterFirstBrace:]
	}
}
