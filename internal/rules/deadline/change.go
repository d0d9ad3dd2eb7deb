// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// This file decides whether a changed due time is the same deadline or the next, compared with the due time that the controller
// last observed. A user's action says which it is. For a manifest or a sheet, isRollover guesses. completion.go compares the due
// time with the last completed one instead.

const (
	// MaxPostponement is how far ahead a manifest can move a due time without beginning the next deadline.
	MaxPostponement = 30 * 24 * time.Hour
	// shortestDay is the length of the day on which daylight saving time begins.
	shortestDay = 23 * time.Hour
)

// Kind is what a change of the due time means for the deadline's threads, tickets and waiting notifications.
type Kind string

// The kinds of changes.
const (
	Unchanged Kind = ""
	// Move gives the same deadline another due time, or none.
	Move Kind = "Move"
	// Renewal completes the deadline and begins the next one.
	Renewal Kind = "Renewal"
	// Rollover begins the next deadline without a new completion.
	Rollover Kind = "Rollover"
	// Return goes back to the previous deadline, as when a user undoes a renewal.
	Return Kind = "Return"
)

// Edit is how a deadline differs from the one that the controller last observed. It may sum up several changes of the spec.
type Edit struct {
	Kind Kind
	// HasMoved is true for every kind but Unchanged.
	HasMoved bool
	// FormerDue is the observed due time, or nil.
	FormerDue *metav1.Time
	// HasNewSnooze is true if a user has set or changed a snooze. It may have ended since.
	HasNewSnooze bool
}

// Classify returns the changes to an item's deadline that its status does not show yet. Whether a change is a Renewal does not
// depend on now.
func Classify(item *v1alpha1.WorkItem, now time.Time) Edit {
	if item.Status.Phase == "" {
		return Edit{} // The controller has not observed the item yet.
	}
	d := Of(item)
	observed := findObserved(item)
	kind := kindOf(item, d, observed, now)
	return Edit{
		Kind:         kind,
		HasMoved:     kind != Unchanged,
		FormerDue:    observed.DueTime,
		HasNewSnooze: d.SnoozeEnd != nil && !d.SnoozeEnd.Equal(observed.SnoozedUntil),
	}
}

func kindOf(item *v1alpha1.WorkItem, d Deadline, observed v1alpha1.ObservedSpec, now time.Time) Kind {
	st := &item.Status
	if d.Due.Equal(observed.DueTime) {
		return Unchanged
	}
	if d.Due == nil {
		return Move
	}
	overdueSince := cmp.Or(st.OccurrenceTime, st.OverdueTime) // Not every stored status has occurrenceTime.
	if st.Phase == v1alpha1.PhaseOverdue && !overdueSince.Before(d.AlertTime) {
		return Move // The new due time had passed too when the item became overdue, so its notifications are still needed.
	}
	if d.Previous != nil && !slices.Contains(observed.Recorded, CompletionDigest(item)) && !HasRestoredCompletion(item) {
		return Renewal
	}
	if isRollover(item, d, observed, now) {
		return Rollover
	}
	if isReturn(item, d) {
		return Return
	}
	return Move
}

func isReturn(item *v1alpha1.WorkItem, d Deadline) bool {
	st := &item.Status
	if st.Deadline <= 1 || st.PreviousDueTime == nil {
		return false
	}
	// After an undo the times can differ: a new time zone gives the completed day another instant.
	return d.Due.Equal(st.PreviousDueTime) || hasUndoneObservedRenewal(item)
}

func isRollover(item *v1alpha1.WorkItem, d Deadline, observed v1alpha1.ObservedSpec, now time.Time) bool {
	st := &item.Status
	if !observed.DueTime.Before(d.Due) {
		return false
	}
	if st.Phase == v1alpha1.PhaseCompleted || st.Phase == v1alpha1.PhaseCancelled {
		return !isSameDate(item, observed.DueTime, d.Due) && !keepsShownDay(item) // For example, Git gets next year's date after a completion.
	}
	wasNotified := slices.ContainsFunc(st.Notifications, func(in v1alpha1.Intent) bool { return in.Deadline == st.Deadline })
	if !wasNotified {
		return false // There is no thread or ticket to end. For example, next year's date is corrected by an hour.
	}
	if HasSource(item) {
		return true // For example, the certificate was renewed.
	}
	if isRescheduledByUser(item, d, observed) {
		return false // The user could have renewed the item.
	}
	if d.Due.Sub(observed.DueTime.Time) < shortestDay {
		return false // For example, Git adopts a rescheduled day with another hour.
	}
	// Some teams only enter next year's date, and never complete the item. Its ticket must not stay open for that year.
	return d.Due.Sub(now) > MaxPostponement && countPassedReminders(item, now) == 0
}

func isRescheduledByUser(item *v1alpha1.WorkItem, d Deadline, observed v1alpha1.ObservedSpec) bool {
	if d.Origin == Moved {
		return true
	}
	// A move back to the manifest's due time leaves no spec.rescheduled.
	last := item.Spec.LastAction
	if last == nil || slices.Contains(observed.Recorded, v1alpha1.DigestOf(last)) {
		return false
	}
	return last.Type == v1alpha1.ActionRescheduled && last.DueTime.Equal(d.Due)
}

// HasSource reports whether a WorkItemSource sets the due time of an item.
func HasSource(item *v1alpha1.WorkItem) bool { return item.Labels[v1alpha1.LabelSource] != "" }

func countPassedReminders(item *v1alpha1.WorkItem, now time.Time) int {
	due := CurrentDueTime(item).Time
	count := 0
	for _, reminder := range item.Settings().Reminders {
		lead, err := datetime.ParseLeadTime(reminder.Before)
		if err == nil && due.Sub(now) <= LeadTime(item, lead, due) {
			count++
		}
	}
	return count
}
