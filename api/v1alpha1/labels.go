// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// LabelValue is a label value of at most 63 characters.
// +kubebuilder:validation:MinLength=0
// +kubebuilder:validation:MaxLength=63
type LabelValue string

// AnnotationValue is an annotation value of at most 4096 characters.
// +kubebuilder:validation:MinLength=0
// +kubebuilder:validation:MaxLength=4096
type AnnotationValue string

// Selector is a label selector. It has the same syntax as a standard Kubernetes label selector,
// with size limits.
type Selector struct {
	// matchLabels contains up to 32 labels that an object must have.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	MatchLabels map[string]LabelValue `json:"matchLabels,omitempty"`

	// matchExpressions lists up to 32 requirements that an object's labels must meet.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	MatchExpressions []SelectorRequirement `json:"matchExpressions,omitempty"`
}

// SelectorRequirement is a requirement on one label.
type SelectorRequirement struct {
	// key is the label key.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=317
	Key string `json:"key,omitempty"`

	// operator is In, NotIn, Exists or DoesNotExist.
	// +required
	// +kubebuilder:validation:Enum=In;NotIn;Exists;DoesNotExist
	Operator metav1.LabelSelectorOperator `json:"operator,omitempty"`

	// values lists up to 256 values for the In and NotIn operators.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	Values []LabelValue `json:"values,omitempty"`
}

// Unbounded converts the selector to a metav1.LabelSelector.
func (s *Selector) Unbounded() *metav1.LabelSelector {
	out := &metav1.LabelSelector{MatchLabels: toStringMap(s.MatchLabels)}
	for _, r := range s.MatchExpressions {
		requirement := metav1.LabelSelectorRequirement{Key: r.Key, Operator: r.Operator}
		for _, value := range r.Values {
			requirement.Values = append(requirement.Values, string(value))
		}
		out.MatchExpressions = append(out.MatchExpressions, requirement)
	}
	return out
}

// ObjectMeta returns copies of the labels and annotations, which the caller may modify. It omits LabelRestoreName,
// because a generated item has no status to wait for.
func (m *WorkItemTemplateMetadata) ObjectMeta() metav1.ObjectMeta {
	labels := toStringMap(m.Labels)
	delete(labels, LabelRestoreName)
	return metav1.ObjectMeta{Labels: labels, Annotations: toStringMap(m.Annotations)}
}

func toStringMap[V ~string](values map[string]V) map[string]string {
	out := make(map[string]string, len(values))
	for key, value := range values {
		out[key] = string(value)
	}
	return out
}

// LabelHeartbeat marks an item that is overdue on purpose, to show a monitoring service that the operator runs. Its value is "true".
const LabelHeartbeat = GroupName + "/heartbeat"
