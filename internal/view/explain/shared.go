// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// isCrossNamespace reports whether a provider is in another namespace.
func (e explainer) isCrossNamespace(name string) bool {
	return apiutil.IsCrossNamespace(e.Item.Namespace, name)
}

// isProviderMissing reports whether a provider is known not to exist, or not to be shared with the item's namespace.
func (e explainer) isProviderMissing(name string) bool {
	if !e.isCrossNamespace(name) {
		return e.Provider(name) == nil && e.UnreadCause(v1alpha1.KindNotificationProvider) == ""
	}
	return lifecycle.FindMissingProvider(e.Item, name) != nil
}

// findUsableProvider is Provider, but includes a shared one unless the operator reports that it is not shared.
func (e explainer) findUsableProvider(name string) *v1alpha1.NotificationProvider {
	if p := e.SharedProviders[name]; p != nil && p.DeletionTimestamp == nil && !e.isProviderMissing(name) {
		return p
	}
	return e.Provider(name)
}

// listSharedNamesakes returns the references to the shared providers that have the name of a missing one.
func (e explainer) listSharedNamesakes(name string) []string {
	if found := e.SharedNamesakes[name]; len(found) > 0 {
		return found // The status may predate the sharing.
	}
	var reported []string
	if missing := lifecycle.FindMissingProvider(e.Item, name); missing != nil {
		for _, namesake := range missing.SharedNamesakes {
			reported = append(reported, string(namesake))
		}
	}
	return reported
}

// explainNotShared returns the finding for a provider in another namespace that is not shared with the item's. The
// finding is the same whether or not the provider exists.
func (e explainer) explainNotShared(name string) Finding {
	owner := apiutil.ProviderKey(e.Item.Namespace, name).Namespace
	return Finding{
		State: State(v1alpha1.ReasonProviderNotFound),
		Why:   "No NotificationProvider " + name + " is shared with namespace " + e.Item.Namespace + ".",
		Next:  "The notification is sent once the provider is shared. Its retry deadline is paused until then.",
		Do: "Fix the name in the item, or ask the owners of namespace " + owner +
			" to share the provider. Its spec.sharedWith must match the labels of your namespace.",
		Command: "kubectl get namespace " + e.Item.Namespace + " --show-labels",
	}
}

// explainCrossNamespace returns the finding for a notification whose provider is in another namespace. It relies on the
// outbox status.
func (e explainer) explainCrossNamespace(f outbox.Facts, d outbox.Decision) Finding {
	ob := f.Outbox
	name := ob.Spec.ProviderName
	finding := e.explainFromStatus(f, d, ", which is shared from another namespace")
	if finding.State == State(v1alpha1.ReasonProviderNotFound) {
		finding = e.explainNotShared(name)
		if !e.isProviderMissing(name) {
			finding.Why += staleBlockNote
		}
		return finding
	}
	if outbox.IsRateLimited(&ob.Status) {
		finding.State = State(v1alpha1.ReasonWaitingForRateLimit)
		finding.Why = "The rate limit of " + name + " delays the next attempt."
	}
	if ob.Spec.Payload.Entry != nil && !wasGroupRefused(ob) {
		finding.Next += " If it has spec.grouping, the notification waits up to 10 minutes for others to share its message."
	}
	owner := apiutil.ProviderKey(ob.Namespace, name).Namespace
	finding.Do = "If the delay persists, check that the operator is running and that the API server accepts its writes, " +
		"or contact the owners of namespace " + owner + "."
	return finding
}
