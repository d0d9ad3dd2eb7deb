// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// LabelDigest marks an item that a schedule with spec.digest created. Its value is "true".
const LabelDigest = GroupName + "/digest"

// AnnotationDigestTime contains the time at which the planner read the items that a digest lists. An item is a
// digest only if it has both this annotation and LabelDigest.
const AnnotationDigestTime = GroupName + "/digest-time"

// Digest selects the items that a periodic summary lists.
type Digest struct {
	// within is how far ahead the digest looks for due times, for example 30d or 3mo. Overdue items are
	// always listed. Defaults to 30d. It must be between 1m and 520w, or up to 99mo or 9y.
	// +optional
	// +kubebuilder:default="30d"
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{isMonths "self"}} || {{between "self" "1m" "520w"}}`,message="within must be a period such as 30d or 2w, between 1m and 520w, or months or years such as 3mo or 1y"
	Within string `json:"within,omitempty"`

	// selector limits the digest to items with these labels. If omitted, all items are considered.
	// +optional
	Selector *Selector `json:"selector,omitempty"`

	// namespaceSelector selects the namespaces whose items are listed. If omitted, only the schedule's
	// own namespace is listed. An empty selector selects all namespaces. The manager flag
	// --digest-namespaces must name the schedule's namespace; otherwise no digest is created.
	// +optional
	NamespaceSelector *Selector `json:"namespaceSelector,omitempty"`
}
