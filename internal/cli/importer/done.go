// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"regexp"
	"slices"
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
	// field is the column whose cell seems to finish the row, or empty.
	field Field
	// isConfirmed is set if the user has chosen that column, which confirms that it ends the task.
	isConfirmed bool
	// earlierDate is a date of completion that does not finish the row, but may complete the item's previous deadline.
	earlierDate *parsedDate
}

// isRejected reports whether a row is not finished although a cell seems to mean done.
func (d decision) isRejected() bool { return d.field != "" && d.state == notFinished }

// refuseCell rejects the file because of a cell that only an edit can settle, and returns the decision for its row.
func (p *parser) refuseCell(entry *Entry, field Field, problem string) decision {
	p.refusals.addText(entry.Row, p.columns.describe(p.columns.index[field])+" "+problem)
	return decision{field: field}
}

// decideDone decides whether a row is done. An unchanged row has the same state in every import, whatever today's date is.
// Which deadline was done depends on the item; see mergeCompletion.
func (p *parser) decideDone(entry *Entry, cells doneCells) decision {
	found := p.findFinishingCell(entry, cells)
	if found.state == v1alpha1.StateCompleted {
		found = p.applyResolution(entry, found)
	}
	if found.state != v1alpha1.StateCompleted {
		return found
	}
	field := found.field
	open := decision{field: field, isConfirmed: p.Mapping[field] != ""}
	cell := cells[field]
	isPlanned := len(cell.planned) > 0
	if isPlaceholderDate(cell.Cell) {
		p.rowWarnings.add(entry.Row, placeholderCompletion)
		return open
	}
	if cell.hasRemark {
		return p.refuseCell(entry, field,
			"has text after the date, which may mean that the work is not done; move the text to another column")
	}
	if len(cell.dates) == 0 && looksLikeDate(cell.Cell) {
		return p.refuseCell(entry, field,
			"has a date that does not exist, or contradicts the column's order or time zone; correct or clear it")
	}
	if isPlanned && field == FieldCompletedAt {
		if p.IsOffline {
			return p.refuseCell(entry, field, "has a planned date, which would complete the item in manifests that are generated after "+
				"it; clear the cell, or ignore the column with "+formatColumnFlag(field, ""))
		}
		p.rowWarnings.add(entry.Row, plannedCompletion)
		return open
	}
	// Beside "Next due", the date is that of the previous deadline. If an earlier import has completed the item nevertheless,
	// reopening it would notify again, so the user decides.
	isPrevious := !open.isConfirmed && len(cell.dates) > 0 && p.hasNextHeader() && !p.hasPlannedHeader(field)
	if isPrevious && !entry.isUnchangedSinceDone(cells.completionDate()) {
		if !isPlanned && len(cell.dates) == 1 {
			open.earlierDate = &cell.dates[0]
		}
		return open
	}
	done := open
	done.state = v1alpha1.StateCompleted
	if p.Mapping[FieldCompletedAt] != "" && len(cells[FieldCompletedAt].dates) > 0 {
		done.isConfirmed = true // A status only repeats what the chosen column says.
	}
	if doubt := p.findDoubt(entry, field, cell); doubt != "" && !done.isConfirmed {
		p.refusals.addText(entry.Row, p.describeReadings(field, doubt))
		return open
	}
	return done
}

// findDoubt returns why a cell that seems to mean done may not end its task, or "".
func (p *parser) findDoubt(entry *Entry, field Field, cell doneCell) string {
	isEarly := slices.ContainsFunc(cell.dates, func(date parsedDate) bool { return date.isLongBefore(entry.Item.Spec.DueTime) })
	isAmbiguous := len(cell.dates) > 1
	switch {
	case p.hasPlannedHeader(field):
		return "the header marks the completion as planned"
	case p.hasNextHeader():
		return "the due column has the next deadline, which follows the completion"
	case expiryHeaderPattern.MatchString(normalizeHeader(p.columns.readHeader(FieldDue))):
		return "the completion may be the start of a validity period, as for a training"
	case isEarly && isAmbiguous:
		return "day and month of the date of completion are ambiguous without --date-format"
	case isEarly:
		return fmt.Sprintf("the date of completion is more than %d days before the due date", maxDaysEarly)
	case isAmbiguous && len(cell.planned) > 0:
		return "the date of completion may be in the future, because its day and month are ambiguous without --date-format"
	case len(cell.dates) > 0 && p.hasUnclearHeader(field):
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

// findFinishingCell returns what a row's cells seem to mean, and for a finished row the column that decides. A status that is not empty
// always decides.
func (p *parser) findFinishingCell(entry *Entry, cells doneCells) decision {
	status := cells[FieldStatus].Cell
	state, isStatusKnown := parseStatus(status, p.columns.readHeader(FieldStatus))
	if state != notFinished {
		return decision{state: state, field: FieldStatus}
	}
	const unclearWords = `has a word for done or cancelled among others, as in "Cancelled by client"; write only "done", ` +
		`"cancelled" or "open"`
	if mentionsFinishing(status) {
		return p.refuseCell(entry, FieldStatus, unclearWords)
	}
	// parseStatus accepts a date or a check mark as done only in a column with a header such as "Completed". Pass that header,
	// because the real one can be any text.
	completedAt := cells[FieldCompletedAt].Cell
	impliedState, isCompletedAtKnown := parseStatus(completedAt, "completed")
	// Neither a planned date nor a placeholder contradicts a status such as "open".
	isNoCompletion := len(cells[FieldCompletedAt].planned) > 0 || isPlaceholderDate(completedAt)
	// Without a status column, the resolution takes its place. Beside a date, applyResolution decides what it means.
	hasStatus := status.Text != "" && p.columns.index[FieldStatus] != p.columns.resolution
	if impliedState != notFinished && hasStatus && !isNoCompletion {
		return p.refuseCell(entry, FieldCompletedAt, "shows the work as finished, but the status does not; correct one of them, or pass "+
			formatColumnFlag(FieldStatus, "")+" if the date decides, or "+formatColumnFlag(FieldCompletedAt, "")+" if the status does")
	}
	if impliedState != notFinished {
		return decision{state: impliedState, field: FieldCompletedAt}
	}
	if mentionsFinishing(completedAt) {
		return p.refuseCell(entry, FieldCompletedAt, unclearWords)
	}
	if !isStatusKnown {
		p.rowWarnings.add(entry.Row, unknownStatus, spreadsheet.Quote(status.Text))
	} else if !isCompletedAtKnown {
		p.rowWarnings.add(entry.Row, unknownStatus, spreadsheet.Quote(completedAt.Text))
	}
	return decision{state: notFinished}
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
	isActual := strings.Contains(strings.ToLower(header), "actual")
	return hasUnknownRemark(header) && !isActual && p.doneColumns[field].zoneName == ""
}

// isUnchangedSinceDone reports whether the last import read the row as done, with the same dates. done may be nil.
func (e *Entry) isUnchangedSinceDone(done *parsedDate) bool {
	last := &e.lastImport
	isMoved := e.due.local != "" && e.due.local != last.LocalDue
	isRedated := done != nil && done.local != last.LocalDone
	return last.isDone() && !isMoved && !isRedated
}
