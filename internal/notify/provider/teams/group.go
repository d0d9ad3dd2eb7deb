// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// renderGroup renders a grouped message. A headline has its own block, which confines bidirectional control characters.
// Links are buttons, because some clients ignore the action of a TextRun.
func renderGroup(group message.Group) (body string, fits bool) {
	headline := group.Headline()
	elements := []element{heading(headline)}
	var mentions []entity
	for _, entry := range group.Entries {
		title := paragraph("", run{Text: entry.Line(), Weight: "Bolder"})
		title.Separator = true
		elements = append(elements, title, paragraph("None", run{Text: entry.Item}))
		if entry.Recipient != "" {
			line, mention := renderMention(entry.Recipient)
			line.Spacing = "None"
			elements = append(elements, line)
			if !slices.Contains(mentions, mention) {
				mentions = append(mentions, mention)
			}
		}
		if links := group.LinksOf(entry); len(links) > 0 {
			elements = append(elements, buttons("Small", links...))
		}
	}
	if group.BoardURL != "" {
		elements = append(elements, buttons("", message.Link{Title: message.BoardTitle, URL: message.BoardTeamURL(group.BoardURL)}))
	}
	body = encodeCard(headline, elements, mentions)
	return body, len(body) <= maxBody
}
