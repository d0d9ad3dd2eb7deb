// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// DefaultClassName is the class of an item that names no class and no providers, unless its namespace names one.
const DefaultClassName = "default"

// Annotations that an administrator sets on a Namespace.
const (
	// AnnotationClass names the class of the items that have neither className nor notify.
	AnnotationClass = GroupName + "/class"
	// AnnotationTimeZone is the time zone of the items that have dueDate and no time zone. It takes precedence over the class's.
	AnnotationTimeZone = GroupName + "/time-zone"
)

// WorkItemClassSpec specifies who is notified about an item, and when.
type WorkItemClassSpec struct {
	// timeZone is the IANA time zone of an item that has dueDate and no time zone of its own, for
	// example Europe/Berlin.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isZone}}`,message="timeZone must be an IANA time zone name, for example Europe/Berlin or UTC",optionalOldSelf=true
	TimeZone string `json:"timeZone,omitempty"`

	// notify lists up to 16 providers to notify when an item becomes overdue. A name without a
	// namespace refers to the provider in the item's namespace.
	// +optional
	// +listType=map
	// +listMapKey=providerName
	// +kubebuilder:validation:MaxItems=16
	Notify []NotifyTarget `json:"notify,omitempty"`

	// reminders lists up to 8 notifications to send before an item is due.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:XValidation:rule=`self.exists(r, !{{isMonths "r.before"}} && !{{isDuration "r.before"}}) || [self.map(r, r.before.endsWith('mo') ? timestamp(-int(r.before.find('[0-9]+'))) : r.before.endsWith('y') ? timestamp(-12 * int(r.before.find('[0-9]+'))) : {{length "r.before"}})].all(l, l.all(t, l.exists_one(o, o == t)))`,message="each reminder must have a different before value; 1d and 24h count as the same value, as do 1y and 12mo"
	Reminders []Reminder `json:"reminders,omitempty"`

	// repeatEvery is the interval for re-notifying the most recently notified providers while an item
	// is overdue, for example 1d or 4h. It must be between 5m and 520w.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "5m" "520w"}}`,message="repeatEvery must be a period such as 1d, 4h or 30m, between 5m and 520w"
	RepeatEvery string `json:"repeatEvery,omitempty"`

	// escalations lists up to 8 steps that notify additional providers while an item remains overdue.
	// The steps must be in increasing order of `after`.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:XValidation:rule=`self.exists(e, !{{isDuration "e.after"}}) || [self.map(e, {{length "e.after"}})].all(l, l.isSorted() && l.all(t, l.exists_one(o, o == t)))`,message="escalations must be in increasing order of after, without duplicates; reorder the steps or change their after values"
	Escalations []EscalationStep `json:"escalations,omitempty"`
}

// WorkItemClass has the providers, reminders, escalations and time zone of the items that omit
// them. It grants no access to a provider.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Cluster,shortName=wic
// +kubebuilder:printcolumn:name="Notify",type=string,JSONPath=`.spec.notify[0].providerName`,description="The first provider to notify"
// +kubebuilder:printcolumn:name="Time zone",type=string,JSONPath=`.spec.timeZone`
// +kubebuilder:printcolumn:name="Repeat",type=string,JSONPath=`.spec.repeatEvery`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type WorkItemClass struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec has the values that items inherit. Editing it has the effect of the same edit to each
	// active item that inherits the field.
	// +optional
	Spec WorkItemClassSpec `json:"spec,omitempty,omitzero"`
}

// WorkItemClassList is a list of WorkItemClasses.
//
// +kubebuilder:object:root=true
type WorkItemClassList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// Items are the WorkItemClasses.
	Items []WorkItemClass `json:"items"`
}
