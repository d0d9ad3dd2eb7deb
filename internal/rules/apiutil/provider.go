// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// ProviderKey returns the namespace and name of the provider that an item refers to. "pager" is in the item's namespace, and
// "platform/pager" is in the namespace platform.
func ProviderKey(itemNamespace, reference string) types.NamespacedName {
	if namespace, name, isQualified := strings.Cut(reference, "/"); isQualified {
		return types.NamespacedName{Namespace: namespace, Name: name}
	}
	return types.NamespacedName{Namespace: itemNamespace, Name: reference}
}

// IsCrossNamespace reports whether an item refers to a provider outside its own namespace.
func IsCrossNamespace(itemNamespace, reference string) bool {
	return ProviderKey(itemNamespace, reference).Namespace != itemNamespace
}

// IsSharedWith reports whether a provider is shared with the namespace that has these labels. An invalid or empty selector
// shares the provider with no namespace. This differs from the rest of Kubernetes, where an empty selector matches
// everything.
func IsSharedWith(provider *v1alpha1.NotificationProvider, namespaceLabels map[string]string) bool {
	sharing := provider.Spec.SharedWith
	if sharing == nil || sharing.NamespaceSelector == nil {
		return false
	}
	if len(sharing.NamespaceSelector.MatchLabels) == 0 && len(sharing.NamespaceSelector.MatchExpressions) == 0 {
		return false
	}
	selector, err := metav1.LabelSelectorAsSelector(sharing.NamespaceSelector.Unbounded())
	return err == nil && selector.Matches(labels.Set(namespaceLabels))
}
