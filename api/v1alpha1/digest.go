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
	// within is how far ahead the digest looks for due times, in weeks, days, hours and minutes, for
	// example 30d. Overdue items are always listed. Defaults to 30d. It must be between 1m and 520w.
	// +optional
	// +kubebuilder:default="30d"
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,3}w)?([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,7}m)?$') && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60 >= 60 && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60 <= 314496000`,message="within must be a period such as 30d or 2w, between 1m and 520w"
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
