// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// WorkItemState is the desired state of a WorkItem.
// +kubebuilder:validation:Enum=Active;Completed;Cancelled
type WorkItemState string

// The states of a WorkItem.
const (
	// StateActive means that the item is neither completed nor cancelled.
	StateActive WorkItemState = "Active"
	// StateCompleted means that the item is done. Notifications stop.
	StateCompleted WorkItemState = "Completed"
	// StateCancelled means that the item is no longer needed. Notifications stop.
	StateCancelled WorkItemState = "Cancelled"
)

// WorkItemPriority is the priority of a WorkItem. When several notifications are queued for one
// provider, higher priorities are sent first.
// +kubebuilder:validation:Enum=Low;Normal;High;Critical
type WorkItemPriority string

// The priorities of a WorkItem.
const (
	// PriorityLow is the lowest priority.
	PriorityLow WorkItemPriority = "Low"
	// PriorityNormal is the default priority.
	PriorityNormal WorkItemPriority = "Normal"
	// PriorityHigh is the second-highest priority.
	PriorityHigh WorkItemPriority = "High"
	// PriorityCritical is the highest priority.
	PriorityCritical WorkItemPriority = "Critical"
)

// WorkItemPhase is the observed phase of a WorkItem.
// +kubebuilder:validation:Enum=Open;Overdue;Completed;Cancelled
type WorkItemPhase string

// The phases of a WorkItem. docs/concepts/lifecycle.md describes them.
const (
	// PhaseOpen means that the due time has not passed, or the item has no due time.
	PhaseOpen WorkItemPhase = "Open"
	// PhaseOverdue means that the due time has passed. The status lists the resulting notifications.
	PhaseOverdue WorkItemPhase = "Overdue"
	// PhaseCompleted means that the user completed the item.
	PhaseCompleted WorkItemPhase = "Completed"
	// PhaseCancelled means that the user cancelled the item.
	PhaseCancelled WorkItemPhase = "Cancelled"
)

// Transition is a WorkItem lifecycle event that triggers a notification.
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
	// TransitionRepeated means that the item is still overdue after another repeatEvery interval, after its acknowledgement or
	// its due day ended, or after it was reassigned.
	TransitionRepeated Transition = "Repeated"
	// TransitionAcknowledged means that a user acknowledged the item. It is sent only to providers with spec.onAcknowledge: Notify.
	TransitionAcknowledged Transition = "Acknowledged"
	// TransitionCleared means that the item was completed, cancelled, rescheduled or snoozed, or that an incident was replaced.
	// It is sent only to providers that were notified of the same deadline and have spec.onEnd: Notify.
	TransitionCleared Transition = "Cleared"
)

// ClearReason is the reason for a Cleared notification.
// +kubebuilder:validation:Enum=Completed;Cancelled;Rescheduled;Snoozed;Replaced
type ClearReason string

// Reasons for clearing an overdue item.
const (
	// ClearCompleted means that the item was completed.
	ClearCompleted ClearReason = "Completed"
	// ClearCancelled means that the item was cancelled.
	ClearCancelled ClearReason = "Cancelled"
	// ClearRescheduled means that the due time was changed or removed.
	ClearRescheduled ClearReason = "Rescheduled"
	// ClearSnoozed means that the item was snoozed.
	ClearSnoozed ClearReason = "Snoozed"
	// ClearReplaced means that a repeat opened a new incident in place of an acknowledged one. The item is still overdue.
	ClearReplaced ClearReason = "Replaced"
)

// ClearCause is what a Cleared notification announces, if it withdraws no earlier one.
// +kubebuilder:validation:Enum=Reassigned;NotRenewed
type ClearCause string

// Causes of a Cleared notification.
const (
	// TicketReassigned means that the assignee was changed or removed.
	TicketReassigned ClearCause = "Reassigned"
	// ClearNotRenewed means that an edit has completed an item with spec.renewal without a next due time.
	ClearNotRenewed ClearCause = "NotRenewed"
)

// RepeatCause is the reason for a Repeated notification that neither repeatEvery nor the end of a day caused.
// +kubebuilder:validation:Enum=AcknowledgementEnded;Reassigned
type RepeatCause string

// Causes of a repeat.
const (
	// RepeatAcknowledgementEnded means that the acknowledgement of an overdue item expired or was removed.
	RepeatAcknowledgementEnded RepeatCause = "AcknowledgementEnded"
	// RepeatReassigned means that the item has a new assignee, for whom the provider has a different recipient.
	RepeatReassigned RepeatCause = "Reassigned"
)

