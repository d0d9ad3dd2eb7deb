// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// An undo that makes an item overdue again needs a new occurrence, because its incidents were resolved and its keys are used. That
// occurrence resumes the one that the undone action has ended: it keeps the acknowledgement, and the escalations that have arrived.

// isResumedByUndo reports whether the occurrence that starts now continues the latest one.
func isResumedByUndo(item *v1alpha1.WorkItem) bool {
	hasEnded := item.Status.Phase != v1alpha1.PhaseOverdue && item.Status.OccurrenceTime != nil
	return hasEnded && !isOverdueAgain(item) && deadline.HasUnobservedUndo(item)
}

// resumeOccurrence makes the decision's new occurrence continue the latest one.
func resumeOccurrence(d *Decision, item *v1alpha1.WorkItem, providers Providers) {
	st := &item.Status
	d.ResumedOccurrence = cmp.Or(st.ResumedOccurrence, st.Occurrence)
	for i := range st.Notifications {
		in := &st.Notifications[i]
		if in.Transition != v1alpha1.TransitionEscalated || in.Occurrence != st.Occurrence {
			continue
		}
		if needsEscalationAgain(item, in, providers[in.ProviderName]) {
			continue
		}
		// The original time shows which steps the escalation covers; see intent.CoversStep.
		firing := Firing{Transition: v1alpha1.TransitionEscalated, Level: in.EscalationLevel}
		kept := firing.newIntent(item, *d, v1alpha1.NotifyTarget{ProviderName: in.ProviderName}, apiutil.TimeOf(in.TransitionTime))
		kept.Phase = v1alpha1.NotificationSuperseded
		kept.Reason = v1alpha1.ReasonAlreadyEscalated
		d.KeptEscalations = append(d.KeptEscalations, kept)
	}
}

func needsEscalationAgain(item *v1alpha1.WorkItem, in *v1alpha1.Intent, provider intent.Capabilities) bool {
	if in.Phase != v1alpha1.NotificationSent && in.Reason != v1alpha1.ReasonAlreadyEscalated {
		return true // It may never have arrived.
	}
	coversFirstStep := len(item.Settings().Escalations) > 0 && intent.CoversStep(item, in, 0)
	if len(item.Settings().Notify) == 0 && coversFirstStep {
		return true // No one else would learn that the item is overdue again.
	}
	if !provider.SendsResolved {
		return false // The receiver still has what the escalation opened.
	}
	// The undone action has resolved the incident or closed the ticket, and only a notification brings it back. A ticket with
	// comments is reopened without one.
	return provider.OpensIncidents || (provider.HasTickets && !provider.CommentsOnTickets)
}

// withKeptEscalations returns an item whose status already lists d.KeptEscalations. The result shares memory with the item.
func withKeptEscalations(item *v1alpha1.WorkItem, d *Decision) *v1alpha1.WorkItem {
	if len(d.KeptEscalations) == 0 {
		return item
	}
	resumed := *item
	resumed.Status.Notifications = appendKeptEscalations(d, slices.Clone(item.Status.Notifications))
	return &resumed
}

func appendKeptEscalations(d *Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	for _, kept := range d.KeptEscalations {
		// The intent can exist already if a user has lowered status.occurrence manually.
		if !slices.ContainsFunc(intents, func(other v1alpha1.Intent) bool { return other.OutboxName == kept.OutboxName }) {
			intents = append(intents, kept)
		}
	}
	return intents
}

// PredictUndo returns the decision for an item that an undo has made overdue again, and the providers that are notified at once. It needs
// no providers, because a user may not read a shared one. The follow-ups of the undone action show which incidents and tickets open again.
func PredictUndo(item *v1alpha1.WorkItem, now time.Time) (d Decision, notified []string) {
	st := &item.Status
	providers := Providers{}
	for _, in := range st.Notifications {
		if in.Transition != v1alpha1.TransitionCleared || in.Occurrence < st.Occurrence || in.Reason == v1alpha1.ReasonNothingToClear {
			continue
		}
		hasTicket := slices.ContainsFunc(st.Notifications, func(other v1alpha1.Intent) bool {
			return intent.IsSameTicket(&other, &in) && intent.HasTicketReceipt(&other)
		})
		if intent.IsResolve(&in) {
			providers[in.ProviderName] = intent.Capabilities{OpensIncidents: true, SendsResolved: true}
		} else if hasTicket && in.Deadline == st.Deadline {
			notified = append(notified, in.ProviderName)
		}
	}
	d = Evaluate(item, providers, now)
	for _, fired := range d.Fired {
		for _, target := range fired.Notify {
			notified = append(notified, target.ProviderName)
		}
	}
	slices.Sort(notified)
	return d, slices.Compact(notified)
}
