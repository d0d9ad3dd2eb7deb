// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// RenewalBase is the time from which a renewal interval is counted.
// +kubebuilder:validation:Enum=DueTime;Completion
type RenewalBase string

// The bases of a renewal interval.
const (
	// RenewFromDueTime counts from the completed due time, as for a contract.
	RenewFromDueTime RenewalBase = "DueTime"
	// RenewFromCompletion counts from the day of the completion, as for a key that is rotated.
	RenewFromCompletion RenewalBase = "Completion"
)

// Renewal describes when a deadline returns.
type Renewal struct {
	// every is the interval in years, months, weeks or days, for example 1y, 3mo, 2w or 90d.
	// +required
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{isInterval "self"}}`,message="every must be whole days, weeks, months or years, such as 90d, 2w, 3mo or 1y, and at most 9999d or 999 months or years"
	Every string `json:"every,omitempty"`

	// from is DueTime or Completion. Defaults to DueTime.
	// +optional
	From RenewalBase `json:"from,omitempty"`

	// timeZone is the IANA time zone in which days and months are counted, for example Europe/Berlin.
	// Defaults to spec.timeZone or the inherited zone, or else to that of the item's import. Without any,
	// days count in UTC. If that gives another day than the user's zone, the user has to enter the day.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isZone}}`,message="timeZone must be an IANA time zone name, for example Europe/Berlin or UTC",optionalOldSelf=true
	TimeZone string `json:"timeZone,omitempty"`
}

// Rescheduled is a due time that a user has set in place of spec.dueTime or spec.dueDate. Server-side
// apply replaces it as a whole.
// +kubebuilder:validation:XValidation:rule="has(self.dueTime) != has(self.dueDate)",message="exactly one of dueTime and dueDate must be set; in a merge patch, set the other to null"
// +kubebuilder:validation:XValidation:rule="!has(self.replaces) || !has(self.replacesDate)",message="replaces and replacesDate must not both be set; in a merge patch, set one to null"
type Rescheduled struct {
	// dueTime is the new due time, in RFC 3339 format with whole seconds.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// dueDate is the new due day, in place of dueTime. It means 09:00 in the item's time zone.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`{{isDate}}`,message="dueDate must be a day that exists, written as 2027-03-01, from 1971 to 9998; for a time of day, use dueTime"
	DueDate Date `json:"dueDate,omitempty"`

	// replacesDate is the value of spec.dueDate when the new due time was set, in place of replaces.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`{{isDate}}`,message="replacesDate must be a day that exists, written as 2027-03-01, from 1971 to 9998; for a time of day, use replaces"
	ReplacesDate Date `json:"replacesDate,omitempty"`

	// replaces is the value of spec.dueTime when the new due time was set. Omit it if there was none.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="replaces must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	Replaces *metav1.Time `json:"replaces,omitempty"`

	// time is when the new due time was set. A completion with a later time is not part of a renewal.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	Time *metav1.Time `json:"time,omitempty"`
}

// Equal reports whether both have the same times, or are nil.
func (r *Rescheduled) Equal(other *Rescheduled) bool {
	if r == nil || other == nil {
		return r == other
	}
	hasSameDays := r.DueDate == other.DueDate && r.ReplacesDate == other.ReplacesDate
	return hasSameDays && r.DueTime.Equal(other.DueTime) && r.Replaces.Equal(other.Replaces) && r.Time.Equal(other.Time)
}
