// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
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

// setStatus sets the state of an entry from its status and its date of completion. If it is unclear whether the work is finished,
// the row counts as unfinished, so that the item still notifies.
func (p *parser) setStatus(entry *Entry) {
	// mergeFields treats a field that is not in filled as the value of a flag. No flag sets the state, so always list it.
	entry.filled = append(entry.filled, FieldStatus)
	entry.plannedDone = p.findPlannedDates(entry)
	entry.Item.Spec.State = p.decideState(entry)
	if entry.Item.Spec.State == v1alpha1.StateCompleted {
		p.setCompletion(entry)
	}
}

// setCompletion sets spec.completion for a row that is done. The time of completion comes from the completed-at column, or else
// from a date in the status column. The time stays unset if neither cell has a valid, unambiguous date
// without a remark. A remark can change the meaning, as in "2026-11-19 to 21".
func (p *parser) setCompletion(entry *Entry) {
	var at *metav1.Time
	for _, field := range []Field{FieldCompletedAt, FieldStatus} {
		if dates := p.listDoneDates(entry, field); len(dates) == 1 && !p.hasRemark(entry, field) {
			entry.localDone = dates[0].local
			at = p.findCompletionTime(entry, dates[0])
			break
		}
	}
	deadline.Complete(entry.Item, entry.Item.Spec.DueTime, newAuthor(at))
}

// decideState returns the state of a row: Completed, Cancelled or notFinished. A status that is not empty always decides. The
// date of completion can finish only a row without a status.
func (p *parser) decideState(entry *Entry) v1alpha1.WorkItemState {
	status := p.columns.readCell(entry.cells, FieldStatus)
	state, isStatusKnown := parseStatus(status, p.columns.readHeader(FieldStatus))
	if state == v1alpha1.StateCompleted {
		return p.classifyDoneCell(entry, FieldStatus)
	}
	if state == v1alpha1.StateCancelled {
		return state
	}

	// The status is empty, unknown or a word such as "open". A date of completion that was entered in advance proves nothing.
	if len(entry.plannedDone) > 0 {
		p.markUncertain(entry, "the date of completion is in the future or was entered in advance, so the row counts as not "+
			`finished; when the work is done, change the date, add a status or use "complete"`)
		if p.IsOffline {
			p.warn(entry.Row, "without a cluster, an import cannot remember a planned date, so manifests generated after that date "+
				"complete the item")
		}
		return notFinished
	}
	// parseStatus accepts a date or a check mark as done only in a column with a header such as "Completed". Pass that header,
	// because the real one can be any text.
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
	return p.classifyDoneCell(entry, FieldCompletedAt)
}

// findCompletionTime returns when the work was done. It returns nil if the date is in the future, or if it is before 1970, which
// the WorkItem schema rejects.
func (p *parser) findCompletionTime(entry *Entry, done parsedDate) *metav1.Time {
	at := done.at
	due := entry.Item.CurrentDueTime()
	// A date without a time gets the default time of day, such as 09:00. Work that was due at 08:00 on the same day would then
	// seem late, so use the due time instead.
	isDoneOnDueDay := done.isDay && strings.HasPrefix(entry.localDue, extractDay(done.local))
	if isDoneOnDueDay && isLater(at, due) {
		at = due
	}
	if at.After(p.Now.Add(maxZoneOffset)) {
		p.warn(entry.Row, "counts as done, although the date of completion is in the future; if the work is only planned, clear that cell")
		return nil
	}
	// A time up to maxZoneOffset ahead is left unset too, but without a warning. It is probably just today's date, which means
	// 09:00 even in an import at 08:00.
	if at.Unix() < 0 || at.After(p.Now) {
		return nil
	}
	return at
}
