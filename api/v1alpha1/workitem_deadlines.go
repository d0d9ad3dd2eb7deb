// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// The length limits of the lists in Deadlines and DeadlineRecord.
const (
	MaxEndedDeadlines  = 128
	MaxFormerDueTimes  = 32
	MaxFormerAssignees = 8
)

// Deadlines has the current deadline of an item, and a record of each one that has ended. Reports,
// lists and calendars read the past from it.
type Deadlines struct {
	// current is the item's deadline. It has an outcome only while the item is completed or cancelled,
	// and then keeps the due time that was finished.
	// +required
	Current DeadlineRecord `json:"current,omitempty,omitzero"`

	// lastMove is the latest change of the current deadline's due time.
	// +optional
	LastMove *DeadlineMove `json:"lastMove,omitempty"`

	// completedFormerDueTime is a due time that a user completed after lastMove had replaced it. If the
	// same work is completed again for the current due time, it counts once.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="completedFormerDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	CompletedFormerDueTime *metav1.Time `json:"completedFormerDueTime,omitempty"`

	// unfinishedDueTime is a due time that a manifest or a sheet has replaced before anyone finished it.
	// A user who completes the item without naming a due time may mean this one.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="unfinishedDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	UnfinishedDueTime *metav1.Time `json:"unfinishedDueTime,omitempty"`

	// formerDueTimes lists the latest 32 due times that the item has left, oldest first. A command from
	// an old message can name one of them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	FormerDueTimes []FormerDueTime `json:"formerDueTimes,omitempty"`

	// ended lists the latest 128 earlier deadlines, in the order in which they ended. A completion or
	// a cancellation takes precedence over another record of the same due time.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	Ended []DeadlineRecord `json:"ended,omitempty"`

	// gapEndTime is the due time before which deadlines may be missing from ended.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="gapEndTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	GapEndTime *metav1.Time `json:"gapEndTime,omitempty"`
}

// DeadlineOutcome is how a deadline ended.
// +kubebuilder:validation:Enum=CompletedOnTime;CompletedLate;Completed;Cancelled;Missed;Extended;Rescheduled;Unknown
type DeadlineOutcome string

// The outcomes of a deadline.
const (
	DeadlineCompletedOnTime DeadlineOutcome = "CompletedOnTime"
	DeadlineCompletedLate   DeadlineOutcome = "CompletedLate"
	// DeadlineCompleted means that there is no due time, or that the time of completion is unknown.
	DeadlineCompleted DeadlineOutcome = "Completed"
	DeadlineCancelled DeadlineOutcome = "Cancelled"
	// DeadlineMissed means that the due time was postponed or removed while the work was late.
	DeadlineMissed DeadlineOutcome = "Missed"
	// DeadlineExtended means that a manifest, a sheet or a source postponed the due time by 28 days or more, before the work was late.
	DeadlineExtended DeadlineOutcome = "Extended"
	// DeadlineRescheduled means that the due time was postponed at an unknown time, so that it may have been missed.
	DeadlineRescheduled DeadlineOutcome = "Rescheduled"
	// DeadlineUnknown means that the action that ended the deadline was lost.
	DeadlineUnknown DeadlineOutcome = "Unknown"
)

// IsCompletion reports whether the work was done.
func (o DeadlineOutcome) IsCompletion() bool {
	return o == DeadlineCompletedOnTime || o == DeadlineCompletedLate || o == DeadlineCompleted
}

// IsFinish reports whether the deadline was completed or cancelled.
func (o DeadlineOutcome) IsFinish() bool { return o.IsCompletion() || o == DeadlineCancelled }

