// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// maxErrors is the number of errors after which the remaining rows are not checked.
const maxErrors = 20

// Options are the settings of an import.
type Options struct {
	// Name is the value of v1alpha1.LabelImport.
	Name      string
	Mapping   Mapping
	DateOrder DateOrder
	// Defaults has the labels of all items, and the spec for fields whose cell is empty.
	Defaults *v1alpha1.WorkItem
	// Zone and TimeOfDay complete the dates that lack them. time.Local means that no run has chosen a zone.
	Zone      *time.Location
	TimeOfDay time.Duration
	// IsZoneChosen is set if the user chose Zone for this run. Only then does it move dates whose cells are unchanged.
	IsZoneChosen bool
	// ShouldAdopt allows updating items that this import did not create.
	ShouldAdopt bool
	Now         time.Time
}

// Import is a table whose rows are all valid.
type Import struct {
	Options

	Entries []Entry
	// Columns describes the columns that were read.
	Columns []string
	// Notes reports what was assumed or left out, and Warnings what may cause missing or wrong notifications.
	Notes, Warnings []string

	columns columns
}

// Entry is the item that a row describes.
type Entry struct {
	Row int
	// Item has the values of the cells and the defaults.
	Item *v1alpha1.WorkItem

	// filled lists the fields whose cells have a value.
	filled []Field
	// localDue and localDone are the due time and the completion time as if the import's time zone were UTC. They are the same
	// on every machine.
	localDue, localDone string
}

// parser holds the state of Parse.
type parser struct {
	*Import

	// dates decides the order of due dates, and doneDates that of dates in the status column.
	dates, doneDates *dateColumn
	// rowOfName has the first row for each name.
	rowOfName map[string]int
	errs      []error
}

// Parse converts the rows of a table to items. If any row is invalid, it returns only errors, which name the cells.
func Parse(table *spreadsheet.Table, options Options) (*Import, []error) {
	c, err := options.Mapping.mapColumns(table.Header)
	if err != nil {
		return nil, []error{err}
	}
	if errs := validateDefaults(options); len(errs) > 0 {
		return nil, errs
	}
	p := parser{Import: &Import{Options: options, columns: c, Notes: slices.Clone(table.Notes)}, rowOfName: map[string]int{}}
	dates, doneDates := make([]dateCell, len(table.Rows)), make([]dateCell, len(table.Rows))
	for i, row := range table.Rows {
		dates[i], doneDates[i] = newDateCell(c.readCell(row, FieldDue)), newDateCell(c.readCell(row, FieldStatus))
	}
	p.dates = newDateColumn(dates, options.DateOrder, options.Now)
	p.doneDates = newDateColumn(slices.Concat(dates, doneDates), options.DateOrder, options.Now)
	var skipped []int
	for i, row := range table.Rows {
		if len(p.errs) >= maxErrors {
			return nil, append(p.errs, fmt.Errorf("too many errors; row %d and later rows were not checked", row.Number))
		}
		if slices.ContainsFunc(Fields, func(f Field) bool { return !c.readCell(row, f).IsEmpty() }) {
			p.parseRow(row, dates[i])
		} else {
			skipped = append(skipped, row.Number)
		}
	}
	switch {
	case len(p.errs) > 0:
		return nil, p.errs
	case len(p.Entries) == 0:
		return nil, []error{fmt.Errorf("the table has no data below the header in row %d", table.Header.Number)}
	}
	p.addNotes(table.Rows, skipped)
	p.checkQuotes(table)
	return p.Import, nil
}

func (p *parser) parseRow(row spreadsheet.Row, date dateCell) {
	e := Entry{Row: row.Number, Item: p.Defaults.DeepCopy()}
	metav1.SetMetaDataLabel(&e.Item.ObjectMeta, v1alpha1.LabelImport, p.Name)
	key, errorsBefore := p.columns.findKeyField(), len(p.errs)
	for _, field := range p.columns.listUsedFields() {
		var err error
		switch cell := p.columns.readCell(row, field); {
		case cell.Problem != "":
			err = errors.New(cell.Problem)
		case cell.Text == "" && (field == key || field == FieldTitle):
			err = fmt.Errorf("the cell is empty; enter the %s, or delete the row", field)
		case field == FieldDue:
			err = p.setDue(&e, date)
		case field == FieldStatus && cell.Text != "":
			p.setStatus(&e, cell)
		case cell.Text != "":
			err = p.setField(&e, field, cell)
		}
		if err != nil {
			p.addError(row, field, err)
		}
	}
	text := p.columns.readCell(row, key).Text
	e.Item.Name = deriveName(text)
	if first, isDuplicate := p.rowOfName[e.Item.Name]; isDuplicate && text != "" {
		p.addError(row, key, fmt.Errorf("row %d gives the same item name, %s; change one of the cells, or identify rows by a column "+
			"with unique values, with --column id=HEADER", first, e.Item.Name))
	} else {
		p.rowOfName[e.Item.Name] = row.Number
	}
	if len(p.errs) == errorsBefore {
		p.validateRow(row, e.Item)
	}
	p.Entries = append(p.Entries, e)
}

