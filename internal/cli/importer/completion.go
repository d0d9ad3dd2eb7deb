// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"regexp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// maxDaysEarly is how long before a due date the work is believed to be done. An earlier date is more likely that of last year's
// fire drill than of this year's.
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

// judgeCompletion returns the state of a row that has a date of completion and no status. The result does not depend on the
// current time, so that an unchanged row keeps its state.
func (p *parser) judgeCompletion(e *Entry) v1alpha1.WorkItemState {
	if p.Mapping[FieldCompletedAt] != "" {
		return v1alpha1.StateCompleted // With --column, the user has confirmed that the column ends the task.
	}
	if p.hasExpiryHeader() {
		e.isUncertain = true
		p.warn(e.Row, startOfValidity)
		return notFinished
	}
	dates := p.listDoneDates(e, FieldCompletedAt)
	if len(dates) == 0 && looksLikeDate(p.columns.readCell(e.cells, FieldCompletedAt)) {
		e.isUncertain = true
		p.warn(e.Row, invalidCompletion)
		return notFinished
	}
	if !isAnyLongBefore(dates, e.Item.Spec.DueTime) {
		return v1alpha1.StateCompleted
	}
	e.isUncertain = true
	if len(dates) > 1 {
		p.warn(e.Row, "day and month of the date of completion are ambiguous, so the row counts as not finished; use --date-format")
		return notFinished
	}
	e.earlierDone = &dates[0]
	p.warn(e.Row, "the date of completion is more than %d days before the due date, so the row counts as not finished"+
		chooseCompletion, maxDaysEarly)
	return notFinished
}

// judgeStatus returns the state of a row whose status is done. Below a header such as "Completed", that status can be a date.
func (p *parser) judgeStatus(e *Entry) v1alpha1.WorkItemState {
	if startsWithInvalidDate(p.columns.readCell(e.cells, FieldStatus)) {
		e.isUncertain = true
		p.warn(e.Row, invalidCompletion)
		return notFinished
	}
	dates := p.listDoneDates(e, FieldStatus)
	if p.Mapping[FieldStatus] != "" {
		return v1alpha1.StateCompleted // With --column, the user has confirmed that the column ends the task.
	}
	if !isAnyLongBefore(dates, e.Item.Spec.DueTime) {
		return v1alpha1.StateCompleted
	}
	// Beside a header such as Due, the work may have been done that early, so the status decides.
	if !p.hasExpiryHeader() {
		e.isStatusDoubtful = true
		return v1alpha1.StateCompleted
	}
	e.isUncertain = true
	if len(dates) == 1 {
		e.earlierDone = &dates[0]
	}
	p.warn(e.Row, startOfValidity)
	return notFinished
}

// startsWithInvalidDate reports whether a cell is like 0000-00-00, with which some exports mean that there is no date. A remark after a
// date, as in "2026-11-19 by Ada", does not make it invalid.
func startsWithInvalidDate(cell spreadsheet.Cell) bool {
	if !dateLikePattern.MatchString(cell.Text) || isDate(cell) {
		return false
	}
	firstWord, _, _ := strings.Cut(cell.Text, " ")
	return !isDate(spreadsheet.Cell{Text: strings.TrimRight(firstWord, ",;:")})
}

func (p *parser) hasExpiryHeader() bool {
	header := normalizeHeader(p.columns.readHeader(FieldDue))
	return expiryHeaderPattern.MatchString(header)
}

// findPlannedDates returns the readings of a row's date of completion that were in the future when it was first imported. That such
// a day has passed does not show that the work was done.
func (p *parser) findPlannedDates(e *Entry) []string {
	var planned []string
	for _, date := range p.listDoneDates(e, FieldCompletedAt) {
		if date.earliest().After(p.Now) || slices.Contains(e.last.PlannedDone, date.local) {
			planned = append(planned, date.local)
		}
	}
	return planned
}

// listDoneDates returns what a cell can mean: one date, several if the order of day and month is unknown, or none.
func (p *parser) listDoneDates(e *Entry, field Field) []parsedDate {
	column := p.doneDates[field]
	cell := newDateCell(p.columns.readCell(e.cells, field))
	if cell.text == "" {
		return nil
	}
	date, err := p.parseDate(column, cell, unknownOrder)
	if err == nil {
		return []parsedDate{date}
	}
	var dates []parsedDate
	for _, order := range column.listPossibleOrders(cell.style) {
		date, err := p.parseDate(column, cell, order)
		if err != nil {
			continue
		}
		if date.local == e.last.LocalDone {
			return []parsedDate{date} // An earlier run knew the order, from a flag or from a row that is gone.
		}
		dates = append(dates, date)
	}
	return dates
}

// earliest returns the first instant that a cell can mean.
func (d parsedDate) earliest() time.Time {
	if d.isDay {
		return d.day
	}
	return d.at.Time
}

// isLongBefore reports whether a date is more than maxDaysEarly calendar days before a due time, which may be nil.
func (d parsedDate) isLongBefore(due *metav1.Time) bool {
	if due == nil {
		return false
	}
	firstDayBeyond := d.day.AddDate(0, 0, maxDaysEarly+1)
	return !due.Time.Before(firstDayBeyond)
}

func isAnyLongBefore(dates []parsedDate, due *metav1.Time) bool {
	return slices.ContainsFunc(dates, func(date parsedDate) bool { return date.isLongBefore(due) })
}
