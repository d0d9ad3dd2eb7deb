// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/past"
)

// Complete completes a deadline. If a next due time follows, it renews the item.
//
// findTarget first decides which deadline the request is about. The first row that matches applies:
//
//	The request names                                   Target   Result
//	no due time, right after a renewal                  Renewed  nothing changes
//	no due time, after a manifest left one unfinished   Current  refused
//	no due time, or the current one                     Current  completed, and renewed to Next or FindDefaultNext
//	a former hour of an all-day manifest's day          Current  as for the current one
//	a time that the item had before its latest renewal  Renewed  nothing changes
//	a missed time since corrected, without a source     Current  as for the current one, if no new occurrence has begun
//	an earlier time                                     Earlier  that time is recorded as completed; the item stays active
//	a later time, on an active item without a source    Current  as above, because the deadline was moved earlier
//	any other time                                      Other    refused
//
// With Next, only the target Current changes the item. ../deadline/next.go computes dates, and ../deadline/write.go changes the spec.
type Complete struct {
	// Next is the next due time. If it is nil, FindDefaultNext gives one, unless IsFinal is set.
	Next    *Date
	IsFinal bool
	// TakeOver replaces another user's record of the completion.
	TakeOver bool
}

func (a Complete) apply(c *change) Refusal {
	c.result.Target = a.findTarget(c)
	if c.result.Target == TargetCurrent && c.isAmbiguous() {
		return AmbiguousDeadline
	}
	if a.Next != nil {
		return a.renewToEnteredDate(c)
	}
	switch c.result.Target {
	case TargetCurrent:
		return a.completeCurrent(c)
	case TargetEarlier:
		return a.completeEarlier(c)
	case TargetRenewed:
		return NotRefused // The request is already applied.
	case TargetOther:
	}
	return OtherDeadline
}

// findTarget decides which deadline the request is about.
func (a Complete) findTarget(c *change) Target {
	item := c.before
	d := deadline.Of(item)
	seen := c.SeenDue
	if seen == nil {
		if a.isRepeatedRenewal(c) {
			return TargetRenewed
		}
		return TargetCurrent
	}
	if seen.Equal(d.Due) || isRetimed(item, seen) {
		return TargetCurrent
	}
	// The message that follows a snooze can name the end of the snooze, which is after the due time.
	isSameOccurrence := c.isCurrentDeadline(seen)
	isRenewed := d.IsActive() && d.IsRenewed()
	wasBroughtForward := d.Due.Before(seen) && seen.Equal(past.LastDueTime(c.records))
	if isRenewed && !isSameOccurrence && d.Previous.DueTime.Before(seen) && !wasBroughtForward {
		// The item has had no due time between the completed one and the current one, so the user saw this one before the
		// renewal. For example, the item moved from 11 to 2 December, and "complete --due" with the 11th is run twice.
		return TargetRenewed
	}
	hasSource := deadline.HasSource(item)
	isCorrected := isSameOccurrence && !hasSource
	if seen.Before(d.Due) && !isCorrected {
		return TargetEarlier // Such a request never completes or renews the current due time (guarantee I13).
	}

	// The item's due time was corrected, moved earlier or removed. It is still the same work.
	if hasSource {
		return TargetOther // For a source, another date is another deadline, even if it is earlier.
	}
	if d.IsActive() {
		return TargetCurrent
	}
	if a.Next != nil && isSameOccurrence {
		return TargetCurrent // The user adds a next due time to the completion.
	}
	return TargetOther
}

// isRetimed reports whether a due time that a user saw is another hour of an all-day item's day, and no user has chosen the
// current hour. Its completion would hold for the current due time too.
func isRetimed(item *v1alpha1.WorkItem, seen *metav1.Time) bool {
	d := deadline.Of(item)
	isSetByManifest := d.Due != nil && d.Origin == deadline.FromManifest && !d.IsRenewed()
	return isSetByManifest && deadline.CalendarOf(item).IsSameDay(seen.Time, d.Due.Time)
}

