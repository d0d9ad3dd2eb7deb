// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// columns has the column of each field that a table has.
type columns struct {
	header spreadsheet.Row
	index  map[Field]int
	// parts has the columns of a field that the user chose as A+B. index has the first.
	parts map[Field][]int
	// isOptional marks the fields whose unusable cells are ignored.
	isOptional map[Field]bool
}

// mapColumns assigns the columns of a header to fields.
func (m Mapping) mapColumns(table *spreadsheet.Table) (columns, error) {
	header := table.Header
	c := columns{header: header, index: map[Field]int{}, parts: map[Field][]int{}, isOptional: map[Field]bool{}}
	candidates := m.findCandidates(header)
	for _, field := range []Field{FieldID, FieldDue} {
		if candidates[field] != nil {
			continue // A column whose header is "A+B" takes precedence over the columns A and B.
		}
		if parts := findParts(m[field], header); parts != nil {
			c.parts[field] = parts
			candidates[field] = parts[:1]
		}
	}
	for _, field := range Fields {
		found := preferVisible(table, candidates[field])
		if err := c.assign(field, found, m); err != nil {
			return c, err
		}
	}
	if !c.has(FieldTitle) && c.has(FieldName) {
		c.index[FieldTitle] = c.index[FieldName]
	}
	if _, isTitleChosen := m[FieldTitle]; !isTitleChosen && !c.has(FieldTitle) {
		c.useDomainAsTitle()
	}
	if !c.has(FieldTitle) {
		return c, c.newMissingError(FieldTitle)
	}
	// Without due dates, an import would succeed and never notify, so that needs an explicit --column due=.
	if _, isDueChosen := m[FieldDue]; !isDueChosen && !c.has(FieldDue) {
		return c, c.newMissingError(FieldDue)
	}
	return c, nil
}

// useDomainAsTitle takes the title from a column "Domain", which the exports of registrars have. It is not among the known
// headers, which also decide which row is the header and which sheet is read: "Domain" is a common value in rows of data, and a
// sheet of domains would compete with the sheet that an existing import reads.
func (c columns) useDomainAsTitle() {
	column := slices.IndexFunc(c.header.Cells, func(cell spreadsheet.Cell) bool {
		name := extractHeaderName(cell.Text)
		return name == "domain" || name == "domainname"
	})
	if column >= 0 {
		c.index[FieldTitle] = column
	}
}

// preferVisible returns the visible candidates from left to right, or all of them if all are hidden.
func preferVisible(table *spreadsheet.Table, candidates []int) []int {
	all := slices.Sorted(slices.Values(candidates))
	visible := slices.DeleteFunc(slices.Clone(all), func(column int) bool { return table.IsHidden[column] })
	if len(visible) == 0 {
		return all
	}
	return visible
}

// assign gives a field its column among those that were found for it.
func (c columns) assign(field Field, found []int, m Mapping) error {
	row := c.header.Number
	if len(found) == 0 && m[field] != "" {
		return fmt.Errorf("row %d has no column %s for --column %s; it has %s", row, spreadsheet.Quote(m[field]), field, c.describeAll())
	}
	if len(found) == 0 {
		return nil
	}
	isOptional := m.isOptional(field, c.header.Cell(found[0]).Text)
	// Ignoring a repeated ID column would separate the rows from the items that it has named.
	if len(found) == 1 || (isOptional && field == FieldID) {
		c.index[field] = found[0]
		c.isOptional[field] = isOptional
		return nil
	}
	if isOptional {
		return nil // The preview lists both columns as ignored.
	}
	if field == FieldDue {
		return fmt.Errorf("row %d: both %s and %s can be the due column; choose with --column due=HEADER, or use due=HEADER+HEADER if "+
			"each row has only one of them", row, c.describe(found[0]), c.describe(found[1]))
	}
	return fmt.Errorf("row %d: both %s and %s can be the %s column; rename one, or choose with --column %s=HEADER",
		row, c.describe(found[0]), c.describe(found[1]), field, field)
}

// findParts returns the columns of headers that are joined by +, or nil unless each names exactly one column.
func findParts(chosen string, header spreadsheet.Row) (parts []int) {
	for name := range strings.SplitSeq(chosen, "+") {
		// A part is matched like any header that the user chooses. The field makes no difference.
		single := Mapping{FieldID: strings.TrimSpace(name)}
		found := single.findCandidates(header)[FieldID]
		if len(found) != 1 {
			return nil
		}
		parts = append(parts, found[0])
	}
	return parts
}

