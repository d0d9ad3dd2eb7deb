// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Result is what a request does to an item: it changes the spec, is already applied, or is refused.
type Result struct {
	// Spec is the spec to write, or nil if nothing changes.
	Spec    *v1alpha1.WorkItemSpec
	Refusal Refusal
	// Warnings are reasons to doubt that the user wants the new spec. There are none if nothing changes.
	Warnings []Warning
	Target   Target
	// OldDue is the item's due time before the request, or nil.
	OldDue *metav1.Time
	// NewDue is the due time that a renewal or a rescheduling sets, or would have set if it is refused. Otherwise it is nil.
	NewDue *metav1.Time
	// OtherDue is the due time that the user may mean instead: of OldDue for AmbiguousDeadline, and of NewDue for AmbiguousZone.
	OtherDue *metav1.Time
	// Undone is what Reopen or Undo has undone.
	Undone v1alpha1.Undone
}

// IsChanged reports whether there is a spec to write.
func (r Result) IsChanged() bool { return r.Spec != nil }

// IsAlreadyApplied reports whether the item already is as the request asks.
func (r Result) IsAlreadyApplied() bool { return r.Spec == nil && r.Refusal == NotRefused }

// HasWarning reports whether the result has a warning of the given kind.
func (r Result) HasWarning(kind WarningKind) bool {
	return slices.ContainsFunc(r.Warnings, func(w Warning) bool { return w.Kind == kind })
}

// Target is the deadline that a request is about.
type Target string

// The targets of a request.
const (
	// TargetCurrent is the item's current deadline.
	TargetCurrent Target = "Current"
	// TargetEarlier is a due time before the current one. Completing it leaves the item active.
	TargetEarlier Target = "Earlier"
	// TargetRenewed is the deadline that the latest renewal has completed. The request repeats that renewal.
	TargetRenewed Target = "Renewed"
	// TargetOther is a deadline that the item no longer has, and about which nothing can be recorded.
	TargetOther Target = "Other"
)

// Refusal is why a request is rejected.
type Refusal string

// The refusals.
const (
	NotRefused Refusal = ""
	// OtherDeadline means that Request.SeenDue is not the item's deadline.
	OtherDeadline Refusal = "OtherDeadline"
	// UnknownDueTime means that the item has no record of Request.SeenDue, which is probably mistyped.
	UnknownDueTime Refusal = "UnknownDueTime"
	// AmbiguousDeadline means that the request names no due time, and may be about Result.OtherDue.
	AmbiguousDeadline Refusal = "AmbiguousDeadline"
	// AmbiguousZone means that the item has no time zone, and that it renews to another day in the user's zone than in UTC.
	AmbiguousZone Refusal = "AmbiguousZone"
	// TooFarAhead means that a snooze or an acknowledgement would last for more than MaxYearsAhead years.
	TooFarAhead Refusal = "TooFarAhead"
	// UnnotifiedSourceDate means that the request names no due time, and that the user probably means the date that the item
	// had before its source moved it.
	UnnotifiedSourceDate Refusal = "UnnotifiedSourceDate"
	// Finished means that the item is completed or cancelled.
	Finished Refusal = "Finished"
	// NotPermitted means that a link cannot take this action.
	NotPermitted Refusal = "NotPermitted"
	// DoneByAnotherUser means that the request would replace another user's acknowledgement or completion.
	DoneByAnotherUser Refusal = "DoneByAnotherUser"
	// NoDueTime means that the item has no due time to renew or to snooze.
	NoDueTime Refusal = "NoDueTime"
	// GeneratedDueTime means that a schedule or a source sets the item's due time.
	GeneratedDueTime Refusal = "GeneratedDueTime"
	// RenewedToAnotherTime means that the request repeats a renewal, but with another next due time.
	RenewedToAnotherTime Refusal = "RenewedToAnotherTime"
	// InThePast means that Result.NewDue has passed.
	InThePast Refusal = "InThePast"
	// NotAfterDueTime means that Result.NewDue is not after the due time that it is to follow.
	NotAfterDueTime Refusal = "NotAfterDueTime"
	// NoEffect means that a snooze would neither delay the overdue notification nor a reminder.
	NoEffect Refusal = "NoEffect"
	// AssigneeFromGit means that Flux or Argo CD sets the item's assignee, and would revert the change.
	AssigneeFromGit Refusal = "AssigneeFromGit"
	// NothingToUndo means that the item does not have what Undo is to undo.
	NothingToUndo Refusal = "NothingToUndo"
)

// Warning is a reason to doubt that a user wants a change. A page asks for confirmation, and the plugin prints a line.
type Warning struct {
	Kind WarningKind
	// Times has the times that the description of the kind names, in that order.
	Times []time.Time
	// Zone is the name of the item's time zone, for the kinds that are about it.
	Zone string
}

// WarningKind is the kind of a Warning.
type WarningKind string

// The kinds of warnings.
const (
	// MovedSinceNotification means that no notification has named the due time to which the action applies.
	MovedSinceNotification WarningKind = "MovedSinceNotification"
	// RenewedSinceNotification is MovedSinceNotification for a due time that a renewal has set.
	RenewedSinceNotification WarningKind = "RenewedSinceNotification"
	// MovedBySource means that the item's source applies the action to the previous date, and creates a new item.
	MovedBySource WarningKind = "MovedBySource"
	// NotDueYet means that a completion ends an item before its due time.
	NotDueYet WarningKind = "NotDueYet"
	// EndsRenewals means that a completion ends an item that has a renewal interval.
	EndsRenewals WarningKind = "EndsRenewals"
	// JustRenewed means that a renewal follows another one so closely that it may be a repetition.
	JustRenewed WarningKind = "JustRenewed"
	// RenewsEarly means that more than half of the renewal interval is still ahead, and that no reminder has been sent.
	RenewsEarly WarningKind = "RenewsEarly"
	// SkipsDueTimes names the due times that a late renewal skips.
	SkipsDueTimes WarningKind = "SkipsDueTimes"
	// DiscardsDropped names a due time that a manifest has replaced, and of which the action removes the last trace.
	DiscardsDropped WarningKind = "DiscardsDropped"
	// FarAhead names a due time that is more than MaxYearsAhead years away.
	FarAhead WarningKind = "FarAhead"
	// ShiftsSeries names the due time that would have followed without a rescheduling, and the one that follows now.
	ShiftsSeries WarningKind = "ShiftsSeries"
	// UnknownZone means that spec.timeZone or spec.renewal.timeZone is ignored, because there is no such zone.
	UnknownZone WarningKind = "UnknownZone"
	// PostponesDueTime names the end of a snooze that passes an upcoming due time, or the end of the current due day.
	PostponesDueTime WarningKind = "PostponesDueTime"
	// ManifestSetsState means that a manifest has state: Active, so that the next sync reopens the item.
	ManifestSetsState WarningKind = "ManifestSetsState"
)

// MaxYearsAhead is how far ahead a time is plausible. A mistyped year would silence the item.
const MaxYearsAhead = 10

// IsFarAhead reports whether a time is more than MaxYearsAhead years after now. It is false for nil.
func IsFarAhead(at *metav1.Time, now time.Time) bool {
	return at != nil && at.After(now.AddDate(MaxYearsAhead, 0, 0))
}

func (c *change) warnIfFarAhead(at *metav1.Time) {
	if IsFarAhead(at, c.Time) {
		c.warn(FarAhead, at.Time)
	}
}
