// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"

	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// auditStatus logs what is new in a status that is about to be written.
func (p *reconciliation) auditStatus(ctx context.Context, next *v1alpha1.WorkItemStatus) {
	if p.Audit == nil {
		return
	}
	err := p.Audit.RecordStatus(p.item, next, p.facts.Outboxes, p.now)
	reportAuditError(ctx, p.item, err)
}

// auditDeletion runs in every replica, so that a change of leader loses no line.
func (r *Reconciler) auditDeletion(ctx context.Context, deleted client.Object) {
	item, ok := deleted.(*v1alpha1.WorkItem)
	if !ok || r.Audit == nil {
		return
	}
	err := r.Audit.RecordDeletion(item, r.Clock.Now())
	reportAuditError(ctx, item, err)
}

// auditRecreation handles an item that was deleted and created again between two lists, which a cache reports as an update.
func (r *Reconciler) auditRecreation(ctx context.Context, e event.UpdateEvent) {
	if e.ObjectOld.GetUID() != e.ObjectNew.GetUID() {
		r.auditDeletion(ctx, e.ObjectOld)
	}
}

// reportAuditError only logs the error, because a broken audit log must not stop notifications.
func reportAuditError(ctx context.Context, item client.Object, err error) {
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to write an audit log entry", "workItem", klog.KObj(item))
	}
}
