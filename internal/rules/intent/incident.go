// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// IncidentKey returns the key of the incident that a trigger opens or repeats, if its provider has incidents. The formats
// up to 0e26efe record no incident key, and use the idempotency key instead. A restore changes the idempotency
// key, but the incident keeps the original one, which is then in PreviousKey.
func IncidentKey(trigger *v1alpha1.Intent) string {
	return cmp.Or(trigger.IncidentKey, trigger.PreviousKey, trigger.IdempotencyKey)
}

// IsRetrigger reports whether a notification triggers the incident of an earlier notification again. An incident has the
// key of the notification that opened it.
func IsRetrigger(in *v1alpha1.Intent) bool {
	ownKey := cmp.Or(in.PreviousKey, in.IdempotencyKey) // After a restore, PreviousKey has the original key.
	return IncidentKey(in) != ownKey
}

// IsResolve reports whether an intent is a Cleared that resolves an incident. Such a Cleared names its trigger's outbox,
// unlike the Cleared for a provider without incidents.
func IsResolve(in *v1alpha1.Intent) bool {
	return in.Cleared != nil && in.Cleared.OutboxName != ""
}

// IsFailedResolve reports whether an intent is a resolve that needs a user's decision.
func IsFailedResolve(in *v1alpha1.Intent) bool {
	return IsResolve(in) && (in.Phase == v1alpha1.NotificationDeadLettered || in.Phase == v1alpha1.NotificationHeld)
}

// IsCopied reports whether a notification belongs to the original of a copied item. A copy results from restoring an item
// while the original still exists.
func IsCopied(in *v1alpha1.Intent) bool { return in.Reason == v1alpha1.ReasonCopied }

// WasNeverSent reports whether the item's status proves that the item has not delivered a notification and has stopped
// trying. It returns false if there is any doubt.
func WasNeverSent(in *v1alpha1.Intent) bool {
	if IsCopied(in) {
		return true // The item is a restored copy. Only the original can have sent the notification.
	}
	if in.Phase != v1alpha1.NotificationSuperseded {
		return false // The notification was sent, is still pending, or has failed and can be replayed.
	}
	if in.Reason == v1alpha1.ReasonGivenUp || in.Outcome != "" {
		// The notification was superseded after an attempt that may have arrived, such as a timeout. GivenUp records this to
		// prevent a revival. Outcome, which is either Ambiguous or empty, records it for every other reason too.
		return false
	}
	// PreviousKey marks a notification that was restored from a backup. It may have been sent after the backup was taken.
	return in.PreviousKey == ""
}
