// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ActionType is the type of a user action.
// +kubebuilder:validation:Enum=Acknowledged;Completed;Cancelled;Snoozed;Reopened;Assigned;Rescheduled;Edited
type ActionType string

// The types of user actions.
const (
	// ActionAcknowledged means that the item was acknowledged.
	ActionAcknowledged ActionType = "Acknowledged"
	// ActionCompleted means that the item was completed.
	ActionCompleted ActionType = "Completed"
	// ActionCancelled means that the item was cancelled.
	ActionCancelled ActionType = "Cancelled"
	// ActionSnoozed means that the item was snoozed.
	ActionSnoozed ActionType = "Snoozed"
	// ActionReopened means that a completion, renewal, cancellation, snooze or acknowledgement was undone.
	ActionReopened ActionType = "Reopened"
	// ActionAssigned means that the assignee was changed or removed.
	ActionAssigned ActionType = "Assigned"
	// ActionRescheduled means that the due time was set, changed or removed.
	ActionRescheduled ActionType = "Rescheduled"
	// ActionEdited means that the item was edited on the team board, or that its due time was confirmed.
	ActionEdited ActionType = "Edited"
)

// Undone is what a Reopened action has undone.
// +kubebuilder:validation:Enum=Completion;Renewal;Cancellation;Snooze;Acknowledgement
type Undone string

// The things that a user can undo.
const (
	// UndoneNothing means that there is nothing to undo, or that an edit has not shown what it undid.
	UndoneNothing         Undone = ""
	UndoneCompletion      Undone = "Completion"
	UndoneRenewal         Undone = "Renewal"
	UndoneCancellation    Undone = "Cancellation"
	UndoneSnooze          Undone = "Snooze"
	UndoneAcknowledgement Undone = "Acknowledgement"
)

// LinkUser describes who used an answer link. It is not verified: anyone can enter any name, and a
// link can be forwarded.
// +kubebuilder:validation:MinProperties=1
type LinkUser struct {
	// name is the name that the user entered. The maximum length is 100 characters.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=100
	Name string `json:"name,omitempty"`

	// recipient is the address or channel to which the link was sent, if the history has it.
	// +optional
	Recipient Recipient `json:"recipient,omitempty"`
}

// LastAction records who last cancelled, snoozed, reopened, assigned or rescheduled an item, for its
// history. Server-side apply replaces it as a whole.
type LastAction struct {
	// type is Cancelled, Snoozed, Reopened, Assigned or Rescheduled.
	// +required
	// +kubebuilder:validation:XValidation:rule="self in ['Cancelled', 'Snoozed', 'Reopened', 'Assigned', 'Rescheduled']",message="type must be Cancelled, Snoozed, Reopened, Assigned or Rescheduled; use spec.completion or spec.acknowledgement for other actions"
	Type ActionType `json:"type,omitempty"`

	// by is the user who took the action. The maximum length is 253 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="by must not contain control characters; remove them"
	By string `json:"by,omitempty"`

	// linkUser describes the user of an answer link. Only the answer page sets it.
	// +optional
	LinkUser *LinkUser `json:"linkUser,omitempty"`

	// time is when the user took the action, in RFC 3339 format with whole seconds.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	Time *metav1.Time `json:"time,omitempty"`

	// note is a free-form comment, for example a reason. The maximum length is 4096 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=4096
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="note must not contain control characters other than tab, newline and carriage return; remove them"
	Note string `json:"note,omitempty"`

	// dueTime is the item's due time after the action, in RFC 3339 format with whole seconds.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// until is the value of spec.snoozedUntil after a Snoozed or Reopened action, in RFC 3339 format
	// with whole seconds. The action is recorded only if the two match.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="until must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	Until *metav1.Time `json:"until,omitempty"`

	// assignee is the value of spec.assignee after an Assigned action, or after a Rescheduled action
	// that also changed it. The assignment is attributed to the user only if the two match.
	// The maximum length is 253 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	Assignee string `json:"assignee,omitempty"`
}

