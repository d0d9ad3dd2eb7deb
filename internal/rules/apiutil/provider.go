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

// ProviderKey is the provider that an item of a namespace means by a name: pager is in the same
// namespace, and platform/pager in the namespace platform.
func ProviderKey(namespace, name string) types.NamespacedName {
	if owner, short, qualified := strings.Cut(name, "/"); qualified {
		return types.NamespacedName{Namespace: owner, Name: short}
	}
	return types.NamespacedName{Namespace: namespace, Name: name}
}

// IsCrossNamespace tells whether an item of a namespace means a provider of another one by a name.
func IsCrossNamespace(namespace, name string) bool {
	return ProviderKey(namespace, name).Namespace != namespace
}

// IsSharedWith tells whether a provider may be used by items of another namespace with these labels. A
// selector that cannot be read selects nobody.
func IsSharedWith(provider *v1alpha1.NotificationProvider, namespace map[string]string) bool {
	with := provider.Spec.SharedWith
	if with == nil || with.NamespaceSelector == nil || len(with.NamespaceSelector.MatchLabels)+len(with.NamespaceSelector.MatchExpressions) == 0 {
		return false
	}
	selector, err := metav1.LabelSelectorAsSelector(with.NamespaceSelector.Unbounded())
	return err == nil && selector.Matches(labels.Set(namespace))
}
