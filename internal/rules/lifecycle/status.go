// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// ReportWithin is how long the result of a notification may wait to be batched with others into one status write.
const ReportWithin = time.Second

// Facts is the input of NextStatus.
type Facts struct {
	// Item is the item with its committed status.
	Item *v1alpha1.WorkItem
	// Now is the time of the decision.
	Now time.Time
	// Outboxes holds the outboxes of the item's intents, by name.
	Outboxes map[string]*v1alpha1.NotificationOutbox
	// AbsentOutboxes is the set of outboxes that the API server has confirmed not to exist; see FindUnverified.
	AbsentOutboxes map[string]bool
	// MissingProviders is the set of providers that do not exist or are not shared with the item's namespace.
	MissingProviders map[string]bool
	// CannotReadNamespaces is true if the operator lacks permission to read namespace labels, so no provider counts as
	// shared.
	CannotReadNamespaces bool
	// ReportedMissing lists, sorted, the providers that the item names and that do not exist. It omits those that a
	// user may be about to create.
	ReportedMissing []string
	// NameConflicts is the set of outbox names that unrelated objects already use.
	NameConflicts map[string]bool
	// Providers has the capabilities of the providers that the item or its intents name.
	Providers Providers
	// CreateErrors holds the API server's error message for each outbox whose creation it denied, by name.
	CreateErrors map[string]string
	// DeletionResolveError is why a deletion resolve could not be created, or "".
	DeletionResolveError string
	// IsCopy is true if the item has a restored status whose incidents belong to another item; see Lineage.
	IsCopy bool
}

// Plan is the desired status of an item, and when to write it.
type Plan struct {
	// Status is the complete desired status.
	Status v1alpha1.WorkItemStatus
	// ShouldWrite is true if the status must be written now. Notification results alone may wait until ReportAt.
	ShouldWrite bool
	// IsResultsOnly is true if the write only records notification results, so it may yield to more urgent work.
	IsResultsOnly bool
	// ReportAt is the deadline for writing batched results, or zero if there are none.
	ReportAt time.Time
}

// NextStatus returns the status that follows from a decision. Once that is written, the same facts cause no further
// write (I10).
func NextStatus(f Facts, d Decision) Plan {
	// The comparison leaves out the results of the outboxes, because they alone do not need a write at once.
	desired := buildStatus(f, d, withoutOutboxes)
	omitNewFields(&desired, f.Item)
	if !equality.Semantic.DeepEqual(desired, f.Item.Status) {
		return Plan{Status: buildStatus(f, d, withOutboxes), ShouldWrite: true}
	}
	reportAt := findReportTime(f)
	if reportAt.IsZero() || f.Now.Before(reportAt) {
		return Plan{Status: f.Item.Status, ReportAt: reportAt}
	}
	return Plan{Status: buildStatus(f, d, withOutboxes), ShouldWrite: true, IsResultsOnly: true}
}

// findReportTime returns the deadline for writing the notification results that are missing from the status, or zero
// if there are none. The deadline is now if no notification is pending, because there is nothing left to batch.
func findReportTime(f Facts) (at time.Time) {
	hasPending := false
	for i := range f.Item.Status.Notifications {
		in := &f.Item.Status.Notifications[i]
		ob := f.Outboxes[in.OutboxName]
		phase := PhaseOf(in, ob)
		if intent.IsPending(phase) {
			hasPending = true
		}
		isUpToDate := phase == in.Phase && !intent.IsGivenUp(&f.Item.Status, in, ob)
		staysPending := intent.IsPending(phase) && intent.IsPending(in.Phase)
		if !isUpToDate && !staysPending {
			at = apiutil.Earlier(at, reportDeadline(ob, f.Now))
		}
	}
	if !at.IsZero() && !hasPending {
		return f.Now
	}
	return at
}

// reportDeadline returns the latest time to report the result of one outbox. finishedTime is truncated to seconds, so
// the deadline allows one more. A replay is reported immediately, as is a finishedTime that is ahead of the local
// clock.
func reportDeadline(ob *v1alpha1.NotificationOutbox, now time.Time) time.Time {
	if ob == nil || ob.Status.FinishedTime == nil {
		return now
	}
	if ob.Status.FinishedTime.After(now) {
		return now
	}
	return ob.Status.FinishedTime.Add(time.Second + ReportWithin)
}

// PhaseOf returns the phase of an intent according to its outbox, or the recorded phase if ob is nil.
func PhaseOf(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) v1alpha1.NotificationPhase {
	switch {
	case ob == nil:
		return in.Phase
	case apiutil.IsFinished(&ob.Status):
		return v1alpha1.NotificationPhase(ob.Status.Phase)
	default:
		return v1alpha1.NotificationPending
	}
}

