// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams

import (
	"bytes"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// entity declares a mention.
type entity struct {
	Type      string  `json:"type"`
	Text      string  `json:"text"`
	Mentioned account `json:"mentioned"`
}

type account struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// renderMention returns the line and the entity that mention a user, identified by user principal name or Microsoft
// Entra object ID. Teams resolves mentions only in a TextBlock, and only if the card lists them as entities, so item
// text cannot mention anyone.
func renderMention(user string) (element, entity) {
	tag := "<at>" + user + "</at>"
	line := element{Type: "TextBlock", Text: tag, Wrap: true}
	mention := entity{Type: "mention", Text: tag, Mentioned: account{ID: user, Name: user}}
	return line, mention
}

// addMention adds a line that mentions a user to an encoded card. The byte searches cannot match item text, because
// quotation marks in JSON strings are escaped.
func addMention(body []byte, user string) []byte {
	block, mention := renderMention(user)
	declaration := message.MustJSON(mention)
	line := message.MustJSON(block)
	const settings, elements = `"msteams":{`, `"body":[`
	body = bytes.Replace(body, []byte(settings), []byte(settings+`"entities":[`+declaration+`],`), 1)
	return bytes.Replace(body, []byte(elements), []byte(elements+line+`,`), 1)
}
