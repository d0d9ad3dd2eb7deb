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
	// parts has all columns of a field for which the user chose several, as in --column id=App+Key. index has the first.
	parts map[Field][]int
	// isOptional marks the fields whose unusable cells are ignored.
	isOptional map[Field]bool
	// resolution is the column in which a Jira export shows that closed work was not done, or -1.
	resolution int
}

// mapColumns finds the column of each field, by the user's --column flags and by the known headers. It fails if several columns
// compete for a field, if a chosen column does not exist, or if there is no column for the title or the due date.
func (m Mapping) mapColumns(table *spreadsheet.Table) (columns, error) {
	header := table.Header
	mapped := columns{header: header, index: map[Field]int{}, parts: map[Field][]int{}, isOptional: map[Field]bool{}, resolution: -1}
	candidates := m.findCandidates(header)
	isJoined := map[Field]bool{}
	// For these two fields, the user can choose several columns, as in --column id=App+Key.
	for _, field := range []Field{FieldID, FieldDue} {
		// A column whose header is "App+Key" takes precedence over the columns App and Key.
		if candidates[field] == nil {
			candidates[field] = findParts(m[field], header)
			isJoined[field] = candidates[field] != nil
		}
	}
	separateTimeColumn(table, candidates)
	for _, field := range Fields {
		found := preferVisible(table, candidates[field])
		if isJoined[field] {
			mapped.parts[field] = candidates[field]
			found = candidates[field][:1] // Pass on only the first, because assign treats several candidates as a conflict.
		}
		if err := mapped.assign(field, found, m); err != nil {
			return mapped, err
		}
	}
	if mapped.canSet(FieldStatus) {
		mapped.resolution = mapped.findNamed("resolution", "resolutioncode", "statereason")
	}

	// Without a title column, the name column provides the title. The last resort is a column "Domain", as in a registrar's list
	// of domain names, unless the user has ruled out title columns with an empty --column title=.
	if !mapped.has(FieldTitle) {
		if mapped.has(FieldName) {
			mapped.index[FieldTitle] = mapped.index[FieldName]
		} else if !m.isSpecified(FieldTitle) {
			mapped.useDomainAsTitle()
		}
	}
	if !mapped.has(FieldTitle) {
		return mapped, mapped.newMissingError(FieldTitle)
	}
	// Items without due dates never notify. A user who wants such items must confirm that with an empty --column due=.
	if !mapped.has(FieldDue) && !m.isSpecified(FieldDue) {
		return mapped, mapped.newMissingError(FieldDue)
	}
	if mapped.has(FieldDue) && !mapped.has(FieldTime) && !m.isSpecified(FieldTime) {
		return mapped, mapped.findTimeColumn(table)
	}
	return mapped, nil
}

// useDomainAsTitle takes the title from a column "Domain" or "Domain name", as in the export of a registrar. It is the fallback
// for a table that has neither a title nor a name column.
//
// Do not move these headers to knownHeaders, because that list is also used to find the header row and the sheet. A row of data
// with the value "Domain" could be mistaken for the header row. A workbook with a sheet of tasks and a sheet of domains could
// have two tables to import, which is an error.
func (c columns) useDomainAsTitle() {
	if column := c.findNamed("domain", "domainname"); column >= 0 {
		c.index[FieldTitle] = column
	}
}

// findNamed returns the first column that has one of the normalized headers, or else -1, whose cells are all empty.
func (c columns) findNamed(names ...string) int {
	return slices.IndexFunc(c.header.Cells, func(cell spreadsheet.Cell) bool { return slices.Contains(names, extractHeaderName(cell.Text)) })
}

// findUnused is like findNamed, but skips the columns that a field has.
func (c columns) findUnused(name string) int {
	for column, header := range c.header.Cells {
		if extractHeaderName(header.Text) == name && !c.isUsed(column) {
			return column
		}
	}
	return -1
}

// preferVisible returns the candidate columns that are visible, from left to right. If all are hidden, it returns them all.
func preferVisible(table *spreadsheet.Table, candidates []int) []int {
	sorted := slices.Sorted(slices.Values(candidates))
	visible := filter(sorted, func(column int) bool { return !table.IsHidden[column] })
	if len(visible) == 0 {
		return sorted
	}
	return visible
}

