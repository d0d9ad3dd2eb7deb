// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// WorkItemState is the state that the user gives a WorkItem.
// +kubebuilder:validation:Enum=Active;Completed;Cancelled
type WorkItemState string

// The states of a WorkItem.
const (
	// StateActive means that the item is still to be done.
	StateActive WorkItemState = "Active"
	// StateCompleted means that the item is done. Notifications stop.
	StateCompleted WorkItemState = "Completed"
	// StateCancelled means that the item is no longer needed. Notifications stop.
	StateCancelled WorkItemState = "Cancelled"
)

// WorkItemPriority is how important a WorkItem is. Of the notifications that wait for the same
// provider, those with the highest priority are sent first.
// +kubebuilder:validation:Enum=Low;Normal;High;Critical
type WorkItemPriority string

// The priorities of a WorkItem.
const (
	// PriorityLow is below the default.
	PriorityLow WorkItemPriority = "Low"
	// PriorityNormal is the default.
	PriorityNormal WorkItemPriority = "Normal"
	// PriorityHigh is above the default.
	PriorityHigh WorkItemPriority = "High"
	// PriorityCritical is the highest.
	PriorityCritical WorkItemPriority = "Critical"
)

// WorkItemPhase is the phase of a WorkItem, as the operator last recorded it.
// +kubebuilder:validation:Enum=Open;Overdue;Completed;Cancelled
type WorkItemPhase string

// The phases of a WorkItem. docs/concepts/lifecycle.md shows the transitions.
const (
	// PhaseOpen means that the due time has not passed, or that there is none.
	PhaseOpen WorkItemPhase = "Open"
	// PhaseOverdue means that the due time has passed. The status lists the resulting notifications.
	PhaseOverdue WorkItemPhase = "Overdue"
	// PhaseCompleted means that the user completed the item.
	PhaseCompleted WorkItemPhase = "Completed"
	// PhaseCancelled means that the user cancelled the item.
	PhaseCancelled WorkItemPhase = "Cancelled"
)

// Transition is a change of a WorkItem that people are notified of.
// +kubebuilder:validation:Enum=Overdue;Escalated;Reminder;Repeated;Acknowledged;Cleared
type Transition string

// Transitions that trigger notifications.
const (
	// TransitionOverdue means that the due time passed.
	TransitionOverdue Transition = "Overdue"
	// TransitionEscalated means that an escalation step fired.
	TransitionEscalated Transition = "Escalated"
	// TransitionReminder means that a reminder fired: the item is due soon.
	TransitionReminder Transition = "Reminder"
	// TransitionRepeated means that the item is still overdue after another repeatEvery interval.
	TransitionRepeated Transition = "Repeated"
	// TransitionAcknowledged means that a user acknowledged the item. It is sent only to incident-based services, such as PagerDuty, which
	// keep alerting until they receive it.
	TransitionAcknowledged Transition = "Acknowledged"
	// TransitionCleared means that the item is no longer overdue. It is sent only to providers that were notified of the same occurrence
	// and have spec.onEnd: Tell.
	TransitionCleared Transition = "Cleared"
)

// ClearReason says why a WorkItem is not overdue any more.
// +kubebuilder:validation:Enum=Completed;Cancelled;Rescheduled;Snoozed
type ClearReason string

// Reasons for clearing an overdue item.
const (
	// ClearCompleted means that the item was completed.
	ClearCompleted ClearReason = "Completed"
	// ClearCancelled means that the item was cancelled.
	ClearCancelled ClearReason = "Cancelled"
	// ClearRescheduled means that dueTime was changed or removed.
	ClearRescheduled ClearReason = "Rescheduled"
	// ClearSnoozed means that the item was snoozed.
	ClearSnoozed ClearReason = "Snoozed"
)

// Clearing says what a notification of the transition Cleared is about.
type Clearing struct {
	// reason says why the item is not overdue any more: Completed, Cancelled, Rescheduled or
	// Snoozed.
	// +required
	Reason ClearReason `json:"reason,omitempty"`

	// outboxName names the notification whose incident is resolved. It is absent if the provider
	// hears of all notifications of the occurrence at once.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	OutboxName string `json:"outboxName,omitempty"`
}

