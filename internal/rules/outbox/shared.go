// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// ProviderKey is the provider that an item of a namespace means by a name: pager is in the same
// namespace, and platform/pager in the namespace platform.
func ProviderKey(namespace, name string) types.NamespacedName {
	if owner, short, qualified := strings.Cut(name, "/"); qualified {
		return types.NamespacedName{Namespace: owner, Name: short}
	}
	return types.NamespacedName{Namespace: namespace, Name: name}
}

// Borrowed tells whether an item of a namespace means a provider of another one by a name.
func Borrowed(namespace, name string) bool {
	return ProviderKey(namespace, name).Namespace != namespace
}

// Shares tells whether a provider may be used by items of another namespace with these labels. A
// selector that cannot be read selects nobody.
func Shares(provider *v1alpha1.NotificationProvider, namespace map[string]string) bool {
	with := provider.Spec.SharedWith
	if with == nil || with.NamespaceSelector == nil || len(with.NamespaceSelector.MatchLabels)+len(with.NamespaceSelector.MatchExpressions) == 0 {
		return false
	}
	selector, err := metav1.LabelSelectorAsSelector(with.NamespaceSelector.Unbounded())
	return err == nil && selector.Matches(labels.Set(namespace))
}

// SharingAdvice is what a message adds that says that items of a namespace name providers that are not there.
// It reads the same for one that does not exist and for one that is not shared. It is empty if all of them
// would be in the same namespace. unreadable tells that the operator may not read the labels of namespaces.
func SharingAdvice(namespace string, unreadable bool, names ...string) string {
	switch {
	case !slices.ContainsFunc(names, func(name string) bool { return Borrowed(namespace, name) }):
		return ""
	case unreadable:
		return "; this operator may not read the labels of namespaces, so it uses no provider of another one"
	}
	return "; a provider of another namespace must also be shared with this one"
}

// discreet is a result as the outbox of another namespace may show it: without the words of the service, which may
// name its address, or a recipient. An Event on the provider has them.
func discreet(res outcome.Result) outcome.Result {
	switch {
	case res.IsComplete():
		res.Message = "the provider accepted it"
	case res.HTTPStatus != 0:
		res.Message = "the provider answered with the status " + strconv.Itoa(res.HTTPStatus) + seeEvents
	default:
		res.Message = "the call to the provider ended as " + res.Reason + seeEvents
	}
	return res
}

const seeEvents = "; the Events of its own namespace say more"

// NotReady is what an outbox says of a provider that cannot be called. That of another namespace leaves out the
// message, which names a Secret.
func NotReady(ob *v1alpha1.NotificationOutbox, reason, message string) string {
	if !Borrowed(ob.Namespace, ob.Spec.ProviderName) {
		return message
	}
	return "the NotificationProvider " + ob.Spec.ProviderName + " is not Ready: " + reason
}
