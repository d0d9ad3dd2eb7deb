// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// SourceResource names a kind of objects.
// +kubebuilder:validation:XValidation:rule="!has(self.group) || self.group != 'workitem.dev'",message="group must not be workitem.dev: a source makes WorkItems, and must not make them of its own"
type SourceResource struct {
	// group is the API group, for example cert-manager.io. It is empty for the core group.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	Group string `json:"group,omitempty"`

	// version is the version of the group, for example v1. Without it, the source uses the highest served
	// version, preferring stable ones.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Version string `json:"version,omitempty"`

	// resource is the plural name, for example certificates.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="resource must be the plural name in lower-case letters, for example certificates, as kubectl api-resources shows it"
	Resource string `json:"resource,omitempty"`
}

// WorkItemSourceSpec says which objects have dates, and what is to be done by then.
type WorkItemSourceSpec struct {
	// resource names the kind of objects. It may be installed later. The operator needs the right to read
	// it: see docs/guides/sources.md.
	// +required
	Resource SourceResource `json:"resource,omitzero"`

	// namespaceSelector selects the namespaces whose objects count, by their labels. Without it, all do.
	// +optional
	NamespaceSelector *Selector `json:"namespaceSelector,omitempty"`

	// selector selects the objects by their labels. Without it, all do.
	// +optional
	Selector *Selector `json:"selector,omitempty"`

	// dueTimeExpression gives the date of an object, in CEL over object and namespace: a time, a text such
	// as 2027-03-01T09:00:00Z or 2027-03-01, or null if the object has none. For example,
	// object.status.notAfter. A field that an object lacks means that it has no date.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	DueTimeExpression string `json:"dueTimeExpression,omitempty"`

	// dueAt is the time of day at which items are due, for example 09:00: the last one before the date's
	// time, or that of the day if the date has no time. Without it, items are due at the time itself, and
	// at 00:00 for a day.
	// +optional
	// +kubebuilder:validation:MinLength=5
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:XValidation:rule="self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')",message="dueAt must be a time of day between 00:00 and 23:59, for example 09:00"
	DueAt string `json:"dueAt,omitempty"`

	// timeZone is the time zone of dueAt and of dates without an offset, by its name in the IANA database.
	// Without it, that is UTC.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self != 'Local' && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')",message="timeZone must be the name of a time zone, for example Europe/Berlin or UTC"
	TimeZone string `json:"timeZone,omitempty"`

	// titleExpression gives the title of an item, in CEL over object and namespace, instead of that of the
	// template. For example, 'Certificate ' + object.metadata.name + ' expires'.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	TitleExpression string `json:"titleExpression,omitempty"`

	// descriptionExpression gives the description in the same way.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	DescriptionExpression string `json:"descriptionExpression,omitempty"`

	// assigneeExpression gives the assignee in the same way.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	AssigneeExpression string `json:"assigneeExpression,omitempty"`

	// itemNamespace is the namespace of the items of objects that are in no namespace. An object in a
	// namespace has its item there. A Namespace has it in itself, unless this is set.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="itemNamespace must be the name of a namespace, for example platform"
	ItemNamespace string `json:"itemNamespace,omitempty"`

	// limitPerNamespace is how many items the source makes in one namespace at most. Defaults to 1000.
	// +optional
	// +kubebuilder:default=1000
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	LimitPerNamespace int32 `json:"limitPerNamespace,omitempty"`

	// suspend stops the source from making and changing items.
	// +optional
	Suspend bool `json:"suspend,omitempty"`

	// template has the fields of new items. It is reapplied to an open item when its date moves, except for
	// fields that a user has changed.
	// +optional
	Template WorkItemTemplate `json:"template,omitempty,omitzero"`
}

// WorkItemSourceStatus is what the operator last recorded about a source.
type WorkItemSourceStatus struct {
	// conditions has Ready. Reconciling and Stalled are present only while they are True. ObjectsFailed is
	// True while an expression fails for some objects, LimitReached while a namespace has more dates than
	// limitPerNamespace, and ItemsOutdated while open items have values from an earlier template.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.lastTransitionTime.getFullYear() >= 1970 && c.lastTransitionTime.getFullYear() <= 9999)",message="lastTransitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// observedGeneration is the metadata.generation that this status is based on.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// objects is how many objects are selected.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	Objects int32 `json:"objects,omitempty"`

	// undated is how many of them have no date.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	Undated int32 `json:"undated,omitempty"`

	// openItems is how many items of the source are not done.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	OpenItems int32 `json:"openItems,omitempty"`

	// failed is the number of selected objects whose item could not be created or updated.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	Failed int32 `json:"failed,omitempty"`

	// outdatedItems is the number of open items that still have values from an earlier template.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	OutdatedItems int32 `json:"outdatedItems,omitempty"`
}

// WorkItemSource makes a WorkItem for each date that other objects have, such as the end of a certificate.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,shortName=wisrc
// +kubebuilder:validation:XValidation:rule="self.metadata.name.size() <= 63",message="metadata.name must have at most 63 characters: it is a label of the items"
// +kubebuilder:printcolumn:name="Resource",type=string,JSONPath=`.spec.resource.resource`
// +kubebuilder:printcolumn:name="Objects",type=integer,JSONPath=`.status.objects`
// +kubebuilder:printcolumn:name="Undated",type=integer,JSONPath=`.status.undated`,description="Objects that have no date"
// +kubebuilder:printcolumn:name="Open",type=integer,JSONPath=`.status.openItems`,description="How many of its items are not done"
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Failed",type=integer,JSONPath=`.status.failed`,description="Objects whose item could not be created or updated"
type WorkItemSource struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the object's standard metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec says which objects have dates, and what is to be done by then.
	// +required
	Spec WorkItemSourceSpec `json:"spec,omitzero"`

	// status is what the operator last recorded. Only the operator writes it.
	// +optional
	// +kubebuilder:default:={"observedGeneration":-1}
	// +structType=atomic
	Status WorkItemSourceStatus `json:"status,omitempty,omitzero"`
}

// WorkItemSourceList is a list of WorkItemSources.
//
// +kubebuilder:object:root=true
type WorkItemSourceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// Items are the WorkItemSources.
	Items []WorkItemSource `json:"items"`
}