// IsReopened reports whether an outbox is pending although its intent has finished. Either the outbox was replayed or
// revived, or it comes from a stale cache.
func IsReopened(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	return !intent.IsPending(in.Phase) && intent.IsPending(PhaseOf(in, ob))
}

// The values of the parameter syncOutboxes.
const (
	withOutboxes    = true
	withoutOutboxes = false
)

// buildStatus returns the status that follows from a decision. If syncOutboxes is true, it also updates the intents
// from their outboxes, prunes them and updates the history.
func buildStatus(f Facts, d Decision, syncOutboxes bool) v1alpha1.WorkItemStatus {
	st := *f.Item.Status.DeepCopy()
	st.ObservedGeneration = f.Item.Generation
	st.Assignee = f.Item.Spec.Assignee
	st.UID = f.Item.UID
	st.PreviousUIDs = listPreviousUIDs(f.Item)
	recordReschedule(&st, f.Item)

	st.Phase = d.Phase
	st.Occurrence = d.Occurrence
	st.EscalationLevel = d.Level
	st.OverdueTime = d.OverdueTime
	st.NotifyOccurrence = d.NotifyOccurrence
	st.RepeatTime = d.RepeatTime
	st.ReminderDueTime = d.ReminderDueTime
	st.ReminderStartTime = d.ReminderStartTime
	st.ReminderPreviousDueTime = d.ReminderPreviousDueTime
	st.ReminderResumeTime = d.ReminderResumeTime
	st.AcknowledgedPhase = d.AcknowledgedPhase
	st.AcknowledgementDigest = d.AcknowledgementDigest
	st.EndedAcknowledgementDigest = d.EndedAcknowledgementDigest

	// Each of these fields is set in one phase only.
	st.CompletedDueTime = nil
	st.CancelledDueTime = nil
	st.ObservedEscalations = nil
	switch d.Phase {
	case v1alpha1.PhaseCompleted:
		st.CompletedDueTime = f.Item.CurrentDueTime()
	case v1alpha1.PhaseCancelled:
		st.CancelledDueTime = f.Item.CurrentDueTime()
	case v1alpha1.PhaseOverdue:
		st.ObservedEscalations = listStepDelays(f.Item)
	case v1alpha1.PhaseOpen:
	}
	if d.HasChanged {
		st.TransitionTime = apiutil.Timestamp(f.Now)
	}
	for _, fired := range d.Fired {
		if fired.Transition == v1alpha1.TransitionOverdue {
			st.OccurrenceTime = st.TransitionTime
		}
	}
	st.Notifications = buildIntents(f, d, syncOutboxes)
	if syncOutboxes {
		st.History = history.Next(f.Item, f.Outboxes, f.Providers, f.Now)
	}
	setConditions(&st, f, d.IsAcknowledged)
	return st
}

// buildIntents returns the existing intents plus those of the transitions that fire now. A transition and its intents
// are therefore committed in one write (I2).
func buildIntents(f Facts, d Decision, syncOutboxes bool) []v1alpha1.Intent {
	out := slices.Clone(f.Item.Status.Notifications)
	if f.IsCopy && intent.IsRestored(f.Item) {
		out = detachCopy(f.Item)
	}
	rekeyRestored(f.Item, out)
	committed := len(out)
	out = appendFired(f, d, out)
	recordIncidents(f, d, out, committed)
	for i := range out[:committed] {
		in := &out[i]
		if ob := f.Outboxes[in.OutboxName]; syncOutboxes && ob != nil {
			syncWithOutbox(in, ob, findCapabilities(f, in))
			nextStatus := &v1alpha1.WorkItemStatus{Phase: d.Phase, Occurrence: d.Occurrence}
			if intent.IsGivenUp(nextStatus, in, ob) {
				in.Reason = v1alpha1.ReasonGivenUp
			}
		}
		if !intent.IsPending(in.Phase) && intent.IsReplaced(out, in) {
			// It must not be revived. applySuppression reads the committed status, so it would miss a replacement that
			// this write adds.
			continue
		}
		applySuppression(in, f.Item, d, f.AbsentOutboxes[in.OutboxName])
	}
	markReplaced(out)
	out = reconcileFollowUps(f, d, out)
	rekeyRestored(f.Item, out) // Some may have been revived.
	if syncOutboxes {
		out = prune(f, d, out)
	}
	return out
}

