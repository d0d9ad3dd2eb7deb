// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import "github.com/workitem-operator/workitem-operator/internal/rules/message"

// renderGroup renders a grouped message. All entries share one section, because the markup of a block or a list item
// per entry would take the space of several entries. A headline has its own line, which confines bidirectional control
// characters.
func renderGroup(group message.Group, isQuiet bool) (body string, fits bool) {
	headline := group.Headline()
	elements := []part{bold(headline)}
	for _, entry := range group.Entries {
		lines := "\n• " + entry.Line() + "\n   " + entry.Item
		if entry.AnswerURL == "" {
			elements = append(elements, text(lines))
		} else {
			elements = append(elements, text(lines+"  "), part{Type: "link", Text: message.AnswerTitle, URL: entry.AnswerURL})
		}
		if mention, ok := renderMention(entry.Recipient); ok && !isQuiet {
			elements = append(elements, text("  "), mention)
		}
	}
	if group.BoardURL != "" {
		elements = append(elements, text("\n"), part{Type: "link", Text: message.BoardTitle, URL: group.BoardURL})
	}
	body = message.MustJSON(payload{Text: headline, Blocks: []part{block(section(elements...))}})
	return body, escapedLength(body) <= maxBody
}

// renderMention returns the rich text element that mentions a recipient. ok is false if the recipient is not a mention.
func renderMention(recipient string) (mention part, ok bool) {
	switch {
	case !mentionPattern.MatchString(recipient):
		return part{}, false
	case recipient[0] == '@':
		return part{Type: "broadcast", Range: recipient[1:]}, true
	case recipient[0] == 'S':
		return part{Type: "usergroup", GroupID: recipient}, true
	}
	return part{Type: "user", UserID: recipient}, true
}
