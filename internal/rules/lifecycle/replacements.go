// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// applyReplacements keeps a renamed provider from announcing an acknowledged item again. The end of the acknowledgement
// notifies it like any other. If an edit adds more providers than it removes, one of them is new, and all are notified.
//
// Call it while d.Added has at most the overdue notification.
func applyReplacements(d *Decision, item *v1alpha1.WorkItem) {
	if !d.IsAcknowledged || len(d.Added) == 0 {
		return
	}
	added := d.Added[0].Notify
	if len(added) <= countVacancies(d, item) {
		d.Replacements = added
		d.Added = nil
	}
}

// countVacancies returns how many notified providers have left spec.notify without a replacement.
func countVacancies(d *Decision, item *v1alpha1.WorkItem) int {
	vacancies := 0
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.Transition != v1alpha1.TransitionOverdue || in.Occurrence != d.Occurrence {
			continue
		}
		isNamed := intent.IsTargeted(item, in)
		if isNamed && in.Reason == v1alpha1.ReasonProviderReplaced {
			vacancies--
		}
		// A later step can be delivered in place of the overdue notification.
		wasNotified := in.Phase == v1alpha1.NotificationSent || in.Reason == v1alpha1.ReasonOutdated
		if !isNamed && wasNotified {
			vacancies++
		}
	}
	return vacancies
}

// appendReplacements records the overdue notification of each replacement as superseded, so that it does not fire later.
func appendReplacements(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	for _, target := range d.Replacements {
		in := Firing{Transition: v1alpha1.TransitionOverdue}.newIntent(f.Item, d, target, f.Now)
		if slices.ContainsFunc(intents, func(other v1alpha1.Intent) bool { return other.OutboxName == in.OutboxName }) {
			continue
		}
		in.Phase = v1alpha1.NotificationSuperseded
		in.Reason = v1alpha1.ReasonProviderReplaced
		// The receiver may have an alert from the former name, which only a Cleared ends. An incident or a ticket is ended by
		// its own key or receipt instead.
		if provider := f.Providers[target.ProviderName]; !provider.OpensIncidents && !provider.HasTickets {
			in.Outcome = v1alpha1.OutcomeAmbiguous
		}
		intents = append(intents, in)
	}
	return intents
}
