// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// pageSize is the number of rows on a page.
const pageSize = 100

// buildList returns the requested page of the matching entries, or nil if there are none.
func (b *server) buildList(ctx context.Context, inv *inventory, v *view, entries []itemquery.Entry) *ui.List {
	slices.SortFunc(entries, v.query.Compare)
	if len(entries) == 0 {
		return nil
	}

	if v.sortKey() == itemquery.SortByUrgency {
		entries = inv.sortByGroup(entries, v.query.IsDescending)
	}

	pageCount := (len(entries) + pageSize - 1) / pageSize
	page := min(v.page, pageCount) // The URL may ask for page 3 after the list has shrunk to two pages.
	first := (page - 1) * pageSize
	end := min(first+pageSize, len(entries))
	caption := apiutil.Pluralize(len(entries), "deadline", "deadlines")
	if pageCount > 1 {
		caption = fmt.Sprintf("%d to %d of %s", first+1, end, caption)
	}
	list := &ui.List{Caption: caption, Columns: b.listColumns(v), ItemQuery: v.encodeReturnQuery(), Page: page, Pages: pageCount}
	rows := b.buildRows(ctx, inv, entries[first:end])
	if v.sortKey() == itemquery.SortByUrgency {
		list.Groups = inv.groupRows(rows, entries, first)
	} else {
		list.Groups = []ui.Group{{Rows: rows}} // Headings would break up the order that the user chose.
	}
	addPageLinks(list, v)
	return list
}

// addPageLinks adds the links to the pages before and after the current one, where there are any.
func addPageLinks(list *ui.List, v *view) {
	pageURL := func(page int) string { return v.buildURL(listPath, map[string]string{paramPage: strconv.Itoa(page)}) }
	if list.Page > 1 {
		list.FirstURL = pageURL(1)
		list.PreviousURL = pageURL(list.Page - 1)
	}
	if list.Page < list.Pages {
		list.NextURL = pageURL(list.Page + 1)
		list.LastURL = pageURL(list.Pages)
	}
}

// listColumns returns the column headings.
func (b *server) listColumns(v *view) []ui.Column {
	columns := []ui.Column{
		buildColumn(v, "Deadline", itemquery.SortByTitle),
		buildColumn(v, "Status", itemquery.SortByUrgency),
		buildColumn(v, "Due date", itemquery.SortByDue),
	}
	if b.allNamespaces {
		columns = append(columns, ui.Column{Label: "Team"})
	}
	return append(columns, buildColumn(v, "Owner", itemquery.SortByAssignee), buildColumn(v, "Priority", itemquery.SortByPriority))
}

// buildColumn returns a column heading. Order is set if the list is currently sorted by key. The link of the heading sorts by key
// in ascending order, or in descending order if the list is already ascending by key.
func buildColumn(v *view, label string, key itemquery.SortKey) ui.Column {
	ascendingURL := v.buildURL(listPath, map[string]string{itemquery.ParamSortBy: string(key)})
	if key == itemquery.SortByUrgency {
		ascendingURL = v.buildURL(listPath, map[string]string{itemquery.ParamSortBy: ""}) // This is the default order.
	}
	if key != v.sortKey() {
		return ui.Column{Label: label, URL: ascendingURL}
	}
	if v.query.IsDescending {
		return ui.Column{Label: label, URL: ascendingURL, Order: "descending"}
	}
	descendingURL := v.buildURL(listPath, map[string]string{itemquery.ParamSortBy: "-" + string(key)})
	return ui.Column{Label: label, URL: descendingURL, Order: "ascending"}
}
