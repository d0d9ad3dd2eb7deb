// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import "strings"

// Span is a part of a text. It is a link if it has a URL.
type Span struct{ Text, URL string }

// WithRowLinks makes the titles in a digest links. It takes one link for each row, in order, with the title that the row
// starts with. The URL is empty for an item that has no page.
func (e Event) WithRowLinks(links []Link) Event {
	e.rowLinks = links
	return e
}

// matchRowLinks returns the links of a digest by the index of their line. It compares the titles, because the introduction
// may have bullets too, and a user may have edited the list.
func matchRowLinks(description string, links []Link) map[int]Link {
	linksByLine := map[int]Link{}
	for i, line := range strings.Split(description, "\n") {
		if len(links) == 0 {
			break
		}
		next := links[0]
		if !strings.HasPrefix(line, Bullet+next.Title+" (") {
			continue
		}
		links = links[1:]
		if next.URL != "" {
			linksByLine[i] = next
		}
	}
	return linksByLine
}

// Spans cuts the description before and after each title that has a link. No span is empty.
func (n Notice) Spans() []Span {
	var spans []Span
	var plain strings.Builder
	for i, line := range strings.SplitAfter(n.Description, "\n") {
		if link, ok := n.RowLinks[i]; ok {
			spans = append(spans, Span{Text: plain.String() + Bullet}, Span{Text: link.Title, URL: link.URL})
			plain.Reset()
			line = strings.TrimPrefix(line, Bullet+link.Title)
		}
		plain.WriteString(line)
	}
	if plain.Len() > 0 {
		spans = append(spans, Span{Text: plain.String()})
	}
	return spans
}
