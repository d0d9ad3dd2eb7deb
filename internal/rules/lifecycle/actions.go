// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Period identifies what an acknowledgement applies to: an overdue occurrence, or the time before the next one.
type Period struct {
	Phase      v1alpha1.WorkItemPhase
	Occurrence int32
}

// PeriodOf returns the period of an active item with this phase and latest occurrence. An item that is not overdue is in the
// Open period before its next occurrence, so the result then has occurrence+1.
func PeriodOf(phase v1alpha1.WorkItemPhase, occurrence int32) Period {
	if phase == v1alpha1.PhaseOverdue {
		return Period{v1alpha1.PhaseOverdue, occurrence}
	}
	return Period{v1alpha1.PhaseOpen, occurrence + 1}
}

// Action is a user's request to change an item. Its methods modify the spec in place, for the kubectl plugin and the
// answer page alike.
type Action struct {
	By, Note string
	// LinkUser is set only by the answer page.
	LinkUser *v1alpha1.LinkUser
	Time     time.Time
}

// Acknowledge acknowledges an item for the period that the user saw. If until is nil, the acknowledgement does not expire.
func (a Action) Acknowledge(item *v1alpha1.WorkItem, seen Period, until *metav1.Time) {
	item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
		By: a.By, LinkUser: a.LinkUser, Note: a.Note, Time: apiutil.Timestamp(a.Time), Until: until,
		UID: item.UID, Occurrence: seen.Occurrence, Phase: seen.Phase, DueTime: item.CurrentDueTime(),
	}
}

// Complete completes an item for its current due time.
func (a Action) Complete(item *v1alpha1.WorkItem) { a.CompleteFor(item, item.CurrentDueTime()) }

// CompleteFor completes an item for the given due time. If the item has since moved to a later due time, the item stays
// active.
func (a Action) CompleteFor(item *v1alpha1.WorkItem, due *metav1.Time) {
	deadline.Complete(item, due, deadline.Author(a))
}

// Assign changes the item's assignee. An empty assignee unassigns the item.
//
// So that the new assignee is notified, Assign also removes another user's acknowledgement, and a snooze that only pauses
// reminders. A snooze that postpones the due time stays.
func (a Action) Assign(item *v1alpha1.WorkItem, assignee string) {
	spec := &item.Spec
	if apiutil.IsSameAssignee(spec.Assignee, assignee) {
		spec.Assignee = assignee // At most the spelling changes.
		return
	}
	if Evaluate(item, nil, a.Time).IsAcknowledged {
		isByNewAssignee := assignee != "" && apiutil.IsSameAssignee(spec.Acknowledgement.By, assignee)
		if !isByNewAssignee {
			spec.Acknowledgement = nil
		}
	}
	// DueAt is the later of the due time and the end of the snooze.
	postponesDueTime := !item.DueAt().Equal(item.CurrentDueTime())
	onlyPausesReminders := apiutil.IsSnoozedAt(item, a.Time) && !postponesDueTime
	if assignee != "" && onlyPausesReminders {
		spec.SnoozedUntil = nil
	}
	spec.Assignee = assignee
}

// Attribute records who cancelled, snoozed, reopened, assigned or rescheduled an item. Call it after making that change.
func (a Action) Attribute(item *v1alpha1.WorkItem, actionType v1alpha1.ActionType) {
	deadline.Attribute(item, actionType, deadline.Author(a))
}

// CanSnooze reports whether snoozing an item until the given time would have an effect. The snooze must either postpone the
// due time, or cause a reminder when the snooze ends.
func CanSnooze(item *v1alpha1.WorkItem, until, now time.Time) bool {
	due := item.CurrentDueTime()
	if due == nil {
		return false
	}
	if until.After(due.Time) {
		return true // The snooze postpones the due time.
	}
	if !until.After(now) {
		return false
	}
	if reminded, _ := listResendable(item); len(reminded) > 0 {
		return true // An earlier reminder is sent again when the snooze ends.
	}
	isDuringSnooze := func(r reminder) bool { return r.at.After(now) && !r.at.After(until) }
	return slices.ContainsFunc(listReminders(item, due.Time), isDuringSnooze) // Such a reminder is sent when the snooze ends.
}

// PostponesDueTime reports whether a snooze would silence a due time that has not come yet.
func PostponesDueTime(item *v1alpha1.WorkItem, until, now time.Time) bool {
	due := apiutil.TimeOf(item.CurrentDueTime())
	return due.After(now) && until.After(due)
}

// Snooze snoozes an item. The caller must have checked CanSnooze. Snooze does not change spec.dueTime, because a manifest
// may own that field.
//
// If the action has a note, Snooze also acknowledges the item until the snooze ends. The acknowledgement shows other
// recipients who is working on the item. seen is the period that the item was in when the user acted. Only the
// acknowledgement uses it.
func (a Action) Snooze(item *v1alpha1.WorkItem, seen Period, until *metav1.Time) {
	item.Spec.SnoozedUntil = until
	a.Attribute(item, v1alpha1.ActionSnoozed)
	if a.Note == "" {
		return
	}
	if seen.Phase == v1alpha1.PhaseOverdue {
		// The snooze ends this occurrence, so an acknowledgement of it would not apply. If the user saw occurrence 2, the
		// acknowledgement is for the Open period before occurrence 3. PeriodOf adds the 1.
		seen = PeriodOf(v1alpha1.PhaseOpen, seen.Occurrence)
	}
	a.Acknowledge(item, seen, until)
}