// Clearing contains the details of a Cleared notification.
type Clearing struct {
	// reason is what happened to the item: Completed, Cancelled, Rescheduled or Snoozed. It
	// is Replaced if the item is still overdue and a new incident replaces an acknowledged one.
	// +required
	Reason ClearReason `json:"reason,omitempty"`

	// outboxName is the name of the NotificationOutbox whose incident this notification resolves. It
	// is omitted if the provider receives one Cleared notification for the whole thread or ticket.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	OutboxName string `json:"outboxName,omitempty"`

	// ticket is what the notification does to the deadline's ticket: Update, Close or Reopen. It is set
	// only for a Ticket provider with comments.
	// +optional
	Ticket TicketChange `json:"ticket,omitempty"`

	// openedBy is the provider that opened the ticket, if it no longer exists and another one changes the
	// ticket in its place.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=127
	OpenedBy string `json:"openedBy,omitempty"`

	// cause is Reassigned if the notification only announces a new assignee in a ticket. The reason
	// is then Rescheduled. It is NotRenewed if the notification announces that a completion has ended
	// an item's renewals.
	// +optional
	Cause ClearCause `json:"cause,omitempty"`
}

// NotificationPhase is the delivery phase of a notification, as reported in the WorkItem status.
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

// NotifyTarget references a NotificationProvider to notify.
type NotifyTarget struct {
	// providerName is the name of a NotificationProvider in the same namespace, for example
	// ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
	// example platform/pager. The provider does not need to exist yet.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=127
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')`,message="providerName must be a DNS label such as ops-webhook (up to 63 lowercase letters, digits and '-', starting and ending with a letter or digit), or namespace/name for a shared provider, such as platform/pager"
	ProviderName string `json:"providerName,omitempty"`
}

// EscalationStep notifies additional providers when an item remains overdue.
type EscalationStep struct {
	// after is the delay between the due time and this step, for example 2h or 3d. A step with 0s
	// fires at the due time. For a snoozed item, the delay is measured from snoozedUntil. The maximum
	// is 3650d.
	// +required
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "1ms" "3650d"}} || {{between "self" "0s" "0s"}}`,message="after must be a duration such as 2h, 3d or 1d12h, without fractions of days, and either 0s or between 1ms and 3650d"
	After Duration `json:"after"`

	// notify lists the providers to notify at this step. It must have 1 to 16 entries.
	// +required
	// +listType=map
	// +listMapKey=providerName
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	Notify []NotifyTarget `json:"notify,omitempty"`
}

// Link is a web page related to an item, such as a runbook.
type Link struct {
	// title is the link text, for example Runbook. Defaults to the URL. The maximum length is 128
	// characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="title must not contain control characters; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd')`,message="title must not contain the Unicode replacement character (U+FFFD); save the file as UTF-8"
	Title string `json:"title,omitempty"`

	// url is the HTTP or HTTPS address of the page. The maximum length is 1024 characters.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != ''`,message="url must be an http or https URL without spaces or non-ASCII characters, for example https://wiki.example.com/certs"
	URL string `json:"url,omitempty"`
}

// Completion records who completed an item and when. Setting it does not complete the item; set
// spec.state to do that. Server-side apply replaces it as a whole.
// +kubebuilder:validation:MinProperties=1
type Completion struct {
	// by is the user who completed the item. The maximum length is 253 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="by must not contain control characters; remove them"
	By string `json:"by,omitempty"`

	// linkUser describes the user of an answer link. Only the answer page sets it.
	// +optional
	LinkUser *LinkUser `json:"linkUser,omitempty"`

	// time is when the item was completed, in RFC 3339 format with whole seconds. It is informational
	// and does not affect the item's phase.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	Time *metav1.Time `json:"time,omitempty"`

	// note is a free-form comment, for example a certificate serial number. The maximum length is 4096
	// characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=4096
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="note must not contain control characters other than tab, newline and carriage return; remove them"
	Note string `json:"note,omitempty"`

	// dueTime is the item's due time when the item was completed, in RFC 3339 format with whole
	// seconds. If the due time moves past this time, the item becomes active again even though
	// spec.state is Completed.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// dueDate is the completed due day, in place of dueTime. If both are set, the later one counts.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`{{isDate}}`,message="dueDate must be a day that exists, written as 2027-03-01, from 1971 to 9998; for a time of day, use dueTime"
	DueDate Date `json:"dueDate,omitempty"`
}

