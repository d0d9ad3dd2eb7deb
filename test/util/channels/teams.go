// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package channels

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf16"
)

// Card is an Adaptive Card as Microsoft Teams displays it.
type Card struct {
	// Summary is the text of the push notification.
	Summary string
	// Text has one line per element. Buttons are rendered as their title followed by the URL, and mentions as @ID.
	Text string
	// Notified are the IDs of the mentioned users, and Links the URLs of the buttons and links.
	Notified, Links []string
}

// cardRequest holds the documented properties of a workflow request that the operator uses.
type cardRequest struct {
	Type, Summary string
	Attachments   []struct {
		ContentType string
		ContentURL  *string
		Content     struct {
			Schema                      string `json:"$schema"`
			Type, Version, FallbackText string
			MSTeams                     struct {
				Width    string
				Entities []cardEntity
			}
			Body []cardElement
		}
	}
}

type cardEntity struct {
	Type, Text string
	Mentioned  struct{ ID, Name string }
}

type cardElement struct {
	Type, Spacing, Text string
	Separator, Wrap     bool
	Inlines             []cardRun
	Actions             []cardAction
}

type cardRun struct {
	Type, Text, Size, Weight, FontType string
	SelectAction                       *cardAction
}

type cardAction struct{ Type, Title, URL string }

// cardFormula matches the formulas that clients expand to a date or time in a TextRun.
var cardFormula = regexp.MustCompile(`\{\{(DATE|TIME)\([^)]*\)\}\}`)

// ReadCard returns the card for the request body of a workflow, or an error if Teams would not display it as intended.
func ReadCard(body []byte) (Card, error) {
	if size := 2 * len(utf16.Encode([]rune(string(body)))); size > 28000 {
		return Card{}, fmt.Errorf("the message has %d bytes in UTF-16", size)
	}
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.DisallowUnknownFields()
	var req cardRequest
	if err := decoder.Decode(&req); err != nil {
		return Card{}, err
	}
	if req.Type != "message" || len(req.Attachments) != 1 || req.Attachments[0].ContentType != "application/vnd.microsoft.card.adaptive" {
		return Card{}, errors.New("the request is not a message with one card")
	}
	content := req.Attachments[0].Content
	if content.Type != "AdaptiveCard" || content.Version > "1.4" {
		return Card{}, fmt.Errorf("a card of type %q and version %q", content.Type, content.Version)
	}
	card := Card{Summary: req.Summary}
	for _, e := range content.Body {
		if err := card.addElement(e, content.MSTeams.Entities); err != nil {
			return Card{}, err
		}
		card.Text += "\n"
	}
	for _, entity := range content.MSTeams.Entities {
		if !slices.Contains(card.Notified, entity.Mentioned.ID) {
			return Card{}, fmt.Errorf("the entity %+v does not occur in the card", entity)
		}
	}
	return card, nil
}

func (c *Card) addElement(e cardElement, entities []cardEntity) error {
	switch {
	case e.Type == "TextBlock": // It interprets Markdown, so anything but a declared mention is an error.
		at := slices.IndexFunc(entities, func(entity cardEntity) bool { return entity.Type == "mention" && entity.Text == e.Text })
		if at < 0 || !strings.HasPrefix(e.Text, "<at>") {
			return fmt.Errorf("the TextBlock %q is not a declared mention", e.Text)
		}
		c.Notified = append(c.Notified, entities[at].Mentioned.ID)
		c.Text += "@" + entities[at].Mentioned.ID
	case e.Type == "RichTextBlock" && len(e.Inlines) > 0:
		for _, run := range e.Inlines {
			if run.Type != "TextRun" {
				return fmt.Errorf("an inline of type %q", run.Type)
			}
			c.Text += cardFormula.ReplaceAllString(run.Text, "a date")
			if run.SelectAction != nil {
				c.Links = append(c.Links, run.SelectAction.URL)
			}
		}
	case e.Type == "ActionSet" && len(e.Actions) > 0 && len(e.Actions) <= 6:
		for _, action := range e.Actions {
			if u, err := url.Parse(action.URL); action.Type != "Action.OpenUrl" || action.Title == "" || err != nil || u.Host == "" {
				return fmt.Errorf("an incomplete button %+v", action)
			}
			c.Links = append(c.Links, action.URL)
			c.Text += action.Title + " " + action.URL
		}
	default:
		return fmt.Errorf("an unknown or incomplete element %+v", e)
	}
	return nil
}
