// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// maxDaysEarly is how many days before the due date work may be done. An earlier completion probably belongs to the previous
// deadline, such as last year's fire drill.
const maxDaysEarly = 180

var (
	// expiryHeaderPattern matches the header of a due column that is the end of a validity period. In "Training, completed
	// 2026-03-01, expires 2027-03-01", the completion starts that period, and the deadline is still open.
	expiryHeaderPattern  = regexp.MustCompile(`expir|valid|notafter|renew|rotation|secretend|certificateend|^eol$|endoflife`)
	nextHeaderPattern    = regexp.MustCompile(`(?i:(^|\PL)next)|Next`)
	plannedHeaderPattern = regexp.MustCompile(`(?i)\b(plan|target|expect|est\b|estimat|forecast|schedul|projected)`)
)

// The warnings about rows that are not done, whatever their columns mean.
const (
	unknownStatus         = `a status such as %s counts as not finished; write "done" or "cancelled" for work that needs no notifications`
	placeholderCompletion = "the date of completion is a placeholder, so the row counts as not finished"
	plannedCompletion     = "the date of completion is in the future or was entered in advance, so the row counts as not " +
		`finished; when the work is done, change the date, add a status or use "complete"`
)

// decision says whether a row is done.
type decision struct {
	// state is Completed, Cancelled or notFinished.
	state v1alpha1.WorkItemState
	// refusal is why the row can be read either way, and how to settle that. It is empty if the state is certain.
	refusal string
	// field is the column whose cell seems to mean done, or empty.
	field Field
	// isConfirmed is set if the user has chosen that column, which confirms that it ends the task.
	isConfirmed bool
	// earlierDate is a date of completion that does not finish the row, but may complete the item's previous deadline.
	earlierDate *parsedDate
}

// isRejected reports whether a row is not finished although a cell seems to mean done.
func (d decision) isRejected() bool { return d.field != "" && d.state == notFinished }

// refuseCell returns the decision for a cell that only an edit can settle.
func (p *parser) refuseCell(field Field, problem string) decision {
	return decision{field: field, refusal: p.columns.describe(p.columns.index[field]) + " " + problem}
}

// decideDone decides whether a row is done. An unchanged row has the same state in every import, whatever today's date is.
// Which deadline was done depends on the item; see mergeCompletion.
func (p *parser) decideDone(entry *Entry) decision {
	found := p.findFinishingCell(entry)
	if found.state != v1alpha1.StateCompleted {
		return found
	}
	field := found.field
	open := decision{field: field, isConfirmed: p.Mapping[field] != ""}
	cell := p.columns.readCell(entry.cells, field)
	dates := p.listDoneDates(entry, field)
	isPlanned := len(p.findPlannedDates(entry, field)) > 0
	if isPlaceholderDate(cell) {
		p.warn(entry.Row, placeholderCompletion)
		return open
	}
	if p.hasRemark(entry, field) {
		return p.refuseCell(field, "has text after the date, which may mean that the work is not done; move the text to another column")
	}
	if len(dates) == 0 && looksLikeDate(cell) {
		return p.refuseCell(field, "has a date that does not exist, or contradicts the column's order or time zone; correct or clear it")
	}
	if isPlanned && field == FieldCompletedAt {
		if p.IsOffline {
			return p.refuseCell(field, "has a planned date, which would complete the item in manifests that are generated after it; clear "+
				"the cell, or ignore the column with "+formatColumnFlag(field, ""))
		}
		p.warn(entry.Row, plannedCompletion)
		return open
	}
	// Beside "Next due", the date is that of the previous deadline. If an earlier import has completed the item nevertheless,
	// reopening it would notify again, so the user decides.
	isPrevious := !open.isConfirmed && len(dates) > 0 && p.hasNextHeader() && !p.hasPlannedHeader(field)
	if isPrevious && !p.isUnchangedSinceDone(entry) {
		if !isPlanned {
			open.earlierDate = onlyDate(dates)
		}
		return open
	}
	done := open
	done.state = v1alpha1.StateCompleted
	if p.Mapping[FieldCompletedAt] != "" && len(p.listDoneDates(entry, FieldCompletedAt)) > 0 {
		done.isConfirmed = true // A status only repeats what the chosen column says.
	}
	if doubt := p.findDoubt(entry, field, dates); doubt != "" && !done.isConfirmed {
		open.refusal = p.describeReadings(field, doubt)
		return open
	}
	return done
}

// findDoubt returns why a cell that seems to mean done may not end its task, or "". dates are the days that the cell can mean.
func (p *parser) findDoubt(entry *Entry, field Field, dates []parsedDate) string {
	switch {
	case p.hasPlannedHeader(field):
		return "the header marks the completion as planned"
	case p.hasNextHeader():
		return "the due column has the next deadline, which follows the completion"
	case expiryHeaderPattern.MatchString(normalizeHeader(p.columns.readHeader(FieldDue))):
		return "the completion may be the start of a validity period, as for a training"
	case isAnyLongBefore(dates, entry.Item.Spec.DueTime):
		return describeEarly(dates)
	case len(dates) > 1 && len(p.findPlannedDates(entry, field)) > 0:
		return "the date of completion may be in the future, because its day and month are ambiguous without --date-format"
	case len(dates) > 0 && p.hasUnclearHeader(field):
		return "the remark in the header may give the date of completion another meaning"
	}
	return ""
}

