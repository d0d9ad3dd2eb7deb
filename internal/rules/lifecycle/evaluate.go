// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"math"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// Firing is a transition that causes notifications.
type Firing struct {
	// Transition is Overdue, Escalated, Reminder or Repeated.
	Transition v1alpha1.Transition
	// Level is the number of an escalation, counted from 1. It is 0 for other transitions.
	Level int32
	// Detail distinguishes reminders and repeats; see intent.Identity.
	Detail string
	// Cause is set for a repeat that repeatEvery did not cause.
	Cause v1alpha1.RepeatCause
	// Notify lists the providers to notify.
	Notify []v1alpha1.NotifyTarget
}

// Decision is the result of Evaluate: the item's desired phase and the transitions that fire.
type Decision struct {
	// Phase is the desired status.phase.
	Phase v1alpha1.WorkItemPhase
	// Occurrence and Level are the desired status.occurrence and status.escalationLevel.
	Occurrence, Level int32
	// ResumedOccurrence is the desired status.resumedOccurrence.
	ResumedOccurrence int32
	// Deadline and PreviousDueTime are the desired status.deadline and status.previousDueTime.
	Deadline        int32
	PreviousDueTime *metav1.Time
	// Edit is the change of the deadline that the decision responds to.
	Edit deadline.Edit
	// MovedActions is the desired status.movedActions.
	MovedActions []v1alpha1.MovedAction
	// ReopenTime is the desired status.reopenTime.
	ReopenTime *metav1.Time
	// OverdueTime is the due time that started the latest occurrence, or nil if there was none.
	OverdueTime *metav1.Time
	// IsAcknowledged is true if the item has a valid acknowledgement.
	IsAcknowledged bool
	// AcknowledgementEnd is the desired status.acknowledgementEnd.
	AcknowledgementEnd *v1alpha1.AcknowledgementEnd
	// The next fields are copied to the status fields of the same names.
	AcknowledgedPhase                                 v1alpha1.WorkItemPhase
	AcknowledgementDigest, EndedAcknowledgementDigest string
	ReminderDueTime, ReminderStartTime, RepeatTime    *metav1.Time
	ReminderPreviousDueTime, ReminderResumeTime       *metav1.Time
	ReminderCatchUpTime, DayEndTime                   *metav1.Time
	// NotifyOccurrence is the latest occurrence to which changes of spec.notify and spec.escalations apply.
	NotifyOccurrence int32
	// Fired lists the transitions to commit, in order.
	Fired []Firing
	// Added lists the transitions that fired earlier, each with the providers that an edit has added to it since. These
	// providers are notified now.
	Added []Firing
	// Replacements lists the providers that take the place of notified ones during an acknowledgement, and are not notified now.
	Replacements []v1alpha1.NotifyTarget
	// KeptEscalations has a superseded intent for each escalation that a resumed occurrence does not send again.
	KeptEscalations []v1alpha1.Intent
	// HasChanged is true if the phase, occurrence or level differs from the committed status.
	HasChanged bool
	// NextCheck is when to evaluate the item again, or zero if time alone changes nothing.
	NextCheck time.Time
	// UnhandledExpiry is when the acknowledgement expired, or when a reassignment ended it. It is nil if the
	// acknowledgement has not ended, or if an earlier reconcile has handled the end.
	UnhandledExpiry *metav1.Time
}

// checkAgainAt moves NextCheck to t if that is earlier. It ignores a zero t.
func (d *Decision) checkAgainAt(t time.Time) { d.NextCheck = apiutil.Earlier(d.NextCheck, t) }

// followsSpecEdits reports whether edits of spec.notify and spec.escalations apply to the decision's occurrence. The result
// is false only for an occurrence of the format fcd4b56, which has no NotifyOccurrence.
func (d *Decision) followsSpecEdits() bool { return d.NotifyOccurrence == d.Occurrence }

// notifies reports whether a transition that fires with the decision notifies a provider.
func (d *Decision) notifies(provider string) bool {
	target := v1alpha1.NotifyTarget{ProviderName: provider}
	return slices.ContainsFunc(d.Fired, func(f Firing) bool { return slices.Contains(f.Notify, target) })
}

// appliesTo reports whether a notification is still accurate after the decision.
func (d *Decision) appliesTo(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return intent.AppliesIn(item, d.Phase, d.Occurrence, in) && !intent.HasDeadlineEnded(item, d.Deadline, in)
}

// IsUrgent reports whether the decision must be committed before any other work, because it starts or stops
// notifications.
func (d *Decision) IsUrgent(item *v1alpha1.WorkItem) bool {
	if d.HasChanged {
		return true
	}
	if len(d.Fired) > 0 || len(d.Added) > 0 {
		return true
	}
	if d.IsAcknowledged != intent.IsAcknowledged(item) || !equality.Semantic.DeepEqual(d.MovedActions, item.Status.MovedActions) {
		return true
	}
	return intent.IsRestored(item) // The pending notifications of a restored item get no outboxes until they have new keys.
}

