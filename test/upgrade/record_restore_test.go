// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// recordBackedUpItems creates the items that are restored later, and returns the names of those that the release adopts.
// It does not adopt restored-last, which is restored after its manager was killed.
func (r *recorder) recordBackedUpItems() []string {
	r.T.Helper()
	for name, provider := range map[string]string{"restored-acknowledged": "plain", "restored-incident": "pager", "restored-last": "pager"} {
		r.Item(name, wrappers.Notify(provider))
		r.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	r.runPlugin("ack", "restored-acknowledged")
	r.EventuallyItem("restored-acknowledged", "acknowledged", framework.Soon, isAcknowledged)
	r.Item("restored-pending", wrappers.Notify("suspended"))
	r.OutboxOf("restored-pending", "suspended")
	r.Item("restored-held", wrappers.Notify("holding"))
	r.AwaitReported("restored-held", v1alpha1.NotificationHeld, 1)
	return []string{"restored-acknowledged", "restored-incident", "restored-pending", "restored-held"}
}

// restoreItems replaces items as a restore with kubectl into a new cluster does. No manager may run.
func (r *recorder) restoreItems(names ...string) {
	r.T.Helper()
	owner := client.FieldOwner("workitem-restore")
	for _, name := range names {
		backup := r.GetItem(name)
		r.deleteItem(name)
		for _, ob := range r.Outboxes() {
			if ob.Spec.WorkItemRef.Name == name {
				r.deleteObject(&ob)
			}
		}
		item := backup.DeepCopy()
		item.UID, item.ResourceVersion, item.ManagedFields = "", "", nil
		if err := r.Client.Create(r.T.Context(), item, owner); err != nil {
			r.T.Fatal(err)
		}
		item.Status = backup.Status
		if err := r.Client.Status().Update(r.T.Context(), item, owner); err != nil {
			r.T.Fatal(err)
		}
	}
}

// deleteItem also deletes what the item owns, because the control plane has no garbage collector.
func (r *recorder) deleteItem(name string) {
	r.T.Helper()
	r.deleteObject(r.GetItem(name))
	for _, ob := range r.Outboxes() {
		if ob.Spec.WorkItemRef.Name != name || outbox.IsDeletionResolve(&ob) {
			continue
		}
		lease := &coordinationv1.Lease{Namespace: ob.Namespace, Name: ob.Name}
		for _, owned := range []client.Object{&ob, lease} {
			if err := r.Client.Delete(r.T.Context(), owned); client.IgnoreNotFound(err) != nil {
				r.T.Fatal(err)
			}
		}
	}
}
