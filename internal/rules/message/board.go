// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import (
	"slices"
	"strings"
)

// The texts of links to the team board.
const (
	// BoardTitle is for a list.
	BoardTitle = "Open the board"
	// BoardItemTitle is for the page of an item.
	BoardItemTitle = "Open on the board"
)

// BoardItemURL returns the page of an item, given as namespace/name, on the board at boardURL. It is "" if there is no board.
func BoardItemURL(boardURL, item string) string {
	if boardURL == "" {
		return ""
	}
	return strings.TrimRight(boardURL, "/") + "/items/" + item
}

// BoardTeamURL returns the board's list of all items. Its start page would show only the reader's own.
func BoardTeamURL(boardURL string) string {
	if boardURL == "" {
		return ""
	}
	return strings.TrimRight(boardURL, "/") + "/?mine=false"
}

// boardLinks returns the link to Data.BoardURL, if there is one.
func (e Event) boardLinks() []Link {
	if e.Data.BoardURL == "" {
		return nil
	}
	if e.Data.Digest {
		return []Link{{Title: BoardTitle, URL: e.Data.BoardURL}}
	}
	return []Link{{Title: BoardItemTitle, URL: e.Data.BoardURL}}
}

// arrangeLinks chooses the main link of a notice. The answer link takes precedence over the board, on which not every
// recipient has a role.
func (e Event) arrangeLinks(n *Notice) {
	links := e.boardLinks()
	if n.AnswerURL != "" {
		links = slices.Insert(links, 0, Link{Title: AnswerTitle, URL: n.AnswerURL})
	}
	if len(links) == 0 {
		return
	}
	// A digest also has the board among its own links.
	ownLinks := slices.DeleteFunc(n.Links, func(link Link) bool { return link.URL == e.Data.BoardURL })
	n.MainLink = &links[0]
	n.Links = slices.Concat(links[1:], ownLinks)
}
