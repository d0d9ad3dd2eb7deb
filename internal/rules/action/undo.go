// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/past"
)

// maxClockSkew is how far a link's release is backdated, so that it applies at once on a controller whose clock is behind.
const maxClockSkew = time.Minute

// FindUndoable returns what a user can undo next, or UndoneNothing if there is nothing. A snooze or an acknowledgement of the
// next due time has to be undone before the renewal.
func FindUndoable(item *v1alpha1.WorkItem, now time.Time) v1alpha1.Undone {
	d := deadline.Of(item)
	switch {
	case d.IsCancelled():
		return v1alpha1.UndoneCancellation
	case d.IsCompleted():
		return v1alpha1.UndoneCompletion
	case d.IsSnoozedAt(now):
		return v1alpha1.UndoneSnooze
	case lifecycle.Evaluate(item, nil, now).IsAcknowledged:
		return v1alpha1.UndoneAcknowledgement
	}
	return FindUndoableRenewal(item, now)
}

// FindUndoableRenewal is FindUndoable for an active item, but disregards its snooze and its acknowledgement.
func FindUndoableRenewal(item *v1alpha1.WorkItem, now time.Time) v1alpha1.Undone {
	d := deadline.Of(item)
	if d.Origin == deadline.FromManifest || !d.Due.After(now) {
		return v1alpha1.UndoneNothing
	}
	records := lifecycle.HistoryOf(item, now).Deadlines
	if deadline.IsCompletedAfterMove(item, records) {
		return v1alpha1.UndoneCompletion
	}
	if d.Origin == deadline.Renewed || wasRenewedBeforeMove(item, records) {
		return v1alpha1.UndoneRenewal
	}
	return v1alpha1.UndoneNothing
}

// wasRenewedBeforeMove reports whether the due time that a user has rescheduled came from a renewal, and not from a manifest.
func wasRenewedBeforeMove(item *v1alpha1.WorkItem, records *v1alpha1.Deadlines) bool {
	if deadline.RelationOf(item, records) != deadline.NextFromUser {
		return false
	}
	d := deadline.Of(item)
	completed := past.RenewalBefore(inCurrentZone(item, records), d.Due)
	return completed != nil && completed.DueTime.Equal(d.Previous.DueTime)
}

// Undo undoes exactly the one thing that a page's button names.
type Undo struct {
	What v1alpha1.Undone
}

func (a Undo) apply(c *change) Refusal {
	if a.What == v1alpha1.UndoneNothing || a.What != FindUndoable(c.before, c.Time) {
		return NothingToUndo
	}
	if !c.Actor.CanUndoActionBy(findAuthor(c.before, a.What)) {
		return NotPermitted
	}
	if isLink(c.Actor) && a.What == v1alpha1.UndoneRenewal && c.before.Spec.State != v1alpha1.StateCompleted {
		return NotPermitted // A manifest or a move has set the state since, and the admission policy would deny the write.
	}
	if isLink(c.Actor) && c.keepsMove(a.What) {
		return NotPermitted // The admission policy lets a link return only to the completed due time.
	}
	undo(c, a.What)
	// The admission policy does not let a link record a release in spec.lastAction.
	if a.What != v1alpha1.UndoneAcknowledgement || !isLink(c.Actor) {
		c.attribute(v1alpha1.ActionReopened)
	}
	return NotRefused
}

// findAuthor returns who did what FindUndoable has returned, or "" if that is unknown.
func findAuthor(item *v1alpha1.WorkItem, what v1alpha1.Undone) string {
	switch what {
	case v1alpha1.UndoneCompletion, v1alpha1.UndoneRenewal:
		if completion := deadline.LastCompletion(item); completion != nil {
			return completion.By
		}
	case v1alpha1.UndoneSnooze:
		if snooze := deadline.SnoozeAction(item); snooze != nil {
			return snooze.By
		}
	case v1alpha1.UndoneAcknowledgement:
		return item.Spec.Acknowledgement.By
	case v1alpha1.UndoneCancellation, v1alpha1.UndoneNothing: // A link never cancels, so the author does not matter.
	}
	return ""
}

// Reopen undoes whatever FindUndoable returns.
type Reopen struct {
	// SnoozeUntil, if set, also snoozes the item, unless that would have no effect.
	SnoozeUntil *metav1.Time
}

func (a Reopen) apply(c *change) Refusal {
	if isLink(c.Actor) {
		return NotPermitted
	}
	if IsFarAhead(a.SnoozeUntil, c.Time) {
		return TooFarAhead
	}
	what := FindUndoable(c.before, c.Time)
	// A later due time in the manifest has made the item active. Its completion can still be undone, but the due time stays.
	isActiveAgain := c.before.Spec.State == v1alpha1.StateCompleted && deadline.Of(c.before).Origin != deadline.Renewed
	if what == v1alpha1.UndoneNothing && isActiveAgain {
		what = v1alpha1.UndoneCompletion
	}
	if what == v1alpha1.UndoneCompletion && deadline.FindDroppedRenewal(c.before) != nil {
		// The dropped due time was set with that completion, and goes with it. Confirming the current due time discards it.
		c.reschedule(c.item, c.result.OldDue)
	}
	undo(c, what)
	if what == v1alpha1.UndoneNothing {
		c.item.Spec.Acknowledgement = nil // It has ended, or is for another due time.
	}
	if a.SnoozeUntil != nil {
		Snooze{Until: a.SnoozeUntil, SetsMissingDueTime: true}.snooze(c) // A refused snooze does not prevent the rest.
	}
	c.attribute(v1alpha1.ActionReopened)
	return NotRefused
}