// NotificationPhase is the phase of a notification, as its WorkItem reports it.
// +kubebuilder:validation:Enum=Recorded;Pending;Sent;DeadLettered;Held;Superseded
type NotificationPhase string

// The phases of a notification. All but Recorded are also phases of its outbox.
const (
	// NotificationRecorded means that the intent is recorded and no delivery status has been reported yet.
	NotificationRecorded NotificationPhase = "Recorded"
	// NotificationPending means that the notification has an outbox that is not finished.
	NotificationPending NotificationPhase = "Pending"
	// NotificationSent means that the provider accepted the notification.
	NotificationSent NotificationPhase = "Sent"
	// NotificationDeadLettered means that the operator stopped retrying. The outbox gives the reason.
	NotificationDeadLettered NotificationPhase = "DeadLettered"
	// NotificationHeld means that a user must decide whether to replay the notification.
	NotificationHeld NotificationPhase = "Held"
	// NotificationSuperseded means that the notification was no longer needed.
	NotificationSuperseded NotificationPhase = "Superseded"
)

// NotifyTarget names one provider to notify.
type NotifyTarget struct {
	// providerName is the name of a NotificationProvider in the same namespace, such as
	// ops-webhook, or of one that another namespace shares with this one, such as platform/pager:
	// its namespace, a slash and its name. The provider may be created later.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=127
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')`,message="providerName must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit, at most 63, for example ops-webhook; or two with a slash between them for a provider that another namespace shares, for example platform/pager"
	ProviderName string `json:"providerName,omitempty"`
}

// EscalationStep notifies more providers when an item stays overdue.
type EscalationStep struct {
	// after is how long after the due time the step fires, for example 2h or 90m. With 0s it
	// fires at the due time. Maximum 87600h. If the item is snoozed, the time counts from
	// snoozedUntil.
	// +required
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && (duration(self) == duration('0s') || duration(self) >= duration('1ms') && duration(self) <= duration('87600h'))`,message="after must be a duration such as 2h or 1h30m: 0s, or between 1ms and 87600h",messageExpression=`self.matches('^[0-9]+[dw]') ? 'after must be in hours, minutes and seconds: write 24h for 1d, and 168h for 1w' : 'after must be a duration such as 2h or 1h30m: 0s, or between 1ms and 87600h'`
	After metav1.Duration `json:"after"`

	// notify lists the providers to notify at this step; at least 1, at most 16.
	// +required
	// +listType=map
	// +listMapKey=providerName
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	Notify []NotifyTarget `json:"notify,omitempty"`
}

// Link is a page that helps with an item.
type Link struct {
	// title is what the link is called, for example Runbook; at most 128 characters. Without it,
	// people see the URL.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="title must not contain control characters; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd')`,message="title must not have damaged characters (U+FFFD): save the file as UTF-8"
	Title string `json:"title,omitempty"`

	// url is an http or https URL; at most 1024 characters.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != ''`,message="url must be an http or https URL without spaces or letters beyond ASCII, for example https://wiki.example.com/certs"
	URL string `json:"url,omitempty"`
}

// Completion says who completed an item, when, and what they noted. It is written as a whole.
// It does not complete the item: state does.
// +kubebuilder:validation:MinProperties=1
type Completion struct {
	// by is who completed the item; at most 253 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="by must not contain control characters; remove them"
	By string `json:"by,omitempty"`

	// time is when the item was completed, in RFC 3339 with whole seconds. It is for readers;
	// the operator does not use it.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self) <= timestamp('9999-12-31T23:59:59Z')`,message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole seconds, from 1970 to 9999"
	Time *metav1.Time `json:"time,omitempty"`

	// note is a remark, for example a serial number; at most 4096 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=4096
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="note must not contain control characters other than tab, newline and carriage return; remove them"
	Note string `json:"note,omitempty"`

	// dueTime is the dueTime that the item had when it was completed, in RFC 3339 with whole
	// seconds. If the item has a later dueTime, it has to be done again: it is active, although
	// its state is Completed.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self) <= timestamp('9999-12-31T23:59:59Z')`,message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole seconds, from 1970 to 9999"
	DueTime *metav1.Time `json:"dueTime,omitempty"`
}