// Reminder sends a notification before an item is due.
type Reminder struct {
	// before is how long before the due time the reminder is sent, for example 30d, 2w, 36h or 1d12h. A day
	// is 24 hours. It must be between 1m and 520w. It can also be calendar months (1mo to 99mo) or years
	// (1y to 9y), which are counted in the item's time zone.
	// +required
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{isMonths "self"}} || {{between "self" "1m" "520w"}}`,message="before must be a period such as 30d, 2w, 36h or 1d12h, between 1m and 520w, or months or years such as 3mo or 1y"
	Before string `json:"before,omitempty"`

	// notify lists up to 16 providers that receive the reminder. Defaults to the providers in
	// spec.notify.
	// +optional
	// +listType=map
	// +listMapKey=providerName
	// +kubebuilder:validation:MaxItems=16
	Notify []NotifyTarget `json:"notify,omitempty"`
}

// Acknowledgement records that a user is working on an item. Server-side apply replaces it as a
// whole.
type Acknowledgement struct {
	// by is the user who acknowledged the item. The maximum length is 253 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="by must not contain control characters; remove them"
	By string `json:"by,omitempty"`

	// linkUser describes the user of an answer link. Only the answer page sets it.
	// +optional
	LinkUser *LinkUser `json:"linkUser,omitempty"`

	// time is when the item was acknowledged, in RFC 3339 format with whole seconds. It is
	// informational and does not affect how long the acknowledgement applies.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	Time *metav1.Time `json:"time,omitempty"`

	// until is when the acknowledgement expires, in RFC 3339 format with whole seconds. If omitted,
	// the acknowledgement of an overdue item lasts for 24 hours, and that of an open item until it is due.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="until must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	Until *metav1.Time `json:"until,omitempty"`

	// dueTime is the item's due time when the item was acknowledged, in RFC 3339 format with
	// whole seconds. An acknowledgement given before the item is due applies only to this due time, so
	// reminders resume if the item is rescheduled.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}}`,message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// note is a free-form comment. The maximum length is 4096 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=4096
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="note must not contain control characters other than tab, newline and carriage return; remove them"
	Note string `json:"note,omitempty"`

	// uid is the metadata.uid of the acknowledged item. A copy has a different UID, so the
	// acknowledgement does not apply to it. It does apply to an item that was restored with its status.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	UID types.UID `json:"uid,omitempty"`

	// occurrence is the occurrence that the acknowledgement applies to. Use status.occurrence for an
	// overdue item, and status.occurrence plus 1 for an item that is not due yet.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Occurrence int32 `json:"occurrence,omitempty"`

	// phase is the phase of the item when the user acknowledged it: Open or Overdue. The
	// acknowledgement applies only in that phase. Defaults to the phase in which the operator first
	// observes the acknowledgement. A modified acknowledgement is treated as a new one.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self in ['Open', 'Overdue']",message="phase must be Open or Overdue; a completed or cancelled item cannot be acknowledged"
	Phase WorkItemPhase `json:"phase,omitempty"`
}