// isCurrentDeadline reports whether a due time that a user saw is still the item's deadline.
func (c *change) isCurrentDeadline(seen *metav1.Time) bool {
	item := c.before
	if seen.Equal(deadline.CurrentDueTime(item)) {
		return true
	}
	// If an item became overdue at 09:00, and its due time is then corrected to 08:00, the occurrence continues. A user
	// who saw 09:00 still means the same deadline.
	if !lifecycle.HasBeenOverdue(item) {
		return false // The latest occurrence is for another due time.
	}
	if seen.Equal(item.Status.OverdueTime) {
		return true
	}
	// A message names another time than status.overdueTime if it follows a snooze, or comes between two corrections.
	return past.HasLeftSince(c.records, seen, item.Status.OccurrenceTime)
}

// isRepeatedRenewal reports whether a request that names no due time is probably a retry of the latest renewal, or comes from
// a colleague who does not know of it.
func (a Complete) isRepeatedRenewal(c *change) bool {
	if a.IsFinal || !c.wasJustRenewed() {
		return false
	}
	// Some scripts reuse an item: they complete it, apply a later dueTime, and complete it again. Without an interval or a next
	// due time, that is not a renewal.
	wouldRenew := a.Next != nil || deadline.HasRenewalInterval(c.before)
	return wouldRenew || deadline.RelationOf(c.before, c.records) == deadline.NextFromUser
}

// wasJustRenewed reports whether an active item got its next due time so recently that another completion is probably a
// mistake. For example, the item was renewed from January to July, and a user completes it again a minute later. The result
// becomes false when a notification names July, or halfway between the renewal and July.
func (c *change) wasJustRenewed() bool {
	return deadline.HasJustBegun(c.before, c.records, c.Time) && lifecycle.HasUnnotifiedDueTime(c.before)
}

// FindDefaultNext returns the due time that follows if an item is completed now and the user gives none, or nil. A renewal
// that a manifest's correction has dropped takes precedence over the interval.
func FindDefaultNext(item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	next, _ := findDefaultNext(item, now)
	return next
}

// findDefaultNext also returns other if the item has no time zone, and UTC gives another day than the user's zone. Otherwise all
// users get the result of UTC.
func findDefaultNext(item *v1alpha1.WorkItem, now time.Time) (next, other *metav1.Time) {
	if !deadline.Of(item).IsActive() || !deadline.CanReschedule(item) {
		return nil, nil
	}
	if dropped := deadline.FindDroppedRenewal(item); dropped != nil && dropped.After(now) {
		return dropped, nil
	}
	forUser := deadline.DefaultNextDueTime(item, now)
	inUTC := deadline.DefaultNextDueTime(item, now.UTC())
	if forUser != nil && v1alpha1.DateOf(forUser.In(now.Location())) != v1alpha1.DateOf(inUTC.In(now.Location())) {
		return forUser, inUTC
	}
	return inUTC, nil
}

// completeCurrent completes the current deadline, and renews the item if it has a default next due time.
func (a Complete) completeCurrent(c *change) Refusal {
	if next, other := findDefaultNext(c.before, c.Time); next != nil && !a.IsFinal {
		c.result.NewDue = next
		if other != nil {
			c.result.OtherDue = other
			return AmbiguousZone
		}
		return renew(c, next)
	}

	d := deadline.Of(c.before)
	warnIfCompletionMoved(c)
	if deadline.HasRenewalInterval(c.before) {
		c.warn(EndsRenewals)
	} else if d.StateAt(c.Time) == deadline.Upcoming {
		c.warn(NotDueYet)
	}
	if hasStateFromManifest(c.before) {
		c.warn(ManifestSetsState)
	}
	if d.IsCompleted() && d.Completion == nil && c.Note == "" {
		return NotRefused // A manifest has completed the item, and the user has nothing to add.
	}
	// If the item has lost its due time, the completion names the one that the user saw. A later one then reopens the item.
	return a.record(c, cmp.Or(d.Due, c.SeenDue), d.Completion)
}

// completeEarlier records the completion of a due time before the current one. The result is the same as if the user had
// completed the item before it was moved, so it stays active.
func (a Complete) completeEarlier(c *change) Refusal {
	d := deadline.Of(c.before)
	last := deadline.LastCompletion(c.before)
	hasLaterCompletion := last != nil && c.SeenDue.Before(last.DueTime)
	if hasLaterCompletion || !d.IsActive() {
		return OtherDeadline
	}
	if last != nil && c.SeenDue.Equal(last.DueTime) {
		return a.record(c, c.SeenDue, last)
	}
	if deadline.FindDroppedRenewal(c.before) != nil {
		return OtherDeadline // That work was completed before its date was corrected. A new record would discard the renewal.
	}
	return a.record(c, c.SeenDue, nil)
}