// Reminder notifies people before an item is due.
type Reminder struct {
	// before is how long before dueTime the reminder is sent: weeks, days, hours and minutes, for
	// example 30d, 2w, 36h or 1d12h. A day has 24 hours. Minimum 1m, maximum 520w.
	// +required
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,3}w)?([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,7}m)?$') && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60 >= 60 && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60 <= 314496000`,message="before must be a period such as 30d, 2w, 36h or 1d12h, between 1m and 520w"
	Before string `json:"before,omitempty"`

	// notify lists the providers to notify; at most 16. Without it, those of spec.notify are
	// notified.
	// +optional
	// +listType=map
	// +listMapKey=providerName
	// +kubebuilder:validation:MaxItems=16
	Notify []NotifyTarget `json:"notify,omitempty"`
}

// Acknowledgement says that somebody has an item that is not done yet. It is written as a whole.
type Acknowledgement struct {
	// by is who has the item; at most 253 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="by must not contain control characters; remove them"
	By string `json:"by,omitempty"`

	// time is when they said so, in RFC 3339 with whole seconds. It is for readers; the operator does
	// not use it.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self) <= timestamp('9999-12-31T23:59:59Z')`,message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole seconds, from 1970 to 9999"
	Time *metav1.Time `json:"time,omitempty"`

	// until is when the acknowledgement ends, in RFC 3339 with whole seconds. Without it, it holds
	// until the occurrence is over.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self) <= timestamp('9999-12-31T23:59:59Z')`,message="until must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole seconds, from 1970 to 9999"
	Until *metav1.Time `json:"until,omitempty"`

	// dueTime is the dueTime that the item had, in RFC 3339 with whole seconds. Before the item is due, the
	// acknowledgement holds only for that one: people are reminded of another one.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self) <= timestamp('9999-12-31T23:59:59Z')`,message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole seconds, from 1970 to 9999"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// note is a remark; at most 4096 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=4096
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="note must not contain control characters other than tab, newline and carriage return; remove them"
	Note string `json:"note,omitempty"`

	// uid is the metadata.uid of the item. An item that is copied or restored has another one, and
	// begins without an acknowledgement.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	UID types.UID `json:"uid,omitempty"`

	// occurrence is the occurrence that is acknowledged: status.occurrence of an item that is
	// overdue, and one more before the item is due.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Occurrence int32 `json:"occurrence,omitempty"`

	// phase is the phase of the item that the person saw: Open or Overdue. The acknowledgement
	// holds only in that phase. Without it, that is the phase in which the operator sees the
	// acknowledgement first. An acknowledgement that is changed counts as a new one.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self in ['Open', 'Overdue']",message="phase must be Open or Overdue, as status.phase was; an item that has ended cannot be acknowledged"
	Phase WorkItemPhase `json:"phase,omitempty"`
}

