// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// maxZoneOffset is how far in the future today's date can seem to be, because of time zones and the default time of day.
const maxZoneOffset = 24 * time.Hour

// notFinished is the state of a row whose work is not known to be finished. merge treats it like an empty cell, so it reopens only
// an item that an earlier import has finished.
const notFinished v1alpha1.WorkItemState = ""

// setStatus sets the state of an entry from its status and its date of completion.
func (p *parser) setStatus(entry *Entry) {
	// mergeFields treats a field that is not in filled as the value of a flag. No flag sets the state, so always list it.
	entry.filled = append(entry.filled, FieldStatus)
	cells := p.readDoneCells(entry)
	entry.decision = p.decideDone(entry, cells)
	entry.plannedDone = cells[FieldCompletedAt].planned
	entry.isDoneDenied = p.isDoneDenied(entry)
	entry.Item.Spec.State = entry.decision.state
	if entry.decision.state != v1alpha1.StateCompleted {
		return
	}
	var at *metav1.Time
	if date := cells.completionDate(); date != nil {
		entry.localDone = date.local
		at = p.findCompletionTime(entry, *date)
	}
	deadline.Complete(entry.Item, entry.Item.Spec.DueTime, newAuthor(at))
}

// findCompletionTime returns when the work was done. It returns nil if the date is in the future, or if it is before 1970, which
// the WorkItem schema rejects.
func (p *parser) findCompletionTime(entry *Entry, done parsedDate) *metav1.Time {
	at := done.at
	due := deadline.CurrentDueTime(entry.Item)
	// A date without a time gets the default time of day, such as 09:00. Work that was due at 08:00 on the same day would then
	// seem late, so use the due time instead.
	isDoneOnDueDay := done.isDay && strings.HasPrefix(entry.due.local, extractDay(done.local))
	if isDoneOnDueDay && isLater(at, due) {
		at = due
	}
	if at.After(p.Now.Add(maxZoneOffset)) {
		p.refusals.add(entry.Row, "the row is done, but its date of completion is in the future; correct the date, or if the work is only "+
			"planned, clear the date and the status")
		return nil
	}
	// A time up to maxZoneOffset ahead is left unset too, but is accepted. It is probably just today's date, which means
	// 09:00 even in an import at 08:00.
	if at.Unix() < 0 || at.After(p.Now) {
		return nil
	}
	return at
}
