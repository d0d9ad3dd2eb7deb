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
	// Defaults to spec.timeZone, or else to the time zone of the item's import or of the user who renews.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isZone}}`,message="timeZone must be an IANA time zone name, for example Europe/Berlin or UTC",optionalOldSelf=true
	TimeZone string `json:"timeZone,omitempty"`
}

// Rescheduled is a due time that a user has set in place of spec.dueTime. Server-side apply replaces
// it as a whole.
type Rescheduled struct {
	// dueTime is the new due time, in RFC 3339 format with whole seconds.
	// +required
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self) <= timestamp('9999-12-31T23:59:59Z')`,message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// replaces is the value of spec.dueTime when the new due time was set. Omit it if there was none.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self) <= timestamp('9999-12-31T23:59:59Z')`,message="replaces must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	Replaces *metav1.Time `json:"replaces,omitempty"`

	// time is when the new due time was set. A completion with a later time is not part of a renewal.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self) <= timestamp('9999-12-31T23:59:59Z')`,message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	Time *metav1.Time `json:"time,omitempty"`
}

// Equal reports whether both have the same times, or are nil.
func (r *Rescheduled) Equal(other *Rescheduled) bool {
	if r == nil || other == nil {
		return r == other
	}
	return r.DueTime.Equal(other.DueTime) && r.Replaces.Equal(other.Replaces) && r.Time.Equal(other.Time)
}

// Follows reports whether r is the next due time after a completion. Either may be nil.
func (r *Rescheduled) Follows(c *Completion) bool {
	if r == nil || c == nil {
		return false
	}
	return c.DueTime.Before(r.DueTime) && !r.Time.Before(c.Time)
}