// assign stores the column of a field in c. found has the columns whose header matches the field, from left to right. Several
// matches are an error in general, but never for an optional column such as "Issue key" (see Mapping.isOptional).
func (c columns) assign(field Field, found []int, mapping Mapping) error {
	if len(found) == 0 {
		if chosen := mapping[field]; chosen != "" {
			return fmt.Errorf("row %d has no column %s for --column %s; it has %s",
				c.header.Number, spreadsheet.Quote(chosen), field, c.describeAll())
		}
		return nil
	}
	isOptional := mapping.isOptional(field, c.header.Cell(found[0]).Text)
	if len(found) > 1 {
		if !isOptional {
			return c.newConflictError(field, found[0], found[1])
		}
		// It is unclear which column is meant, so the field gets none. The ID is the exception and gets the first column, because
		// an earlier import may have identified its items by that column.
		if field != FieldID {
			return nil
		}
	}
	c.index[field] = found[0]
	c.isOptional[field] = isOptional
	return nil
}

func (c columns) newConflictError(field Field, first, second int) error {
	remedy := "rename one, or choose with --column " + string(field) + "=HEADER"
	if field == FieldDue {
		remedy = "choose with --column due=HEADER, or use due=HEADER+HEADER if each row has only one of them"
	}
	return fmt.Errorf("row %d: both %s and %s can be the %s column; %s",
		c.header.Number, c.describe(first), c.describe(second), field, remedy)
}

// findParts returns the columns that a choice such as "App+Key" names. It returns nil unless each part names exactly one column.
func findParts(chosen string, header spreadsheet.Row) (parts []int) {
	for name := range strings.SplitSeq(chosen, "+") {
		// To reuse the matching of findCandidates, treat the part as if the user had passed --column id=PART. Any other field
		// would give the same result.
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

// canSet reports whether the table has a column that determines a field. A date of completion determines the status too.
func (c columns) canSet(field Field) bool {
	return c.has(field) || (field == FieldStatus && c.has(FieldCompletedAt))
}

// readCell returns a row's cell for a field. The cell is empty if the table has no column for the field.
//
// The user can choose several columns for the ID or the due date:
//   - With --column id=App+Key, the cells "shop" and "7" give "shop 7". The cells of the header row are always joined like this.
//   - With --column due=A+B, the result is the cell that has a value. If both have one, the result has a Problem.
//
// A due cell includes the time of day from its own column.
func (c columns) readCell(row spreadsheet.Row, field Field) spreadsheet.Cell {
	if !c.has(field) {
		return spreadsheet.Cell{}
	}
	first := c.findColumn(row, field)
	cell := row.Cell(first)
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
	if field == FieldDue && !shouldJoin {
		return c.addTime(cell, row)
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

// findColumn returns the column of a field. If the user chose several, it returns the first in which the row has a value.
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

// findKeyField returns the field whose cell links a row to its item: the ID, or else the name, or else the title.
// replaceUnusableIDs can later choose another field for a row whose ID is empty or repeated.
func (c columns) findKeyField() Field {
	switch {
	case c.has(FieldID):
		return FieldID
	case c.has(FieldName):
		return FieldName
	}
	return FieldTitle
}

// listUsedFields returns the fields that parseRow reads, and that the preview lists as used.
func (c columns) listUsedFields() []Field {
	return filter(Fields, func(field Field) bool {
		// If the ID gives the key, the name is only a fallback, for example for a row whose ID is unusable.
		isFallback := field == FieldName && c.has(FieldID)
		return c.has(field) && !isFallback
	})
}

func (c columns) isUsed(column int) bool {
	return column == c.resolution || slices.ContainsFunc(c.listUsedFields(), func(field Field) bool {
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

// describeAll lists the headers of the table, for an error that asks the user to choose one.
func (c columns) describeAll() string {
	var headers []string
	for _, cell := range c.header.Cells {
		if !cell.IsEmpty() {
			headers = append(headers, spreadsheet.Quote(cell.Text))
		}
	}
	return strings.Join(headers, ", ")
}
