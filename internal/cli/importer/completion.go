// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"regexp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// maxDaysEarly is how many days before the due date a date of completion may be. An earlier date probably belongs to the previous
// deadline, such as last year's fire drill.
const maxDaysEarly = 180

const (
	chooseCompletion = `; if it ends the task, add a status such as "done", or pass --column completed-at=HEADER in every run`
	startOfValidity  = "the completion may be the start of a validity period, as for a training, so the row counts as not finished" +
		chooseCompletion
	invalidCompletion = "the date of completion is not a valid date, so the row counts as not finished; correct or clear the cell"
)

// expiryHeaderPattern matches the header of a due column that is the end of a validity period. In "Training, completed 2026-03-01,
// expires 2027-03-01", the completion starts that period, and the deadline is still open.
var expiryHeaderPattern = regexp.MustCompile(`expir|valid|notafter|renew|rotation|secretend|certificateend|^eol$|endoflife`)

// classifyDoneCell returns the state of a row whose cell seems to mean done. field is FieldStatus or FieldCompletedAt.
func (p *parser) classifyDoneCell(entry *Entry, field Field) v1alpha1.WorkItemState {
	cell := p.columns.readCell(entry.cells, field)
	if isPlaceholderDate(cell) {
		p.markUncertain(entry, invalidCompletion)
		return notFinished
	}
	classify := p.classifyCompletionDate
	if field == FieldStatus {
		classify = p.classifyDoneStatus
	}
	state := classify(entry)
	if state == v1alpha1.StateCompleted && p.hasRemark(entry, field) {
		p.warn(entry.Row, "counts as done, although text follows the date of completion, as in %s; remove the text to record the "+
			"date, or clear the cell if the work is not done", spreadsheet.Quote(cell.Text))
	}
	return state
}

// classifyCompletionDate returns the state of a row that has a date of completion and no status. The date completes the row,
// unless it may mean something else. In that case, the row stays unfinished and the user gets a warning.
//
// The date is compared with the due date and never with today, so that an unchanged row has the same state in every import.
func (p *parser) classifyCompletionDate(entry *Entry) v1alpha1.WorkItemState {
	if p.Mapping[FieldCompletedAt] != "" {
		return v1alpha1.StateCompleted // With --column, the user has confirmed that the column ends the task.
	}
	// In "Training, completed 2026-03-01, expires 2027-03-01", the expiry is still an open deadline.
	if p.hasExpiryHeader() {
		p.markUncertain(entry, startOfValidity)
		return notFinished
	}
	// A cell without dates is either a mark such as "x", which completes the row, or a date that contradicts the column's
	// order or time zone, and so cannot be compared with the due date.
	dates := p.listDoneDates(entry, FieldCompletedAt)
	if len(dates) == 0 && looksLikeDate(p.columns.readCell(entry.cells, FieldCompletedAt)) {
		p.markUncertain(entry, invalidCompletion)
		return notFinished
	}
	if !isAnyLongBefore(dates, entry.Item.Spec.DueTime) {
		return v1alpha1.StateCompleted
	}
	// The date may belong to a previous deadline, such as last year's fire drill.
	if len(dates) > 1 {
		p.markUncertain(entry, "day and month of the date of completion are ambiguous, so the row counts as not finished; "+
			"use --date-format")
		return notFinished
	}
	entry.tooEarlyDone = &dates[0]
	p.markUncertain(entry, "the date of completion is more than %d days before the due date, so the row counts as not finished"+
		chooseCompletion, maxDaysEarly)
	return notFinished
}

// classifyDoneStatus returns the state of a row whose status cell means done. For a word such as "done", the state is Completed.
//
// If the status column has a header such as "Completed", the cell can be a date instead. It leaves the row unfinished
// if it seems to start a validity period, as in "completed 2026-03-01, expires 2027-03-01".
func (p *parser) classifyDoneStatus(entry *Entry) v1alpha1.WorkItemState {
	if p.Mapping[FieldStatus] != "" {
		return v1alpha1.StateCompleted // With --column, the user has confirmed that the column ends the task.
	}
	dates := p.listDoneDates(entry, FieldStatus)
	if !isAnyLongBefore(dates, entry.Item.Spec.DueTime) {
		return v1alpha1.StateCompleted
	}
	// The date is more than maxDaysEarly days before the due date. If the due column is an ordinary deadline, the work may really
	// have been done that early. So the row counts as done, and changeChecks warns about it in the preview.
	// Earlier releases have completed every row whose status has a remark, so reopening those would notify again.
	if !p.hasExpiryHeader() || p.hasRemark(entry, FieldStatus) {
		entry.isStatusDoubtful = true
		return v1alpha1.StateCompleted
	}
	if len(dates) == 1 {
		entry.tooEarlyDone = &dates[0] // The date can still complete the item's previous deadline.
	}
	p.markUncertain(entry, startOfValidity)
	return notFinished
}

