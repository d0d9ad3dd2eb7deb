// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// This file decides what a completion means once the item has a later due time than the completed one. records must include
// the edits that the controller has not seen, as those of lifecycle.HistoryOf do.
//
// A user's action says whether that is the same work or the next deadline. For a manifest or a sheet, these thresholds guess:
//
//	Compared with                      It is the same work if the new due time is
//	a completed due time               later by less than half of the renewal interval, or than maxCorrection without one
//	a completed and renewed due time   also, if it is nearer to the completed due time than to the renewed one
//	a due time that a user set         less than maxCorrection away; this only hides a warning
//
// Two completions of one piece of work get one record; see IsSameWork.

const maxCorrection = 24 * time.Hour

// Relation is how the current due time relates to the last completed one. It decides what another completion means.
type Relation string

// The relations.
const (
	// First means that the spec has no completion of an earlier due time.
	First Relation = "First"
	// Corrected is the same work, which has to be completed again. For example, Git changes 09:00 to 10:00, and a user then
	// runs the command from the reminder, which completes 09:00.
	Corrected Relation = "Corrected"
	// NextFromUser is the next deadline, which a user began by renewing the item. Its due time may have changed since.
	NextFromUser Relation = "NextFromUser"
	// NextFromManifest is the next deadline, although no user has renewed the item.
	NextFromManifest Relation = "NextFromManifest"
)

// RelationOf returns how an item's current due time relates to the last completed one.
func RelationOf(item *v1alpha1.WorkItem, records *v1alpha1.Deadlines) Relation {
	d := Of(item)
	if d.Previous == nil {
		return First
	}
	if FindDroppedRenewal(item) != nil {
		return Corrected
	}
	isUsersDate := d.Due.Equal(d.nextByUser)
	if !isUsersDate && isNearCompleted(item, d) {
		return Corrected
	}
	if d.nextByUser == nil {
		return NextFromManifest
	}
	movedTo := findMoveBeforeCompletion(item, records, d)
	if movedTo == nil {
		return NextFromUser
	}
	if isUsersDate && d.Due.Equal(movedTo) {
		return Corrected // The user has chosen a move over a renewal, so the distance does not matter.
	}
	return NextFromManifest // For example, the user has only rescheduled the manifest's date.
}

// findMoveBeforeCompletion returns the due time that an item already had when its former one was completed, or nil. For example, it
// moves from the 10th to the 15th, and the owner then runs the command from the reminder for the 10th.
func findMoveBeforeCompletion(item *v1alpha1.WorkItem, records *v1alpha1.Deadlines, d Deadline) *metav1.Time {
	completed := d.Previous.DueTime
	for _, record := range slices.Backward(records.Ended) {
		if record.Outcome.IsFinish() && (record.DueTime.Equal(completed) || MayBeSameDay(item, record.DueTime, completed)) {
			return record.NewDueTime
		}
	}
	if isSameDate(item, completed, d.Due) {
		return d.Due // Another hour of a whole day gets no record.
	}
	return nil
}

// IsCompletedAfterMove reports whether an item only looks renewed: it was moved, and then completed for its former due time.
func IsCompletedAfterMove(item *v1alpha1.WorkItem, records *v1alpha1.Deadlines) bool {
	d := Of(item)
	return d.Origin != FromManifest && d.nextByUser != nil && RelationOf(item, records) == Corrected
}

// HasJustBegun reports whether an active item's deadline follows a completed one, and is less than halfway from that completion
// to its due time.
func HasJustBegun(item *v1alpha1.WorkItem, records *v1alpha1.Deadlines, now time.Time) bool {
	d := Of(item)
	if !d.IsActive() || d.Previous == nil || d.Previous.Time == nil {
		return false
	}
	// For example, a weekly item was rescheduled by a month and then completed. Its interval cannot give a later due time.
	next := DefaultNextDueTime(item, now)
	isPastInterval := d.IsRenewed() && next != nil && !d.Due.Before(next)
	if RelationOf(item, records) == Corrected && !isPastInterval {
		return false
	}
	elapsed := now.Sub(d.Previous.Time.Time)
	remaining := d.Due.Sub(now)
	return elapsed < remaining
}