func (p *parser) setDue(e *Entry, date dateCell) error {
	if date.text == "" {
		return nil
	}
	due, local, err := p.parseDate(p.dates, date)
	if err != nil {
		return err
	}
	e.Item.Spec.DueTime, e.localDue, e.filled = due, local, append(e.filled, FieldDue)
	return nil
}

// parseDate returns the time of a cell, and a text for it that does not depend on the import's time zone.
func (p *parser) parseDate(column *dateColumn, date dateCell) (*metav1.Time, string, error) {
	text, err := column.resolve(date)
	if err != nil {
		return nil, "", err
	}
	at, err := parseDue(text, p.Zone, p.TimeOfDay)
	if err != nil {
		return nil, "", err
	}
	// This fails for an abbreviation that only the import's zone defines, and the text then identifies the time.
	if local, err := parseDue(text, time.UTC, p.TimeOfDay); err == nil {
		text = local.UTC().Format(time.DateTime)
	}
	return &metav1.Time{Time: at.UTC()}, text, nil
}

func (p *parser) setStatus(e *Entry, cell spreadsheet.Cell) {
	spec := &e.Item.Spec
	e.filled = append(e.filled, FieldStatus)
	if spec.State, _ = parseStatus(cell.Text, p.columns.readCell(p.columns.header, FieldStatus).Text); spec.State != v1alpha1.StateCompleted {
		return
	}
	spec.Completion = &v1alpha1.Completion{Note: completionNote, DueTime: spec.DueTime}
	// The time only affects reports, so a date that is ambiguous or impossible leaves it unknown.
	if at, local, err := p.parseDate(p.doneDates, newDateCell(cell)); err == nil {
		if e.localDone = local; at.Unix() >= 0 && !at.After(p.Now) {
			spec.Completion.Time = at
		}
	}
}

func (p *parser) setField(e *Entry, field Field, cell spreadsheet.Cell) (err error) {
	spec, text := &e.Item.Spec, cell.Text
	e.filled = append(e.filled, field)
	switch field {
	case FieldTitle:
		spec.Title = strings.Join(strings.Fields(text), " ")
	case FieldAssignee:
		spec.Assignee = strings.Join(strings.Fields(text), " ")
	case FieldDescription:
		spec.Description = text
	case FieldPriority:
		spec.Priority, err = parsePriority(text)
	case FieldLink:
		spec.Links = parseLinks(cell)
	case FieldID, FieldName, FieldDue, FieldStatus:
	}
	return err
}

// addError records an error about a cell.
func (p *parser) addError(row spreadsheet.Row, field Field, err error) {
	column := p.columns.index[field]
	where := fmt.Sprintf("%s (%s)", spreadsheet.Position(row.Number, column), spreadsheet.Quote(p.columns.header.Cell(column).Text))
	if cell := row.Cell(column); cell.Text != "" {
		where += ": " + spreadsheet.Quote(cell.Text)
	}
	// One column can be both the name and the title.
	if last := len(p.errs) - 1; last < 0 || !strings.HasPrefix(p.errs[last].Error(), where) {
		p.errs = append(p.errs, fmt.Errorf("%s: %w", where, err))
	}
}

func (p *parser) addNotes(rows []spreadsheet.Row, skipped []int) {
	var ignored []string
	if p.Columns, ignored = p.columns.summarize(rows); len(ignored) > 0 {
		p.Notes = append(p.Notes, "ignored "+strings.Join(ignored, ", ")+"; to import a column, use --column FIELD=HEADER")
	}
	if len(skipped) > 0 {
		p.Notes = append(p.Notes, "skipped "+spreadsheet.FormatRows(skipped)+", with values only in ignored columns")
	}
	for _, order := range p.dates.inferred {
		p.Notes = append(p.Notes, fmt.Sprintf("read ambiguous dates as %s, which fits all rows; to change that, use --date-format", order))
	}
	var unknown []int
	example, header := "", p.columns.readCell(p.columns.header, FieldStatus).Text
	for _, row := range rows {
		text := p.columns.readCell(row, FieldStatus).Text
		if _, isKnown := parseStatus(text, header); !isKnown {
			unknown, example = append(unknown, row.Number), cmp.Or(example, text)
		}
	}
	if len(unknown) > 0 {
		p.Warnings = append(p.Warnings, fmt.Sprintf(`%s: a status such as %s counts as not finished; write "done" or "cancelled" `+
			"for work that needs no notifications", spreadsheet.FormatRows(unknown), spreadsheet.Quote(example)))
	}
}

// checkQuotes warns about cells that contain rows of the table. Two stray quotes are valid CSV, and make one cell of the lines
// between them.
func (p *parser) checkQuotes(table *spreadsheet.Table) {
	if !p.columns.has(FieldDue) {
		return
	}
	var rows []int
	for _, row := range table.Rows {
		if slices.ContainsFunc(table.ListEnclosedCells(row, p.columns.index[FieldDue]), isDate) {
			rows = append(rows, row.Number)
		}
	}
	if len(rows) > 0 {
		p.Warnings = append(p.Warnings, spreadsheet.FormatRows(rows)+": a quoted cell contains lines that look like rows, and they are "+
			"not imported; if they are rows, remove the quote at the start of the cell")
	}
}