// WorkItemSpec says what has to be done, by when, and who is notified.
type WorkItemSpec struct {
	// title says in one line what has to be done; 1 to 256 characters. It is part of every
	// notification.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="title must not contain control characters other than tab, newline and carriage return; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd') || (oldSelf.hasValue() && oldSelf.value() == self)`,optionalOldSelf=true,message="title must not have damaged characters (U+FFFD): save the file as UTF-8"
	Title string `json:"title,omitempty"`

	// description has the details; at most 4096 characters. It is part of every notification,
	// where it is shortened if the whole body would be longer than 20 kB.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=4096
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="description must not contain control characters other than tab, newline and carriage return; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd') || (oldSelf.hasValue() && oldSelf.value() == self)`,optionalOldSelf=true,message="description must not have damaged characters (U+FFFD): save the file as UTF-8"
	Description string `json:"description,omitempty"`

	// links lists pages that help with the item, such as a runbook; at most 8. They are part of
	// every notification.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Links []Link `json:"links,omitempty"`

	// dueTime is when the item becomes overdue, in RFC 3339 with whole seconds, for example
	// 2026-12-01T09:00:00Z. Without it the item never becomes overdue. To open an overdue item
	// again, move dueTime into the future.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self) <= timestamp('9999-12-31T23:59:59Z') && self.matches('T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]') && self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T') && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0, 4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0, 4)) % 400 == 0))`,message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole seconds, from 1970 to 9999",messageExpression=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}$') ? 'dueTime lacks a time of day: write ' + self + 'T09:00:00Z' : self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2} ') ? 'dueTime has a space between the date and the time: write a T there, as in 2026-12-01T09:00:00Z' : self.matches('T[0-9:.]+[+-][0-9]{4}$') ? 'dueTime has a time zone without a colon: write ' + self.substring(0, self.size() - 2) + ':' + self.substring(self.size() - 2) : self.matches('T[0-9:.]+$') ? 'dueTime lacks a time zone: add Z for UTC, or an offset such as +01:00' : self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T') && !(self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T') && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0, 4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0, 4)) % 400 == 0))) ? 'dueTime names a day that does not exist: ' + self.substring(0, 10) : 'dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole seconds, from 1970 to 9999'`
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// assignee is who has to do it; at most 253 characters. It is part of every notification.
	// The operator does not use it.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="assignee must not contain control characters; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd') || (oldSelf.hasValue() && oldSelf.value() == self)`,optionalOldSelf=true,message="assignee must not have damaged characters (U+FFFD): save the file as UTF-8"
	Assignee string `json:"assignee,omitempty"`

	// priority is Low, Normal, High or Critical. Defaults to Normal. Of the notifications that
	// wait for the same provider, those with the highest priority are sent first.
	// +optional
	// +kubebuilder:default=Normal
	Priority WorkItemPriority `json:"priority,omitempty"`

	// state is Active, Completed or Cancelled. Defaults to Active. Once the item is completed
	// or cancelled, notifications that were not accepted yet are no longer sent. To open the
	// item again, set state to Active, or set a dueTime that is later than completion.dueTime.
	// +optional
	// +kubebuilder:default=Active
	State WorkItemState `json:"state,omitempty"`

	// completion says who completed the item and when. It goes with the state Completed. Leave
	// it out of manifests: then deploying them again does not undo it.
	// +optional
	// +structType=atomic
	Completion *Completion `json:"completion,omitempty"`

	// snoozedUntil puts the item off until a time, in RFC 3339 with whole seconds. The item is
	// due at dueTime or at snoozedUntil, whichever is later, and nobody is notified before.
	// Leave it out of manifests: then deploying them again does not undo it.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self) <= timestamp('9999-12-31T23:59:59Z') && self.matches('T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]') && self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T') && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0, 4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0, 4)) % 400 == 0))`,message="snoozedUntil must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole seconds, from 1970 to 9999",messageExpression=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}$') ? 'snoozedUntil lacks a time of day: write ' + self + 'T09:00:00Z' : self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2} ') ? 'snoozedUntil has a space between the date and the time: write a T there, as in 2026-12-01T09:00:00Z' : self.matches('T[0-9:.]+[+-][0-9]{4}$') ? 'snoozedUntil has a time zone without a colon: write ' + self.substring(0, self.size() - 2) + ':' + self.substring(self.size() - 2) : self.matches('T[0-9:.]+$') ? 'snoozedUntil lacks a time zone: add Z for UTC, or an offset such as +01:00' : self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T') && !(self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T') && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0, 4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0, 4)) % 400 == 0))) ? 'snoozedUntil names a day that does not exist: ' + self.substring(0, 10) : 'snoozedUntil must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole seconds, from 1970 to 9999'`
	SnoozedUntil *metav1.Time `json:"snoozedUntil,omitempty"`

	// notify lists the providers to notify when the item becomes overdue; at most 16. Without
	// it nobody is notified at that time.
	// +optional
	// +listType=map
	// +listMapKey=providerName
	// +kubebuilder:validation:MaxItems=16
	Notify []NotifyTarget `json:"notify,omitempty"`

	// acknowledgement says who has the item while it is not done. As long as it holds, no reminder, no
	// repetition and no further step of escalations is sent. Leave it out of manifests: then
	// deploying them again does not undo it.
	// +optional
	// +structType=atomic
	Acknowledgement *Acknowledgement `json:"acknowledgement,omitempty"`

	// reminders notify people before dueTime; at most 8. If the times of several have passed at once,
	// only the last one is sent.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:XValidation:rule="[self.map(r, int('0'+r.before.find('[0-9]+w').replace('w',''))*604800+int('0'+r.before.find('[0-9]+d').replace('d',''))*86400+int('0'+r.before.find('[0-9]+h').replace('h',''))*3600+int('0'+r.before.find('[0-9]+m').replace('m',''))*60)].all(all, all.all(s, all.exists_one(o, o == s)))",message="each reminder must have another length of time before dueTime; 1d and 24h are the same"
	Reminders []Reminder `json:"reminders,omitempty"`

	// repeatEvery notifies those again who were notified last, as long as the item is overdue: every
	// so many weeks, days, hours and minutes, for example 1d or 4h. It counts from the time from
	// which the item is overdue. Minimum 5m, maximum 520w. PagerDuty repeats by itself.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,3}w)?([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,7}m)?$') && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60 >= 300 && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60 <= 314496000`,message="repeatEvery must be a period such as 1d, 4h or 30m, between 5m and 520w"
	RepeatEvery string `json:"repeatEvery,omitempty"`

	// escalations notify more providers the longer the item stays overdue; at most 8 steps, in
	// increasing order of `after`.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:XValidation:rule="self.exists(e, !e.after.matches('^([0-9.]+(ms|s|m|h))+$')) || (self.map(e, duration(e.after)).isSorted() && self.all(e, self.exists_one(o, duration(o.after) == duration(e.after))))",message="escalations must be in increasing order of after, each longer than the one before; reorder or change them"
	Escalations []EscalationStep `json:"escalations,omitempty"`
}

