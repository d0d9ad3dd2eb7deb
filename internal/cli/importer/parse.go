// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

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
	// ShouldSkipUndated omits the rows without a usable date, and ShouldCancelMissing cancels the items without a row.
	ShouldSkipUndated, ShouldCancelMissing bool
	// Renames has, by the name of an item, the key of the row that it belongs to from now on.
	Renames map[string]string
	// Existing has all items of the namespace.
	Existing []v1alpha1.WorkItem
	// IsOffline is set if the existing items are unknown.
	IsOffline bool
	Now       time.Time
}

// Import is a table whose rows are all valid.
type Import struct {
	Options

	Entries []Entry
	// Columns describes the columns that were read.
	Columns []string
	// Notes reports what was assumed or left out, and Warnings what may cause missing or wrong notifications.
	Notes, Warnings []string
	// HeaderZone names the time zone in the header of the due column, which replaces Zone.
	HeaderZone string

	columns columns
	// missing has the import's items that have no row, sorted by name.
	missing []*v1alpha1.WorkItem
}

// Entry is the item that a row describes.
type Entry struct {
	Row int
	// Item has the values of the cells and the defaults.
	Item *v1alpha1.WorkItem

	cells spreadsheet.Row
	// key is the name that the cell of keyField gives.
	key      string
	keyField Field
	// id is the key that the ID cell gives, or empty. isIDReplaced is set if the name or the title identifies the row instead.
	id           string
	isIDReplaced bool
	// last is the record of the row's item, if it has one.
	last record
	// date is the due cell, and dateOrder the order in which it was read, if that is certain.
	date      dateCell
	dateOrder DateOrder
	// filled lists the fields whose cells have a value.
	filled []Field
	// localDue and localDone are the due time and the completion time as if the import's time zone were UTC. They are the same
	// on every machine.
	localDue, localDone string
	// isUncertain is set if the row has a date of completion that does not finish it. earlierDone is that date if it is only too
	// early for the due date, and plannedDone has its local readings if it was entered in advance.
	isUncertain bool
	earlierDone *parsedDate
	plannedDone []string
	// isStatusDoubtful is set if the status is a date that may belong to an earlier deadline.
	isStatusDoubtful bool
}

// parser holds the state of Parse.
type parser struct {
	*Import

	// dates decides the order of due dates, and doneDates that of the columns that can have a date of completion.
	dates     *dateColumn
	doneDates map[Field]*dateColumn
	// rowOfKey has the first row for each key.
	rowOfKey              map[string]int
	rowNotes, rowWarnings rowMessages
	errs                  []error
}

// Parse converts the rows of a table to items. If any row is invalid, it returns only errors, which name the cells.
func Parse(table *spreadsheet.Table, options Options) (*Import, []error) {
	c, err := options.Mapping.mapColumns(table)
	if err != nil {
		return nil, []error{err}
	}
	if errs := validateDefaults(options); len(errs) > 0 {
		return nil, errs
	}
	p := parser{
		Import:   &Import{Options: options, columns: c, Notes: slices.Clone(table.Notes)},
		rowOfKey: map[string]int{},
	}
	skipped := p.selectRows(table.Rows)
	p.replaceUnusableIDs(skipped)
	p.describeColumns(table.Rows)
	if len(p.Entries) == 0 && len(skipped) > 0 {
		return nil, []error{errors.New("no row has a usable date; check the due column, or choose another with --column due=HEADER")}
	}
	if len(p.Entries) == 0 {
		return nil, []error{fmt.Errorf("the table has no data below the header in row %d", table.Header.Number)}
	}
	if err := p.checkColumns(table); err != nil {
		return nil, []error{err}
	}
	if err := p.matchItems(skipped); err != nil {
		return nil, []error{err}
	}
	// This needs the matched items, whose records have the order of the dates in earlier runs.
	if err := p.prepareDates(); err != nil {
		return nil, []error{err}
	}
	for i := range p.Entries {
		if len(p.errs) >= maxErrors {
			return nil, append(p.errs, fmt.Errorf("too many errors; row %d and later rows were not checked", p.Entries[i].Row))
		}
		p.parseRow(&p.Entries[i])
	}
	if len(p.errs) > 0 {
		return nil, p.errs
	}
	for _, order := range p.dates.inferred {
		p.Notes = append(p.Notes, fmt.Sprintf("read ambiguous dates as %s, which fits all rows; to change that, use --date-format", order))
	}
	p.checkIgnoredColumns()
	p.Notes = append(p.Notes, p.rowNotes.list()...)
	p.Warnings = append(p.Warnings, p.rowWarnings.list()...)
	p.checkConvertedDates()
	p.checkQuotes(table)
	return p.Import, nil
}

