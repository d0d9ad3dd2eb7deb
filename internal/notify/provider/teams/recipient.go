// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams

import (
	"bytes"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// addMention adds a line that mentions a user, identified by user principal name or Microsoft Entra object ID. Teams
// resolves mentions only in a TextBlock, and only if the card lists them as entities, so item text cannot mention
// anyone. The byte searches cannot match item text, because quotation marks in JSON strings are escaped.
func addMention(body []byte, user string) ([]byte, error) {
	tag := "<at>" + user + "</at>"
	entity, err := message.JSON(map[string]any{"type": "mention", "text": tag, "mentioned": map[string]string{"id": user, "name": user}})
	if err != nil {
		return nil, err
	}
	line, err := message.JSON(map[string]any{"type": "TextBlock", "text": tag, "wrap": true})
	if err != nil {
		return nil, err
	}
	const settings, elements = `"msteams":{`, `"body":[`
	body = bytes.Replace(body, []byte(settings), []byte(settings+`"entities":[`+entity+`],`), 1)
	return bytes.Replace(body, []byte(elements), []byte(elements+line+`,`), 1), nil
}