// WorkItemSpec defines a task, its due time and the providers to notify.
// +kubebuilder:validation:XValidation:rule="!has(self.dueDate) || !has(self.dueTime)",message="dueDate and dueTime must not both be set; remove one from the manifest, or from the stored item by patching it to null"
// +kubebuilder:validation:XValidation:rule="!has(self.dueDate) || !has(self.allDay) || self.allDay",message="allDay must not be false with dueDate; remove allDay, or use dueTime for a time of day"
type WorkItemSpec struct {
	// title is a one-line summary of the task, included in notifications. It must be 1 to 256
	// characters long.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="title must not contain control characters other than tab, newline and carriage return; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd') || (oldSelf.hasValue() && oldSelf.value() == self)`,optionalOldSelf=true,message="title must not contain the Unicode replacement character (U+FFFD); save the file as UTF-8"
	Title string `json:"title,omitempty"`

	// description contains the details of the task. The maximum length is 4096 characters.
	// Notifications include it, truncated if the payload would exceed 20 kB.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=4096
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="description must not contain control characters other than tab, newline and carriage return; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd') || (oldSelf.hasValue() && oldSelf.value() == self)`,optionalOldSelf=true,message="description must not contain the Unicode replacement character (U+FFFD); save the file as UTF-8"
	Description string `json:"description,omitempty"`

	// links lists up to 8 related pages, such as a runbook. Notifications include them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Links []Link `json:"links,omitempty"`

	// dueDate is the day on which the item is due, for example 2027-03-01. It means the same as allDay
	// with a dueTime of 09:00 on that day. Set either dueDate or dueTime.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`{{isDate}}`,message="dueDate must be a day that exists, written as 2027-03-01, from 1971 to 9998; for a time of day, use dueTime"
	DueDate Date `json:"dueDate,omitempty"`

	// dueTime is when the item becomes overdue, in RFC 3339 format with whole seconds, for example
	// 2026-12-01T09:00:00Z. Without it or dueDate, the item never becomes overdue. Moving either into the
	// future returns an overdue item to the Open phase.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}} && self.matches('T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]') && self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T') && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0, 4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0, 4)) % 400 == 0))`,message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999",messageExpression=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}$') ? 'dueTime is missing the time of day; for a whole day, use dueDate: ' + self : self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2} ') ? 'dueTime has a space between the date and the time; use T as the separator, as in 2026-12-01T09:00:00Z' : self.matches('T[0-9:.]+[+-][0-9]{4}$') ? 'dueTime is missing the colon in its UTC offset; use ' + self.substring(0, self.size() - 2) + ':' + self.substring(self.size() - 2) : self.matches('T[0-9:.]+$') ? 'dueTime is missing the time zone; add Z for UTC, or an offset such as +01:00' : self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T') && !(self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T') && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0, 4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0, 4)) % 400 == 0))) ? 'dueTime is not a valid calendar date: ' + self.substring(0, 10) : 'dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999'`
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// timeZone is the IANA time zone in which the item's days are shown, entered and counted, for
	// example Australia/Sydney. It does not change the instant of dueTime. With dueDate, it defaults to
	// renewal.timeZone, the namespace's annotation workitem.dev/time-zone, the class's time zone or UTC.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isZone}}`,message="timeZone must be an IANA time zone name, for example Europe/Berlin or UTC",optionalOldSelf=true
	TimeZone string `json:"timeZone,omitempty"`

	// allDay means that the work is on time until the day of dueTime ends. That day is shown without
	// a time, and is the one in timeZone, or else in renewal.timeZone or UTC. The item still notifies
	// and enters the Overdue phase at dueTime, and notifies once more if the day ends unfinished.
	// +optional
	AllDay bool `json:"allDay,omitempty"`

	// renewal supplies the next due time when a user completes the item with the kubectl plugin, on
	// the answer page or on the team board. The operator does not renew an item by itself.
	// +optional
	// +structType=atomic
	Renewal *Renewal `json:"renewal,omitempty"`

	// rescheduled replaces dueTime or dueDate after a user has renewed or rescheduled the item. It stops
	// applying when that field changes, except to a time that was already completed. Omit it from
	// manifests in Git so that reapplying them does not overwrite it.
	// +optional
	// +structType=atomic
	Rescheduled *Rescheduled `json:"rescheduled,omitempty"`

	// assignee is the user or team responsible for the item. Notifications include it, and Slack,
	// MicrosoftTeams and Email providers can route by it with spec.recipients. Changing it ends the
	// acknowledgement and, after a reminder or while the item is overdue, notifies the new recipient.
	// The maximum length is 253 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="assignee must not contain control characters; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd') || (oldSelf.hasValue() && oldSelf.value() == self)`,optionalOldSelf=true,message="assignee must not contain the Unicode replacement character (U+FFFD); save the file as UTF-8"
	Assignee string `json:"assignee,omitempty"`

	// priority is Low, Normal, High or Critical. Defaults to Normal. When several notifications are
	// queued for one provider, higher priorities are sent first.
	// +optional
	// +kubebuilder:default=Normal
	Priority WorkItemPriority `json:"priority,omitempty"`

	// state is the desired state: Active, Completed or Cancelled. Defaults to Active. Completing or
	// cancelling an item stops its undelivered notifications. It holds for the current deadline: to
	// reopen the item, set state to Active, or give it another dueTime that is later or still ahead.
	// +optional
	// +kubebuilder:default=Active
	State WorkItemState `json:"state,omitempty"`

	// completion records who completed the item and when. Set it together with state: Completed. Omit
	// it from manifests in Git so that reapplying them does not overwrite it.
	// +optional
	// +structType=atomic
	Completion *Completion `json:"completion,omitempty"`

	// snoozedUntil snoozes the item until the given time, in RFC 3339 format with whole seconds. The
	// item becomes overdue at the later of dueTime and snoozedUntil, and notifications are suppressed
	// during the snooze. The snooze lapses if the item gets another deadline. Omit it from manifests in
	// Git so that reapplying them does not overwrite it.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isTime}} && self.matches('T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]') && self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T') && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0, 4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0, 4)) % 400 == 0))`,message="snoozedUntil must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999",messageExpression=`self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}$') ? 'snoozedUntil is missing the time of day; use ' + self + 'T09:00:00Z' : self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2} ') ? 'snoozedUntil has a space between the date and the time; use T as the separator, as in 2026-12-01T09:00:00Z' : self.matches('T[0-9:.]+[+-][0-9]{4}$') ? 'snoozedUntil is missing the colon in its UTC offset; use ' + self.substring(0, self.size() - 2) + ':' + self.substring(self.size() - 2) : self.matches('T[0-9:.]+$') ? 'snoozedUntil is missing the time zone; add Z for UTC, or an offset such as +01:00' : self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T') && !(self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T') && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0, 4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0, 4)) % 400 == 0))) ? 'snoozedUntil is not a valid calendar date: ' + self.substring(0, 10) : 'snoozedUntil must be an RFC 3339 time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds, a time zone and a year from 1970 to 9999'`
	SnoozedUntil *metav1.Time `json:"snoozedUntil,omitempty"`

	// className is the WorkItemClass that supplies notify, reminders, repeatEvery and escalations if the
	// item omits them, and the time zone of a dueDate. An item without className and without notify gets
	// the class in its namespace's annotation workitem.dev/class, or else the class named default.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')`,message="className must be the name of a WorkItemClass, in lowercase letters, digits, '-' and '.'"
	ClassName string `json:"className,omitempty"`

	// notify lists up to 16 providers to notify when the item becomes overdue. Defaults to those of the
	// item's class. An empty list means none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(a, self.exists_one(b, b.providerName == a.providerName))",message="notify must not name a provider twice"
	Notify []NotifyTarget `json:"notify,omitzero"`

	// acknowledgement records that a user is working on the item. While it applies, reminders, repeats
	// and further escalation steps are suppressed. Omit it from manifests in Git so that reapplying
	// them does not overwrite it.
	// +optional
	// +structType=atomic
	Acknowledgement *Acknowledgement `json:"acknowledgement,omitempty"`

	// lastAction records who last cancelled, snoozed, reopened, assigned or rescheduled the item.
	// Set it together with the change that it describes. Omit it from manifests in Git.
	// +optional
	// +structType=atomic
	LastAction *LastAction `json:"lastAction,omitempty"`

	// recentActions lists the latest 16 actions that users took with the kubectl plugin or on a page,
	// oldest first. The operator copies them to the history. Omit it from manifests in Git.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="[self.map(a, a.number)].all(l, l.isSorted() && l.all(n, l.indexOf(n) == l.lastIndexOf(n)))",message="recentActions must be in increasing order of number, without duplicates"
	RecentActions []RecentAction `json:"recentActions,omitempty"`

	// reminders lists up to 8 notifications to send before dueTime. If several reminders are due at
	// once, only the latest is sent. Defaults to those of the item's class. An empty list means none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:XValidation:rule=`self.exists(r, !{{isMonths "r.before"}} && !{{isDuration "r.before"}}) || [self.map(r, r.before.endsWith('mo') ? timestamp(-int(r.before.find('[0-9]+'))) : r.before.endsWith('y') ? timestamp(-12 * int(r.before.find('[0-9]+'))) : {{length "r.before"}})].all(l, l.all(t, l.exists_one(o, o == t)))`,message="each reminder must have a different before value; 1d and 24h count as the same value, as do 1y and 12mo"
	Reminders []Reminder `json:"reminders,omitzero"`

	// repeatEvery is the interval for re-notifying the most recently notified providers while the item
	// is overdue, for example 1d or 4h. Intervals are measured from
	// the time the item became overdue. It must be between 5m and 520w. A repeat to PagerDuty
	// triggers the same incident again, unless the operator acknowledged that incident.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "5m" "520w"}}`,message="repeatEvery must be a period such as 1d, 4h or 30m, between 5m and 520w"
	RepeatEvery string `json:"repeatEvery,omitempty"`

	// escalations lists up to 8 steps that notify additional providers while the item remains overdue.
	// The steps must be in increasing order of `after`. Defaults to those of the item's class. An empty
	// list means none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:XValidation:rule=`self.exists(e, !{{isDuration "e.after"}}) || [self.map(e, {{length "e.after"}})].all(l, l.isSorted() && l.all(t, l.exists_one(o, o == t)))`,message="escalations must be in increasing order of after, without duplicates; reorder the steps or change their after values"
	Escalations []EscalationStep `json:"escalations,omitzero"`
}

