// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxMessage is the size limit of a condition's message, in bytes.
const maxMessage = 1024

// condition is the desired state of a condition.
type condition struct {
	status  metav1.ConditionStatus
	reason  string
	message string
}

// absentCondition means that the status must not have the condition.
func absentCondition() condition { return condition{} }

func (c condition) isAbsent() bool { return c.status == "" }

func trueCondition(reason string, message string) condition {
	return condition{metav1.ConditionTrue, reason, message}
}

func falseCondition(reason string, message string) condition {
	return condition{metav1.ConditionFalse, reason, message}
}

// setConditions derives every condition from the status and the facts, so none is left over from an earlier reconcile.
func setConditions(st *v1alpha1.WorkItemStatus, f Facts, isAcknowledged bool) {
	// A missing provider may still be created, so the item is Reconciling. Any other problem makes it Stalled.
	ready := readyCondition(st, f)
	reconciling := absentCondition()
	stalled := absentCondition()
	if ready.reason == v1alpha1.ReasonProviderNotFound {
		reconciling = trueCondition(ready.reason, ready.message)
	} else if ready.status == metav1.ConditionFalse {
		stalled = trueCondition(ready.reason, ready.message)
	}
	acknowledgement := absentCondition()
	if isAcknowledged {
		acknowledgement = acknowledgedCondition(st, f.Item.Spec.Acknowledgement)
	}
	setCondition(st, f, v1alpha1.ConditionReady, ready)
	setCondition(st, f, v1alpha1.ConditionReconciling, reconciling)
	setCondition(st, f, v1alpha1.ConditionStalled, stalled)
	setCondition(st, f, v1alpha1.ConditionProviderMissing, providerMissingCondition(st, f))
	setCondition(st, f, v1alpha1.ConditionIncidentUnresolved, incidentUnresolvedCondition(st, f))
	setCondition(st, f, v1alpha1.ConditionDeletionResolveMissing, deletionResolveCondition(f))
	setCondition(st, f, v1alpha1.ConditionMisleading, misleadingCondition(f.Item))
	setCondition(st, f, v1alpha1.ConditionDueTimeDropped, dueTimeDroppedCondition(f.Item))
	setCondition(st, f, v1alpha1.ConditionOverdue, overdueCondition(st, f.Item))
	setCondition(st, f, v1alpha1.ConditionAcknowledged, acknowledgement)
	setCondition(st, f, v1alpha1.ConditionNotified, notifiedCondition(st, f.Item))
	setCondition(st, f, v1alpha1.ConditionFinished, finishedCondition(st))
	setDegraded(st, f)
}

// setCondition adds, updates or removes one condition of a status.
func setCondition(st *v1alpha1.WorkItemStatus, f Facts, conditionType string, desired condition) {
	if desired.isAbsent() {
		// This check saves an allocation: RemoveStatusCondition copies the list even if it removes nothing.
		if meta.FindStatusCondition(st.Conditions, conditionType) != nil {
			meta.RemoveStatusCondition(&st.Conditions, conditionType)
		}
		return
	}
	message := apiutil.Truncate(desired.message, maxMessage)
	meta.SetStatusCondition(&st.Conditions, metav1.Condition{
		Type: conditionType, Status: desired.status, Reason: desired.reason, Message: message,
		ObservedGeneration: f.Item.Generation, LastTransitionTime: *apiutil.Timestamp(f.Now),
	})
}

// readyCondition is false if a pending notification cannot get its outbox. It reports one kind of problem at a time.
func readyCondition(st *v1alpha1.WorkItemStatus, f Facts) condition {
	var conflicts, denied, missing []string
	for _, in := range st.Notifications {
		if !needsOutbox(f, &in) {
			continue
		}
		switch {
		case f.NameConflicts[in.OutboxName]:
			conflicts = append(conflicts, in.OutboxName)
		case f.CreateErrors[in.OutboxName] != "":
			denied = append(denied, in.OutboxName+": "+f.CreateErrors[in.OutboxName])
		case f.MissingProviders[in.ProviderName] && !slices.Contains(missing, in.ProviderName):
			missing = append(missing, in.ProviderName)
		}
	}
	switch {
	case len(conflicts) > 0:
		return falseCondition(v1alpha1.ReasonOutboxNameTaken, conditions.OutboxNameConflict.With(strings.Join(conflicts, ", ")))
	case len(denied) > 0:
		return falseCondition(v1alpha1.ReasonOutboxRefused, describeDenial(conditions.OutboxCreateDenied, strings.Join(denied, "; ")))
	case len(missing) > 0:
		return falseCondition(v1alpha1.ReasonProviderNotFound, describeMissing(conditions.AwaitingProviders, f, missing))
	}
	return trueCondition(v1alpha1.ReasonReconciled, conditions.UpToDate)
}

