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

// ProviderKey resolves a provider name as used by an item in namespace. "pager" is in the same namespace, and
// "platform/pager" is in the namespace platform.
func ProviderKey(namespace, name string) types.NamespacedName {
	if owner, short, qualified := strings.Cut(name, "/"); qualified {
		return types.NamespacedName{Namespace: owner, Name: short}
	}
	return types.NamespacedName{Namespace: namespace, Name: name}
}

// IsCrossNamespace reports whether a provider name, as used by an item in namespace, refers to another namespace.
func IsCrossNamespace(namespace, name string) bool {
	return ProviderKey(namespace, name).Namespace != namespace
}

// IsSharedWith reports whether items in another namespace with these labels may use a provider. An empty or invalid
// selector matches nothing.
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