// ActionRecord is a user action in the history of an item.
type ActionRecord struct {
	// type is Acknowledged, Completed, Cancelled, Snoozed, Reopened, Assigned, Rescheduled or Edited.
	// +required
	Type ActionType `json:"type,omitempty"`

	// by is the user who took the action. It is omitted if the change did not name one, as when a
	// manifest is applied.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	By string `json:"by,omitempty"`

	// linkUser describes the user of an answer link. Only the answer page sets it.
	// +optional
	LinkUser *LinkUser `json:"linkUser,omitempty"`

	// note is the user's comment, truncated to 2102 characters.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2102
	Note string `json:"note,omitempty"`

	// time is when the action was taken, according to the user's client.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Time *metav1.Time `json:"time,omitempty"`

	// recordedTime is when the operator recorded the action.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="recordedTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	RecordedTime *metav1.Time `json:"recordedTime,omitempty"`

	// dueTime is the deadline that the action applied to. For Rescheduled, it is the previous one.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// newDueTime is the deadline after a Rescheduled action. It is omitted if the deadline was removed.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="newDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	NewDueTime *metav1.Time `json:"newDueTime,omitempty"`

	// origin is the cause of a Rescheduled action: User, Manifest, Renewal or Undo. The last two follow
	// the Completed or Reopened action that they belong to.
	// +optional
	Origin MoveOrigin `json:"origin,omitempty"`

	// undone is what a Reopened action has undone: Completion, Renewal, Cancellation, Snooze or
	// Acknowledgement. It is omitted if that is unknown.
	// +optional
	Undone Undone `json:"undone,omitempty"`

	// until is when a snooze or an acknowledgement ends.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="until must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Until *metav1.Time `json:"until,omitempty"`

	// assignee is the assignee after an Assigned action. It is omitted if the assignee was removed.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Assignee string `json:"assignee,omitempty"`

	// previousAssignee is the assignee before an Assigned action. It is empty if there was none, and
	// omitted if it is unknown.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	PreviousAssignee *string `json:"previousAssignee,omitempty"`

	// previousTitle is the title that the item had at a Completed, Cancelled or Rescheduled action, if it
	// has changed since. Only builds up to bccaab6f set it.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	PreviousTitle string `json:"previousTitle,omitempty"`

	// missedBefore is the number of actions before this one that left spec.recentActions before the
	// operator could record them.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	MissedBefore int32 `json:"missedBefore,omitempty"`
}

// DeliveryRecord is the result of a notification in the history of an item.
type DeliveryRecord struct {
	// transition is Reminder, Overdue, Escalated or Repeated.
	// +required
	Transition Transition `json:"transition,omitempty"`

	// escalationLevel is the number of the escalation step. It is set only for Escalated.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=8
	EscalationLevel int32 `json:"escalationLevel,omitempty"`

	// providerName is the NotificationProvider, as referenced in the item's spec.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=127
	ProviderName string `json:"providerName,omitempty"`

	// recipient is the recipient that the provider selected for the assignee or the namespace, or else the
	// provider's email addresses or Slack channel, unless the provider is in another namespace.
	// +optional
	Recipient Recipient `json:"recipient,omitempty"`

	// result is Sent, DeadLettered or Held.
	// +required
	Result NotificationPhase `json:"result,omitempty"`

	// reason is a CamelCase reason for the result. It is omitted for an ordinary delivery.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`

	// time is when the notification finished. For combined repeats, it is the time of the latest.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Time *metav1.Time `json:"time,omitempty"`

	// dueTime is the deadline that the notification was about, if it is known.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// count is the number of repeats that this record combines. It is omitted for a single notification.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Count int32 `json:"count,omitempty"`
}

// ActionDigest identifies the value of spec.acknowledgement, spec.completion or spec.lastAction.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=71
type ActionDigest string

// ObservedSpec is the part of an item's spec that the operator last compared with the history. It is
// used to detect actions, and its format can change.
type ObservedSpec struct {
	// dueTime is the last observed due time.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// snoozedUntil is the last observed value of spec.snoozedUntil.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="snoozedUntil must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	SnoozedUntil *metav1.Time `json:"snoozedUntil,omitempty"`

	// title is the last observed value of spec.title.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Title string `json:"title,omitempty"`

	// priority is the last observed value of spec.priority.
	// +optional
	Priority WorkItemPriority `json:"priority,omitempty"`

	// timeZone is the time zone that decided the day of dueTime, if there was one.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone,omitempty"`

	// recorded identifies the acknowledgement, completion and lastAction that the operator has observed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3
	Recorded []ActionDigest `json:"recorded,omitempty"`

	// actionNumber is the number of the last observed record in spec.recentActions.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	ActionNumber int32 `json:"actionNumber,omitempty"`

	// allDay means that dueTime stood for a whole day.
	// +optional
	AllDay bool `json:"allDay,omitempty"`
}

// History contains the latest deadlines, user actions and notifications of an item. It is best-effort:
// it is bounded, and it is lost if the item is deleted.
type History struct {
	// startTime is when the operator began to record the history.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="startTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	StartTime *metav1.Time `json:"startTime,omitempty"`

	// deadlines has the records of the item's deadlines. It is omitted while the item is open for its
	// first due time.
	// +optional
	Deadlines *Deadlines `json:"deadlines,omitempty"`

	// actions lists the latest 32 user actions, oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Actions []ActionRecord `json:"actions,omitempty"`

	// deliveries lists the latest 64 results of notifications, oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Deliveries []DeliveryRecord `json:"deliveries,omitempty"`

	// droppedActions is the number of older records that were removed from actions.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	DroppedActions int32 `json:"droppedActions,omitempty"`

	// droppedDeliveries is the number of older records that were removed from deliveries.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	DroppedDeliveries int32 `json:"droppedDeliveries,omitempty"`

	// observed is the operator's state for detecting actions.
	// +optional
	Observed ObservedSpec `json:"observed,omitempty,omitzero"`
}
