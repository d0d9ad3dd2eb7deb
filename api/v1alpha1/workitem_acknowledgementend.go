// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// AcknowledgementEnd is the end that the operator has given an acknowledgement without until.
type AcknowledgementEnd struct {
	// record identifies the acknowledgement.
	// +required
	Record ActionDigest `json:"record,omitempty"`

	// time is 24 hours after the acknowledgement began to apply.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Time *metav1.Time `json:"time,omitempty"`
}

// AcknowledgedUntil returns when an item's acknowledgement expires, or nil if it has none or lasts until its phase ends.
func (w *WorkItem) AcknowledgedUntil() *metav1.Time {
	ack := w.Spec.Acknowledgement
	if ack == nil {
		return nil
	}
	if end := w.Status.AcknowledgementEnd; end != nil && end.Record == DigestOf(ack) {
		return end.Time
	}
	return ack.Until
}
