// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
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
	// SharedNamesakes has, for a missing provider such as chat, the usable references such as platform/chat.
	SharedNamesakes map[string][]string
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
	// ProviderConfigs has the configuration of those that exist.
	ProviderConfigs map[string]ProviderConfig
	// MayUpdateTicket reports whether a provider may have the URL at which a receipt was issued. It is called only for ListSuccessors.
	MayUpdateTicket func(provider, receipt string) bool
	// HasOutbox reports whether an outbox without an intent exists, such as a deletion resolve. It may be nil.
	HasOutbox func(name string) bool
	// AbandonedTickets is the set of ticket keys whose deletion resolve a user has abandoned or marked as sent.
	AbandonedTickets map[string]bool
	// UnconfirmedTickets is the set of ticket keys whose deletion resolve has the condition TicketUnconfirmed.
	UnconfirmedTickets map[string]bool
	// CreateErrors holds the API server's error message for each outbox whose creation it denied, by name.
	CreateErrors map[string]string
	// StuckProvider is the provider of a notification whose outbox keeps failing to be created without a denial, or "".
	StuckProvider string
	// StalledProviders lists the providers for which a notification has waited for too long; see diagnosis.Stall.
	StalledProviders []string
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

// NextStatus returns the status that follows from a decision, and when to write it. After that write, a second call with
// the same facts asks for no further write (guarantee I10).
func NextStatus(f Facts, d Decision) Plan {
	// First ignore the delivery results, and that a provider is stalled. If the status differs even so, it is written at once,
	// and that write includes both.
	withoutStalls := f
	withoutStalls.StalledProviders = nil
	if differsWithoutResults(withoutStalls, d) {
		return Plan{Status: buildStatus(f, d, withOutboxes), ShouldWrite: true}
	}

	// At most the delivery results have changed. They wait briefly, so that several results share one write. A stall counts as a
	// result, because an outage can affect thousands of items, whose writes must yield to transitions.
	reportAt := findReportTime(f)
	if len(f.StalledProviders) > 0 && differsWithoutResults(f, d) {
		reportAt = f.Now
	}
	if lacksDue(f.Item) {
		reportAt = f.Now // An upgrade adds the field to every item, so these writes must yield too.
	}
	if reportAt.IsZero() || f.Now.Before(reportAt) {
		return Plan{Status: f.Item.Status, ReportAt: reportAt}
	}
	return Plan{Status: buildStatus(f, d, withOutboxes), ShouldWrite: true, IsResultsOnly: true}
}

// differsWithoutResults reports whether the status must change even if no outbox has a new result.
func differsWithoutResults(f Facts, d Decision) bool {
	desired := buildStatus(f, d, withoutOutboxes)
	omitNewFields(&desired, f.Item)
	return !equality.Semantic.DeepEqual(desired, f.Item.Status)
}

// findReportTime returns the deadline for writing the notification results that are missing from the status, or zero
// if there are none. It finds them by comparing the phase that the status records for each intent with the current phase,
// which comes from the intent's outbox.
func findReportTime(f Facts) (at time.Time) {
	hasPending := false
	for i := range f.Item.Status.Notifications {
		in := &f.Item.Status.Notifications[i]
		ob := f.Outboxes[in.OutboxName]
		currentPhase := PhaseOf(in, ob)
		if intent.IsPending(currentPhase) {
			hasPending = true
		}
		if intent.IsPending(currentPhase) && intent.IsPending(in.Phase) {
			continue // There is no result yet. A change from Recorded to Pending only means that the outbox now exists.
		}
		// One result leaves the phase unchanged: the outbox of a superseded intent shows that an attempt may have arrived. The
		// status must then record the reason GivenUp, so that the intent is not revived and sent twice.
		hasNewResult := currentPhase != in.Phase || intent.IsGivenUp(&f.Item.Status, in, ob)
		if hasNewResult {
			at = apiutil.Earlier(at, reportDeadline(ob, f.Now))
		}
	}
	if !at.IsZero() && !hasPending {
		return f.Now // No other result is to come, so there is nothing to wait for.
	}
	return at
}

