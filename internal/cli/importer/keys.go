// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// setKey derives a row's key, which links the row to its item, from its cell in the given field.
//
// A key from a usable ID cell is also stored in entry.id. If the ID proves to be repeated, a second call replaces the key with
// one from the name or title. entry.id then remains, so that the row can still find an item that was imported under its ID.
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
func (p *parser) replaceUnusableIDs(skipped []Entry) {
	if !p.columns.isOptional[FieldID] {
		return // In a column "ID", or one chosen with --column, an empty or repeated ID is an error.
	}
	unusableRows := p.findRowsWithUnusableIDs()
	// A column with empty or repeated values is probably not meant as an ID. For example, it may name the ticket for a renewal.
	// Ignore the whole column if the titles can tell the rows apart, and no earlier import has used the IDs.
	isColumnIgnored := len(unusableRows) > 0 && p.hasUniqueTitles() && !p.hasItemsWithIDs()

	for i := range p.Entries {
		entry := &p.Entries[i]
		_, isUnusable := slices.BinarySearch(unusableRows, entry.Row)
		if isUnusable || isColumnIgnored {
			p.replaceID(entry)
		}
	}
	for i := range skipped {
		if entry := &skipped[i]; entry.id == "" || isColumnIgnored {
			p.replaceID(entry)
		}
	}
	if isColumnIgnored {
		p.reportUnusableIDs(unusableRows, "all rows")
		p.ignoreIDs()
	} else if len(unusableRows) > 0 {
		p.reportUnusableIDs(unusableRows, "these rows")
	}
}

// reportUnusableIDs notes the rows whose ID is empty or repeated. affected says which rows are identified without their ID.
func (p *parser) reportUnusableIDs(rows []int, affected string) {
	column := p.columns.describe(p.columns.index[FieldID])
	p.Notes = append(p.Notes, fmt.Sprintf("%s: %s is empty or repeated, so the name or title identifies %s",
		spreadsheet.FormatRows(rows), column, affected))
	// With --dry-run=client, the import cannot look up the existing items, so a row with a new key gets a second item.
	if p.IsOffline {
		p.Warnings = append(p.Warnings, fmt.Sprintf("the generated names change while %s is empty or repeated in any row, so applying "+
			"the manifests can duplicate items; complete the column, or always ignore it with --column id=", column))
	}
}

// ignoreIDs continues as if the table had no ID column. It clears each entry.id too, because the matcher would otherwise still
// look for items with these IDs.
func (p *parser) ignoreIDs() {
	delete(p.columns.index, FieldID)
	for i := range p.Entries {
		p.Entries[i].id = ""
	}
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

// findRowsWithUnusableIDs returns the numbers of the rows whose ID is empty or repeated, in ascending order.
func (p *parser) findRowsWithUnusableIDs() []int {
	rowsWithID := map[string]int{}
	for i := range p.Entries {
		rowsWithID[p.Entries[i].id]++
	}
	var rows []int
	for i := range p.Entries {
		if entry := &p.Entries[i]; entry.id == "" || rowsWithID[entry.id] > 1 {
			rows = append(rows, entry.Row)
		}
	}
	return rows
}

// deriveTitleKey returns the key that a row would have without its ID.
func (p *parser) deriveTitleKey(entry *Entry) string {
	cell := p.columns.readCell(entry.cells, p.findTitleField(entry))
	return deriveName(cell.Text)
}

// hasUniqueTitles reports whether all rows would have different keys without their IDs.
func (p *parser) hasUniqueTitles() bool {
	keys := map[string]bool{}
	for i := range p.Entries {
		keys[p.deriveTitleKey(&p.Entries[i])] = true
	}
	return len(keys) == len(p.Entries)
}

// hasItemsWithIDs reports whether an earlier import has identified any of the rows by its ID. If so, the ID column must stay in
// use, because the rows would otherwise lose their items.
func (p *parser) hasItemsWithIDs() bool {
	rowByID := map[string]*Entry{}
	rowByTitle := map[string]*Entry{}
	for i := range p.Entries {
		entry := &p.Entries[i]
		rowByID[entry.id] = entry
		rowByTitle[p.readTitle(entry)] = entry
	}
	for i := range p.Existing {
		item := &p.Existing[i]
		key := findKey(item)
		isInImport := item.Labels[v1alpha1.LabelImport] == p.Name

		// The item's key is the ID of a row. That is enough for an item of this import. An item outside it may come from the same
		// file under an earlier file name, or from an unrelated list with the same IDs. So its title must match too.
		if row := rowByID[key]; row != nil {
			if isInImport || hasTitle(item, p.readTitle(row)) {
				return true
			}
		}
		// The item has the title of a row, but its key does not come from that title. For example, the item "VPN" has the key
		// ops-1. So the row had the ID OPS-1 in an earlier import.
		if row := rowByTitle[item.Spec.Title]; row != nil {
			if isInImport && key != p.deriveTitleKey(row) {
				return true
			}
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