// DeadlineRecord describes a deadline as it was when it ended. Later edits of the item do not change it.
type DeadlineRecord struct {
	// dueTime is the deadline's last due time. It is omitted if there was none.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// timeZone is the time zone that decided the day of dueTime, if the item had one.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone,omitempty"`

	// allDay means that the work was on time until that day ended.
	// +optional
	AllDay bool `json:"allDay,omitempty"`

	// outcome is CompletedOnTime, CompletedLate, Completed, Cancelled, Missed, Extended, Rescheduled or
	// Unknown. It is omitted while the deadline is open.
	// +optional
	Outcome DeadlineOutcome `json:"outcome,omitempty"`

	// outcomeTime is when the deadline ended. It is omitted if that is unknown.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="outcomeTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	OutcomeTime *metav1.Time `json:"outcomeTime,omitempty"`

	// by is the user who completed, cancelled or postponed the deadline, if the change named one.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	By string `json:"by,omitempty"`

	// linkUser describes the user of an answer link.
	// +optional
	LinkUser *LinkUser `json:"linkUser,omitempty"`

	// note is the user's comment, truncated to 2102 characters. If the records exceed 96 KiB, the oldest
	// notes are truncated further.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2102
	Note string `json:"note,omitempty"`

	// title is the item's title when the deadline ended.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Title string `json:"title,omitempty"`

	// priority is the item's priority when the deadline ended.
	// +optional
	Priority WorkItemPriority `json:"priority,omitempty"`

	// assignee is the item's assignee when the deadline ended. It is empty if there was none, and omitted
	// if it is unknown.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	Assignee *string `json:"assignee,omitempty"`

	// formerAssignees lists the first 8 assignees who were replaced while the work was late.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	FormerAssignees []FormerAssignee `json:"formerAssignees,omitempty"`

	// startTime is when the deadline was set, or was last moved before the work was late.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="startTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	StartTime *metav1.Time `json:"startTime,omitempty"`

	// firstDueTime is the deadline's first due time, if it was moved.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="firstDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	FirstDueTime *metav1.Time `json:"firstDueTime,omitempty"`

	// newDueTime is the due time to which the item was postponed. A completion or a cancellation has it
	// only if the item was postponed first.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="newDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	NewDueTime *metav1.Time `json:"newDueTime,omitempty"`

	// renewedDueTime is the due time that a user set when completing the last completed deadline before
	// this one. It is omitted if a manifest set the next due time.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="renewedDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	RenewedDueTime *metav1.Time `json:"renewedDueTime,omitempty"`

	// anchorTime is the earlier due time whose day of the month and time of day the item's renewals keep.
	// For example, it stays 31 January while a monthly item is due on 28 February.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="anchorTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	AnchorTime *metav1.Time `json:"anchorTime,omitempty"`

	// skipped describes the later dates of a renewing item that passed before this deadline ended.
	// +optional
	Skipped *SkippedDates `json:"skipped,omitempty"`
}

// FormerDueTime is a due time that was replaced or removed.
type FormerDueTime struct {
	// dueTime is the due time that the item had.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// until is when the operator recorded the change.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="until must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Until *metav1.Time `json:"until,omitempty"`
}

// FormerAssignee is an assignee who was replaced.
type FormerAssignee struct {
	// name is the assignee. It is empty if there was none, and omitted if it is unknown.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	Name *string `json:"name,omitempty"`

	// until is when the item was reassigned.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="until must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Until *metav1.Time `json:"until,omitempty"`
}

// SkippedDates is a run of dates that count from the anchorTime of a record. Reports omit those up to
// its startTime, because no one could have met them.
type SkippedDates struct {
	// every is the renewal interval.
	// +required
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	Every string `json:"every,omitempty"`

	// timeZone is the time zone in which the intervals count, if the item had one.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone,omitempty"`

	// count is the number of dates, which follow the record's dueTime.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Count int32 `json:"count,omitempty"`
}

// MoveOrigin is what changed a due time.
// +kubebuilder:validation:Enum=User;Manifest;Renewal;Undo
type MoveOrigin string

// The origins of a move.
const (
	// MovedByUser is a user's rescheduling.
	MovedByUser MoveOrigin = "User"
	// MovedByManifest is a change that names no user, as from a manifest, a sheet or a source.
	MovedByManifest MoveOrigin = "Manifest"
	// MovedByRenewal sets the next due time together with a completion.
	MovedByRenewal MoveOrigin = "Renewal"
	// MovedByUndo returns to the due time that an undone renewal had completed.
	MovedByUndo MoveOrigin = "Undo"
)

// DeadlineMove is a change of the due time of an unfinished item.
type DeadlineMove struct {
	// time is when the due time was changed.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Time *metav1.Time `json:"time,omitempty"`

	// origin is what changed it.
	// +required
	Origin MoveOrigin `json:"origin,omitempty"`

	// formerDueTime is the due time that the deadline had before. It counts again if the new one turns out
	// to be a typo.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="formerDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	FormerDueTime *metav1.Time `json:"formerDueTime,omitempty"`
}