// appendFired appends an intent for each provider of each transition that fires now.
func appendFired(f Facts, d Decision, out []v1alpha1.Intent) []v1alpha1.Intent {
	for _, fired := range slices.Concat(d.Added, d.Fired) {
		for _, target := range fired.Notify {
			in := fired.newIntent(f.Item, d, target, f.Now)
			// A manually edited status can repeat an occurrence number.
			if !slices.ContainsFunc(out, func(o v1alpha1.Intent) bool { return o.OutboxName == in.OutboxName }) {
				out = append(out, in)
			}
		}
	}
	return out
}

func (f Firing) newIntent(item *v1alpha1.WorkItem, d Decision, target v1alpha1.NotifyTarget, now time.Time) v1alpha1.Intent {
	if f.Transition == v1alpha1.TransitionReminder {
		d.Occurrence++ // A reminder belongs to the upcoming occurrence.
	}
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: f.Transition, Level: f.Level, Detail: f.Detail,
		Occurrence: d.Occurrence, Provider: target.ProviderName,
	}, now)
	in.Cause = f.Cause
	return in
}

// markReplaced marks pending reminders and repeats as Outdated if a notification in the same write replaces them.
func markReplaced(intents []v1alpha1.Intent) {
	for i := range intents {
		in := &intents[i]
		isQueued := intent.IsPending(in.Phase) && in.Reason == ""
		if isQueued && intent.IsReplaced(intents, in) {
			in.Reason = v1alpha1.ReasonOutdated
		}
	}
}

// applySuppression records in an intent why it is suppressed. An intent without an outbox is also superseded or
// revived here. If it has an outbox, the dispatcher does that under its claim.
func applySuppression(in *v1alpha1.Intent, item *v1alpha1.WorkItem, d Decision, isOutboxAbsent bool) {
	if intent.IsPending(in.Phase) && in.Transition != v1alpha1.TransitionCleared {
		// Once a completion is committed, reopening the item does not undo it for past occurrences.
		hasOccurrenceEnded := d.Phase != v1alpha1.PhaseOverdue && in.Occurrence <= d.Occurrence
		keepsReason := hasOccurrenceEnded && intent.IsTerminalReason(in.Reason)
		if !keepsReason {
			facts := intent.Facts{Item: item, Occurrence: d.Occurrence, IsAcknowledged: d.IsAcknowledged}
			in.Reason = intent.Evaluate(facts, in).Reason
		}
		if in.Reason != "" && isOutboxAbsent {
			in.Phase = v1alpha1.NotificationSuperseded
		}
		hideOvertaken(in)
		return
	}
	if !isOutboxAbsent {
		return
	}
	isRevivable := in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason) && intent.CanRevive(item, in)
	// Without its outbox, a failed resolve could be neither replayed nor abandoned. Resolving twice is harmless.
	if isRevivable || intent.IsFailedResolve(in) {
		in.Phase = v1alpha1.NotificationRecorded
		in.Reason = ""
	}
}

// syncWithOutbox copies the phase, the final reason and what is needed to update an incident, a ticket or a message
// from an outbox to its intent. An intent that stays pending keeps its reason, which applySuppression owns.
func syncWithOutbox(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, provider intent.Capabilities) {
	if provider.OpensIncidents && !intent.IsFollowUp(in.Transition) {
		in.Receipt = ob.Status.Receipt
		in.Outcome = ""
		if ob.Status.Phase == v1alpha1.OutboxSuperseded && apiutil.MayHaveArrived(ob) {
			in.Outcome = v1alpha1.OutcomeAmbiguous
		}
	}
	if provider.UpdatesInPlace && !intent.IsFollowUp(in.Transition) {
		in.Receipt = ob.Status.Receipt
	}
	before := in.Phase
	in.Phase = PhaseOf(in, ob)
	staysPending := intent.IsPending(before) && intent.IsPending(in.Phase)
	if in.Phase == before || staysPending {
		return
	}
	in.Reason = apiutil.DeliveredCondition(&ob.Status).Reason
	if intent.IsPending(in.Phase) || in.Reason == v1alpha1.ReasonSent {
		in.Reason = ""
	}
}

// FindUnverified returns the intents that NextStatus supersedes or revives if they have no outbox. A cache cannot
// prove that, so the caller asks the API server and sets Facts.AbsentOutboxes.
func FindUnverified(item *v1alpha1.WorkItem, d Decision) []*v1alpha1.Intent {
	var out []*v1alpha1.Intent
	const isOutboxAbsent = true
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		trial := *in
		applySuppression(&trial, item, d, isOutboxAbsent)
		if trial.Phase != in.Phase {
			out = append(out, in)
		}
	}
	return out
}