// Intent records that one provider must be notified of one transition. The operator stores it in
// the same status update as the transition, and then creates a NotificationOutbox from it.
type Intent struct {
	// outboxName is the name of the NotificationOutbox that delivers the notification.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	OutboxName string `json:"outboxName,omitempty"`

	// idempotencyKey identifies the notification to the receiver. Its format is
	// `work-item:<uid>:status:<transition>:<occurrence>:<providerName>`.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	IdempotencyKey string `json:"idempotencyKey,omitempty"`

	// previousKey is the idempotency key that the notification had before the item was restored from a
	// backup. The notification may have been sent with that key after the backup was taken.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	PreviousKey string `json:"previousKey,omitempty"`

	// incidentKey identifies the incident that the notification triggers, such as the dedup_key in
	// PagerDuty. A repeat can have the key of an earlier notification. It is omitted for providers
	// without incidents. For other providers, an omitted value means idempotencyKey.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	IncidentKey string `json:"incidentKey,omitempty"`

	// receipt identifies the incident, ticket or editable message of the notification. It is needed to
	// update that when the NotificationOutbox no longer exists, for example after a restore.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Receipt string `json:"receipt,omitempty"`

	// ticketIdentity is the status.ticketIdentity of the NotificationOutbox.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	TicketIdentity string `json:"ticketIdentity,omitempty"`

	// creationOutcome is Ambiguous if this notification, or an earlier one for the same deadline and
	// provider, may have created a ticket whose ID is not known. It is omitted otherwise.
	// +optional
	CreationOutcome AttemptOutcome `json:"creationOutcome,omitempty"`

	// unconfirmedRequest is the request that creationOutcome is about, if it is known.
	// +optional
	UnconfirmedRequest *UnconfirmedRequest `json:"unconfirmedRequest,omitempty"`

	// onEnd is Ignore if the notification opened an incident or a ticket that is to stay open. It stands
	// in for the provider's spec.onEnd while the provider is missing, and is otherwise omitted.
	// +optional
	OnEnd EndPolicy `json:"onEnd,omitempty"`

	// outcome is Ambiguous if the notification is Superseded but an attempt may have been delivered. It
	// then still gets its follow-up, such as a resolve. The field is omitted otherwise.
	// +optional
	Outcome AttemptOutcome `json:"outcome,omitempty"`

	// transition is the event that triggered the notification: Overdue, Escalated, Reminder, Repeated,
	// Acknowledged or Cleared.
	// +required
	Transition Transition `json:"transition,omitempty"`

	// cause is why a Repeated notification was recorded: AcknowledgementEnded or Reassigned. It is
	// omitted for a repeat that repeatEvery caused, and for other transitions.
	// +optional
	Cause RepeatCause `json:"cause,omitempty"`

	// cleared contains the details of a Cleared notification. It is omitted for other transitions.
	// +optional
	Cleared *Clearing `json:"cleared,omitempty"`

	// acknowledges is the name of the NotificationOutbox whose incident or message this notification
	// acknowledges. It is set only for the Acknowledged transition.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Acknowledges string `json:"acknowledges,omitempty"`

	// escalationLevel is the number of the escalation step that fired, starting at 1, or the provider's next unused number
	// if the steps were edited. It is set only for the Escalated transition.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=8
	EscalationLevel int32 `json:"escalationLevel,omitempty"`

	// occurrence is the number of the occurrence, starting at 1. A new occurrence begins each time the
	// item becomes overdue. Reminders belong to the upcoming occurrence.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Occurrence int32 `json:"occurrence,omitempty"`

	// deadline is the value of status.deadline when the notification was recorded. Follow-ups have that
	// of the notification that they update. It is omitted if it is unknown.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Deadline int32 `json:"deadline,omitempty"`

	// providerName is the NotificationProvider to notify, as referenced in the item's spec.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=127
	ProviderName string `json:"providerName,omitempty"`

	// transitionTime is when the transition was recorded.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	TransitionTime *metav1.Time `json:"transitionTime,omitempty"`

	// phase is the delivery phase: Recorded, Pending, Sent, DeadLettered, Held or Superseded. It can
	// lag behind the phase of the NotificationOutbox, which is authoritative.
	// +required
	Phase NotificationPhase `json:"phase,omitempty"`

	// reason is a CamelCase reason why the notification finished or is about to finish. It is omitted
	// if the phase needs no explanation.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`

	// problem is Stalled while the item's Degraded condition reports this notification as NotDelivered.
	// It is OutboxDeleted if the notification has failed and its NotificationOutbox no longer exists, so
	// that it cannot be replayed. It is TicketUnknown if the notification is held, and may have created a
	// ticket that is to be closed.
	// +optional
	Problem IntentProblem `json:"problem,omitempty"`
}

