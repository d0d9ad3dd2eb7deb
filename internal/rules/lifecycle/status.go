// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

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
	// ClassProblem is the message for ReasonClassNotFound, or "".
	ClassProblem string
	// HasOnlyInherited is true if Item has inherited values that are not committed yet, and its spec has not changed.
	HasOnlyInherited bool
	// IsCopy is true if the item has a restored status whose incidents belong to another item; see Lineage.
	IsCopy bool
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
	st.AcknowledgementEnd = d.AcknowledgementEnd
	st.EndedAcknowledgementDigest = d.EndedAcknowledgementDigest

	// Each of these fields is set in one phase only.
	st.CompletedDueTime = nil
	st.CancelledDueTime = nil
	st.ObservedEscalations = nil
	switch d.Phase {
	case v1alpha1.PhaseCompleted:
		st.CompletedDueTime = deadline.CurrentDueTime(f.Item)
	case v1alpha1.PhaseCancelled:
		st.CancelledDueTime = deadline.CurrentDueTime(f.Item)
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
		st.History = nextHistory(committed, f)
	}
	st.MissingProviders = listMissingProviders(&st, f)
	setConditions(&st, f, d.IsAcknowledged)
	return st
}
