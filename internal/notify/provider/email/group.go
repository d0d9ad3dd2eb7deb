// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	_ "embed"
	"fmt"
	"html/template"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// maxGroupBody is the size limit of a grouped message in bytes. It holds 50 entries of the maximum size. It can exceed
// maxBody because no outbox stores a grouped message.
const maxGroupBody = 1 << 20

// groupSource replaces the content of htmlSource, and follows the same rules.
//
//go:embed group.html
var groupSource string

var groupTemplate = template.Must(template.Must(htmlTemplate.Clone()).Parse(groupSource))

// groupPage is the content of a grouped message.
type groupPage struct {
	Headline             string
	BoardTitle, BoardURL string
	Rows                 []groupRow
}

type groupRow struct {
	message.Entry
	// Urgency is the entry's priority if that makes the email important.
	Urgency string
	// Links start with the main one.
	Links []message.Link
}

// renderGroup renders a grouped message. The subject contains no user text.
func renderGroup(group message.Group) (body string, fits bool) {
	page := groupPage{
		Headline:   group.Headline(),
		BoardTitle: message.BoardTitle,
		BoardURL:   message.BoardTeamURL(group.BoardURL),
	}
	c := content{Subject: page.Headline}
	for _, entry := range group.Entries {
		row := groupRow{Entry: entry, Links: group.LinksOf(entry)}
		if priority := string(entry.Priority); isUrgent(priority) && !group.IsFollowUp() {
			row.Urgency = priority
			c.Importance = "high"
		}
		page.Rows = append(page.Rows, row)
	}
	c.Text = renderGroupText(page)
	c.HTML = executeTemplate(groupTemplate, page)
	body = message.MustJSON(c)
	return body, len(body) <= maxGroupBody
}

// renderGroupText renders the plain-text body. A headline always follows a dash, so it cannot pass for an indented link.
func renderGroupText(page groupPage) string {
	var b strings.Builder
	b.WriteString(page.Headline + "\n")
	for _, row := range page.Rows {
		fmt.Fprintf(&b, "\n- %s\n  %s\n", row.Line(), row.Item)
		if row.Urgency != "" {
			fmt.Fprintf(&b, "  Priority: %s\n", row.Urgency)
		}
		for _, link := range row.Links {
			fmt.Fprintf(&b, "  %s: %s\n", link.Title, link.URL)
		}
	}
	if page.BoardURL != "" {
		fmt.Fprintf(&b, "\n%s: %s\n", page.BoardTitle, page.BoardURL)
	}
	return b.String()
}