// keepsMove reports whether an undo removes the completion of a due time from which a user had already moved the item.
func (c *change) keepsMove(what v1alpha1.Undone) bool {
	return what == v1alpha1.UndoneCompletion && deadline.Of(c.before).IsActive() && deadline.IsCompletedAfterMove(c.before, c.records)
}

func undo(c *change, what v1alpha1.Undone) {
	c.result.Undone = what
	if c.keepsMove(what) {
		c.reschedule(c.item, c.result.OldDue)
	}
	switch what {
	case v1alpha1.UndoneCancellation:
		deadline.Reopen(c.item, c.Time)
		restoreSnooze(c)
	case v1alpha1.UndoneCompletion:
		deadline.Reopen(c.item, c.Time)
		restoreRenewal(c)
		restoreSnooze(c)
	case v1alpha1.UndoneRenewal:
		deadline.UndoRenewal(c.item, c.Time)
		restoreRenewal(c)
		restoreSnooze(c)
	case v1alpha1.UndoneSnooze:
		replaceSnooze(c, findExpiredSnooze(c.before, c.Time))
	case v1alpha1.UndoneAcknowledgement:
		release(c)
	case v1alpha1.UndoneNothing: // An expired snooze stays, because escalations count from its end.
	}
}

// restoreRenewal brings back the renewal whose record the undone completion has replaced.
func restoreRenewal(c *change) {
	undone := deadline.LastCompletion(c.before)
	if undone == nil {
		return
	}
	if completed := past.RenewalBefore(inCurrentZone(c.before, c.records), undone.DueTime); completed != nil {
		deadline.RestoreRenewal(c.item, completed)
	}
}

// inCurrentZone returns a copy of an item's records in which each ended day is that day in the zone that the item has now. A day that
// was completed in Tokyo would otherwise come back as the day before in Honolulu.
func inCurrentZone(item *v1alpha1.WorkItem, records *v1alpha1.Deadlines) *v1alpha1.Deadlines {
	if item.Spec.DueDate == "" {
		return records // Its due times are instants.
	}
	zone, _ := deadline.SpecZone(item)
	moved := records.DeepCopy()
	for i := range moved.Ended {
		record := &moved.Ended[i]
		former := past.CalendarOf(record)
		if !former.IsAllDay || record.DueTime == nil {
			continue
		}
		day := v1alpha1.Date(former.Day(record.DueTime.Time))
		if day.In(former.Zone).Equal(record.DueTime.Time) { // Any other hour was stored as an instant.
			record.DueTime = apiutil.Timestamp(day.In(zone))
		}
	}
	return moved
}

// restoreSnooze omits a stored snooze that the admission policy would deny.
func restoreSnooze(c *change) {
	if until := findSnoozeOf(c.before, deadline.CurrentDueTime(c.item)); until != nil && !IsFarAhead(until, c.Time) {
		deadline.SetSnooze(c.item, until)
	}
}

// findSnoozeOf returns the end of the snooze that a due time has, or had until it was completed. It returns nil if there is none.
func findSnoozeOf(item *v1alpha1.WorkItem, due *metav1.Time) *metav1.Time {
	d := deadline.Of(item)
	isCurrent := due.Equal(d.Due)
	if isCurrent && (d.SnoozeEnd != nil || !d.IsCompleted()) {
		return d.SnoozeEnd
	}
	completion := deadline.LastCompletion(item)
	if completion == nil {
		return nil
	}
	for _, record := range slices.Backward(item.Spec.RecentActions) {
		if record.Type != v1alpha1.ActionCompleted || !record.Time.Equal(completion.Time) {
			continue
		}
		// Since the completion, a new time zone may have given its day another instant.
		isForCompletedDay := completion.DueTime.Equal(due) && deadline.MayBeSameDay(item, record.DueTime, due)
		if record.DueTime.Equal(due) || isForCompletedDay {
			return record.PreviousSnoozedUntil
		}
	}
	return nil
}

// findExpiredSnooze returns the end of the last snooze that has run its course, or nil. Escalations count from it again if a later
// snooze is undone.
func findExpiredSnooze(item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	d := deadline.Of(item)
	if !d.IsSnoozedAt(now) {
		return d.SnoozeEnd
	}
	for _, record := range slices.Backward(item.Spec.RecentActions) {
		if record.Type == v1alpha1.ActionSnoozed && record.DueTime.Equal(d.Due) && record.Until.Equal(d.SnoozeEnd) {
			return record.PreviousSnoozedUntil
		}
	}
	return nil
}

// release ends the acknowledgement, in the way that the actor's admission policy permits. The answer page may not remove an
// acknowledgement, so a link moves its end into the past. The board may not edit one that was written elsewhere, so a user
// removes it.
func release(c *change) {
	if isLink(c.Actor) {
		c.item.Spec.Acknowledgement.Until = apiutil.Timestamp(c.Time.Add(-maxClockSkew))
		return
	}
	c.item.Spec.Acknowledgement = nil
}