// describeReadings returns the refusal for a doubt, with the flags for each reading.
func (p *parser) describeReadings(field Field, doubt string) string {
	confirm := formatColumnFlag(field, p.columns.readHeader(field))
	deny := formatColumnFlag(field, "")
	// Without its status, a row's date of completion would raise the same doubt.
	if field == FieldStatus && p.columns.has(FieldCompletedAt) && !p.hasPlannedHeader(FieldCompletedAt) {
		confirm += " " + formatColumnFlag(FieldCompletedAt, p.columns.readHeader(FieldCompletedAt))
		deny += " " + formatColumnFlag(FieldCompletedAt, "")
	}
	howOften := "the import remembers either"
	if p.IsOffline {
		howOften = "in every run without a cluster"
	}
	refusal := fmt.Sprintf("%s; if the column ends the task, pass %s; if not, pass %s (%s)", doubt, confirm, deny, howOften)
	if field == FieldStatus {
		refusal += "; " + formatColumnFlag(FieldStatus, "") + " ignores cancellations too"
	}
	return refusal
}

// findFinishingCell returns what a row's cells seem to mean, and for a completion the column that decides. A status that is not empty
// always decides.
func (p *parser) findFinishingCell(entry *Entry) decision {
	status := p.columns.readCell(entry.cells, FieldStatus)
	state, isStatusKnown := parseStatus(status, p.columns.readHeader(FieldStatus))
	if state == v1alpha1.StateCancelled {
		return decision{state: state}
	}
	if state == v1alpha1.StateCompleted {
		return decision{state: state, field: FieldStatus}
	}
	const unclearWords = `has a word for done or cancelled among others, as in "Cancelled by client"; write only "done", ` +
		`"cancelled" or "open"`
	if mentionsFinishing(status) {
		return p.refuseCell(FieldStatus, unclearWords)
	}
	// parseStatus accepts a date or a check mark as done only in a column with a header such as "Completed". Pass that header,
	// because the real one can be any text.
	completedAt := p.columns.readCell(entry.cells, FieldCompletedAt)
	impliedState, isCompletedAtKnown := parseStatus(completedAt, "completed")
	// Neither a planned date nor a placeholder contradicts a status such as "open".
	isNoCompletion := len(p.findPlannedDates(entry, FieldCompletedAt)) > 0 || isPlaceholderDate(completedAt)
	if impliedState != notFinished && status.Text != "" && !isNoCompletion {
		return p.refuseCell(FieldCompletedAt, "shows the work as finished, but the status does not; correct one of them, or pass "+
			formatColumnFlag(FieldStatus, "")+" if the date decides, or "+formatColumnFlag(FieldCompletedAt, "")+" if the status does")
	}
	if impliedState == v1alpha1.StateCompleted {
		return decision{state: impliedState, field: FieldCompletedAt}
	}
	if impliedState == notFinished && mentionsFinishing(completedAt) {
		return p.refuseCell(FieldCompletedAt, unclearWords)
	}
	if !isStatusKnown {
		p.warn(entry.Row, unknownStatus, spreadsheet.Quote(status.Text))
	} else if !isCompletedAtKnown {
		p.warn(entry.Row, unknownStatus, spreadsheet.Quote(completedAt.Text))
	}
	return decision{state: impliedState}
}

func (p *parser) hasNextHeader() bool {
	return nextHeaderPattern.MatchString(p.columns.readHeader(FieldDue))
}

func (p *parser) hasPlannedHeader(field Field) bool {
	return plannedHeaderPattern.MatchString(p.columns.readHeader(field))
}

// hasUnclearHeader reports whether a column has a header such as "Completion date (baseline)".
func (p *parser) hasUnclearHeader(field Field) bool {
	header := p.columns.readHeader(field)
	if !hasUnknownRemark(header) || strings.Contains(strings.ToLower(header), "actual") {
		return false
	}
	zone, _ := findHeaderZone(header, p.Zone, p.Now.Year())
	return zone == nil
}

// isUnchangedSinceDone reports whether the last import read the row as done, with the same dates.
func (p *parser) isUnchangedSinceDone(entry *Entry) bool {
	last := &entry.lastImport
	isMoved := entry.localDue != "" && entry.localDue != last.LocalDue
	if !last.isDone() || isMoved {
		return false
	}
	date := p.completionDate(entry)
	return date == nil || date.local == last.LocalDone
}

func describeEarly(dates []parsedDate) string {
	if len(dates) > 1 {
		return "day and month of the date of completion are ambiguous without --date-format"
	}
	return fmt.Sprintf("the date of completion is more than %d days before the due date", maxDaysEarly)
}

func onlyDate(dates []parsedDate) *parsedDate {
	if len(dates) != 1 {
		return nil
	}
	return &dates[0]
}
