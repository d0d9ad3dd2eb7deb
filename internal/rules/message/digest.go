// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import (
	"fmt"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// maxDigestHeadlineLength limits the custom part of a digest's headline, in characters, so that it cannot displace the
// list.
const maxDigestHeadlineLength = 400

// Bullet starts each line of a digest that lists an item.
const Bullet = "• "

// Section is one line of a digest's text, with the list that follows it, if any.
type Section struct {
	// Text is the heading of Items, or a paragraph if there are none.
	Text string
	// Items are the lines of the list, without their Bullet.
	Items []Row
}

// Row is a line of a digest that lists an item.
type Row struct {
	// Link is the title at the start of the line. It is zero if the line has no link.
	Link Link
	// Text is the rest of the line.
	Text string
}

// isDigest reports whether the event delivers a digest, as opposed to a follow-up that refers to one.
func (e Event) isDigest() bool { return e.Data.Digest && !e.IsFollowUp() }

// WithDigestHeadline makes the first line of a provider's custom text the headline of a digest. The other lines are
// dropped, because a custom text is usually written for a single task. The digest's title has the item counts, so a
// headline that lacks the title gets it appended.
func (e Event) WithDigestHeadline(text string) Event {
	line, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	e.Data.Headline = apiutil.Shorten(collapseSpace(line), maxDigestHeadlineLength)
	if title := e.describeItem(); !strings.Contains(e.Data.Headline, title) {
		e.Data.Headline += " - " + title
	}
	return e
}

// truncateList shortens the description of a digest that is too long. It removes lines from the end until the event fits,
// and appends a note on where to find the rest. If no line fits, only the note is left.
func truncateList(e Event, fits func(Event) bool) Event {
	note := fmt.Sprintf("… The list is too long for this message. "+
		"To see the rest, run: kubectl get workitems.workitem.dev %s -n %s -o yaml", e.Data.Name, e.Data.Namespace)
	lines := strings.SplitAfter(e.Data.Description, "\n")
	for len(lines) > 0 {
		lines = lines[:len(lines)-1]
		e.Data.Description = strings.Join(lines, "") + note
		if fits(e) {
			break
		}
	}
	return e
}

// splitSections recovers the structure of a digest from its description. A line with a Bullet belongs to the section
// before it. Any other line that is not blank starts a section.
func splitSections(description string, linksByLine map[int]Link) []Section {
	var sections []Section
	for i, line := range strings.Split(description, "\n") {
		item, isItem := strings.CutPrefix(line, Bullet)
		switch {
		case isItem && len(sections) > 0:
			last := &sections[len(sections)-1]
			link := linksByLine[i]
			last.Items = append(last.Items, Row{Link: link, Text: strings.TrimPrefix(item, link.Title)})
		case strings.TrimSpace(line) != "":
			sections = append(sections, Section{Text: line})
		}
	}
	return sections
}
