// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// addUnresolvedIncident adds an open incident, and the ways to close it, to the finding of its resolve.
func (e explainer) addUnresolvedIncident(finding Finding, open lifecycle.UnresolvedIncident) Finding {
	finding.DedupKey = open.Key
	finding.AbandonCommand = outbox.AbandonCommand(e.Item.Namespace, open.OutboxName)
	finding.Why += " The incident with the dedup_key " + open.Key + " may still be open."
	if finding.State == Deciding {
		return finding // A user has already decided what to do.
	}
	switch open.Reason {
	case v1alpha1.ReasonDeadLettered, v1alpha1.ReasonHeld:
		finding.Next = "Nothing until you replay or abandon it. It does not expire."
		finding.Do = "Fix the cause, then replay the notification."
		finding.Command = e.pluginCommand("outbox replay " + open.OutboxName)
	case v1alpha1.ReasonProviderNotFound, v1alpha1.ReasonFormatMismatch:
		if finding.State != State(open.Reason) {
			return finding // The provider is back, but the outbox keeps the reason while it waits, as for a rate limit.
		}
		// Naming another provider in the item does not help, because the incident belongs to this one.
		finding.Do = "Restore " + open.Provider + " with its name, type and routing key."
		finding.Command = e.pluginCommand("provider list")
		if e.isCrossNamespace(open.Provider) {
			finding.Do += " Its owners must also share it with namespace " + e.Item.Namespace + "."
			finding.Command = ""
		}
	}
	return finding
}

// addUnclosedTicket adds a ticket that stays open to the finding of the item. It may have no notification that could show it.
func (e explainer) addUnclosedTicket(item Finding) Finding {
	conditions := e.Item.Status.Conditions
	degraded := meta.FindStatusCondition(conditions, v1alpha1.ConditionDegraded)
	isAboutIncident := meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionIncidentUnresolved)
	if degraded == nil || degraded.Reason != v1alpha1.ConditionIncidentUnresolved || isAboutIncident {
		return item
	}
	return addLeftOpen(item, "A ticket needs attention: "+degraded.Message+".", "Follow the advice for that ticket.")
}

// summarizeUnresolved adds the open incidents among the findings of the notifications to the finding of the item.
func summarizeUnresolved(item Finding, notifications []Finding) Finding {
	var labels []string
	for _, finding := range notifications {
		if finding.AbandonCommand != "" {
			labels = append(labels, finding.Notification)
		}
	}
	if len(labels) == 0 {
		return item
	}
	why := "An incident may still be open, because these notifications have not been sent: " + strings.Join(labels, ", ") + "."
	return addLeftOpen(item, why, "Follow the advice for these notifications.")
}

// addLeftOpen adds an open incident or ticket to the finding of the item. The advice for unfinished work stays.
func addLeftOpen(item Finding, why, do string) Finding {
	item.Why += " " + why
	if item.State == State(v1alpha1.PhaseCompleted) || item.State == State(v1alpha1.PhaseCancelled) {
		item.Do = do
		item.Command = ""
	}
	return item
}
