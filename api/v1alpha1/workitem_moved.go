// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// MovedAction is a completion, cancellation, snooze or acknowledgement that is still in the spec,
// although the due time has changed since.
type MovedAction struct {
	// type is Completed, Cancelled, Snoozed or Acknowledged.
	// +required
	Type ActionType `json:"type,omitempty"`

	// dueTime is the due time for which the action holds. It is omitted if the item had none.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// until is the value of spec.snoozedUntil. It is set only for Snoozed.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="until must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Until *metav1.Time `json:"until,omitempty"`

	// record identifies the completion, acknowledgement or lastAction that describes the action, if
	// there is one. Another record is another action.
	// +optional
	Record ActionDigest `json:"record,omitempty"`

	// state is Lapsed if the item is now due for another deadline, and so ignores the action. It is
	// Holding if the due time was only corrected, or has returned.
	// +required
	State MovedActionState `json:"state,omitempty"`
}

// MovedActionState shows whether an action applies to the item's current due time.
// +kubebuilder:validation:Enum=Holding;Lapsed
type MovedActionState string

// The values of MovedAction.State.
const (
	MovedActionHolding MovedActionState = "Holding"
	MovedActionLapsed  MovedActionState = "Lapsed"
)

// IsLapsed reports whether the item ignores the action.
func (a *MovedAction) IsLapsed() bool { return a.State == MovedActionLapsed }

// DigestOf returns a short hash of the record of a user action.
func DigestOf[T Acknowledgement | Completion | LastAction](record *T) ActionDigest {
	encoded, _ := json.Marshal(record) // Marshaling these types cannot fail.
	sum := sha256.Sum256(encoded)
	return ActionDigest("sha256:" + hex.EncodeToString(sum[:8]))
}
