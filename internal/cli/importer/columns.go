// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// Field is the meaning of a column.
type Field string

// The fields that a column can have.
const (
	FieldID          Field = "id"
	FieldName        Field = "name"
	FieldTitle       Field = "title"
	FieldDue         Field = "due"
	FieldAssignee    Field = "assignee"
	FieldPriority    Field = "priority"
	FieldDescription Field = "description"
	FieldLink        Field = "link"
	FieldStatus      Field = "status"
)

// Fields lists the fields in the order in which they are shown.
var Fields = []Field{FieldID, FieldName, FieldTitle, FieldDue, FieldAssignee, FieldPriority, FieldDescription, FieldLink, FieldStatus}

// knownHeaders has the normalized headers of each field. Those of a later group apply only if the table has none of an
// earlier one.
var knownHeaders = map[Field][]string{
	FieldID:    {"id"},
	FieldName:  {"name"},
	FieldTitle: {"title", "task taskname summary subject item itemname workitem what"},
	FieldDue: {"due duedate duetime dueon dueby dueat deadline expires expireson expiresat expiry expirydate expiration " +
		"expirationdate expiredate validuntil validto notafter renewby renewaldate", "enddate"},
	FieldAssignee:    {"assignee assignedto", "owner responsible"},
	FieldPriority:    {"priority prio"},
	FieldDescription: {"description", "notes note", "comments comment details remarks"},
	FieldLink:        {"link links", "runbook"},
	FieldStatus:      {"status state", "done completed"},
}

// headerRemark matches a hint in a header, as in "Due (dd/mm/yyyy)".
var headerRemark = regexp.MustCompile(`\(.*\)|\[.*\]`)

// extractHeaderName returns a normalized header without its remark.
func extractHeaderName(text string) string {
	return normalizeHeader(headerRemark.ReplaceAllString(text, ""))
}

// normalizeHeader removes the differences between spellings such as "Due date", due_date and "DUE DATE:".
func normalizeHeader(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, text)
}

// Mapping has the headers that the user chose for fields. An empty header ignores the field.
type Mapping map[Field]string

// ParseMapping parses values such as due=Ablauf.
func ParseMapping(texts []string) (Mapping, error) {
	m := Mapping{}
	for _, text := range texts {
		name, header, hasHeader := strings.Cut(text, "=")
		at := slices.IndexFunc(Fields, func(f Field) bool {
			return slices.Contains(strings.Fields(strings.Join(knownHeaders[f], " ")), normalizeHeader(name))
		})
		if !hasHeader || at < 0 {
			return nil, fmt.Errorf("invalid --column value %q: use FIELD=HEADER, where FIELD is one of %v", text, Fields)
		}
		m[Fields[at]] = strings.TrimSpace(header)
	}
	return m, nil
}

// ScoreHeader returns the number of fields that a row has headers for.
func (m Mapping) ScoreHeader(row spreadsheet.Row) int { return len(m.findCandidates(row)) }

// findCandidates returns the columns that match each field.
func (m Mapping) findCandidates(header spreadsheet.Row) map[Field][]int {
	found, known := map[Field][]int{}, map[string][]int{}
	for i, cell := range header.Cells {
		name, isChosen := normalizeHeader(cell.Text), false
		for field, chosen := range m {
			isSameName := name != "" && normalizeHeader(chosen) == name
			if chosen != "" && (chosen == cell.Text || isSameName) {
				found[field], isChosen = append(found[field], i), true
			}
		}
		if !isChosen {
			name = extractHeaderName(cell.Text)
			known[name] = append(known[name], i)
		}
	}
	for _, field := range Fields {
		if _, isChosen := m[field]; isChosen {
			continue
		}
		if matches := findKnownColumns(field, known); len(matches) > 0 {
			found[field] = matches
		}
	}
	return found
}

// findKnownColumns returns the columns that have one of a field's preferred headers.
func findKnownColumns(field Field, byHeader map[string][]int) (matches []int) {
	for _, group := range knownHeaders[field] {
		for name := range strings.FieldsSeq(group) {
			matches = append(matches, byHeader[name]...)
		}
		if len(matches) > 0 {
			break
		}
	}
	return matches
}

// columns has the column of each field that a table has.
type columns struct {
	header spreadsheet.Row
	index  map[Field]int
}

// mapColumns assigns the columns of a header to fields.
func (m Mapping) mapColumns(header spreadsheet.Row) (columns, error) {
	c, candidates := columns{header: header, index: map[Field]int{}}, m.findCandidates(header)
	for _, field := range Fields {
		switch found := slices.Sorted(slices.Values(candidates[field])); {
		case len(found) > 1:
			return c, fmt.Errorf("row %d: both %s and %s can be the %s column; rename one, or choose with --column %s=HEADER",
				header.Number, c.describe(found[0]), c.describe(found[1]), field, field)
		case len(found) == 1:
			c.index[field] = found[0]
		case m[field] != "":
			return c, fmt.Errorf("row %d has no column %s for --column %s; it has %s", header.Number, spreadsheet.Quote(m[field]), field,
				c.describeAll())
		}
	}
	if !c.has(FieldTitle) && c.has(FieldName) {
		c.index[FieldTitle] = c.index[FieldName]
	}
	// Without due dates, an import would succeed and never notify, so that needs an explicit --column due=.
	_, isDueChosen := m[FieldDue]
	switch {
	case !c.has(FieldTitle):
		return c, c.newMissingError(FieldTitle)
	case !c.has(FieldDue) && !isDueChosen:
		return c, c.newMissingError(FieldDue)
	}
	return c, nil
}

func (c columns) newMissingError(field Field) error {
	return fmt.Errorf("row %d has no %s column; choose one of %s with --column %s=HEADER", c.header.Number, field, c.describeAll(), field)
}

func (c columns) has(field Field) bool {
	_, ok := c.index[field]
	return ok
}

// readCell returns the cell of a field, which is empty if the table lacks the field.
func (c columns) readCell(row spreadsheet.Row, field Field) spreadsheet.Cell {
	if !c.has(field) {
		return spreadsheet.Cell{}
	}
	return row.Cell(c.index[field])
}

// findKeyField returns the field that identifies the item of a row.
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
	return slices.DeleteFunc(slices.Clone(Fields), func(f Field) bool { return !c.has(f) || (f == FieldName && c.has(FieldID)) })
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
	var isIgnored [spreadsheet.MaxColumns]bool
	for _, row := range append([]spreadsheet.Row{c.header}, rows...) {
		for i, cell := range row.Cells {
			isIgnored[i] = isIgnored[i] || !cell.IsEmpty()
		}
	}
	for _, field := range c.listUsedFields() {
		used = append(used, string(field)+"="+spreadsheet.Quote(c.header.Cell(c.index[field]).Text))
		isIgnored[c.index[field]] = false
	}
	for i := range isIgnored {
		if isIgnored[i] {
			ignored = append(ignored, c.describe(i))
		}
	}
	return used, ignored
}
