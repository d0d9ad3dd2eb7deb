// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"cmp"
	"net/url"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// maxFilterLength keeps the link of a digest from displacing its list. Escaped, an assignee can have 3,036 bytes.
const maxFilterLength = 300

// addBoardLinks returns the event of an item with its links to the team board, if there is one.
func addBoardLinks(event message.Event, item *v1alpha1.WorkItem, boardURL string) message.Event {
	if boardURL == "" {
		return event
	}
	if !event.Data.Digest {
		event.Data.BoardURL = message.BoardItemURL(boardURL, item.Namespace+"/"+item.Name)
		return event
	}
	event.Data.BoardURL = buildListURL(boardURL, item)
	// Receivers and expressions that do not know boardURL expect the link of a digest here.
	event.Data.Links = append(event.Data.Links, message.Link{Title: message.BoardTitle, URL: event.Data.BoardURL})
	return event.WithRowLinks(digest.ListRowLinks(item, boardURL))
}

// buildListURL returns the list to which a digest links. That of a personal digest names the assignee instead of using
// "mine", because the message may also go to a channel or a deputy, who would get their own items.
func buildListURL(boardURL string, item *v1alpha1.WorkItem) string {
	assignee, isFiltered := digest.FindListedAssignee(item)
	if !isFiltered {
		return message.BoardTeamURL(boardURL)
	}
	filter := url.Values{itemquery.ParamAssignee: {cmp.Or(assignee, "none")}}.Encode()
	if len(filter) > maxFilterLength {
		return message.BoardTeamURL(boardURL)
	}
	return strings.TrimRight(boardURL, "/") + "/?" + filter
}
