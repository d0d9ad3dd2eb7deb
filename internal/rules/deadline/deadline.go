// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// State is how far the work of a deadline has come. A snooze or an acknowledgement does not change it.
type State string

// The states of a deadline.
const (
	Undated   State = "Undated"
	Upcoming  State = "Upcoming"
	Missed    State = "Missed"
	Completed State = "Completed"
	Cancelled State = "Cancelled"
)

// Origin is where a due time comes from.
type Origin string

// The origins of a due time.
const (
	// FromManifest is spec.dueTime or spec.dueDate, which a manifest, an import, a schedule or a source has set.
	FromManifest Origin = "Manifest"
	// Moved is a due time to which a user has rescheduled the item.
	Moved Origin = "Moved"
	// Renewed is a due time that a user has set by completing the previous one, whatever spec.state is now. It becomes Moved if
	// a user reschedules the item, and FromManifest if a manifest adopts it.
	Renewed Origin = "Renewed"
)

// Deadline is the current deadline of an item. Its fields do not depend on the time, so replicas agree on them even if
// their clocks differ. They point into the item, and must not be modified.
type Deadline struct {
	// Due is when the work is due, or nil. A snooze does not change it.
	Due *metav1.Time
	// AlertTime is when the item becomes overdue: Due, or SnoozeEnd if that is later. It is nil if Due is.
	AlertTime *metav1.Time
	// SnoozeEnd is the end of this deadline's latest snooze, or nil. It may have passed; see IsSnoozedAt.
	SnoozeEnd *metav1.Time
	Origin    Origin
	// Completion is the record of this deadline's completion. It is nil unless the deadline is completed, and also if a
	// manifest has completed it without a record.
	Completion *v1alpha1.Completion
	// Previous is the record of an earlier deadline's completion, or nil. Its DueTime is set, and is before Due.
	Previous *v1alpha1.Completion
	// Reverted is the record of a completion of this deadline that no longer applies because spec.state is Active, or nil.
	// Reopen removes the record, so it was a manifest or a direct edit that set the state.
	Reverted *v1alpha1.Completion
	// Dropped is a due time that a user set and that a change of spec.dueTime has replaced with another one, or nil.
	Dropped *metav1.Time
	Warning Warning

	wanted v1alpha1.WorkItemState
	// nextByUser is the due time that a user has set with or after the completion Previous, or nil. A manifest may have adopted
	// or dropped it since.
	nextByUser *metav1.Time
	// renewedFrom is the completed due time that Dropped was to follow, or nil if no renewal has led to Dropped.
	renewedFrom *metav1.Time
}

// Of returns the current deadline of an item.
func Of(item *v1alpha1.WorkItem) Deadline {
	d := Deadline{
		Due:       CurrentDueTime(item),
		AlertTime: DueAt(item),
		SnoozeEnd: SnoozeEnd(item),
		Origin:    findOrigin(item),
		Dropped:   findDropped(item),
		wanted:    Wanted(item),
	}
	if completion := resolvedCompletion(item); completion != nil {
		switch {
		case completion.DueTime.Before(d.Due):
			d.Previous = completion
		case d.IsCompleted():
			d.Completion = completion
		case d.IsActive() && !HasLapsed(item, v1alpha1.ActionType(item.Spec.State)):
			d.Reverted = completion
		}
	}
	if rescheduled := resolvedRescheduled(item); follows(rescheduled, d.Previous) {
		d.nextByUser = rescheduled.DueTime
	}
	if d.Dropped != nil {
		d.renewedFrom = findRenewedFrom(item)
	}
	d.Warning = findWarning(item, d)
	return d
}

// StateAt returns the state of the deadline at the given time.
func (d Deadline) StateAt(now time.Time) State {
	switch {
	case d.IsCompleted():
		return Completed
	case d.IsCancelled():
		return Cancelled
	case d.Due == nil:
		return Undated
	case now.Before(d.Due.Time):
		return Upcoming
	}
	return Missed
}

// IsActive reports whether the deadline is neither completed nor cancelled.
func (d Deadline) IsActive() bool { return d.wanted == v1alpha1.StateActive }

// IsCompleted reports whether the deadline is completed. It is false for a renewed item, which has a new deadline.
func (d Deadline) IsCompleted() bool { return d.wanted == v1alpha1.StateCompleted }

// IsCancelled reports whether the deadline is cancelled.
func (d Deadline) IsCancelled() bool { return d.wanted == v1alpha1.StateCancelled }

// IsSnoozedAt reports whether the deadline is active and has a snooze that has not ended at the given time.
func (d Deadline) IsSnoozedAt(now time.Time) bool {
	return d.IsActive() && d.SnoozeEnd != nil && d.SnoozeEnd.After(now)
}

// IsSnoozedPastDue reports whether the latest snooze ends after the due time, and so delays the overdue notification. A
// shorter snooze only pauses the reminders. The snooze may have ended.
func (d Deadline) IsSnoozedPastDue() bool { return d.Due.Before(d.SnoozeEnd) }

// LastCompletion returns the record of the item's latest completion, whichever deadline it was for, or nil. It is for
// showing who did what. To find a state, use the fields of Deadline.
func LastCompletion(item *v1alpha1.WorkItem) *v1alpha1.Completion { return resolvedCompletion(item) }

// CompletionDigest identifies the item's latest completion, or the lack of one.
func CompletionDigest(item *v1alpha1.WorkItem) v1alpha1.ActionDigest {
	return v1alpha1.DigestOf(item.Spec.Completion)
}

// ManifestField returns the name of the field of the spec that has the manifest's due time.
func ManifestField(item *v1alpha1.WorkItem) string {
	if item.Spec.DueDate != "" {
		return "dueDate"
	}
	return "dueTime"
}