// markUncertain notes that a row's date of completion does not finish it, and warns the user with the reason.
func (p *parser) markUncertain(entry *Entry, format string, examples ...any) {
	entry.isCompletionUncertain = true
	p.warn(entry.Row, format, examples...)
}

// hasExpiryHeader reports whether the due column has a header such as "Expires" or "Valid until".
func (p *parser) hasExpiryHeader() bool {
	header := normalizeHeader(p.columns.readHeader(FieldDue))
	return expiryHeaderPattern.MatchString(header)
}

// findPlannedDates returns a row's date of completion, as a local time, if the user entered the date in advance. An ambiguous
// cell such as 03/04/2027 can give several results.
//
// A date that is in the future in one import stays planned in later imports, because the item's record remembers it. Otherwise,
// the row would count as done as soon as the day has passed, whether or not the work was done.
func (p *parser) findPlannedDates(entry *Entry) []string {
	var planned []string
	for _, date := range p.listDoneDates(entry, FieldCompletedAt) {
		// Today's date is not in the future, even if the import runs before the default time of day.
		isInFuture := date.earliest().After(p.Now)
		wasInFuture := slices.Contains(entry.lastImport.PlannedDone, date.local)
		if isInFuture || wasInFuture {
			planned = append(planned, date.local)
		}
	}
	return planned
}

// listDoneDates returns the dates that a row's cell can mean. field is FieldStatus or FieldCompletedAt. The result is usually one
// date. It has several if the order of day and month is unknown, and none if the cell does not start with a valid date.
func (p *parser) listDoneDates(entry *Entry, field Field) []parsedDate {
	cell := p.columns.readCell(entry.cells, field)
	if p.hasRemark(entry, field) {
		cell = trimRemark(cell)
	}
	return p.parseDoneDates(entry, p.doneColumns[field], newDateCell(cell))
}

// hasRemark reports whether a row's cell is a date followed by other text.
func (p *parser) hasRemark(entry *Entry, field Field) bool {
	cell := p.columns.readCell(entry.cells, field)
	if trimRemark(cell).Text == cell.Text {
		return false
	}
	// The rest may be an abbreviation that only the import's time zone defines, as in "2026-11-19 14:00 IST".
	return len(p.parseDoneDates(entry, p.doneColumns[field], newDateCell(cell))) == 0
}

func (p *parser) parseDoneDates(entry *Entry, column *dateColumn, cell dateCell) []parsedDate {
	if cell.text == "" {
		return nil
	}
	date, err := p.parseDate(column, cell, unknownOrder)
	if err == nil {
		return []parsedDate{date}
	}
	// The column gave no usable order for this cell. Try each order that the other dates have not ruled out.
	var dates []parsedDate
	for _, order := range column.listPossibleOrders(cell.style) {
		date, err := p.parseDate(column, cell, order)
		if err != nil {
			continue
		}
		if date.local == entry.lastImport.LocalDone {
			// The last import read the cell as this date. It knew the order, for example from --date-format.
			return []parsedDate{date}
		}
		dates = append(dates, date)
	}
	return dates
}

// earliest returns the time of a date, or the start of its day if the cell has no time of day.
func (d parsedDate) earliest() time.Time {
	if d.isDay {
		return d.day
	}
	return d.at.Time
}

// isLongBefore reports whether a date is more than maxDaysEarly calendar days before a due time. It is false if due is nil.
func (d parsedDate) isLongBefore(due *metav1.Time) bool {
	if due == nil {
		return false
	}
	// d.day is the start of a day, so it takes one more day to reach the end of the last day that is allowed.
	endOfLastDay := d.day.AddDate(0, 0, maxDaysEarly+1)
	return !due.Time.Before(endOfLastDay)
}

func isAnyLongBefore(dates []parsedDate, due *metav1.Time) bool {
	return slices.ContainsFunc(dates, func(date parsedDate) bool { return date.isLongBefore(due) })
}