// reportDeadline returns the latest time to report the result of one outbox.
func reportDeadline(ob *v1alpha1.NotificationOutbox, now time.Time) time.Time {
	if ob == nil || ob.Status.FinishedTime == nil {
		return now // There is no finish time to count from, for example because a replay made the outbox pending again.
	}
	finished := ob.Status.FinishedTime
	if finished.After(now) {
		return now // Another replica's clock is ahead, which must not delay the report.
	}
	// finishedTime is rounded down to whole seconds. The extra second keeps that from shortening the wait.
	return finished.Add(time.Second + ReportWithin)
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
// revived, or the caller has read an old version of the outbox from a stale cache.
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
	committed := f.Item
	f.Item = replaceMovedActions(committed, d.MovedActions, d.ReopenTime)
	st := *f.Item.Status.DeepCopy()
	st.ObservedGeneration = f.Item.Generation
	st.Assignee = f.Item.Spec.Assignee
	st.UID = f.Item.UID
	st.PreviousUIDs = listPreviousUIDs(f.Item)
	deadline.RecordReschedule(&st, f.Item)

	st.Phase = d.Phase
	st.Due = deadline.FormatDue(f.Item)
	st.Deadline = d.Deadline
	st.PreviousDueTime = d.PreviousDueTime
	st.Occurrence = d.Occurrence
	st.ResumedOccurrence = d.ResumedOccurrence
	st.EscalationLevel = d.Level
	st.OverdueTime = d.OverdueTime
	st.NotifyOccurrence = d.NotifyOccurrence
	st.RepeatTime = d.RepeatTime
	st.DayEndTime = d.DayEndTime
	st.ReminderDueTime = d.ReminderDueTime
	st.ReminderStartTime = d.ReminderStartTime
	st.ReminderPreviousDueTime = d.ReminderPreviousDueTime
	st.ReminderCatchUpTime = d.ReminderCatchUpTime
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
			st.OccurrenceTime = st.TransitionTime // A new occurrence sets d.HasChanged, so this is the current time.
		}
	}
	st.Notifications = buildIntents(f, d, syncOutboxes)
	if endsSeries(committed) && d.Phase == v1alpha1.PhaseCompleted {
		st.Notifications = appendSeriesEnd(f, d, st.Notifications)
	}
	if syncOutboxes {
		st.History = history.Next(committed, f.Outboxes, f.Providers, f.Now) // An action that applies again is not a new one.
	}
	st.MissingProviders = listMissingProviders(&st, f)
	setConditions(&st, f, d.IsAcknowledged)
	return st
}

// buildIntents returns the existing intents plus those of the transitions that fire now. A transition and its intents
// are therefore committed in one write (I2).
func buildIntents(f Facts, d Decision, syncOutboxes bool) []v1alpha1.Intent {
	var intents []v1alpha1.Intent
	// A copy is detached only once, in the write that adopts its status. After that write, IsRestored is false.
	if f.IsCopy && intent.IsRestored(f.Item) {
		intents = detachCopy(f.Item)
	} else {
		intents = slices.Clone(f.Item.Status.Notifications)
	}
	rekeyRestored(f.Item, intents)
	adoptIntents(f.Item, d, intents)
	settleLateCleared(d, intents)

	firstNew := len(intents)
	intents = appendKeptEscalations(&d, intents)
	intents = appendFired(f, d, intents)
	intents = appendReplacements(f, d, intents)
	// Only a new repeat can join an incident. A committed repeat may have an outbox already, so its key must not change.
	for i := firstNew; i < len(intents); i++ {
		if in := &intents[i]; in.Transition == v1alpha1.TransitionRepeated {
			joinAlertingIncident(f, d, in, intents[:firstNew])
		}
	}
	recordIncidents(f, intents) // Before the results are copied: a trigger that finishes in this write needs its key too.

	for i := range intents[:firstNew] {
		in := &intents[i]
		if ob := f.Outboxes[in.OutboxName]; syncOutboxes && ob != nil {
			syncWithOutbox(f, d, in, ob)
			recordTicketRead(intents[:i], ob)
		}
		markDeletedOutbox(in, f.AbsentOutboxes[in.OutboxName] && !intent.IsResolve(in)) // A failed resolve gets a new outbox.
		markUnknownTicket(f, in)
		if !intent.IsPending(in.Phase) && intent.IsReplaced(intents, in) {
			// A later notification replaces this finished reminder or repeat, so it must not be revived. applySuppression
			// could revive it by mistake, because that function does not see a replacement that this write adds.
			continue
		}
		applySuppression(in, f.Item, d, f.AbsentOutboxes[in.OutboxName])
	}
	markReplaced(intents)

	intents = reconcileFollowUps(f, d, intents)
	intents = reconcileTickets(f, d, intents)
	orderNewIntents(d, intents[firstNew:])
	markWithdrawn(intents)

	// An intent that was revived above may still have its key from before a restore, and may have no incident key.
	rekeyRestored(f.Item, intents)
	recordIncidents(f, intents)

	if syncOutboxes {
		recordUnconfirmedTickets(f, intents)
		recordTicketEndPolicies(f, intents) // Not worth a write of its own.
		intents = prune(f, d, intents)
	}
	return intents
}