// Intent is the decision to notify one provider of one transition. It is recorded in the same
// write as the transition. The operator makes the outbox from it.
type Intent struct {
	// outboxName is the name of the notification's NotificationOutbox.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	OutboxName string `json:"outboxName,omitempty"`

	// idempotencyKey identifies the notification at the provider:
	// work-item:<uid>:status:<transition>:<occurrence>:<providerName>.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	IdempotencyKey string `json:"idempotencyKey,omitempty"`

	// transition is what the provider is notified of: Overdue, Escalated, Reminder, Repeated,
	// Acknowledged or Cleared.
	// +required
	Transition Transition `json:"transition,omitempty"`

	// cleared says what a notification of the transition Cleared is about. It is absent for the
	// other transitions.
	// +optional
	Cleared *Clearing `json:"cleared,omitempty"`

	// acknowledges names the notification whose incident is acknowledged. It is absent for the
	// transitions other than Acknowledged.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Acknowledges string `json:"acknowledges,omitempty"`

	// escalationLevel is the number of the escalation step that fired, counted from 1. It is
	// absent for the other transitions.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=8
	EscalationLevel int32 `json:"escalationLevel,omitempty"`

	// occurrence says which occurrence this is, counted from 1. An occurrence begins each time
	// the item becomes overdue. A reminder belongs to the one to come.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Occurrence int32 `json:"occurrence,omitempty"`

	// providerName names the NotificationProvider to notify, as the item does.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=127
	ProviderName string `json:"providerName,omitempty"`

	// transitionTime is when the transition was recorded.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	TransitionTime *metav1.Time `json:"transitionTime,omitempty"`

	// phase is Recorded, Pending, Sent, DeadLettered, Held or Superseded. It can lag behind the
	// outbox, whose phase is always up to date.
	// +required
	Phase NotificationPhase `json:"phase,omitempty"`

	// reason says in one CamelCase word why the notification ended, or is about to end. It is
	// absent if phase says enough.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`
}