// UnconfirmedRequest is a request whose result does not show whether the receiver has processed it.
type UnconfirmedRequest struct {
	// time is when the request was first attempted.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Time *metav1.Time `json:"time,omitempty"`

	// httpStatus is the error that it got, such as 503. It is omitted if a response was lost or had no ID.
	// +optional
	// +kubebuilder:validation:Minimum=100
	// +kubebuilder:validation:Maximum=999
	HTTPStatus int32 `json:"httpStatus,omitempty"`
}

// IntentProblem is what the operator has observed about a notification, and its phase does not show.
// +kubebuilder:validation:Enum=Stalled;OutboxDeleted;TicketUnknown
type IntentProblem string

// The values of Intent.Problem.
const (
	IntentStalled       IntentProblem = "Stalled"
	IntentOutboxDeleted IntentProblem = "OutboxDeleted"
	IntentTicketUnknown IntentProblem = "TicketUnknown"
)

// MissingProvider is a provider that an item needs, and that does not exist or is not shared with its namespace.
type MissingProvider struct {
	// name is the provider, as referenced in the item's spec.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=127
	Name string `json:"name,omitempty"`

	// sharedNamesakes lists up to 3 providers with this name that other namespaces share with the item's, as
	// NAMESPACE/NAME.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3
	SharedNamesakes []SharedProviderName `json:"sharedNamesakes,omitempty"`
}

// SharedProviderName refers to a provider of another namespace, as NAMESPACE/NAME.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=317
type SharedProviderName string

// StepDelay is the after value of an escalation step, such as 1h30m0s.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=32
type StepDelay string

