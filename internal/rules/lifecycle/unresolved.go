// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// unresolvedReasons are the reasons why a resolve leaves its incident open, ordered by how much they need manual action.
var unresolvedReasons = []string{
	v1alpha1.ReasonDeadLettered, v1alpha1.ReasonHeld, v1alpha1.ReasonProviderNotFound, v1alpha1.ReasonFormatMismatch,
	v1alpha1.ReasonClaimRefused, v1alpha1.ReasonProviderNotReady, v1alpha1.ReasonRetrying, v1alpha1.ReasonProviderSuspended,
}

// UnresolvedReason returns why an outbox has not resolved its incident. It returns "" if the outbox is no resolve, needs
// no delivery, or has met no problem so far. Retries count, so that a replay does not hide a failure before it succeeds.
func UnresolvedReason(ob *v1alpha1.NotificationOutbox) string {
	st := &ob.Status
	if !apiutil.IsResolve(ob) {
		return ""
	}
	if st.Phase == v1alpha1.OutboxSent || st.Phase == v1alpha1.OutboxSuperseded {
		return ""
	}
	if apiutil.IsFinished(st) {
		return string(st.Phase)
	}
	// A recorded block, such as a suspended provider, counts until the next attempt even if it has ended, because all
	// versions must compute the same condition.
	cause := outbox.Cause(apiutil.DeliveredCondition(st).Reason)
	if reason := cause.Names().Unresolved; reason != "" {
		return reason
	}
	hasLastAttemptEnded := st.LastAttempt != nil && st.LastAttempt.Outcome != ""
	hasManualDecision := st.Decision != nil
	if st.Attempts > 1 || hasLastAttemptEnded || hasManualDecision {
		return v1alpha1.ReasonRetrying
	}
	return ""
}

// UnresolvedIncident is an incident that stays open because its resolve failed or is blocked.
type UnresolvedIncident struct {
	// OutboxName and Provider identify the resolve.
	OutboxName, Provider string
	// Key is the incident's dedup_key. Reason is a reason of the IncidentUnresolved condition.
	Key, Reason string
}

// ListUnresolved returns the unresolved incidents of a status, the most severe first. find returns an intent's outbox, or
// nil. isMissing reports whether a provider is missing.
func ListUnresolved(
	st *v1alpha1.WorkItemStatus, find func(name string) *v1alpha1.NotificationOutbox, isMissing func(provider string) bool,
) []UnresolvedIncident {
	var out []UnresolvedIncident
	for i := range st.Notifications {
		in := &st.Notifications[i]
		if !intent.IsResolve(in) {
			continue
		}
		open := UnresolvedIncident{OutboxName: in.OutboxName, Provider: in.ProviderName}
		if trigger := st.Notification(in.Cleared.OutboxName); trigger != nil {
			open.Key = intent.IncidentKey(trigger)
		}
		switch ob := find(in.OutboxName); {
		case ob != nil:
			open.Reason = UnresolvedReason(ob)
		case intent.IsFailedResolve(in):
			open.Reason = string(in.Phase)
		case intent.IsPending(in.Phase) && isMissing(in.ProviderName):
			open.Reason = v1alpha1.ReasonProviderNotFound
		}
		if open.Reason != "" {
			out = append(out, open)
		}
	}
	slices.SortStableFunc(out, func(a, b UnresolvedIncident) int {
		return slices.Index(unresolvedReasons, a.Reason) - slices.Index(unresolvedReasons, b.Reason)
	})
	return out
}

// incidentUnresolvedCondition describes the most severe unresolved incident, and counts the others.
func incidentUnresolvedCondition(st *v1alpha1.WorkItemStatus, f Facts) condition {
	all := ListUnresolved(st,
		func(name string) *v1alpha1.NotificationOutbox { return f.Outboxes[name] },
		func(provider string) bool { return f.MissingProviders[provider] })
	if len(all) == 0 {
		return absentCondition()
	}
	first := all[0]
	namespace := f.Item.Namespace
	var remedy conditions.Message
	switch first.Reason {
	case v1alpha1.ReasonDeadLettered, v1alpha1.ReasonHeld:
		remedy = conditions.ResolveFailed.With(first.Provider, apiutil.PluginCommand(namespace, "outbox replay "+first.OutboxName))
	case v1alpha1.ReasonProviderNotFound, v1alpha1.ReasonFormatMismatch:
		remedy = conditions.ResolveAwaitsProvider.With(first.Provider)
	default:
		remedy = conditions.ResolveDelayed.With(first.Provider, apiutil.PluginCommand(namespace, "explain "+f.Item.Name))
	}
	alternative := conditions.AbandonResolve.With(AbandonCommand(namespace, first.OutboxName))
	message := conditions.IncidentOpen.With(first.Key).Append(remedy).Append(alternative)
	if len(all) > 1 {
		message = message.Append(conditions.MoreIncidentsOpen.With(strconv.Itoa(len(all) - 1)))
	}
	return trueCondition(first.Reason, message)
}

// AbandonCommand returns the command that abandons a resolve after a user has resolved its incident.
func AbandonCommand(namespace, outboxName string) string {
	return apiutil.PluginCommand(namespace, "outbox resolve "+outboxName+" --mark abandoned --reason 'resolved manually'")
}