func (c columns) newMissingError(field Field) error {
	return fmt.Errorf("row %d has no %s column; choose one of %s with --column %s=HEADER", c.header.Number, field, c.describeAll(), field)
}

func (c columns) has(field Field) bool {
	_, ok := c.index[field]
	return ok
}

// canSet reports whether the table has a column that determines a field.
func (c columns) canSet(field Field) bool {
	return c.has(field) || (field == FieldStatus && c.has(FieldCompletedAt))
}

// readCell returns the cell of a field, which is empty if the table lacks the field.
func (c columns) readCell(row spreadsheet.Row, field Field) spreadsheet.Cell {
	if !c.has(field) {
		return spreadsheet.Cell{}
	}
	first := c.findColumn(row, field)
	cell := row.Cell(first)
	// Of columns that were chosen as A+B, the IDs and the headers are joined. A row may have a due date in only one of them.
	shouldJoin := field == FieldID || row.Number == c.header.Number
	for _, column := range c.parts[field] {
		other := row.Cell(column)
		if column == first || other.IsEmpty() {
			continue
		}
		if shouldJoin {
			cell = spreadsheet.Cell{Text: cell.Text + " " + other.Text, Problem: cmp.Or(cell.Problem, other.Problem)}
		} else {
			cell.Problem = "the row also has a value in " + c.describe(column) + "; give each date its own row"
		}
	}
	return cell
}

// isBlank reports whether a row has values only in columns that are ignored or optional.
func (c columns) isBlank(row spreadsheet.Row) bool {
	for _, field := range Fields {
		if !c.isOptional[field] && !c.readCell(row, field).IsEmpty() {
			return false
		}
	}
	return true
}

// findColumn returns the column of a field. Of several, it returns the first in which the row has a value.
func (c columns) findColumn(row spreadsheet.Row, field Field) int {
	for _, column := range c.parts[field] {
		if !row.Cell(column).IsEmpty() {
			return column
		}
	}
	return c.index[field]
}

// readHeader returns the header of a field, or "" if the table lacks the field.
func (c columns) readHeader(field Field) string { return c.readCell(c.header, field).Text }

// findKeyField returns the field that identifies the items, unless a row's ID is unusable.
func (c columns) findKeyField() Field {
	switch {
	case c.has(FieldID):
		return FieldID
	case c.has(FieldName):
		return FieldName
	}
	return FieldTitle
}

// listUsedFields returns the fields whose cells are read.
func (c columns) listUsedFields() []Field {
	used := make([]Field, 0, len(Fields))
	for _, field := range Fields {
		if field == FieldName && c.has(FieldID) {
			continue // The ID names the item.
		}
		if c.has(field) {
			used = append(used, field)
		}
	}
	return used
}

func (c columns) isUsed(column int) bool {
	return slices.ContainsFunc(c.listUsedFields(), func(field Field) bool {
		return c.index[field] == column || slices.Contains(c.parts[field], column)
	})
}

// describe names a column by its header and its letter.
func (c columns) describe(column int) string {
	if text := c.header.Cell(column).Text; text != "" {
		return spreadsheet.Quote(text) + " (" + spreadsheet.ColumnName(column) + ")"
	}
	return "column " + spreadsheet.ColumnName(column)
}

func (c columns) describeAll() string {
	var all []string
	for _, cell := range c.header.Cells {
		if !cell.IsEmpty() {
			all = append(all, spreadsheet.Quote(cell.Text))
		}
	}
	return strings.Join(all, ", ")
}

// summarize describes the columns that are read, and those that have a header or values but are not read.
func (c columns) summarize(rows []spreadsheet.Row) (used, ignored []string) {
	var hasContent [spreadsheet.MaxColumns]bool
	for _, row := range append([]spreadsheet.Row{c.header}, rows...) {
		for i, cell := range row.Cells {
			if !cell.IsEmpty() {
				hasContent[i] = true
			}
		}
	}
	for _, field := range c.listUsedFields() {
		used = append(used, string(field)+"="+spreadsheet.Quote(c.readHeader(field)))
	}
	for i := range hasContent {
		if hasContent[i] && !c.isUsed(i) {
			ignored = append(ignored, c.describe(i))
		}
	}
	return used, ignored
}
