// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const (
	// indexRepeats finds the repeats of a WorkItem to one provider.
	indexRepeats = "spec.transition.repeated"
	// maxListedRepeats bounds the work of one reconcile if an item has thousands of repeats, as after an upgrade. A partial
	// list can only delay the collection of a repeat.
	maxListedRepeats = 100
)

func indexRepeatsByItemAndProvider(obj client.Object) []string {
	if ob, ok := obj.(*v1alpha1.NotificationOutbox); ok && ob.Spec.Transition == v1alpha1.TransitionRepeated {
		return []string{repeatsKey(ob)}
	}
	return nil
}

func repeatsKey(ob *v1alpha1.NotificationOutbox) string {
	return string(ob.Spec.WorkItemRef.UID) + "/" + ob.Spec.ProviderName
}

// listRepeats returns cached repeats with the item and provider of ob. The caller must not modify them.
func (r *Reconciler) listRepeats(ctx context.Context, ob *v1alpha1.NotificationOutbox) []v1alpha1.NotificationOutbox {
	var list v1alpha1.NotificationOutboxList
	if r.Client.List(ctx, &list, client.InNamespace(ob.Namespace), client.MatchingFields{indexRepeats: repeatsKey(ob)},
		client.Limit(maxListedRepeats), client.UnsafeDisableDeepCopy) != nil {
		return nil // A started cache does not fail.
	}
	return list.Items
}
