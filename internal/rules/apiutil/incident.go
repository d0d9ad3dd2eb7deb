// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"encoding/json"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// HasIncident reports whether an outbox triggers or updates an incident. It reads the payload's format instead of the
// provider's type, because the provider may have been deleted or changed to another type.
func HasIncident(ob *v1alpha1.NotificationOutbox) bool {
	return TraitsOf(ob.Spec.Payload.Format).OpensIncidents
}

// IsResolve reports whether an outbox resolves an incident.
func IsResolve(ob *v1alpha1.NotificationOutbox) bool {
	return ob.Spec.Transition == v1alpha1.TransitionCleared && HasIncident(ob)
}

// ReadDedupKey returns the key of the incident that an outbox triggers or updates, or "" if it has none.
func ReadDedupKey(ob *v1alpha1.NotificationOutbox) string {
	if !HasIncident(ob) {
		return ""
	}
	var event struct {
		DedupKey string `json:"dedup_key"`
	}
	if err := json.Unmarshal([]byte(ob.Spec.Payload.Body), &event); err != nil {
		return ""
	}
	return event.DedupKey
}
