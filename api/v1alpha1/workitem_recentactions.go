// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// MaxRecentActions is the length limit of spec.recentActions.
const MaxRecentActions = 16

// MaxRecordedNoteLength is the number of characters that a record keeps of a note. It fits the longest name and note of a page.
const MaxRecordedNoteLength = 2102

// The admission policies compare the records that a client sends back with the stored ones. So each value has only one spelling:
// times are in UTC, and no string is empty.

// RecentAction is the record of a user action, which is written together with that action.
// Adding a record does not take the action.
type RecentAction struct {
	// number counts the item's records, starting at 1.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Number int32 `json:"number,omitempty"`

	// submission identifies the form that was submitted, so that a page recognizes it if it arrives
	// again. The plugin omits it.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Submission string `json:"submission,omitempty"`

	// type is Acknowledged, Completed, Cancelled, Snoozed, Reopened, Assigned, Rescheduled or Edited.
	// +required
	Type ActionType `json:"type,omitempty"`

	// by is the user who took the action. The maximum length is 253 characters.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="by must not contain control characters; remove them"
	By string `json:"by,omitempty"`

	// linkUser describes the user of an answer link. Only the answer page sets it.
	// +optional
	LinkUser *LinkUser `json:"linkUser,omitempty"`

	// note is the user's comment, or what an edit has changed. The maximum length is 2102 characters.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2102
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="note must not contain control characters other than tab, newline and carriage return; remove them"
	Note string `json:"note,omitempty"`

	// time is when the user took the action.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isUTCTime}}`,message="time must be a UTC time such as 2026-12-01T09:00:00Z, with whole seconds and a year from 1970 to 9999"
	Time *metav1.Time `json:"time,omitempty"`

	// dueTime is the item's due time before the action. It is omitted if the item had none.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isUTCTime}}`,message="dueTime must be a UTC time such as 2026-12-01T09:00:00Z, with whole seconds and a year from 1970 to 9999"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// newDueTime is the item's due time after the action, if that has changed it.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isUTCTime}}`,message="newDueTime must be a UTC time such as 2026-12-01T09:00:00Z, with whole seconds and a year from 1970 to 9999"
	NewDueTime *metav1.Time `json:"newDueTime,omitempty"`

	// completedDueTime is the due time that a Completed action names, if that is not dueTime.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isUTCTime}}`,message="completedDueTime must be a UTC time such as 2026-12-01T09:00:00Z, with whole seconds and a year from 1970 to 9999"
	CompletedDueTime *metav1.Time `json:"completedDueTime,omitempty"`

	// until is when a snooze or an acknowledgement ends.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isUTCTime}}`,message="until must be a UTC time such as 2026-12-01T09:00:00Z, with whole seconds and a year from 1970 to 9999"
	Until *metav1.Time `json:"until,omitempty"`

	// previousSnoozedUntil is the value of spec.snoozedUntil that undoing a Completed or Snoozed action
	// restores. It may have passed, because escalations count from the end of a snooze.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isUTCTime}}`,message="previousSnoozedUntil must be a UTC time such as 2026-12-01T09:00:00Z, with whole seconds and a year from 1970 to 9999"
	PreviousSnoozedUntil *metav1.Time `json:"previousSnoozedUntil,omitempty"`

	// assignee is the assignee after an Assigned action. It is omitted if the assignee was removed.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Assignee string `json:"assignee,omitempty"`
}

// LastActionNumber returns the number of the latest record in spec.recentActions, or 0 if there is none.
func (s *WorkItemSpec) LastActionNumber() int32 {
	if len(s.RecentActions) == 0 {
		return 0
	}
	return s.RecentActions[len(s.RecentActions)-1].Number
}
