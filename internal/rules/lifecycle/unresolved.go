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

// unresolvedReasons are the reasons why a resolve leaves its incident open. The reasons that most need manual action come
// first.
var unresolvedReasons = []string{
	v1alpha1.ReasonDeadLettered, v1alpha1.ReasonHeld, v1alpha1.ReasonProviderNotFound, v1alpha1.ReasonFormatMismatch,
	v1alpha1.ReasonClaimRefused, v1alpha1.ReasonProviderNotReady, v1alpha1.ReasonRetrying, v1alpha1.ReasonProviderSuspended,
}

// UnresolvedReason returns why an outbox has not resolved its incident. It returns "" if the outbox is not a resolve, needs
// no delivery, or has met no problem so far.
func UnresolvedReason(ob *v1alpha1.NotificationOutbox) string {
	st := &ob.Status
	if !apiutil.IsResolve(ob) && !outbox.IsDeletionResolve(ob) {
		return ""
	}
	if st.Phase == v1alpha1.OutboxSent || st.Phase == v1alpha1.OutboxSuperseded {
		return ""
	}
	if apiutil.IsFinished(st) {
		return string(st.Phase) // The phase is DeadLettered or Held. Both are also the names of reasons.
	}
	// The outbox may record that something blocks it, such as a suspended provider. That cause is reported until the next
	// attempt, even if the provider was resumed in the meantime, because all operator versions must compute the same
	// condition.
	cause := outbox.Cause(apiutil.DeliveredCondition(st).Reason)
	if reason := cause.Names().Unresolved; reason != "" {
		return reason
	}
	// A resolve that is being retried or replayed is reported until it succeeds. Otherwise a replay would hide the failure.
	// A first attempt that is still in flight has no outcome yet, and is not reported.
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

// ListUnresolved returns the unresolved incidents of a status, the most severe first. The function findOutbox returns nil
// for an outbox that does not exist.
func ListUnresolved(
	st *v1alpha1.WorkItemStatus,
	findOutbox func(name string) *v1alpha1.NotificationOutbox,
	isMissing func(provider string) bool,
) []UnresolvedIncident {
	var unresolved []UnresolvedIncident
	for i := range st.Notifications {
		in := &st.Notifications[i]
		if !intent.IsResolve(in) {
			continue
		}
		open := UnresolvedIncident{OutboxName: in.OutboxName, Provider: in.ProviderName}
		if trigger := st.Notification(in.Cleared.OutboxName); trigger != nil {
			open.Key = intent.IncidentKey(trigger)
		}
		ob := findOutbox(in.OutboxName)
		switch {
		case ob != nil:
			open.Reason = UnresolvedReason(ob)
		case intent.IsFailedResolve(in):
			open.Reason = string(in.Phase)
		case intent.IsPending(in.Phase) && isMissing(in.ProviderName):
			open.Reason = v1alpha1.ReasonProviderNotFound
		}
		if open.Reason != "" {
			unresolved = append(unresolved, open)
		}
	}
	slices.SortStableFunc(unresolved, func(a, b UnresolvedIncident) int {
		return slices.Index(unresolvedReasons, a.Reason) - slices.Index(unresolvedReasons, b.Reason)
	})
	return unresolved
}

// incidentUnresolvedCondition describes the most severe unresolved incident, and counts the others.
func incidentUnresolvedCondition(st *v1alpha1.WorkItemStatus, f Facts) condition {
	unresolved := ListUnresolved(st,
		func(name string) *v1alpha1.NotificationOutbox { return f.Outboxes[name] },
		func(provider string) bool { return f.MissingProviders[provider] })
	if len(unresolved) == 0 {
		return absentCondition()
	}
	worst := unresolved[0]
	namespace := f.Item.Namespace
	var remedy string
	switch worst.Reason {
	case v1alpha1.ReasonDeadLettered, v1alpha1.ReasonHeld:
		remedy = conditions.ResolveFailed.With(worst.Provider, apiutil.PluginCommand(namespace, "outbox replay "+worst.OutboxName))
	case v1alpha1.ReasonProviderNotFound, v1alpha1.ReasonFormatMismatch:
		remedy = conditions.ResolveAwaitsProvider.With(worst.Provider)
	default:
		remedy = conditions.ResolveDelayed.With(worst.Provider, apiutil.PluginCommand(namespace, "explain "+f.Item.Name))
	}
	alternative := conditions.AbandonResolve.With(outbox.AbandonCommand(namespace, worst.OutboxName))
	message := conditions.IncidentOpen.With(worst.Key) + remedy + alternative
	if len(unresolved) > 1 {
		message += conditions.MoreIncidentsOpen.With(strconv.Itoa(len(unresolved) - 1))
	}
	return trueCondition(worst.Reason, message)
}
