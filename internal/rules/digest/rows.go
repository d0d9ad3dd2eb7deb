// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package digest

import (
	"encoding/json"
	"regexp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// annotationRows records which item each row of a digest lists. The description cannot, because it omits generated names.
// The cache drops the annotation, but a message is never rendered from a cached item.
const annotationRows = v1alpha1.GroupName + "/digest-rows"

// Row identifies the item in one line of a digest.
type Row struct {
	// Title is the text with which the line starts.
	Title string `json:"title"`
	// Item is the namespace/name, or empty if a schedule has yet to create the item.
	Item string `json:"item,omitempty"`
}

func newRow(item *v1alpha1.WorkItem) Row {
	row := Row{Title: formatItemTitle(item)}
	if item.Status.Phase != itemquery.PhaseScheduled {
		row.Item = item.Namespace + "/" + item.Name
	}
	return row
}

// RecordRows stores the rows of a summary in its digest.
func RecordRows(item *v1alpha1.WorkItem, rows []Row) {
	if len(rows) > 0 {
		item.Annotations[annotationRows] = message.MustJSON(rows)
	}
}

// qualifiedName keeps an edited annotation from pointing to other pages, as "../logout" would.
var qualifiedName = regexp.MustCompile(`^[a-z0-9][a-z0-9-]*/[a-z0-9][a-z0-9.-]*$`)

// maxRows is more than a description can hold. It bounds the work that an edited annotation can cause.
const maxRows = 200

// ListRowLinks returns the links for message.Event.WithRowLinks. A digest that was stored without its rows has none.
func ListRowLinks(item *v1alpha1.WorkItem, boardURL string) []message.Link {
	var rows []Row
	if err := json.Unmarshal([]byte(item.Annotations[annotationRows]), &rows); err != nil || len(rows) > maxRows {
		return nil
	}
	var links []message.Link
	for _, row := range rows {
		link := message.Link{Title: row.Title}
		if row.Title != "" && qualifiedName.MatchString(row.Item) {
			link.URL = message.BoardItemURL(boardURL, row.Item)
		}
		links = append(links, link)
	}
	return links
}