// WorkItemStatus is what the operator last recorded about the item. Only the WorkItem
// controller writes it.
type WorkItemStatus struct {
	// conditions has Ready, Overdue and Notified. Acknowledged, Reconciling, Stalled and
	// ProviderMissing are present only while they are True.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.lastTransitionTime.getFullYear() >= 1970 && c.lastTransitionTime.getFullYear() <= 9999)",message="lastTransitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// observedGeneration is the metadata.generation that this status is based on. It is -1
	// until the operator has processed the item.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// phase is Open, Overdue, Completed or Cancelled.
	// +optional
	Phase WorkItemPhase `json:"phase,omitempty"`

	// overdueTime is the due time that passed when the latest occurrence began.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="overdueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	OverdueTime *metav1.Time `json:"overdueTime,omitempty"`

	// occurrenceTime is when the latest occurrence was recorded.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="occurrenceTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	OccurrenceTime *metav1.Time `json:"occurrenceTime,omitempty"`

	// transitionTime is when the operator last recorded a change of phase, occurrence or
	// escalationLevel.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	TransitionTime *metav1.Time `json:"transitionTime,omitempty"`

	// occurrence is how many times the item has become overdue.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	Occurrence int32 `json:"occurrence,omitempty"`

	// escalationLevel is how many escalation steps have fired in the latest occurrence.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=8
	EscalationLevel int32 `json:"escalationLevel,omitempty"`

	// notifyOccurrence is the latest occurrence that follows changes of notify and escalations.
	// While it lasts, a provider that is added to them is notified, and one that is removed is
	// not. An occurrence that an earlier version of the operator began does not follow such
	// changes.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	NotifyOccurrence int32 `json:"notifyOccurrence,omitempty"`

	// completedDueTime is the dueTime that the item had when the operator last saw it
	// completed. It is absent for an item that is not completed.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="completedDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	CompletedDueTime *metav1.Time `json:"completedDueTime,omitempty"`

	// reminderDueTime is the dueTime for which reminders are sent. If it was moved, reminderStartTime
	// is when the operator saw that: reminders whose time had passed by then are not sent. Both are
	// absent for an item without reminders.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="reminderDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ReminderDueTime *metav1.Time `json:"reminderDueTime,omitempty"`

	// reminderStartTime belongs to reminderDueTime.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="reminderStartTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ReminderStartTime *metav1.Time `json:"reminderStartTime,omitempty"`

	// acknowledgedPhase is the phase in which the operator first saw an acknowledgement that names
	// none.
	// +optional
	AcknowledgedPhase WorkItemPhase `json:"acknowledgedPhase,omitempty"`

	// acknowledgementDigest says which acknowledgement acknowledgedPhase is about: sha256: and the SHA-256
	// digest of it, in 64 lower-case hexadecimal digits.
	// +optional
	// +kubebuilder:validation:MinLength=71
	// +kubebuilder:validation:MaxLength=71
	AcknowledgementDigest string `json:"acknowledgementDigest,omitempty"`

	// notifications has one entry for each notification of the latest occurrence. Entries of
	// earlier occurrences stay until their end is reported.
	// +optional
	// +listType=map
	// +listMapKey=outboxName
	// +kubebuilder:validation:MaxItems=2048
	Notifications []Intent `json:"notifications,omitempty"`
}

// WorkItem is something that has to be done by a due time. When that time passes, the operator
// notifies the providers that the item names.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=wi,categories=workitem-objects
// +kubebuilder:selectablefield:JSONPath=`.status.phase`
// +kubebuilder:selectablefield:JSONPath=`.spec.assignee`
// +kubebuilder:selectablefield:JSONPath=`.spec.priority`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`,description="Open, Overdue, Completed or Cancelled"
// +kubebuilder:printcolumn:name="Priority",type=string,JSONPath=`.spec.priority`
// +kubebuilder:printcolumn:name="Due",type=string,JSONPath=`.spec.dueTime`,description="When the item becomes overdue"
// +kubebuilder:printcolumn:name="Assignee",type=string,JSONPath=`.spec.assignee`
// +kubebuilder:printcolumn:name="Notified",type=string,JSONPath=`.status.conditions[?(@.type=="Notified")].status`,description="Whether everybody who has to be notified was notified"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type WorkItem struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the object's standard metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec says what has to be done, by when, and who is notified.
	// +required
	Spec WorkItemSpec `json:"spec"`

	// status is what the operator last recorded. Only the operator writes it.
	// +optional
	// +kubebuilder:default:={"observedGeneration":-1}
	// +structType=atomic
	Status WorkItemStatus `json:"status,omitempty,omitzero"`
}

// WorkItemList is a list of WorkItems.
//
// +kubebuilder:object:root=true
type WorkItemList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// Items are the WorkItems.
	Items []WorkItem `json:"items"`
}

// WorkItemReference names one WorkItem by its name and UID.
type WorkItemReference struct {
	// name is the name of a WorkItem in the same namespace.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// uid is the WorkItem's UID. A WorkItem that is deleted and created again has the same
	// name, but another UID.
	// +required
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-0-9a-zA-Z]+$')`,message="uid must be the metadata.uid of a WorkItem, for example 5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10"
	UID types.UID `json:"uid,omitempty"`
}
