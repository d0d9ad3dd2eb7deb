// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"

	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// auditDecision logs a decision that is about to be written. A broken audit log must not stop the decision.
func (r *Reconciler) auditDecision(ctx context.Context, f outbox.Facts, decision v1alpha1.Decision) {
	if r.Audit == nil {
		return
	}
	if err := r.Audit.RecordDecision(f.Item, f.Outbox, decision, f.Now); err != nil {
		logf.FromContext(ctx).Error(err, "Failed to write an audit log entry")
	}
}
