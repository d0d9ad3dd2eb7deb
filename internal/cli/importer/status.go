// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"regexp"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

const (
	// maxZoneOffset is how far today can seem to be in the future.
	maxZoneOffset  = 24 * time.Hour
	completionNote = apiutil.ImportedCompletionNote
	unknownStatus  = `a status such as %s counts as not finished; write "done" or "cancelled" for work that needs no notifications`
)

// setStatus sets the state of an entry from its status and its date of completion. In case of doubt, the item stays active.
func (p *parser) setStatus(e *Entry) {
	status, completedAt := p.columns.readCell(e.cells, FieldStatus), p.columns.readCell(e.cells, FieldCompletedAt)
	state, isKnown := parseStatus(status, p.columns.readHeader(FieldStatus))
	implied, isImpliedKnown := parseStatus(completedAt, "completed")
	// The time only affects reports, so a date that is ambiguous or impossible leaves it unknown.
	done, err := p.parseDate(p.doneDates[FieldCompletedAt], newDateCell(completedAt), "")
	switch isPlanned := err == nil && done.at.After(p.Now.Add(maxZoneOffset)); {
	case state != "":
	case isPlanned:
		p.warn(e.Row, "the date of completion is in the future, so the row counts as not finished")
	case implied != "" && status.Text != "":
		p.warn(e.Row, "has a date of completion, but a status such as %s, so it counts as not finished", spreadsheet.Quote(status.Text))
	case implied != "" && p.isValidityRecord(e):
		p.warn(e.Row, "has a date of completion, but has not expired yet, so it counts as not finished; if that date ends the task, "+
			"use --column completed-at=HEADER")
	case implied != "":
		state = implied
	case !isKnown:
		p.warn(e.Row, unknownStatus, spreadsheet.Quote(status.Text))
	case !isImpliedKnown:
		p.warn(e.Row, unknownStatus, spreadsheet.Quote(completedAt.Text))
	}
	spec := &e.Item.Spec
	if spec.State, e.filled = state, append(e.filled, FieldStatus); state != v1alpha1.StateCompleted {
		return
	}
	if err != nil {
		done, err = p.parseDate(p.doneDates[FieldStatus], newDateCell(status), "")
	}
	spec.Completion, e.localDone = &v1alpha1.Completion{Note: completionNote, DueTime: spec.DueTime}, done.local
	if err == nil {
		p.setCompletionTime(e, done)
	}
}

func (p *parser) setCompletionTime(e *Entry, done parsedDate) {
	at, due := done.at, e.Item.CurrentDueTime()
	day, _, _ := strings.Cut(done.local, " ")
	if done.isDay && strings.HasPrefix(e.localDue, day) && isLater(at, due) { // The day does not show that the work was late.
		at = due
	}
	switch {
	case at.After(p.Now.Add(maxZoneOffset)):
		p.warn(e.Row, "counts as done, although the date of completion is in the future; if the work is only planned, clear that cell")
	case at.Unix() >= 0 && !at.After(p.Now):
		e.Item.Spec.Completion.Time = at
	}
}

var validityHeaderPattern = regexp.MustCompile(`expir|valid|notafter|renew`)

// isValidityRecord reports whether a row's date of completion may start what its due date ends, as for a training that expires.
func (p *parser) isValidityRecord(e *Entry) bool {
	isExpiry := validityHeaderPattern.MatchString(normalizeHeader(p.columns.readHeader(FieldDue)))
	return isExpiry && p.Mapping[FieldCompletedAt] == "" && apiutil.TimeOf(e.Item.CurrentDueTime()).After(p.Now)
}

func formatState(item *v1alpha1.WorkItem) string {
	if item.Spec.State == v1alpha1.StateActive {
		return ""
	}
	return string(item.Spec.State)
}

// setState finishes an active item for its current due time, or reopens one. It keeps a completion that a user recorded.
func setState(to, from *v1alpha1.WorkItem) {
	isCompletedByUser := to.Spec.Completion != nil && to.Spec.Completion.Note != completionNote
	switch {
	case from.Spec.State == "" && !isCompletedByUser:
		to.Spec.State, to.Spec.Completion = v1alpha1.StateActive, nil
	case from.Spec.State == v1alpha1.StateCompleted && precedesRenewal(from.Spec.DueTime, to):
	case from.Spec.State == v1alpha1.StateCompleted && lifecycle.IsActive(to):
		// The file does not record who did the work, and may not record when.
		lifecycle.Action{Note: completionNote}.Complete(to)
		to.Spec.Completion.Time = from.Spec.Completion.Time
	case from.Spec.State == v1alpha1.StateCancelled && lifecycle.IsActive(to):
		to.Spec.State = v1alpha1.StateCancelled
	}
}

// mergeCompletion applies a row that is done to the deadline that the item has before the row's date is merged.
//
// If the date moves later, the row was renewed, and its status refers to the previous deadline: a needless reminder is better
// than a silenced one. A status cell that is unchanged is left over from an earlier renewal, and completes nothing.
func (r *record) mergeCompletion(item *v1alpha1.WorkItem, e *Entry) {
	if e.Item.Spec.State != v1alpha1.StateCompleted {
		return
	}
	isDateNew := e.localDone != "" && e.localDone != r.LocalDone
	r.LocalDone = cmp.Or(e.localDone, r.LocalDone)
	if c := item.Spec.Completion; isDateNew && !lifecycle.IsActive(item) && c != nil && c.Note == completionNote {
		c.Time = e.Item.Spec.Completion.Time
	}
	isItemMoved := e.localDue != r.LocalDue && isLater(e.Item.CurrentDueTime(), item.CurrentDueTime())
	isCellMoved := r.LocalDue != "" && e.localDue > r.LocalDue // A user may have moved the item already.
	if !isItemMoved && !isCellMoved {
		return
	}
	done := hashText(formatState(e.Item))
	if isStatusNew := isDateNew || r.Cells[stateName] != done; isItemMoved && isStatusNew && !precedesRenewal(item.Spec.DueTime, item) {
		setState(item, e.Item)
	}
	r.remember(stateName, done, true)
}

// precedesRenewal reports whether a row's due time is one that a user has completed and renewed in the cluster.
func precedesRenewal(due *metav1.Time, item *v1alpha1.WorkItem) bool {
	return item.IsRescheduled() && item.Spec.Completion != nil && !isLater(due, item.Spec.Completion.DueTime)
}

// isLater reports whether both times are set, and a is after b.
func isLater(a, b *metav1.Time) bool { return a != nil && b != nil && a.After(b.Time) }
