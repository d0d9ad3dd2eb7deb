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
	unknownStatus     = `a status such as %s counts as not finished; write "done" or "cancelled" for work that needs no notifications`
	invalidCompletion = "the date of completion is not a valid date, so the row counts as not finished; correct or clear the cell"
	plannedCompletion = "the date of completion is in the future or was entered in advance, so the row counts as not " +
		`finished; when the work is done, change the date, add a status or use "complete"`
)

// The reasons for doubting that a cell ends its task.
const (
	startOfValidity = "the completion may be the start of a validity period, as for a training"
	textFollows     = "text follows the date of completion"
)

// decision says whether a row is done: yes, no, or in doubt.
type decision struct {
	// state is Completed, Cancelled or notFinished. In doubt, it is what the import assumes.
	state v1alpha1.WorkItemState
	// doubt is why the opposite may be true, or empty.
	doubt string
	// field is the column whose cell seems to mean done, or empty.
	field Field
	// isConfirmed is set if the user has chosen that column, which confirms that it ends the task.
	isConfirmed bool
	// earlierDate is a date of completion that does not finish the row, but may complete the item's previous deadline.
	earlierDate *parsedDate
}

// isRejected reports whether a row is not finished although a cell seems to mean done.
func (d decision) isRejected() bool { return d.field != "" && d.state == notFinished }

func (d decision) completed() decision {
	d.state = v1alpha1.StateCompleted
	return d
}

func (d decision) withDoubt(reason string) decision {
	d.doubt = reason
	return d
}

// decideDone decides whether a row is done. An unchanged row has the same state in every import, whatever today's date is.
// Which deadline was done depends on the item; see mergeCompletion.
func (p *parser) decideDone(entry *Entry) decision {
	field, state := p.findFinishingCell(entry)
	if state != v1alpha1.StateCompleted {
		return decision{state: state}
	}
	result := decision{state: notFinished, field: field, isConfirmed: p.Mapping[field] != ""}
	cell := p.columns.readCell(entry.cells, field)
	dates := p.listDoneDates(entry, field)
	isPlanned := len(p.findPlannedDates(entry, field)) > 0
	hasRemark := p.hasRemark(entry, field)

	if isPlaceholderDate(cell) {
		p.warn(entry.Row, invalidCompletion)
		return result
	}
	if isPlanned && field == FieldCompletedAt {
		p.warn(entry.Row, plannedCompletion)
		if p.IsOffline {
			p.warn(entry.Row, "without a cluster, an import cannot remember a planned date, so manifests generated after that date "+
				"complete the item")
		}
		return result
	}
	if result.isConfirmed {
		if hasRemark {
			p.warn(entry.Row, "counts as done, although "+textFollows+", as in %s; remove the text to record the "+
				"date, or clear the cell if the work is not done", spreadsheet.Quote(cell.Text))
		}
		return result.completed()
	}

	// A row whose stored item was completed despite its headers is only in doubt. Reopening it would notify again.
	objection := p.headerObjection(field)
	if objection != "" && len(dates) > 0 && !p.isUnchangedSinceDone(entry) {
		if p.hasPlannedHeader(field) {
			p.rowWarnings.addText(entry.Row, p.describeReadings(result.withDoubt(objection)))
			return result
		}
		// Beside "Next due", the date is that of the previous deadline. Choosing the column would complete the next one, and
		// ignoring it would lose the completions, so there is nothing to advise.
		if !isPlanned {
			result.earlierDate = onlyDate(dates)
		}
		return result
	}

	// In doubt, a date of completion alone finishes nothing. A status does, unless it has both signs of a validity period.
	isExpiry := expiryHeaderPattern.MatchString(normalizeHeader(p.columns.readHeader(FieldDue)))
	isEarly := isAnyLongBefore(dates, entry.Item.Spec.DueTime)
	if field == FieldCompletedAt {
		if isExpiry {
			return result.withDoubt(startOfValidity)
		}
		if len(dates) == 0 && looksLikeDate(cell) {
			p.warn(entry.Row, invalidCompletion) // The date contradicts the column's order or time zone.
			return result
		}
		if isEarly {
			result.earlierDate = onlyDate(dates)
			return result.withDoubt(describeEarly(dates))
		}
	}
	if isExpiry && isEarly && !hasRemark { // Every release has completed a row whose status has a remark.
		result.earlierDate = onlyDate(dates)
		return result.withDoubt(startOfValidity)
	}

	result = result.completed()
	if p.Mapping[FieldCompletedAt] != "" && len(p.listDoneDates(entry, FieldCompletedAt)) > 0 {
		result.isConfirmed = true // The status only repeats what the chosen column says.
		return result
	}
	switch {
	case objection != "":
		result.doubt = objection
	case isExpiry:
		result.doubt = startOfValidity
	case isEarly:
		result.doubt = describeEarly(dates)
	case isPlanned:
		result.doubt = "the date of completion is in the future or was entered in advance"
	case hasRemark:
		result.doubt = textFollows
	case len(dates) > 0 && p.hasUnclearHeader(field):
		result.doubt = "the remark in the header may give the date of completion another meaning"
	}
	return result
}

// findFinishingCell returns the column that decides a row's state, and what its cell seems to mean. A status that is not empty
// always decides.
func (p *parser) findFinishingCell(entry *Entry) (Field, v1alpha1.WorkItemState) {
	status := p.columns.readCell(entry.cells, FieldStatus)
	state, isStatusKnown := parseStatus(status, p.columns.readHeader(FieldStatus))
	if state != notFinished {
		return FieldStatus, state
	}
	if len(p.findPlannedDates(entry, FieldCompletedAt)) > 0 {
		return FieldCompletedAt, v1alpha1.StateCompleted // This does not contradict a status such as "open".
	}
	// parseStatus accepts a date or a check mark as done only in a column with a header such as "Completed". Pass that header,
	// because the real one can be any text.
	completedAt := p.columns.readCell(entry.cells, FieldCompletedAt)
	impliedState, isCompletedAtKnown := parseStatus(completedAt, "completed")
	if impliedState != notFinished && status.Text != "" {
		p.warn(entry.Row, "has a date of completion, but a status such as %s, so it counts as not finished",
			spreadsheet.Quote(status.Text))
		return FieldStatus, notFinished
	}
	if !isStatusKnown {
		p.warn(entry.Row, unknownStatus, spreadsheet.Quote(status.Text))
	} else if !isCompletedAtKnown {
		p.warn(entry.Row, unknownStatus, spreadsheet.Quote(completedAt.Text))
	}
	return FieldCompletedAt, impliedState
}

// headerObjection returns why the headers rule out that a column's dates end their tasks, or "".
func (p *parser) headerObjection(field Field) string {
	if p.hasPlannedHeader(field) {
		return "the header marks the completion as planned"
	}
	if nextHeaderPattern.MatchString(p.columns.readHeader(FieldDue)) {
		return "the due column has the next deadline, which follows the completion"
	}
	return ""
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