// orderNewIntents moves the new follow-ups of an ended deadline before the new intents of the current one. Otherwise a chat could
// get "Overdue" and then "Completed". Reminders come last, because a Cleared withdraws those that precede it.
func orderNewIntents(d Decision, added []v1alpha1.Intent) {
	var ended, current, reminders []v1alpha1.Intent
	for _, in := range added {
		switch {
		case in.Deadline != d.Deadline:
			ended = append(ended, in)
		case in.Transition == v1alpha1.TransitionReminder && d.Edit.HasMoved:
			reminders = append(reminders, in)
		default:
			current = append(current, in)
		}
	}
	copy(added, slices.Concat(ended, current, reminders))
}

// appendFired appends an intent for each provider of each transition that fires now.
func appendFired(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	for _, fired := range slices.Concat(d.Added, d.Fired) {
		for _, target := range fired.Notify {
			in := fired.newIntent(f.Item, d, target, f.Now)
			// The intent can exist already if a user has lowered status.occurrence manually.
			exists := slices.ContainsFunc(intents, func(other v1alpha1.Intent) bool { return other.OutboxName == in.OutboxName })
			if !exists {
				intents = append(intents, in)
			}
		}
	}
	return intents
}

// newIntent returns the intent that notifies one provider of the transition.
func (f Firing) newIntent(item *v1alpha1.WorkItem, d Decision, target v1alpha1.NotifyTarget, now time.Time) v1alpha1.Intent {
	occurrence := d.Occurrence
	if f.Transition == v1alpha1.TransitionReminder {
		occurrence++ // A reminder belongs to the upcoming occurrence.
	}
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: f.Transition, Level: f.Level, Detail: f.Detail,
		Occurrence: occurrence, Provider: target.ProviderName,
	}, now)
	in.Deadline = d.Deadline
	in.Cause = f.Cause
	return in
}

// markReplaced gives a pending reminder or repeat the reason Outdated if a later notification to the same provider replaces
// it. Unlike applySuppression, it also sees the notifications that the current write adds.
func markReplaced(intents []v1alpha1.Intent) {
	for i := range intents {
		in := &intents[i]
		isQueued := intent.IsPending(in.Phase) && in.Reason == ""
		if isQueued && intent.IsReplaced(intents, in) {
			in.Reason = v1alpha1.ReasonOutdated
		}
	}
}

// markWithdrawn gives a pending reminder the reason Lapsed if it has a Cleared, including one that this write adds for a snooze.
func markWithdrawn(intents []v1alpha1.Intent) {
	for i := range intents {
		in := &intents[i]
		isPendingReminder := in.Transition == v1alpha1.TransitionReminder && intent.IsPending(in.Phase)
		if isPendingReminder && !intent.IsTerminalReason(in.Reason) && intent.IsCleared(intents, in) {
			in.Reason = v1alpha1.ReasonLapsed
		}
	}
}

// applySuppression updates an intent according to whether its notification should still be sent. A pending intent gets the
// reason why it must not be sent, or an empty reason.
//
// The phase changes only if the intent is known to have no outbox: a suppressed intent is then superseded, and a finished
// intent that is needed again is revived. If an outbox exists, the dispatcher supersedes or revives the outbox instead.
func applySuppression(in *v1alpha1.Intent, item *v1alpha1.WorkItem, d Decision, isOutboxAbsent bool) {
	if !intent.IsPending(in.Phase) {
		if isOutboxAbsent && shouldRevive(item, in) {
			in.Phase = v1alpha1.NotificationRecorded
			in.Reason = ""
		}
		return
	}
	if in.Transition == v1alpha1.TransitionCleared {
		return // A Cleared is never suppressed, because the incident would stay open.
	}
	in.Reason = findSuppressionReason(item, d, in)
	if in.Reason != "" && isOutboxAbsent {
		in.Phase = v1alpha1.NotificationSuperseded
	}
}

