// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import (
	"fmt"
	"slices"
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
	Items []string
}

// isDigest reports whether the event delivers a digest, as opposed to a follow-up that refers to one.
func (e Event) isDigest() bool { return e.Data.Digest && !e.IsFollowUp() }

// WithDigestHeadline returns a digest's event with the first line of a provider's custom text as its headline. That text
// is usually written for tasks, so it replaces neither the list nor the title, which has the counts.
func (e Event) WithDigestHeadline(text string) Event {
	line, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	e.Data.Headline = apiutil.Shorten(collapseSpace(line), maxDigestHeadlineLength)
	if title := e.describeItem(); !strings.Contains(e.Data.Headline, title) {
		e.Data.Headline += " - " + title
	}
	return e
}

// truncateList removes lines from the end of a digest's list until fits returns true, and adds where to find them.
func (e *Event) truncateList(fits func() bool) {
	note := fmt.Sprintf("… The list is too long for this message. "+
		"To see the rest, run: kubectl get workitems.workitem.dev %s -n %s -o yaml", e.Data.Name, e.Data.Namespace)
	lines := strings.SplitAfter(e.Data.Description, "\n")
	for kept := range slices.Backward(lines) {
		e.Data.Description = strings.Join(lines[:kept], "") + note
		if fits() {
			return
		}
	}
}

func splitSections(description string) []Section {
	var sections []Section
	for line := range strings.SplitSeq(description, "\n") {
		item, isItem := strings.CutPrefix(line, Bullet)
		switch {
		case isItem && len(sections) > 0:
			last := &sections[len(sections)-1]
			last.Items = append(last.Items, item)
		case strings.TrimSpace(line) != "":
			sections = append(sections, Section{Text: line})
		}
	}
	return sections
}
