// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signedlink

import "github.com/workitem-operator/workitem-operator/api/v1alpha1"

// GrantForIntent returns the grant for an item's intent. ok is false if the intent has no transition time.
func GrantForIntent(item *v1alpha1.WorkItem, in *v1alpha1.Intent) (g Grant, ok bool) {
	if in.TransitionTime == nil {
		return Grant{}, false
	}
	return Grant{
		Namespace: item.Namespace, Name: item.Name, UID: string(item.UID),
		Occurrence: in.Occurrence, Provider: in.ProviderName, Since: in.TransitionTime.UTC(),
	}, true
}

// GrantForOutbox returns the grant for an outbox. It equals the grant that GrantForIntent returns for the outbox's intent.
func GrantForOutbox(ob *v1alpha1.NotificationOutbox) (g Grant, ok bool) {
	if ob.Spec.TransitionTime == nil {
		return Grant{}, false
	}
	return Grant{
		Namespace: ob.Namespace, Name: ob.Spec.WorkItemRef.Name, UID: string(ob.Spec.WorkItemRef.UID),
		Occurrence: ob.Spec.Occurrence, Provider: ob.Spec.ProviderName, Since: ob.Spec.TransitionTime.UTC(),
	}, true
}
