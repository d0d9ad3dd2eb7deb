// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// DefaultAcknowledgeFor is how long the acknowledgement of an overdue item lasts, unless the user gives an end.
const DefaultAcknowledgeFor = lifecycle.DefaultAcknowledgeFor

// Acknowledge shows that the actor is working on an item, and pauses its reminders, repeats and escalations.
type Acknowledge struct {
	// Period is the period in which the actor saw the item.
	Period lifecycle.Period
	// Until is nil for the default: DefaultAcknowledgeFor if the item is overdue, and otherwise until it is.
	Until *metav1.Time
	// TakeOver replaces another user's acknowledgement.
	TakeOver bool
}

func (a Acknowledge) apply(c *change) Refusal {
	if refusal := c.checkCanSilence(); refusal != NotRefused {
		return refusal
	}
	if IsFarAhead(a.Until, c.Time) {
		return TooFarAhead
	}
	until := a.Until
	if until == nil && a.Period.Phase == v1alpha1.PhaseOverdue {
		until = apiutil.Timestamp(c.Time.Add(DefaultAcknowledgeFor))
	}
	if lifecycle.Evaluate(c.before, nil, c.Time).IsAcknowledged {
		old := c.before.Spec.Acknowledgement
		isOwn := old.By == c.Actor.RecordedName()
		if isOwn && a.Until == nil && c.Note == "" {
			return NotRefused // The request is already applied.
		}
		if !isOwn && !a.TakeOver {
			return DoneByAnotherUser
		}
		if isOwn && a.Until == nil {
			until = cmp.Or(c.before.AcknowledgedUntil(), until) // Adding a note does not change the pause.
		}
	}
	author := c.author()
	c.item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
		By: author.By, LinkUser: author.LinkUser, Note: author.Note, Time: apiutil.Timestamp(c.Time), Until: until,
		UID: c.item.UID, Occurrence: a.Period.Occurrence, Phase: a.Period.Phase, DueTime: deadline.CurrentDueTime(c.item),
	}
	c.warnIfMoved()
	return NotRefused
}

// Snooze silences an item until a later time. It does not change the due time.
type Snooze struct {
	Until *metav1.Time
	// SetsMissingDueTime makes Until the due time of an item that has none. The pages may not write spec.dueTime.
	SetsMissingDueTime bool
}

func (a Snooze) apply(c *change) Refusal {
	if refusal := c.checkCanSilence(); refusal != NotRefused {
		return refusal
	}
	if refusal := a.snooze(c); refusal != NotRefused {
		return refusal
	}
	c.warnIfMoved()
	if hasNewSnoozeNote(c) {
		deadline.Attribute(c.item, v1alpha1.ActionSnoozed, c.author())
	}
	c.attribute(v1alpha1.ActionSnoozed)
	return NotRefused
}

func hasNewSnoozeNote(c *change) bool {
	if c.Note == "" {
		return false
	}
	recorded := deadline.SnoozeAction(c.before)
	return recorded == nil || recorded.Note != c.Note
}

// snooze sets the end of the snooze, provided that it delays a notification or corrects a running snooze.
func (a Snooze) snooze(c *change) Refusal {
	if IsFarAhead(a.Until, c.Time) {
		return TooFarAhead
	}
	due := deadline.CurrentDueTime(c.item)
	if due == nil {
		if !a.SetsMissingDueTime {
			return NoDueTime
		}
		c.item.Spec.DueTime = a.Until
		return NotRefused
	}

	passesDueTime := due.Before(a.Until)
	delaysNotification := passesDueTime || lifecycle.IsRemindedAfterSnooze(c.item, a.Until.Time, c.Time)
	correctsSnooze := a.Until.After(c.Time) && deadline.Of(c.item).IsSnoozedAt(c.Time)
	if !delaysNotification && !correctsSnooze {
		return NoEffect
	}
	if postponesDueTime(deadline.CalendarOf(c.item), due.Time, a.Until.Time, c.Time) {
		c.warn(PostponesDueTime, a.Until.Time)
	}
	replaceSnooze(c, a.Until)
	return NotRefused
}

// postponesDueTime reports whether a snooze passes a due time that is still ahead, or the end of a due day that has begun.
func postponesDueTime(calendar deadline.Calendar, due, until, now time.Time) bool {
	if due.After(now) {
		return until.After(due) // Even within the due day: a snooze until 22:40 moves the notification of 09:00 into the night.
	}
	return calendar.IsDueToday(due, now) && calendar.IsLate(due, until)
}

// replaceSnooze changes the end of the snooze, or removes the snooze if until is nil.
func replaceSnooze(c *change, until *metav1.Time) {
	if until.Equal(deadline.Of(c.item).SnoozeEnd) {
		return
	}
	if hasSnoozeAcknowledgement(c.item, c.Time) && c.Actor.CanUndoActionBy(c.item.Spec.Acknowledgement.By) {
		release(c) // It would pause the reminders after a shortened snooze.
	}
	deadline.SetSnooze(c.item, until)
}

// hasSnoozeAcknowledgement reports whether an item's acknowledgement only shows the note of its running snooze. The format
// f88c4f5c stores it with the same end and note.
func hasSnoozeAcknowledgement(item *v1alpha1.WorkItem, now time.Time) bool {
	ack := item.Spec.Acknowledgement
	if ack == nil || ack.Note == "" {
		return false
	}
	d := deadline.Of(item)
	if !d.IsSnoozedAt(now) || !ack.Until.Equal(d.SnoozeEnd) {
		return false
	}
	snooze := deadline.SnoozeAction(item)
	return snooze == nil || snooze.Note == ack.Note
}
