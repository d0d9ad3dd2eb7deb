// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// setKey derives a row's key, which links the row to its item, from its cell in the given field.
//
// A key from a usable ID cell is also stored in entry.id. If the ID proves to be repeated, a second call replaces the key with
// one from the name or title. entry.id then remains, so that the item can record it as copied.
func (p *parser) setKey(entry *Entry, field Field) {
	cell := p.columns.readCell(entry.cells, field)
	entry.keyField = field
	entry.key = deriveName(cell.Text)
	if field == FieldID && hasText(cell) {
		entry.id = entry.key
	}
}

func hasText(cell spreadsheet.Cell) bool { return cell.Text != "" && cell.Problem == "" }

// replaceUnusableIDs identifies rows by their name or title if their ID is empty or repeated. It applies only to an optional ID
// column, such as "Issue key". Depending on the table, it replaces only the unusable IDs, or ignores the whole column.
//
// skipped has the rows that are not imported. They need keys too, so that their items do not count as missing.
func (p *parser) replaceUnusableIDs(skipped []*Entry) error {
	if !p.columns.isOptional[FieldID] {
		return nil // In a column "ID", or one chosen with --column, an empty or repeated ID is an error.
	}
	byID := groupBy(p.Entries, func(entry *Entry) string { return entry.id })
	isUnusable := func(entry *Entry) bool { return entry.id == "" || len(byID[entry.id]) > 1 }
	var unusableRows []int
	for _, entry := range filter(p.Entries, isUnusable) {
		unusableRows = append(unusableRows, entry.Row)
	}
	cause := fmt.Sprintf("%s: %s is empty or repeated", spreadsheet.FormatRows(unusableRows), p.columns.describe(p.columns.index[FieldID]))
	if len(unusableRows) > 0 && p.IsOffline {
		// The names would change once the column is complete, and applying the manifests would then duplicate the items.
		return fmt.Errorf("%s, which gives no lasting names without a cluster; complete the column, or ignore it with --column id=", cause)
	}
	// A column with empty or repeated values is probably not meant as an ID. For example, it may name the ticket for a renewal.
	// Ignore the whole column if the titles can tell the rows apart, and no earlier import has used the IDs.
	byTitle := groupBy(p.Entries, p.deriveTitleKey)
	isColumnIgnored := len(unusableRows) > 0 && len(byTitle) == len(p.Entries) && !p.hasItemsWithIDs()

	for _, entry := range p.Entries {
		if isUnusable(entry) || isColumnIgnored {
			p.replaceID(entry)
		}
		if isColumnIgnored {
			entry.id = "" // The item must not record it as a copied ID.
		}
	}
	for _, entry := range skipped {
		if entry.id == "" || isColumnIgnored {
			p.replaceID(entry)
		}
	}
	if isColumnIgnored {
		p.Notes = append(p.Notes, cause+", so the name or title identifies all rows")
		delete(p.columns.index, FieldID)
	} else if len(unusableRows) > 0 {
		p.Notes = append(p.Notes, cause+", so the name or title identifies these rows")
	}
	return nil
}

// replaceID identifies a row by its name or title instead of its ID.
func (p *parser) replaceID(entry *Entry) {
	entry.isIDReplaced = true
	p.setKey(entry, p.findTitleField(entry))
}

// findTitleField returns the field that identifies a row without its ID.
func (p *parser) findTitleField(entry *Entry) Field {
	if hasText(p.columns.readCell(entry.cells, FieldName)) {
		return FieldName
	}
	return FieldTitle
}

// deriveTitleKey returns the key that a row would have without its ID.
func (p *parser) deriveTitleKey(entry *Entry) string {
	cell := p.columns.readCell(entry.cells, p.findTitleField(entry))
	return deriveName(cell.Text)
}

// hasItemsWithIDs reports whether an earlier import has identified any of the rows by its ID. If so, the ID column must stay in
// use, because the rows would otherwise lose their items.
func (p *parser) hasItemsWithIDs() bool {
	rowByID := map[string]*Entry{}
	rowByTitle := map[string]*Entry{}
	for _, entry := range p.Entries {
		rowByID[entry.id] = entry
		rowByTitle[p.readTitle(entry)] = entry
	}
	for i := range p.Existing {
		item := &p.Existing[i]
		last := readRecord(item)
		key := last.findKey(item)

		// The item's key is the ID of a row. That is enough for an item of this import. An item outside it may come from the same
		// file under an earlier file name, or from an unrelated list with the same IDs. So its title must match too.
		if row := rowByID[key]; row != nil && (p.owns(item) || hasTitle(item, p.readTitle(row))) {
			return true
		}
		// The item has the title of a row, but its key does not come from that title. For example, the item "VPN" has the key
		// ops-1. So the row had the ID OPS-1 in an earlier import.
		if row := rowByTitle[item.Spec.Title]; row != nil && p.owns(item) && key != p.deriveTitleKey(row) {
			return true
		}
	}
	return false
}

// readTitle returns the title that a row gives its item. It reads the cell, because rows are matched before their items are filled.
func (p *parser) readTitle(entry *Entry) string {
	return collapseWhitespace(p.columns.readCell(entry.cells, FieldTitle).Text)
}

// hasTitle reports whether an item has the given title now, or had it in the last import. The two differ if a user has edited the
// title in the cluster.
func hasTitle(item *v1alpha1.WorkItem, title string) bool {
	return item.Spec.Title == title || readRecord(item).Cells[titleName] == hashText(title)
}
