// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// IncidentKey returns the key of the incident that a trigger opens or repeats, if its provider has incidents. A
// restore does not change it.
func IncidentKey(trigger *v1alpha1.Intent) string {
	return cmp.Or(trigger.IncidentKey, trigger.PreviousKey, trigger.IdempotencyKey)
}

// IsRetrigger reports whether a notification triggers the incident of an earlier notification again.
func IsRetrigger(in *v1alpha1.Intent) bool {
	ownKey := cmp.Or(in.PreviousKey, in.IdempotencyKey)
	return IncidentKey(in) != ownKey
}

// IsResolve reports whether an intent resolves an incident, as opposed to being a message to a provider without
// incidents.
func IsResolve(in *v1alpha1.Intent) bool {
	return in.Cleared != nil && in.Cleared.OutboxName != ""
}

// IsFailedResolve reports whether an intent is a resolve that needs a user's decision.
func IsFailedResolve(in *v1alpha1.Intent) bool {
	return IsResolve(in) && (in.Phase == v1alpha1.NotificationDeadLettered || in.Phase == v1alpha1.NotificationHeld)
}

// IsCopied reports whether a notification belongs to the item that this one was copied from.
func IsCopied(in *v1alpha1.Intent) bool { return in.Reason == v1alpha1.ReasonCopied }

// WasNeverSent reports whether the status records that a finished notification cannot have arrived from this item.
func WasNeverSent(in *v1alpha1.Intent) bool {
	if IsCopied(in) {
		return true
	}
	if in.Phase != v1alpha1.NotificationSuperseded {
		return false
	}
	if in.Reason == v1alpha1.ReasonGivenUp || in.Outcome != "" {
		return false // An attempt was ambiguous.
	}
	return in.PreviousKey == "" // A restored notification may have been sent after the backup.
}