// WorkItemStatus is the observed state of a WorkItem. Only the WorkItem controller writes it.
type WorkItemStatus struct {
	// conditions contains the Ready, Overdue and Notified conditions. Acknowledged, Reconciling,
	// Stalled, ProviderMissing, IncidentUnresolved, DeletionResolveMissing, DueTimeDropped,
	// Misleading, Degraded and Finished are present only while they are True.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.lastTransitionTime.getFullYear() >= 1970 && c.lastTransitionTime.getFullYear() <= 9999)",message="lastTransitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// observedGeneration is the last metadata.generation that the operator reconciled. It is -1 before
	// the first reconciliation.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// uid is the metadata.uid of the item that this status belongs to. If it differs, the status was
	// restored from a backup, and the operator adopts it. If it is omitted, the idempotency keys show the UID.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	UID types.UID `json:"uid,omitempty"`

	// previousUIDs lists the UIDs that the item had before its last 8 restores, oldest first.
	// Acknowledgements and answer links that name one of them still apply.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:Type=string
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=64
	PreviousUIDs []types.UID `json:"previousUIDs,omitempty"`

	// assignee is the last value of spec.assignee that the operator observed.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Assignee string `json:"assignee,omitempty"`

	// inherited has the values that the item gets from its class and its namespace. The item keeps them
	// while it is finished, or while its class is missing.
	// +optional
	Inherited *Inherited `json:"inherited,omitempty"`

	// phase is the observed phase: Open, Overdue, Completed or Cancelled.
	// +optional
	Phase WorkItemPhase `json:"phase,omitempty"`

	// due is the current deadline for display: its day in the item's time zone, such as 2027-03-01. For
	// an item that has no time zone and is not an all-day item, it is the time in UTC.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=32
	Due string `json:"due,omitempty"`

	// overdueTime is the due time, or the end of a snooze, that started the latest occurrence.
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

	// repeatTime is when a repeat was last due or an acknowledgement last ended in the latest occurrence.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="repeatTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	RepeatTime *metav1.Time `json:"repeatTime,omitempty"`

	// dayEndTime is when the day of an overdue all-day item ends, and a repeat says that it was missed. It
	// is omitted once that has happened.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="dayEndTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	DayEndTime *metav1.Time `json:"dayEndTime,omitempty"`

	// deadline distinguishes the item's current deadline from earlier ones, so that each gets its own
	// thread and ticket. It increases when the next deadline begins, for example with a renewal. An
	// omitted value means 1.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Deadline int32 `json:"deadline,omitempty"`

	// previousDueTime is the last due time of the previous deadline. If the item returns to it, as when
	// a renewal is undone, that deadline continues.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="previousDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	PreviousDueTime *metav1.Time `json:"previousDueTime,omitempty"`

	// occurrence is the number of times that the item has become overdue.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	Occurrence int32 `json:"occurrence,omitempty"`

	// resumedOccurrence is the earlier occurrence that the latest one continues, because a user has undone
	// the action that ended it. Its acknowledgement and its answer links still apply.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	ResumedOccurrence int32 `json:"resumedOccurrence,omitempty"`

	// escalationLevel is the number of escalation steps that have fired in the latest occurrence.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=8
	EscalationLevel int32 `json:"escalationLevel,omitempty"`

	// observedEscalations lists the after value of each step in spec.escalations, as the operator last
	// observed it. It distinguishes a step that has not fired yet from one that was retimed. It is
	// omitted unless the item is overdue. If an overdue item lacks it, its steps count as unchanged.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	ObservedEscalations []StepDelay `json:"observedEscalations,omitempty"`

	// notifyOccurrence is the latest occurrence to which changes of spec.notify and spec.escalations
	// apply. During that occurrence, added providers are notified and removed providers are not. If it
	// differs from occurrence, such changes apply from the next occurrence on.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	NotifyOccurrence int32 `json:"notifyOccurrence,omitempty"`

	// rescheduledDueTime is the due time in spec.rescheduled. It is omitted unless that applies.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="rescheduledDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	RescheduledDueTime *metav1.Time `json:"rescheduledDueTime,omitempty"`

	// rescheduledTimeZone is the time zone in which the times in spec.rescheduled stand for days. An
	// item with dueDate keeps those days if it gets another zone.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	RescheduledTimeZone string `json:"rescheduledTimeZone,omitempty"`

	// overriddenReschedule is a copy of spec.rescheduled after a change of spec.dueTime has overridden
	// it. It keeps a revert of that change from applying it again.
	// +optional
	OverriddenReschedule *Rescheduled `json:"overriddenReschedule,omitempty"`

	// movedActions lists the user actions in the spec that were taken before the due time last changed,
	// each with the due time for which it holds.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=4
	MovedActions []MovedAction `json:"movedActions,omitempty"`

	// reopenTime is when an upgrade of the operator reopened the item, if its due time had passed by
	// then. Escalations are measured from it. It is removed when the item gets a later due time.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="reopenTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ReopenTime *metav1.Time `json:"reopenTime,omitempty"`

	// completedDueTime is the item's due time when the operator last observed the item as
	// completed. It is omitted unless the item is completed.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="completedDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	CompletedDueTime *metav1.Time `json:"completedDueTime,omitempty"`

	// cancelledDueTime is the item's due time when the operator last observed the item as
	// cancelled. It is omitted unless the item is cancelled.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="cancelledDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	CancelledDueTime *metav1.Time `json:"cancelledDueTime,omitempty"`

	// reminderDueTime is the due time that the current reminders refer to. It is omitted if the item
	// has no reminders.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="reminderDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ReminderDueTime *metav1.Time `json:"reminderDueTime,omitempty"`

	// reminderStartTime is when the operator observed that the due time moved to reminderDueTime.
	// Of the reminders that were already due at that time, a provider gets at most one.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="reminderStartTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ReminderStartTime *metav1.Time `json:"reminderStartTime,omitempty"`

	// reminderPreviousDueTime is the value that reminderDueTime had until reminderStartTime. It is
	// omitted if that is unknown.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="reminderPreviousDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ReminderPreviousDueTime *metav1.Time `json:"reminderPreviousDueTime,omitempty"`

	// reminderCatchUpTime is when a reminder whose time has passed is sent for a changed due time. It
	// is omitted once that has happened.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="reminderCatchUpTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ReminderCatchUpTime *metav1.Time `json:"reminderCatchUpTime,omitempty"`

	// reminderResumeTime is the end of a snooze before the due time, at which the latest reminder is
	// sent again. It is omitted once that has happened.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="reminderResumeTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ReminderResumeTime *metav1.Time `json:"reminderResumeTime,omitempty"`

	// acknowledgedPhase is the phase in which the operator first observed an acknowledgement that does
	// not specify a phase.
	// +optional
	AcknowledgedPhase WorkItemPhase `json:"acknowledgedPhase,omitempty"`

	// acknowledgementDigest identifies the acknowledgement that acknowledgedPhase refers to. Its
	// format is `sha256:` followed by 64 lowercase hexadecimal digits.
	// +optional
	// +kubebuilder:validation:MinLength=71
	// +kubebuilder:validation:MaxLength=71
	AcknowledgementDigest string `json:"acknowledgementDigest,omitempty"`

	// acknowledgementEnd is when an overdue item's acknowledgement expires, if that has no until.
	// +optional
	AcknowledgementEnd *AcknowledgementEnd `json:"acknowledgementEnd,omitempty"`

	// endedAcknowledgementDigest identifies an acknowledgement that no longer applies because the item
	// was reassigned. It has the same format as acknowledgementDigest.
	// +optional
	// +kubebuilder:validation:MinLength=71
	// +kubebuilder:validation:MaxLength=71
	EndedAcknowledgementDigest string `json:"endedAcknowledgementDigest,omitempty"`

	// missingProviders lists the providers that the conditions report as missing, by name.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	MissingProviders []MissingProvider `json:"missingProviders,omitempty"`

	// notifications contains one entry for each notification of the latest occurrence. Entries from
	// earlier occurrences remain until their final phase is reported, or while a ticket needs them.
	// +optional
	// +listType=map
	// +listMapKey=outboxName
	// +kubebuilder:validation:MaxItems=2048
	Notifications []Intent `json:"notifications,omitempty"`

	// history contains the latest deadlines, user actions and notifications.
	// +optional
	History *History `json:"history,omitempty"`
}

