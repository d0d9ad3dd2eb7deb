// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package lifecycle decides which transition a WorkItem makes next, and what its status is then.
//
// It is a rule package. It is given an item, the time, and what is known about the item's
// outboxes, and returns a value. It reads no clock and writes nothing.
//
// It promises that one occurrence begins each time the item becomes overdue, that each
// escalation step fires at most once in an occurrence, and that evaluating the same facts again
// changes nothing. It does not promise that anybody is notified: that begins when the caller
// commits the status.
package lifecycle

import (
	"math"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// Firing is one transition that people are notified of.
type Firing struct {
	// Transition is Overdue, Escalated, Reminder or Repeated.
	Transition v1alpha1.Transition
	// Level is the number of the escalation step, counted from 1; 0 for the other transitions.
	Level int32
	// Detail distinguishes reminders and repetitions; see intent.Identity.
	Detail string
	// Notify lists the providers to notify.
	Notify []v1alpha1.NotifyTarget
}

// Decision says which phase a WorkItem should have now, and what follows from that.
type Decision struct {
	// Phase is the phase that the item should have.
	Phase v1alpha1.WorkItemPhase
	// Occurrence and Level are the values of occurrence and escalationLevel that belong to it.
	Occurrence, Level int32
	// OverdueTime is the due time that passed when the latest occurrence began; nil if there
	// was none.
	OverdueTime *metav1.Time
	// IsAcknowledged tells whether somebody has the item.
	IsAcknowledged bool
	// AcknowledgedPhase and AcknowledgementDigest are the values that belong to the status.
	AcknowledgedPhase     v1alpha1.WorkItemPhase
	AcknowledgementDigest string
	// ReminderDueTime and ReminderStartTime are the values that belong to the status.
	ReminderDueTime, ReminderStartTime *metav1.Time
	// NotifyOccurrence is the latest occurrence that follows changes of notify and escalations.
	NotifyOccurrence int32
	// Fired are the transitions to commit, in order. It is empty if there are none.
	Fired []Firing
	// Added has the providers that were added to transitions that have already fired. They are
	// notified now; see NotifyOccurrence.
	Added []Firing
	// NextAdded is when Added will have more; zero if that is not a matter of time.
	NextAdded time.Time
	// IsRepeatSkipped is true if a repeat is due but no provider needs it.
	IsRepeatSkipped bool
	// Changed tells whether phase, occurrence or level differ from the committed ones.
	Changed bool
	// NextCheck is when the decision will change; zero if time alone changes nothing.
	NextCheck time.Time
}

// checkAgainAt makes sure that the decision is made again at t, or before that.
func (d *Decision) checkAgainAt(t time.Time) {
	if !t.IsZero() && (d.NextCheck.IsZero() || t.Before(d.NextCheck)) {
		d.NextCheck = t
	}
}

// IsUrgent tells whether the decision is to be committed before anything else is done: people are notified
// of something, or of nothing more for now.
func (d *Decision) IsUrgent(item *v1alpha1.WorkItem) bool {
	return d.Changed || len(d.Fired)+len(d.Added) > 0 || d.IsAcknowledged != intent.IsAcknowledged(item)
}

// Evaluate decides which phase an item should have at the time now. providers only affects which repeats fire.
func Evaluate(item *v1alpha1.WorkItem, providers Providers, now time.Time) Decision {
	st := &item.Status
	d := Decision{Occurrence: st.Occurrence, Level: st.EscalationLevel, OverdueTime: st.OverdueTime, NotifyOccurrence: st.NotifyOccurrence}
	restoreAcknowledgedPhase(&d, item)
	wanted, due := item.Spec.Wanted(), item.Spec.DueAt()
	switch {
	case wanted == v1alpha1.StateCompleted:
		d.Phase = v1alpha1.PhaseCompleted
	case wanted == v1alpha1.StateCancelled:
		d.Phase = v1alpha1.PhaseCancelled
	case due == nil:
		d.Phase = v1alpha1.PhaseOpen
	case now.Before(due.Time) && !isOverdueCommitted(item):
		d.Phase, d.NextCheck = v1alpha1.PhaseOpen, due.Time
	default:
		becomeOverdue(&d, item, providers, now)
	}
	if d.Phase == v1alpha1.PhaseOpen {
		applyAcknowledgement(&d, item, now)
	}
	applyReminders(&d, item, now)
	d.Changed = d.Phase != st.Phase || d.Level != st.EscalationLevel || d.Occurrence != st.Occurrence
	return d
}

// becomeOverdue begins an occurrence, unless one is going on. Unless somebody has the item, escalations
// and repetitions follow.
func becomeOverdue(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) {
	due := item.Spec.DueAt().Time
	d.Phase = v1alpha1.PhaseOverdue
	if item.Status.Phase != v1alpha1.PhaseOverdue || item.Status.Occurrence < 1 || isOverdueAgain(item) {
		d.Occurrence = min(d.Occurrence, math.MaxInt32-1) + 1
		d.Level = 0
		d.OverdueTime = nil
		d.NotifyOccurrence = d.Occurrence
		d.Fired = append(d.Fired, Firing{Transition: v1alpha1.TransitionOverdue, Notify: item.Spec.Notify})
	} else if d.NotifyOccurrence == d.Occurrence {
		d.Added, d.NextAdded = findAddedTargets(item, now)
	}
	if d.OverdueTime == nil {
		d.OverdueTime = &metav1.Time{Time: due}
	}
	if applyAcknowledgement(d, item, now); !d.IsAcknowledged {
		applyEscalations(d, item, now)
		applyRepeat(d, item, providers, now)
	}
}

// isOverdueCommitted tells whether another replica has already committed that this due time has passed. So
// a replica whose clock is behind does not open the item again.
func isOverdueCommitted(item *v1alpha1.WorkItem) bool {
	return item.Status.Phase == v1alpha1.PhaseOverdue && item.Status.OverdueTime.Equal(item.Spec.DueAt())
}

// isOverdueAgain tells whether a due time has passed that was set after the item had become
// overdue. Then the item was open in between, although nobody looked.
func isOverdueAgain(item *v1alpha1.WorkItem) bool {
	since := item.Status.OccurrenceTime
	return since != nil && item.Spec.DueAt().After(since.Time)
}

// IsActive tells whether the item still has to be done. Otherwise no outbox is created and
// nothing is sent.
func IsActive(item *v1alpha1.WorkItem) bool {
	return item.Spec.Wanted() == v1alpha1.StateActive
}

// UnrecordedSince tells whether an item is due and no replica has recorded that, and since when. An item that was
// made after its due time is due since then.
func UnrecordedSince(item *v1alpha1.WorkItem, now time.Time) (since time.Time, late bool) {
	due := item.Spec.DueAt()
	if due == nil || now.Before(due.Time) || !IsActive(item) || item.Status.Phase == v1alpha1.PhaseOverdue && !isOverdueAgain(item) {
		return time.Time{}, false
	}
	return intent.DueSince(item, due.Time), true
}

// ProviderNames returns the providers that an active item names, in notify, reminders and escalations.
func ProviderNames(item *v1alpha1.WorkItem) []string {
	if !IsActive(item) {
		return nil
	}
	var names []string
	note := func(targets []v1alpha1.NotifyTarget) {
		for _, target := range targets {
			if !slices.Contains(names, target.ProviderName) {
				names = append(names, target.ProviderName)
			}
		}
	}
	note(item.Spec.Notify)
	for _, reminder := range item.Spec.Reminders {
		note(reminder.Notify)
	}
	for _, step := range item.Spec.Escalations {
		note(step.Notify)
	}
	return names
}
