// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// isCrossNamespace tells whether a provider belongs to another namespace. It is not read, even by those who may: only the
// operator knows whether it is shared, and what it recorded is what everybody sees.
func (e explainer) isCrossNamespace(name string) bool {
	return apiutil.IsCrossNamespace(e.Item.Namespace, name)
}

// isProviderMissing tells whether the item's namespace has no provider of a name that it may use, as far as that is known.
func (e explainer) isProviderMissing(name string) bool {
	if !e.isCrossNamespace(name) {
		return e.Provider(name) == nil && e.WhyUnread(v1alpha1.KindNotificationProvider) == ""
	}
	return slices.ContainsFunc(e.Item.Status.Conditions, func(c metav1.Condition) bool {
		names := strings.FieldsFunc(c.Message, func(r rune) bool { return strings.ContainsRune(" ,:;", r) })
		return (c.Type == v1alpha1.ConditionProviderMissing || c.Reason == v1alpha1.ReasonProviderNotFound) && slices.Contains(names, name)
	})
}

// explainNotShared is the answer for a provider of another namespace that this one may not use. Whether it exists makes no
// difference.
func (e explainer) explainNotShared(name string) Answer {
	owner := apiutil.ProviderKey(e.Item.Namespace, name).Namespace
	return Answer{
		State:   State(v1alpha1.ReasonProviderNotFound),
		Why:     "No NotificationProvider " + name + " is shared with the namespace " + e.Item.Namespace + ".",
		Next:    "The notification is sent as soon as one is. The wait does not count towards its deadline.",
		Do:      "Correct the name in the item, or ask the people of the namespace " + owner + ": spec.sharedWith of the provider selects namespaces by these labels.",
		Command: "kubectl get namespace " + e.Item.Namespace + " --show-labels",
	}
}

// explainCrossNamespace is the answer for a notification through a provider of another namespace: what the operator recorded.
func (e explainer) explainCrossNamespace(ob *v1alpha1.NotificationOutbox) Answer {
	name := ob.Spec.ProviderName
	finding := e.explainFromStatus(ob, ", which another namespace shares")
	if finding.State == State(v1alpha1.ReasonProviderNotFound) {
		return e.explainNotShared(name)
	}
	if outbox.IsRateLimited(&ob.Status) {
		finding.State, finding.Why = State(v1alpha1.ReasonWaitingForRateLimit), "The rate limit of "+name+" delays the next attempt."
	}
	finding.Do = "If it takes long, ask the people of the namespace " + apiutil.ProviderKey(ob.Namespace, name).Namespace + "."
	return finding
}