// needsOutbox reports whether a notification is pending and has no outbox yet.
func needsOutbox(f Facts, in *v1alpha1.Intent) bool {
	return intent.IsPending(in.Phase) && f.Outboxes[in.OutboxName] == nil
}

// providerMissingCondition names the missing providers for which a notification is waiting. If no notification is waiting,
// the condition names all missing providers instead.
func providerMissingCondition(st *v1alpha1.WorkItemStatus, f Facts) condition {
	var awaited []string
	for _, provider := range f.ReportedMissing {
		isAwaited := slices.ContainsFunc(st.Notifications, func(in v1alpha1.Intent) bool {
			return in.ProviderName == provider && needsOutbox(f, &in)
		})
		if isAwaited {
			awaited = append(awaited, provider)
		}
	}
	switch {
	case len(awaited) > 0:
		return trueCondition(v1alpha1.ReasonNotTold, describeMissing(conditions.MissingProviderIsDue, f, awaited))
	case len(f.ReportedMissing) > 0:
		return trueCondition(v1alpha1.ReasonProviderNotFound, describeMissing(conditions.MissingProvider, f, f.ReportedMissing))
	}
	return absentCondition()
}

func deletionResolveCondition(f Facts) condition {
	if f.DeletionResolveError == "" {
		return absentCondition()
	}
	return trueCondition(v1alpha1.ReasonOutboxRefused, describeDenial(conditions.DeletionResolveMissing, f.DeletionResolveError))
}

func describeDenial(message conditions.Template, apiError string) string {
	return message.With(apiError) + conditions.ExemptionHint(conditions.Outboxes, apiError)
}

func describeMissing(message conditions.Template, f Facts, providers []string) string {
	hint := conditions.SharingHint(f.Item.Namespace, f.CannotReadNamespaces, providers...)
	var namesakes []string
	for _, name := range providers {
		namesakes = append(namesakes, f.SharedNamesakes[name]...)
	}
	return message.With(strings.Join(providers, ", ")) + hint + conditions.NamesakeHint(namesakes)
}

func overdueCondition(st *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) condition {
	d := deadline.Of(item)
	switch {
	case st.Phase == v1alpha1.PhaseOverdue:
		return trueCondition(v1alpha1.ReasonDuePassed, conditions.DueAt.With(apiutil.FormatTimestamp(st.OverdueTime)))
	case st.Phase == v1alpha1.PhaseCompleted:
		return falseCondition(v1alpha1.ReasonCompleted, conditions.Completed)
	case st.Phase == v1alpha1.PhaseCancelled:
		return falseCondition(v1alpha1.ReasonCancelled, conditions.Cancelled)
	case d.Due == nil:
		return falseCondition(v1alpha1.ReasonNoDueTime, conditions.NoDueTime)
	case d.IsSnoozedPastDue():
		message := conditions.SnoozedUntil.With(apiutil.FormatTimestamp(d.Due), apiutil.FormatTimestamp(d.SnoozeEnd))
		return falseCondition(v1alpha1.ReasonNotDue, message)
	}
	return falseCondition(v1alpha1.ReasonNotDue, conditions.DueAt.With(apiutil.FormatTimestamp(d.Due)))
}

func finishedCondition(st *v1alpha1.WorkItemStatus) condition {
	if st.Phase == v1alpha1.PhaseCompleted {
		return trueCondition(v1alpha1.ReasonCompleted, conditions.Completed)
	}
	if st.Phase == v1alpha1.PhaseCancelled {
		return trueCondition(v1alpha1.ReasonCancelled, conditions.Cancelled)
	}
	return absentCondition()
}