// WorkItem is a task with a due time. When the due time passes, the operator notifies the
// configured providers and escalates while the item remains overdue.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=wi,categories=workitem-objects
// +kubebuilder:selectablefield:JSONPath=`.status.phase`
// +kubebuilder:selectablefield:JSONPath=`.spec.assignee`
// +kubebuilder:selectablefield:JSONPath=`.spec.priority`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`,description="Open, Overdue, Completed or Cancelled"
// +kubebuilder:printcolumn:name="Due",type=string,JSONPath=`.status.due`,description="The day of the current deadline in the item's time zone, or its time in UTC if it has no zone"
// +kubebuilder:printcolumn:name="Assignee",type=string,JSONPath=`.spec.assignee`
// +kubebuilder:printcolumn:name="Problem",type=string,JSONPath=`.status.conditions[?(@.type=="Degraded")].reason`,description="Why the item needs attention. The Degraded condition has the remedy"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Priority",type=string,priority=1,JSONPath=`.spec.priority`
// +kubebuilder:printcolumn:name="Notified",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Notified")].status`,description="Whether all notifications of the latest occurrence were sent"
// +kubebuilder:printcolumn:name="Due time",type=string,priority=1,JSONPath=`.status.history.observed.dueTime`,description="The due time of the current deadline"
// +kubebuilder:printcolumn:name="Rescheduled",type=string,priority=1,JSONPath=`.status.rescheduledDueTime`,description="The due time that applies instead of spec.dueTime after a renewal or rescheduling"
// +kubebuilder:printcolumn:name="Snoozed until",type=string,priority=1,JSONPath=`.spec.snoozedUntil`,description="The end of the latest snooze"
// +kubebuilder:printcolumn:name="Acknowledged",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Acknowledged")].message`,description="The acknowledgement that currently applies"
// +kubebuilder:printcolumn:name="Title",type=string,priority=1,JSONPath=`.spec.title`
// +kubebuilder:printcolumn:name="Class",type=string,priority=1,JSONPath=`.status.inherited.className`,description="The WorkItemClass from which the item inherits"
type WorkItem struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines the task, its due time and the providers to notify.
	// +required
	Spec WorkItemSpec `json:"spec"`

	// status is the observed state of the item. Only the operator writes it.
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

// WorkItemReference identifies a WorkItem by name and UID.
type WorkItemReference struct {
	// name is the name of a WorkItem in the same namespace.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// uid is the UID of the WorkItem. It distinguishes the item from a deleted or recreated item with
	// the same name.
	// +required
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-0-9a-zA-Z]+$')`,message="uid must be the metadata.uid of a WorkItem, for example 5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10"
	UID types.UID `json:"uid,omitempty"`
}