// selectRows adds an entry for each row that describes an item. It returns the others that may have an item.
func (p *parser) selectRows(rows []spreadsheet.Row) (skipped []Entry) {
	var empty []int
	for _, row := range rows {
		due := p.columns.readCell(row, FieldDue)
		e := Entry{Row: row.Number, Item: p.Defaults.DeepCopy(), cells: row, date: newDateCell(due)}
		p.setKey(&e, p.columns.findKeyField())
		switch {
		case p.columns.isBlank(row):
			empty = append(empty, row.Number)
			if e.id != "" {
				skipped = append(skipped, e) // The row is still in the file, so its item is not missing.
			}
		case p.ShouldSkipUndated && !e.date.isUsable():
			skipped = append(skipped, e)
			if due.Problem != "" || strings.ContainsFunc(e.date.text, unicode.IsDigit) {
				p.warn(row.Number, "skipped, although a cell such as %s may be a mistyped date; check it", spreadsheet.Quote(due.Text))
			} else {
				p.warn(row.Number, "skipped because the due cell has no date")
			}
		default:
			p.Entries = append(p.Entries, e)
		}
	}
	if len(empty) > 0 {
		p.Notes = append(p.Notes, "skipped "+spreadsheet.FormatRows(empty)+", with values only in ignored or optional columns")
	}
	return skipped
}

func (p *parser) parseRow(e *Entry) {
	metav1.SetMetaDataLabel(&e.Item.ObjectMeta, v1alpha1.LabelImport, p.Name)
	errorsBefore := len(p.errs)
	for _, field := range p.columns.listUsedFields() {
		cell := p.columns.readCell(e.cells, field)
		isRequired := field == e.keyField || field == FieldTitle
		var err error
		switch {
		case cell.Problem != "" && p.columns.isOptional[field]:
			p.ignoreCell(e.Row, field, cell.Problem)
		case cell.Problem != "":
			err = errors.New(cell.Problem)
		case cell.Text == "" && isRequired:
			err = fmt.Errorf("the cell is empty; enter the %s, or delete the row", field)
		case field == FieldDue:
			err = p.setDue(e, cell)
		case cell.Text != "":
			err = p.setField(e, field, cell)
		}
		if err != nil {
			p.addError(e.cells, field, err)
		}
	}
	p.setStatus(e)
	p.checkKey(e)
	if len(p.errs) == errorsBefore {
		p.validateRow(e)
	}
}

// checkKey rejects a row that gives the same item as an earlier one.
func (p *parser) checkKey(e *Entry) {
	first, isDuplicate := p.rowOfKey[e.key]
	isEmpty := p.columns.readCell(e.cells, e.keyField).Text == "" // parseRow has reported that.
	if !isDuplicate || isEmpty {
		p.rowOfKey[e.key] = e.Row
		return
	}
	if e.isIDReplaced && p.columns.has(FieldID) {
		p.addError(e.cells, FieldID, fmt.Errorf("the ID is empty or repeated, and row %d has the same %s; give each row its own ID",
			first, e.keyField))
		return
	}
	p.addError(e.cells, e.keyField, fmt.Errorf("row %d gives the same item name, %s; change one of the cells, or identify rows by columns "+
		"with unique values, with --column id=HEADER or id=HEADER+HEADER", first, e.key))
}

func (p *parser) setField(e *Entry, field Field, cell spreadsheet.Cell) (err error) {
	spec := &e.Item.Spec
	text := cell.Text
	e.filled = append(e.filled, field)
	switch field {
	case FieldTitle:
		spec.Title = collapseWhitespace(text)
	case FieldAssignee:
		spec.Assignee = collapseWhitespace(text)
		if !isSingleAssignee(text) {
			p.warn(e.Row, "an item has one assignee, so notifications for an owner such as %s go to the provider's default recipient; "+
				"enter one name or one plain address", spreadsheet.Quote(text))
		}
	case FieldDescription:
		spec.Description = text
	case FieldPriority:
		spec.Priority, err = parsePriority(text)
	case FieldLink:
		spec.Links = parseLinks(cell)
	case FieldID:
		if spreadsheet.IsScientific(text) {
			p.warn(e.Row, "an ID such as %s has lost digits, so a later file may give other items; format the column as text", text)
		}
	case FieldName, FieldDue, FieldStatus, FieldCompletedAt:
		// setKey, setDue and setStatus read these.
	}
	return err
}

// addError records an error about a cell.
func (p *parser) addError(row spreadsheet.Row, field Field, err error) {
	column := p.columns.findColumn(row, field)
	header := p.columns.header.Cell(column).Text
	where := fmt.Sprintf("%s (%s)", spreadsheet.Position(row.Number, column), spreadsheet.Quote(header))
	if cell := row.Cell(column); cell.Text != "" {
		where += ": " + spreadsheet.Quote(cell.Text)
	}
	if len(p.errs) > 0 {
		previous := p.errs[len(p.errs)-1]
		if strings.HasPrefix(previous.Error(), where) {
			return // A cell that is both the name and the title gets only one error.
		}
	}
	p.errs = append(p.errs, fmt.Errorf("%s: %w", where, err))
}

func (p *parser) warn(row int, format string, examples ...any) {
	p.rowWarnings.add(row, format, examples...)
}

// ignoreCell reports an unusable cell of an optional column.
func (p *parser) ignoreCell(row int, field Field, cause string) {
	// The field is part of the format, so that each field gets its own note.
	format := "ignored the cell in %s for the field " + string(field) + ": %s"
	p.rowNotes.add(row, format, p.columns.describe(p.columns.index[field]), cause)
}

func (p *parser) describeColumns(rows []spreadsheet.Row) {
	used, ignored := p.columns.summarize(rows)
	p.Columns = used
	if len(ignored) > 0 {
		p.Notes = append(p.Notes, "ignored "+strings.Join(ignored, ", ")+"; to import a column, use --column FIELD=HEADER")
	}
}