// Evaluate decides which phase an item should have and which transitions fire. The providers affect only repeats and
// reminders, so a caller that needs neither can pass nil.
func Evaluate(item *v1alpha1.WorkItem, providers Providers, now time.Time) Decision {
	item = WithMovedActions(item, now)
	st := &item.Status
	current := deadline.Of(item)
	d := Decision{
		MovedActions:               st.MovedActions,
		ReopenTime:                 st.ReopenTime,
		Occurrence:                 st.Occurrence,
		ResumedOccurrence:          st.ResumedOccurrence,
		Level:                      st.EscalationLevel,
		OverdueTime:                st.OverdueTime,
		NotifyOccurrence:           st.NotifyOccurrence,
		RepeatTime:                 st.RepeatTime,
		AcknowledgementEnd:         keepAcknowledgementEnd(item),
		EndedAcknowledgementDigest: findEndedAcknowledgement(item, now),
		Edit:                       deadline.Classify(item, now),
	}
	applyDeadlineNumber(&d, st, current)
	keepAcknowledgedPhase(&d, item)

	switch {
	case current.IsCompleted():
		d.Phase = v1alpha1.PhaseCompleted
	case current.IsCancelled():
		d.Phase = v1alpha1.PhaseCancelled
	case current.AlertTime == nil:
		d.Phase = v1alpha1.PhaseOpen
	case now.Before(current.AlertTime.Time) && !isOverdueCommitted(item):
		d.Phase = v1alpha1.PhaseOpen
		d.NextCheck = current.AlertTime.Time
	default:
		becomeOverdue(&d, item, providers, now)
	}
	if d.Phase == v1alpha1.PhaseOpen {
		// A user can also acknowledge an item before its due time, which pauses the reminders.
		applyAcknowledgement(&d, item, now)
	}
	applyReminders(&d, item, current, providers, now)
	d.HasChanged = d.Phase != st.Phase || d.Level != st.EscalationLevel || d.Occurrence != st.Occurrence
	return d
}

// becomeOverdue completes the decision for an item whose due time has passed. It starts an occurrence unless one is
// ongoing, and fires the escalations and repeats that are due.
func becomeOverdue(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) {
	d.Phase = v1alpha1.PhaseOverdue
	// Occurrences start at 1. A manually edited status can have the phase Overdue and no occurrence.
	hasOngoingOccurrence := item.Status.Phase == v1alpha1.PhaseOverdue && item.Status.Occurrence >= 1
	if !hasOngoingOccurrence || isOverdueAgain(item) {
		startOccurrence(d, item)
		if isResumedByUndo(item) {
			resumeOccurrence(d, item, providers)
		}
	} else if d.followsSpecEdits() {
		applyAddedTargets(d, item)
	}
	// OverdueTime is set once per occurrence. It stays 09:00 if a user later corrects the due time to 08:00.
	if d.OverdueTime == nil {
		d.OverdueTime = &metav1.Time{Time: deadline.DueAt(item).Time}
	}

	applyAcknowledgement(d, item, now) // An acknowledgement pauses escalations and repeats, so it is applied first.
	applyReplacements(d, item)
	applyEscalations(d, withKeptEscalations(item, d), now)
	if !d.IsAcknowledged {
		applyRepeats(d, item, providers, now)
		retriggerResolved(d, item, providers)
		repeatAfterLateCleared(d, item)
	}
	applyDayEnd(d, item, now)
}

// startOccurrence discards the progress of the previous occurrence, and fires the Overdue transition of the next one.
func startOccurrence(d *Decision, item *v1alpha1.WorkItem) {
	if d.Occurrence < math.MaxInt32 { // The counter must not overflow.
		d.Occurrence++
	}
	d.ResumedOccurrence = 0
	d.Level = 0
	d.OverdueTime = nil
	d.RepeatTime = nil
	d.NotifyOccurrence = d.Occurrence
	d.Fired = append(d.Fired, Firing{Transition: v1alpha1.TransitionOverdue, Notify: item.Settings().Notify})
}

// isOverdueCommitted reports whether the status already records the current due time as passed. This keeps a replica
// whose clock is behind from reopening the item.
func isOverdueCommitted(item *v1alpha1.WorkItem) bool {
	return item.Status.Phase == v1alpha1.PhaseOverdue && item.Status.OverdueTime.Equal(deadline.DueAt(item))
}

// isOverdueAgain reports whether an overdue item needs a new occurrence, because its due time has moved past the start of
// the current one. For example, the item became overdue at 09:00. While no controller was running, a user postponed the
// item to 10:00, and 10:00 passed. The item was open in between, although no reconcile saw it open.
//
// Call isOverdueAgain only if the due time has passed.
func isOverdueAgain(item *v1alpha1.WorkItem) bool {
	started := item.Status.OccurrenceTime
	return started != nil && deadline.DueAt(item).After(started.Time)
}

// UnrecordedSince reports whether an item is overdue without its status showing that, and since when. An item that was
// created after its due time counts from its creation.
func UnrecordedSince(item *v1alpha1.WorkItem, now time.Time) (since time.Time, late bool) {
	item = WithMovedActions(item, now)
	due := deadline.DueAt(item)
	isPastDue := due != nil && !now.Before(due.Time)
	if !isPastDue || !deadline.Of(item).IsActive() {
		return time.Time{}, false
	}
	isRecorded := item.Status.Phase == v1alpha1.PhaseOverdue && !isOverdueAgain(item)
	if isRecorded {
		return time.Time{}, false
	}
	return intent.DueSince(item, deadline.EscalationStart(item).Time), true
}

// ProviderNames returns the distinct providers in an item's notify, reminders and escalations, or nil if the item is
// finished and has nothing left to announce.
func ProviderNames(item *v1alpha1.WorkItem) []string {
	if !deadline.Of(item).IsActive() && !endsSeries(item) {
		return nil
	}
	return intent.NamedProviders(item)
}
