// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Grouping configures how a provider combines notifications into one message.
type Grouping struct {
	// wait is how long the operator collects notifications after the first one becomes due. Items with
	// Critical priority do not wait. Defaults to 30s. It must be between 1s and 10m, and shorter than
	// retry.deadline.
	// +optional
	// +kubebuilder:default="30s"
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "1s" "10m"}}`,message="wait must be a duration such as 30s, between 1s and 10m"
	Wait Duration `json:"wait,omitzero"`
}

// GroupEntry is the short form of a notification, which a grouped message lists instead of the body.
type GroupEntry struct {
	// headline is the one-line summary of the notification.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Headline string `json:"headline,omitempty"`

	// answerURL is the notification's answer link, without its signature.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	AnswerURL string `json:"answerURL,omitempty"`
}
