// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

const (
	// maxZoneOffset is how far in the future today's date can seem to be, because of time zones and the default time of day.
	maxZoneOffset  = 24 * time.Hour
	completionNote = apiutil.ImportedCompletionNote
	unknownStatus  = `a status such as %s counts as not finished; write "done" or "cancelled" for work that needs no notifications`
)

// notFinished is the state of a row whose work is not known to be finished. merge treats it like an empty cell, so it reopens only
// an item that an earlier import has finished.
const notFinished v1alpha1.WorkItemState = ""

// setStatus sets the state of an entry from its status and its date of completion. In case of doubt, the item stays active.
func (p *parser) setStatus(entry *Entry) {
	entry.filled = append(entry.filled, FieldStatus) // The state never comes from a flag.
	entry.plannedDone = p.findPlannedDates(entry)
	entry.Item.Spec.State = p.decideState(entry)
	if entry.Item.Spec.State == v1alpha1.StateCompleted {
		p.setCompletion(entry)
	}
}

// setCompletion gives a row that is done its completion. The time comes from the date of completion, or else from a date in the
// status column. It stays unknown if neither cell has a valid date with one meaning.
func (p *parser) setCompletion(entry *Entry) {
	entry.Item.Spec.Completion = &v1alpha1.Completion{Note: completionNote, DueTime: entry.Item.Spec.DueTime}
	for _, field := range []Field{FieldCompletedAt, FieldStatus} {
		if dates := p.listDoneDates(entry, field); len(dates) == 1 {
			entry.localDone = dates[0].local
			p.setCompletionTime(entry, dates[0])
			return
		}
	}
}

// decideState returns the state of a row. The status takes precedence over the date of completion.
func (p *parser) decideState(entry *Entry) v1alpha1.WorkItemState {
	status := p.columns.readCell(entry.cells, FieldStatus)
	state, isStatusKnown := parseStatus(status, p.columns.readHeader(FieldStatus))
	if state == v1alpha1.StateCompleted {
		return p.classifyDoneStatus(entry)
	}
	if state == v1alpha1.StateCancelled {
		return state
	}

	// The status does not finish the row, so only the date of completion can.
	if len(entry.plannedDone) > 0 {
		p.markUncertain(entry, "the date of completion is in the future or was entered in advance, so the row counts as not "+
			`finished; when the work is done, change the date, add a status or use "complete"`)
		if p.IsOffline {
			p.warn(entry.Row, "without a cluster, an import cannot remember a planned date, so manifests generated after that date "+
				"complete the item")
		}
		return notFinished
	}
	// Whatever its header is, the cell is read like a status below "Completed", where a date or a check mark means done.
	completedAt := p.columns.readCell(entry.cells, FieldCompletedAt)
	impliedState, isCompletedAtKnown := parseStatus(completedAt, "completed")
	if impliedState == notFinished {
		if !isStatusKnown {
			p.warn(entry.Row, unknownStatus, spreadsheet.Quote(status.Text))
		} else if !isCompletedAtKnown {
			p.warn(entry.Row, unknownStatus, spreadsheet.Quote(completedAt.Text))
		}
		return notFinished
	}
	if status.Text != "" {
		p.warn(entry.Row, "has a date of completion, but a status such as %s, so it counts as not finished",
			spreadsheet.Quote(status.Text))
		return notFinished
	}
	if impliedState == v1alpha1.StateCancelled {
		return impliedState // The cell has a word such as "cancelled" instead of a date.
	}
	return p.classifyCompletionDate(entry)
}

// setCompletionTime records when the work was done. It omits a time that is implausible: in the future or before 1970.
func (p *parser) setCompletionTime(entry *Entry, done parsedDate) {
	at := done.at
	due := entry.Item.CurrentDueTime()
	// If the work was due at 08:00 and the cell has only that day, the default time of day must not make it late.
	isDoneOnDueDay := done.isDay && strings.HasPrefix(entry.localDue, extractDay(done.local))
	if isDoneOnDueDay && isLater(at, due) {
		at = due
	}
	if at.After(p.Now.Add(maxZoneOffset)) {
		p.warn(entry.Row, "counts as done, although the date of completion is in the future; if the work is only planned, clear that cell")
		return
	}
	// Today's date can be slightly in the future, for example 09:00 in an import at 08:00. That needs no warning.
	if at.Unix() >= 0 && !at.After(p.Now) {
		entry.Item.Spec.Completion.Time = at
	}
}