// findSuppressionReason returns why a pending notification must not be sent after a decision, or "".
func findSuppressionReason(item *v1alpha1.WorkItem, d Decision, in *v1alpha1.Intent) string {
	hasOccurrenceEnded := d.Phase != v1alpha1.PhaseOverdue && in.Occurrence <= d.Occurrence
	if hasOccurrenceEnded && intent.IsTerminalReason(in.Reason) {
		// A completion or cancellation has suppressed the notification and ended its occurrence. The notification stays
		// suppressed even if a user reopens the item.
		return in.Reason
	}
	// Facts.Now is left out, because suppression does not depend on the time.
	facts := intent.Facts{Item: item, Deadline: d.Deadline, Occurrence: d.Occurrence, IsAcknowledged: d.IsAcknowledged}
	return intent.Evaluate(facts, in).Reason
}

// shouldRevive reports whether a finished intent that has no outbox must become pending again, and so get a new outbox.
func shouldRevive(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if intent.IsFailedResolve(in) {
		// A user needs an outbox to replay or abandon the failed resolve. The new outbox sends the resolve again, which is
		// harmless.
		return true
	}
	wasSuppressed := in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason)
	return wasSuppressed && intent.CanRevive(item, in)
}

// syncWithOutbox copies the delivery result from an outbox to its intent, because the intent can outlive the outbox.
func syncWithOutbox(f Facts, d Decision, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) {
	if !intent.IsFollowUp(in.Transition) {
		copyTriggerResult(in, ob, findCapabilities(f, in))
	}
	copyPhase(in, ob)
	// IsGivenUp reads only these two fields, to see whether the occurrence is still ongoing after this decision.
	nextStatus := &v1alpha1.WorkItemStatus{Phase: d.Phase, Occurrence: d.Occurrence}
	if intent.IsGivenUp(nextStatus, in, ob) {
		// The outbox was superseded after an attempt that may have arrived. GivenUp prevents a revival, which could send a
		// duplicate.
		in.Reason = v1alpha1.ReasonGivenUp
	}
}

// copyTriggerResult copies what later notifications need to update the incident, ticket or message of a trigger.
func copyTriggerResult(trigger *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, provider intent.Capabilities) {
	if provider.OpensIncidents || provider.UpdatesInPlace {
		trigger.Receipt = ob.Status.Receipt
		trigger.TicketIdentity = ob.Status.TicketIdentity
	}
	if ob.Status.Phase == v1alpha1.OutboxSuperseded && apiutil.MayHaveArrived(ob) {
		// Superseded alone would suggest that nothing was sent. But an attempt may have arrived, and then needs its follow-up.
		trigger.Outcome = v1alpha1.OutcomeAmbiguous
	} else {
		trigger.Outcome = ""
	}
}

// copyPhase copies the phase of an outbox to its intent. If the phase changes, so does the reason.
func copyPhase(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) {
	oldPhase := in.Phase
	in.Phase = PhaseOf(in, ob)
	if in.Phase == oldPhase {
		return
	}
	if intent.IsPending(oldPhase) && intent.IsPending(in.Phase) {
		return // The intent only moved from Recorded to Pending. It keeps the reason that applySuppression gave it.
	}
	reason := apiutil.DeliveredCondition(&ob.Status).Reason
	if intent.IsPending(in.Phase) || reason == v1alpha1.ReasonSent {
		// The old reason no longer applies to an outbox that is pending again. The reason Sent would only repeat the phase.
		in.Reason = ""
		return
	}
	in.Reason = reason
}

// FindUnverified returns the intents that NextStatus would supersede or revive if it knew that they have no outbox. A cache
// cannot prove that an outbox is absent, so the caller asks the API server and sets Facts.AbsentOutboxes.
func FindUnverified(item *v1alpha1.WorkItem, d Decision) []*v1alpha1.Intent {
	item = replaceMovedActions(item, d.MovedActions, d.ReopenTime)
	var unverified []*v1alpha1.Intent
	const isOutboxAbsent = true
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		trial := *in
		applySuppression(&trial, item, d, isOutboxAbsent)
		if trial.Phase != in.Phase {
			unverified = append(unverified, in)
		}
	}
	return unverified
}