// record completes the item for a due time. first is the existing completion of that due time, or nil. It is kept, unless its
// author changes the note or another user takes it over.
func (a Complete) record(c *change, due *metav1.Time, first *v1alpha1.Completion) Refusal {
	if first != nil && first.By == c.Actor.RecordedName() {
		deadline.SetCompletionNote(c.item, cmp.Or(c.Note, first.Note))
		return NotRefused
	}
	if first != nil && !a.TakeOver {
		if c.Note != "" {
			return DoneByAnotherUser // The note would be lost.
		}
		return NotRefused
	}
	deadline.Complete(c.item, due, c.author())
	return NotRefused
}

// renewToEnteredDate renews the item to a.Next. The item may already be completed.
func (a Complete) renewToEnteredDate(c *change) Refusal {
	d := deadline.Of(c.before)
	if !deadline.CanReschedule(c.before) {
		return GeneratedDueTime
	}
	if d.Due == nil {
		return NoDueTime
	}
	if d.IsCancelled() {
		return Finished
	}

	next := a.Next.resolve(c.before, c.Time.Location())
	isCurrentDate := next.Equal(d.Due) || a.Next.isDayOf(d.Due, c.before, c.Time.Location())
	isRetry := isCurrentDate && d.Origin == deadline.Renewed
	if isRetry {
		next = d.Due
	}
	defaultNext := FindDefaultNext(c.before, c.Time)
	if !isRetry && a.Next.isDayOf(defaultNext, c.before, c.Time.Location()) {
		// The user has entered the day of the default, or has left it in the page's field. The default can have another time
		// of day in the user's time zone, if daylight saving time changes only there or only in the item's.
		next = defaultNext
	}
	c.result.NewDue = next
	switch {
	case isRetry:
		c.result.Target = TargetRenewed
		return NotRefused
	case c.result.Target == TargetRenewed:
		return RenewedToAnotherTime
	case c.result.Target != TargetCurrent:
		return OtherDeadline
	}
	if !next.Equal(defaultNext) {
		c.warnIfFarAhead(next)
	}
	return renew(c, next)
}

// renew completes the current deadline, and makes next the due time.
func renew(c *change, next *metav1.Time) Refusal {
	d := deadline.Of(c.before)
	if d.Origin == deadline.Renewed && next.Equal(d.Due) {
		// An interval that counts from the completion gives the same due time again if the user renews twice on one day.
		c.result.Target = TargetRenewed
		return NotRefused
	}
	if !next.After(c.Time) {
		return InThePast
	}
	if !d.Due.Before(next) {
		return NotAfterDueTime
	}

	if d.IsActive() {
		warnIfCompletionMoved(c)
		warnIfRenewalIsEarly(c)
	}
	if skipped := deadline.ListSkipped(c.before, next, c.Time); len(skipped) > 0 {
		c.warn(SkipsDueTimes, skipped...)
	}
	deadline.Renew(c.item, next, c.author())
	return NotRefused
}

// warnIfCompletionMoved warns if the user may mean the due time that the item had before it moved.
func warnIfCompletionMoved(c *change) {
	if lifecycle.HasUnnotifiedSourceDate(c.before) {
		c.warn(MovedBySource)
		return
	}
	c.warnIfMoved()
}

// warnIfRenewalIsEarly warns if the current due time is probably the next deadline already. For example, a colleague has
// renewed the item, or has entered next year's date in the spreadsheet.
func warnIfRenewalIsEarly(c *change) {
	item := c.before
	if c.wasJustRenewed() {
		c.warn(JustRenewed)
		return
	}
	if !deadline.HasRenewalInterval(item) || !lifecycle.HasUnnotifiedDueTime(item) {
		return
	}
	every, err := datetime.ParseInterval(item.Spec.Renewal.Every)
	if err != nil {
		return // Validation rejects such an interval.
	}
	due := deadline.CurrentDueTime(item).UTC()
	interval := every.After(due, 1).Sub(due)
	if due.Sub(c.Time) > interval/2 {
		c.warn(RenewsEarly)
	}
}
