// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// isSnoozedByDueTime reports whether the item was snoozed by postponing spec.dueTime, as the plugin of fcd4b56
// did. That is assumed if the due time is later than the one the item last missed or, for an item that was never
// overdue, if the plugin wrote the due time.
//
// Remove it when items snoozed by fcd4b56 are no longer supported.
func (e explainer) isSnoozedByDueTime() bool {
	if e.Item.Spec.State == v1alpha1.StateCompleted || e.Item.IsRescheduled() {
		return false // The item was renewed or rescheduled.
	}
	if missed := e.Item.Status.OverdueTime; missed != nil {
		return e.Item.CurrentDueTime().After(missed.Time)
	}
	moved, ok := snapshot.LastWrite(e.Item, "spec", "dueTime")
	return ok && moved.Manager == "kubectl-workitem"
}

// normalizeLegacyReason treats a key conflict as a plain rejection if the provider does not use idempotency keys.
// Versions up to 0e26efe recorded every 422 as a key conflict. Remove it when objects stored by 0e26efe are no longer
// supported.
func normalizeLegacyReason(reason string, p *v1alpha1.NotificationProvider) string {
	if reason == outcome.ReasonIdempotencyKeyConflict && p != nil && p.Spec.Idempotency.Mode != v1alpha1.IdempotencyKeyed {
		return outcome.ReasonRefused
	}
	return reason
}
