// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// setKey derives a row's key from its cell in the given field.
func (p *parser) setKey(entry *Entry, field Field) {
	cell := p.columns.readCell(entry.cells, field)
	entry.keyField = field
	entry.key = deriveName(cell.Text)
	if field == FieldID && hasText(cell) {
		entry.id = entry.key
	}
}

func hasText(cell spreadsheet.Cell) bool { return cell.Text != "" && cell.Problem == "" }

// replaceUnusableIDs handles empty or repeated cells in an optional ID column, such as "Issue key". The name or the title then
// identifies the affected rows, or all rows if the whole column is ignored.
func (p *parser) replaceUnusableIDs(skipped []Entry) {
	if !p.columns.isOptional[FieldID] {
		return // In a column "ID", or one that the user chose, such cells are errors.
	}
	unusableRows := p.findRowsWithUnusableIDs()
	// Such a column is probably a mere reference, like the ticket of a renewal. It can be ignored if the titles are enough to
	// tell the rows apart, and no existing item depends on it.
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
	// Without the existing items, a row whose key changes cannot find the item that it had before.
	if p.IsOffline {
		p.Warnings = append(p.Warnings, fmt.Sprintf("the generated names change while %s is empty or repeated in any row, so applying "+
			"the manifests can duplicate items; complete the column, or always ignore it with --column id=", column))
	}
}

// ignoreIDs continues as if the table had no ID column.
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

// hasItemsWithIDs reports whether an earlier import has identified any of the rows by an ID. The ID column must then stay in use.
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

		// The item's key is the ID of a row. If the file was renamed, the item is in another import, so the title must match too.
		if row := rowByID[key]; row != nil {
			if isInImport || hasTitle(item, p.readTitle(row)) {
				return true
			}
		}
		// The item has the title of a row, but not the key that this title gives. So its key is an ID that the row had before.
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

// hasTitle reports whether an item has a title, or had it in the file before a user edited it in the cluster.
func hasTitle(item *v1alpha1.WorkItem, title string) bool {
	return item.Spec.Title == title || readRecord(item).Cells[titleName] == hashText(title)
}
