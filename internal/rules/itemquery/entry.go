// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemquery

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// The phases that an entry can have, but an item cannot.
const (
	// PhaseScheduled is a date that a schedule or a renewal will set.
	PhaseScheduled v1alpha1.WorkItemPhase = "Scheduled"
	// PhaseMissed is a deadline that was moved after it had passed.
	PhaseMissed v1alpha1.WorkItemPhase = "Missed"
	// PhaseExtended is a deadline that a manifest, a sheet or a source moved much later, before it had passed.
	PhaseExtended v1alpha1.WorkItemPhase = "Extended"
	// PhaseSkipped is a date of a renewing item that passed while an earlier one was still open.
	PhaseSkipped v1alpha1.WorkItemPhase = "Skipped"
	// PhaseUnknown is a deadline whose history no longer shows how or when it ended.
	PhaseUnknown v1alpha1.WorkItemPhase = "Unknown"
)

// ItemPhases are the phases of existing items, and Priorities their priorities. Both start with the most urgent.
var (
	ItemPhases = []v1alpha1.WorkItemPhase{v1alpha1.PhaseOverdue, v1alpha1.PhaseOpen, v1alpha1.PhaseCompleted, v1alpha1.PhaseCancelled}
	Priorities = []v1alpha1.WorkItemPriority{
		v1alpha1.PriorityCritical, v1alpha1.PriorityHigh, v1alpha1.PriorityNormal, v1alpha1.PriorityLow,
	}
)

// PastPhases are those that only past deadlines have, and FinishedPhases all in which there is nothing left to do.
var (
	PastPhases     = []v1alpha1.WorkItemPhase{PhaseMissed, PhaseExtended, PhaseSkipped, PhaseUnknown}
	FinishedPhases = append([]v1alpha1.WorkItemPhase{v1alpha1.PhaseCompleted, v1alpha1.PhaseCancelled}, PastPhases...)
)

// Kind is how an entry relates to its item.
type Kind int8

// The kinds of entries.
const (
	// Current is the deadline that the item has now.
	Current Kind = iota
	// Past is another deadline that has ended or was skipped.
	Past
	// Projected is a due time that a renewal will give the item.
	Projected
	// Planned is the deadline of an item that a schedule has not created yet.
	Planned
)

// Entry is one deadline with the state that queries use, which is computed once instead of for each comparison.
type Entry struct {
	Item  *v1alpha1.WorkItem
	Phase v1alpha1.WorkItemPhase
	// Due is zero if the item has no due time. A snooze does not change it, so an entry can be Open and past due.
	Due time.Time
	// Title and Assignee are those of the item, or those that it had when the deadline ended.
	Title, Assignee string
	// Ended is set for a past deadline that has a record.
	Ended *Ended
	// Index is the deadline's position in its Timeline.
	Index           int
	Kind            Kind
	IsAcknowledged  bool
	IsCompletedLate bool
}

// Ended has the properties of an ended deadline that an edit of its item does not change.
type Ended struct {
	Calendar deadline.Calendar
	Priority v1alpha1.WorkItemPriority
}

// NewEntry evaluates an item's current deadline at now. It computes the phase instead of reading the status, so that a filter for
// overdue items also finds them while the operator is down.
func NewEntry(item *v1alpha1.WorkItem, now time.Time) Entry {
	decision := lifecycle.Evaluate(item, nil, now) // No providers are passed, because they affect only repeats and reminders.
	e := Entry{
		Item: item, Phase: decision.Phase, Due: apiutil.TimeOf(deadline.Of(item).Due),
		Title: item.Spec.Title, Assignee: item.Spec.Assignee, IsAcknowledged: decision.IsAcknowledged,
	}
	if e.Phase == v1alpha1.PhaseOverdue && apiutil.IsDigest(item) {
		e.Phase = v1alpha1.PhaseOpen // A digest becomes overdue only to trigger its notification. It is not late work.
	}
	return e
}

// NewPlannedEntry returns the deadline of an item that a schedule will create from a template.
func NewPlannedEntry(template *v1alpha1.WorkItem, due time.Time) Entry {
	return Entry{Item: template, Phase: PhaseScheduled, Due: due, Title: template.Spec.Title, Assignee: template.Spec.Assignee, Kind: Planned}
}

// Priority returns the deadline's priority, or the default for an item that the API server has not defaulted.
func (e Entry) Priority() v1alpha1.WorkItemPriority {
	if e.Ended != nil {
		return e.Ended.Priority
	}
	return cmp.Or(e.Item.Spec.Priority, v1alpha1.PriorityNormal)
}

// Calendar returns the calendar that decides the deadline's day.
func (e Entry) Calendar() deadline.Calendar {
	if e.Ended != nil {
		return e.Ended.Calendar
	}
	return deadline.CalendarOf(e.Item)
}

// IsFinished reports whether there is nothing left to do for the deadline.
func (e Entry) IsFinished() bool { return slices.Contains(FinishedPhases, e.Phase) }

// IsScheduled reports whether a schedule or a renewal has yet to set the deadline.
func (e Entry) IsScheduled() bool { return e.Phase == PhaseScheduled }

// IsAssignedTo reports whether the deadline has an assignee of that name, or none if the name is empty.
func (e Entry) IsAssignedTo(name string) bool { return apiutil.IsSameAssignee(name, e.Assignee) }