func acknowledgedCondition(st *v1alpha1.WorkItemStatus, ack *v1alpha1.Acknowledgement) condition {
	message := conditions.Acknowledged
	if ack.By != "" {
		message = conditions.AcknowledgedBy.With(ack.By)
	}
	until := ack.Until
	if st.AcknowledgementEnd != nil {
		until = st.AcknowledgementEnd.Time
	}
	if until != nil {
		message += conditions.AcknowledgedUntil.With(apiutil.FormatTimestamp(until))
	}
	return trueCondition(v1alpha1.ReasonTaken, message)
}

// CountsAsNotified reports whether an intent contributes to the Notified condition. Only the overdue notifications,
// escalations and repeats of the latest occurrence count, and only while that is about the current deadline. A superseded one
// does not count if it merely became unnecessary, for example because its provider was removed from the spec.
func CountsAsNotified(st *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if !intent.IsAboutOverdue(in, st.Occurrence) {
		return false
	}
	if intent.HasDeadlineEnded(item, st.Deadline, in) || isOpenWithNewDueTime(st, item) {
		return false
	}
	if in.Phase != v1alpha1.NotificationSuperseded {
		return true
	}
	if intent.IsDeferredByAcknowledgement(st, in) {
		return true // The notification is still needed, and is sent when the acknowledgement ends.
	}
	// Outdated means that a later notification replaced this one. Lapsed means that it stopped applying, for example because
	// a user acknowledged the item.
	isUnnecessary := in.Reason == v1alpha1.ReasonNoLongerNotified ||
		in.Reason == v1alpha1.ReasonAlreadyEscalated ||
		in.Reason == v1alpha1.ReasonOutdated ||
		in.Reason == v1alpha1.ReasonLapsed
	return !isUnnecessary
}

// isOpenWithNewDueTime reports whether the latest occurrence has ended because the due time was postponed or removed. A snooze
// also ends an occurrence, but keeps the due time that the providers were notified of.
func isOpenWithNewDueTime(st *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) bool {
	if st.Phase != v1alpha1.PhaseOpen {
		return false
	}
	due := deadline.CurrentDueTime(item)
	started := cmp.Or(st.OccurrenceTime, st.OverdueTime)
	return due == nil || started.Before(due)
}

// notifiedCondition summarizes the notifications of the current deadline's latest occurrence.
func notifiedCondition(st *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) condition {
	var phases []v1alpha1.NotificationPhase
	for _, in := range st.Notifications {
		if CountsAsNotified(st, item, &in) {
			phases = append(phases, in.Phase)
		}
	}
	if len(phases) == 0 {
		// No notification counts so far. The condition is False if one may still come, and Unknown otherwise.
		if !deadline.Of(item).IsActive() {
			return condition{metav1.ConditionUnknown, v1alpha1.ReasonNobodyToNotify, conditions.FinishedBeforeDue}
		}
		if len(item.Settings().Notify) == 0 && len(item.Settings().Escalations) == 0 {
			return condition{metav1.ConditionUnknown, v1alpha1.ReasonNobodyToNotify, conditions.NoTargets}
		}
		isCurrentReminder := func(in v1alpha1.Intent) bool {
			return in.Transition == v1alpha1.TransitionReminder && !intent.HasDeadlineEnded(item, st.Deadline, &in)
		}
		if slices.ContainsFunc(st.Notifications, isCurrentReminder) {
			return falseCondition(v1alpha1.ReasonPending, conditions.RemindersDoNotCount)
		}
		return falseCondition(v1alpha1.ReasonPending, conditions.NothingDue)
	}
	isNotSent := func(phase v1alpha1.NotificationPhase) bool { return phase != v1alpha1.NotificationSent }
	switch {
	case slices.ContainsFunc(phases, intent.IsPending):
		return falseCondition(v1alpha1.ReasonPending, conditions.SomePending)
	case slices.ContainsFunc(phases, isNotSent):
		return falseCondition(v1alpha1.ReasonNotAllSent, conditions.SomeNotSent)
	}
	return trueCondition(v1alpha1.ReasonAllSent, conditions.AllSent)
}