// AdoptsDay reports whether a manifest's due time is a user's day with another hour. The zone in which they count days may be
// unknown, so the times are compared.
func AdoptsDay(byManifest, byUser time.Time) bool {
	return byManifest.Sub(byUser).Abs() < maxCorrection
}

// IsSameWork reports whether the second of two completed deadlines repeats the first, whose due time a move had already replaced. For
// example, the 10th is extended to the 15th, and the owner runs the command from the old message, and then the one that it advises.
func IsSameWork(item *v1alpha1.WorkItem, first, second *v1alpha1.DeadlineRecord, move v1alpha1.MoveOrigin) bool {
	if !first.DueTime.Before(second.DueTime) {
		return false
	}
	if move == v1alpha1.MovedByManifest {
		// Only the distance shows whether the manifest has corrected the date or has set the next one.
		return isNear(item, first.DueTime, second.DueTime, maxCorrection)
	}
	// A user may have rescheduled the item to next year instead of renewing it. That work is completed much later.
	return second.OutcomeTime != nil && isNear(item, first.OutcomeTime, second.OutcomeTime, MaxPostponement)
}

func isNearCompleted(item *v1alpha1.WorkItem, d Deadline) bool {
	return isNear(item, d.Previous.DueTime, d.Due, maxCorrection)
}

// isNear reports whether a time follows another by less than half of the item's renewal interval, or else than limit.
func isNear(item *v1alpha1.WorkItem, first, second *metav1.Time, limit time.Duration) bool {
	from := apiutil.TimeOf(first).UTC()
	if every, ok := findInterval(item); ok {
		limit = every.After(from, 1).Sub(from) / 2
	}
	return apiutil.TimeOf(second).Sub(from) < limit
}

// FindDroppedRenewal returns the renewed due time that a correction of the completed one has dropped, or nil. For example, an
// item was renewed from 1 December to next December, and the manifest then corrects 1 December to the 3rd. The item is
// due on the 3rd, and next December is still the date that follows it.
func FindDroppedRenewal(item *v1alpha1.WorkItem) *metav1.Time {
	d := Of(item)
	if d.Dropped == nil || d.nextByUser == nil {
		return nil
	}
	if !isNearer(d.Due, d.Previous.DueTime, d.Dropped) {
		return nil // The manifest has its own date for the next deadline.
	}
	return d.Dropped
}

// IsPostponedTo reports whether a later due time that arrives together with a completion is still this deadline. For example,
// a task that was due on the 15th is reported as due on the 22nd and done on the 21st. A due time that is still ahead may be
// the next deadline, and completing it would silence that.
func (d Deadline) IsPostponedTo(due, completed *metav1.Time, now time.Time) bool {
	return d.IsActive() && isNearer(completed, due, d.Due) && !due.After(now)
}

// IsNearerToPrevious reports whether a time is nearer to the last completed due time than to the current one.
func (d Deadline) IsNearerToPrevious(t *metav1.Time) bool {
	return d.Previous != nil && isNearer(t, d.Previous.DueTime, d.Due)
}

// isNearer reports whether t is nearer to a than to b. It is false if any of them is nil.
func isNearer(t, a, b *metav1.Time) bool {
	if t == nil || a == nil || b == nil {
		return false
	}
	return t.Sub(a.Time).Abs() < t.Sub(b.Time).Abs()
}

// IsRenewed reports whether the due time is still the one that a renewal has set, even if a manifest has adopted it.
func (d Deadline) IsRenewed() bool {
	return d.Origin != Moved && d.nextByUser != nil && d.nextByUser.Equal(d.Due)
}

// IsRenewedPast reports whether a user has completed the given due time, or a later one, and has set the current one. A sheet
// that still has the given due time is then out of date.
func (d Deadline) IsRenewedPast(due *metav1.Time) bool {
	return d.Origin != FromManifest && d.Previous != nil && !d.Previous.DueTime.Before(due)
}
