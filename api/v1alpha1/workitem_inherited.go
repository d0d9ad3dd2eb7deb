// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Inherited has the values that an item omits, and gets from its class or its namespace.
type Inherited struct {
	// className is the WorkItemClass that the values come from. It is omitted if the item only
	// inherits the time zone of its namespace.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClassName string `json:"className,omitempty"`

	// timeZoneFrom is Class or Namespace. It is omitted if the item inherits no time zone.
	// +optional
	TimeZoneFrom ZoneOrigin `json:"timeZoneFrom,omitempty"`

	Settings `json:",inline"`
}

// Settings has the fields of a WorkItemClassSpec without most of its validation, which would run again for each status update.
type Settings struct {
	// timeZone is the time zone of the item's days.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone,omitempty"`

	// notify lists the providers to notify when the item becomes overdue.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Notify []NotifyTarget `json:"notify,omitempty"`

	// reminders lists the notifications to send before the item is due.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Reminders []Reminder `json:"reminders,omitempty"`

	// repeatEvery is the interval for re-notifying providers while the item is overdue.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	RepeatEvery string `json:"repeatEvery,omitempty"`

	// escalations lists the steps that notify additional providers while the item remains overdue.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Escalations []EscalationStep `json:"escalations,omitempty"`
}

// ZoneOrigin is where an inherited time zone is set.
// +kubebuilder:validation:Enum=Class;Namespace
type ZoneOrigin string

// The origins of an inherited time zone.
const (
	ZoneFromClass     ZoneOrigin = "Class"
	ZoneFromNamespace ZoneOrigin = "Namespace"
)

// InheritsZone reports whether the spec names a day without a time zone.
func (s *WorkItemSpec) InheritsZone() bool {
	hasRenewalZone := s.Renewal != nil && s.Renewal.TimeZone != ""
	return s.DueDate != "" && s.TimeZone == "" && !hasRenewalZone
}

// Settings returns the values that apply to an item: those of its spec, and the inherited ones for the fields that it omits.
// An empty list in the spec means none. The lists of the result must not be modified.
func (w *WorkItem) Settings() Settings {
	spec := &w.Spec
	s := Settings{
		TimeZone: spec.TimeZone, Notify: spec.Notify, Reminders: spec.Reminders, RepeatEvery: spec.RepeatEvery, Escalations: spec.Escalations,
	}
	inherited := w.Status.Inherited
	if inherited == nil {
		return s
	}
	if spec.InheritsZone() {
		s.TimeZone = inherited.TimeZone
	}
	if s.Notify == nil {
		s.Notify = inherited.Notify
	}
	if s.Reminders == nil {
		s.Reminders = inherited.Reminders
	}
	if s.RepeatEvery == "" {
		s.RepeatEvery = inherited.RepeatEvery
	}
	if s.Escalations == nil {
		s.Escalations = inherited.Escalations
	}
	return s
}
