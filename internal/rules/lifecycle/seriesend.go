// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// endsSeries reports whether an edit that the status does not show yet has completed an item with a renewal interval. The plugin,
// the pages and an import tell their user that this ends the renewals, but the author of a patch may expect them to continue.
func endsSeries(item *v1alpha1.WorkItem) bool {
	st := &item.Status
	if !deadline.HasRenewalInterval(item) || st.Phase == "" || st.Phase == v1alpha1.PhaseCompleted {
		return false
	}
	d := deadline.Of(item)
	if !d.IsCompleted() || d.Completion == nil {
		return d.IsCompleted()
	}
	var recorded v1alpha1.History
	if st.History != nil {
		recorded = *st.History
	}
	if slices.Contains(recorded.Observed.Recorded, deadline.CompletionDigest(item)) {
		return false // The completed due time has returned.
	}
	if d.Completion.Time == nil {
		return d.Completion.Note != apiutil.ImportedCompletionNote
	}
	// A merge patch inherits the time of the previous completion.
	return slices.ContainsFunc(recorded.Actions, func(action v1alpha1.ActionRecord) bool {
		return action.Type == v1alpha1.ActionCompleted && action.Time.Equal(d.Completion.Time)
	})
}

// appendSeriesEnd tells the providers of spec.notify and of the reminders that the renewals have ended. It omits those that would
// have to open an incident or a ticket for that, which nothing would close.
func appendSeriesEnd(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	targets := f.Item.Settings().Notify
	for _, reminder := range f.Item.Settings().Reminders {
		targets = slices.Concat(targets, omitTargets(reminder.Notify, targets))
	}
	for _, target := range targets {
		provider := f.Providers[target.ProviderName]
		if provider.OpensIncidents || provider.HasTickets || provider.HasUnknownSettings {
			continue
		}
		subject := v1alpha1.Intent{ProviderName: target.ProviderName, Occurrence: max(d.Occurrence, 1), Deadline: d.Deadline}
		notice := newNumberedFollowUp(f, v1alpha1.TransitionCleared, &subject, intents)
		notice.Cleared = &v1alpha1.Clearing{Reason: v1alpha1.ClearCompleted, Cause: v1alpha1.ClearNotRenewed}
		intents = append(intents, notice)
	}
	return intents
}
