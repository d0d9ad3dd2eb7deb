// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// setKey identifies a row by its cell of a field.
func (p *parser) setKey(e *Entry, field Field) {
	cell := p.columns.readCell(e.cells, field)
	e.keyField = field
	e.key = deriveName(cell.Text)
	if field == FieldID && hasText(cell) {
		e.id = e.key
	}
}

func hasText(cell spreadsheet.Cell) bool { return cell.Text != "" && cell.Problem == "" }

// replaceUnusableIDs identifies rows by their name or title if an optional ID column has empty or repeated cells. Such a column is
// probably a reference, like the ticket of a renewal, so all of its IDs are ignored. If existing items use them or the titles are
// not unique, only the empty and repeated IDs are replaced.
func (p *parser) replaceUnusableIDs(skipped []Entry) {
	if !p.columns.isOptional[FieldID] {
		return
	}
	rows := p.findRowsWithUnusableIDs()
	isColumnIgnored := len(rows) > 0 && p.hasUniqueTitles() && !p.hasItemsWithIDs()
	for i := range p.Entries {
		e := &p.Entries[i]
		_, isUnusable := slices.BinarySearch(rows, e.Row)
		if isUnusable || isColumnIgnored {
			p.replaceID(e)
		}
	}
	for i := range skipped {
		if e := &skipped[i]; e.id == "" || isColumnIgnored {
			p.replaceID(e)
		}
	}
	if len(rows) == 0 {
		return
	}

	column := p.columns.describe(p.columns.index[FieldID])
	affected := "these rows"
	if isColumnIgnored {
		affected = "all rows"
		p.ignoreIDs()
	}
	p.Notes = append(p.Notes, fmt.Sprintf("%s: %s is empty or repeated, so the name or title identifies %s",
		spreadsheet.FormatRows(rows), column, affected))
	if p.IsOffline {
		p.Warnings = append(p.Warnings, fmt.Sprintf("the generated names change while %s is empty or repeated in any row, so applying "+
			"the manifests can duplicate items; complete the column, or always ignore it with --column id=", column))
	}
}

func (p *parser) ignoreIDs() {
	delete(p.columns.index, FieldID)
	for i := range p.Entries {
		p.Entries[i].id = ""
	}
}

func (p *parser) replaceID(e *Entry) {
	e.isIDReplaced = true
	p.setKey(e, p.findTitleField(e))
}

// findTitleField returns the field that identifies a row without its ID.
func (p *parser) findTitleField(e *Entry) Field {
	if hasText(p.columns.readCell(e.cells, FieldName)) {
		return FieldName
	}
	return FieldTitle
}

func (p *parser) findRowsWithUnusableIDs() []int {
	counts := map[string]int{}
	for i := range p.Entries {
		counts[p.Entries[i].id]++
	}
	var rows []int
	for i := range p.Entries {
		if e := &p.Entries[i]; e.id == "" || counts[e.id] > 1 {
			rows = append(rows, e.Row)
		}
	}
	return rows
}

// deriveTitleKey returns the key of a row without its ID.
func (p *parser) deriveTitleKey(e *Entry) string {
	cell := p.columns.readCell(e.cells, p.findTitleField(e))
	return deriveName(cell.Text)
}

func (p *parser) hasUniqueTitles() bool {
	keys := map[string]bool{}
	for i := range p.Entries {
		keys[p.deriveTitleKey(&p.Entries[i])] = true
	}
	return len(keys) == len(p.Entries)
}

// hasItemsWithIDs reports whether an ID identifies the item of any row.
func (p *parser) hasItemsWithIDs() bool {
	byID := map[string]*Entry{}
	byTitle := map[string]*Entry{}
	for i := range p.Entries {
		e := &p.Entries[i]
		byID[e.id] = e
		byTitle[p.readTitle(e)] = e
	}
	for i := range p.Existing {
		item := &p.Existing[i]
		key := findKey(item)
		isOwn := item.Labels[v1alpha1.LabelImport] == p.Name
		if row := byID[key]; row != nil {
			// After the file was renamed, the item belongs to another import, and its title shows that it is the row's.
			if isOwn || hasTitle(item, p.readTitle(row)) {
				return true
			}
		}
		if row := byTitle[item.Spec.Title]; row != nil && isOwn {
			// A key that the title does not give comes from an ID that the row had before.
			if key != p.deriveTitleKey(row) {
				return true
			}
		}
	}
	return false
}

// readTitle returns the title that a row gives its item. Rows are matched with items before setField has set it.
func (p *parser) readTitle(e *Entry) string {
	return collapseWhitespace(p.columns.readCell(e.cells, FieldTitle).Text)
}

// hasTitle reports whether an item has a title, or had it in the file before a user edited it in the cluster.
func hasTitle(item *v1alpha1.WorkItem, title string) bool {
	return item.Spec.Title == title || readRecord(item).Cells[titleName] == hashText(title)
}
