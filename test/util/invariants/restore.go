// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// hasRestoredStatus reports whether an item's status was written for an item with another UID.
func hasRestoredStatus(item *v1alpha1.WorkItem) bool {
	return item.Status.UID != "" && item.Status.UID != item.UID
}

// isSameNotification reports whether two idempotency keys differ at most in the item's UID.
func isSameNotification(a, b string) bool {
	_, a, _ = strings.Cut(a, ":status:")
	_, b, _ = strings.Cut(b, ":status:")
	return a == b
}

// checkRestore checks I15: nothing that a restored status records as Sent gets an outbox, and the write that adopts the
// status loses neither a notification nor the acknowledgement.
func (c *checker) checkRestore(item *objectHistory[*v1alpha1.WorkItem]) {
	for n := 1; n < len(item.versions); n++ {
		backup, adopted := item.versions[n-1].obj, item.versions[n].obj
		if !hasRestoredStatus(backup) || hasRestoredStatus(adopted) {
			continue
		}
		for i := range backup.Status.Notifications {
			c.checkRestoredIntent(adopted, &backup.Status.Notifications[i])
		}
		was, is, ack := &backup.Status, &adopted.Status, adopted.Spec.Acknowledgement
		isSamePeriod := was.Phase == is.Phase && was.Occurrence == is.Occurrence && was.Assignee == is.Assignee
		isIndefinite := ack != nil && adopted.AcknowledgedUntil() == nil
		if isSamePeriod && isIndefinite && isAcknowledged(backup) && !isAcknowledged(adopted) {
			c.addViolation("I15", "%s loses its acknowledgement in the restore", adopted.Name)
		}
	}
}

func (c *checker) checkRestoredIntent(adopted *v1alpha1.WorkItem, in *v1alpha1.Intent) {
	if isPending(in.Phase) || in.Phase == v1alpha1.NotificationHeld {
		if !slices.ContainsFunc(adopted.Status.Notifications, func(now v1alpha1.Intent) bool {
			return isSameNotification(now.IdempotencyKey, in.IdempotencyKey) && incidentKeyOf(&now) == incidentKeyOf(in)
		}) {
			c.addViolation("I15", "%s loses the %s intent %s or its original key in the restore", adopted.Name, in.Phase, in.IdempotencyKey)
		}
	}
	if in.Phase != v1alpha1.NotificationSent {
		return
	}
	for _, ob := range sortByCreation(c.history.outboxes) {
		obj := ob.first().obj
		if obj.Spec.WorkItemRef.UID == adopted.UID && isSameNotification(obj.Spec.IdempotencyKey, in.IdempotencyKey) {
			c.addViolation("I15", "%s repeats %s, which the backup records as Sent", obj.Name, in.IdempotencyKey)
		}
	}
}
