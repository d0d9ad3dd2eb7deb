// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// IncidentKey returns the key of the incident that a trigger opens or repeats, if its provider has incidents. Older
// versions record no incident key and use the idempotency key. A restore replaces that key, so the one from before the
// restore takes precedence.
func IncidentKey(trigger *v1alpha1.Intent) string {
	return cmp.Or(trigger.IncidentKey, trigger.PreviousKey, trigger.IdempotencyKey)
}

// IsRetrigger reports whether a notification triggers the incident of an earlier notification again. An incident has the
// key of the notification that opened it.
func IsRetrigger(in *v1alpha1.Intent) bool {
	ownKey := cmp.Or(in.PreviousKey, in.IdempotencyKey)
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

// WasNeverSent reports whether the status proves that this item has not delivered a finished notification.
func WasNeverSent(in *v1alpha1.Intent) bool {
	if IsCopied(in) {
		return true // Only the original item can have sent it.
	}
	if in.Phase != v1alpha1.NotificationSuperseded {
		return false
	}
	if in.Reason == v1alpha1.ReasonGivenUp || in.Outcome != "" {
		return false // An attempt was ambiguous.
	}
	return in.PreviousKey == "" // A restored notification may have been sent after the backup.
}
