// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// WorkItemTemplateMetadata contains the labels and annotations of generated WorkItems.
type WorkItemTemplateMetadata struct {
	// labels contains up to 32 labels to set on each item.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule="self.all(key, self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))",message="labels must have values that consist of letters, digits, '-', '_' and '.' and start and end with a letter or digit; use annotations for other text"
	Labels map[string]LabelValue `json:"labels,omitempty"`

	// annotations contains up to 32 annotations to set on each item.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	Annotations map[string]AnnotationValue `json:"annotations,omitempty"`
}

// WorkItemTemplateSpec is the spec of generated WorkItems. It contains the fields of WorkItemSpec
// except dueTime, renewal, rescheduled, state, completion, snoozedUntil, acknowledgement, lastAction and
// recentActions.
type WorkItemTemplateSpec struct {
	// title is a one-line summary of the task. The maximum length is 256 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="title must not contain control characters other than tab, newline and carriage return; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd')`,message="title must not contain the Unicode replacement character (U+FFFD); save the file as UTF-8"
	Title string `json:"title,omitempty"`

	// description contains the details of the task. The maximum length is 4096 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=4096
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]')`,message="description must not contain control characters other than tab, newline and carriage return; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd')`,message="description must not contain the Unicode replacement character (U+FFFD); save the file as UTF-8"
	Description string `json:"description,omitempty"`

	// links lists up to 8 related pages, such as a runbook.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Links []Link `json:"links,omitempty"`

	// timeZone is the IANA time zone in which each item's days are shown and counted. With allDay, it
	// defaults to the time zone of the schedule or source. If a source has none, its days at 09:00
	// inherit one from their namespace or class.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isZone}}`,message="timeZone must be an IANA time zone name, for example Europe/Berlin or UTC",optionalOldSelf=true
	TimeZone string `json:"timeZone,omitempty"`

	// allDay means that the work is on time until its day ends, and that the day is shown without a
	// time. A source that reads certificates ignores it, because a certificate expires at an instant.
	// +optional
	AllDay bool `json:"allDay,omitempty"`

	// assignee is the user or team responsible for the item. The maximum length is 253 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="assignee must not contain control characters; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd')`,message="assignee must not contain the Unicode replacement character (U+FFFD); save the file as UTF-8"
	Assignee string `json:"assignee,omitempty"`

	// priority is Low, Normal, High or Critical. Defaults to Normal.
	// +optional
	Priority WorkItemPriority `json:"priority,omitempty"`

	// className is the WorkItemClass of each item.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')`,message="className must be the name of a WorkItemClass, in lowercase letters, digits, '-' and '.'"
	ClassName string `json:"className,omitempty"`

	// notify lists up to 16 providers to notify when an item becomes overdue. Defaults to those of the
	// item's class. An empty list means none, as it does for reminders and escalations.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(a, self.exists_one(b, b.providerName == a.providerName))",message="notify must not name a provider twice"
	Notify []NotifyTarget `json:"notify,omitzero"`

	// reminders lists up to 8 notifications to send before an item is due.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:XValidation:rule=`self.exists(r, !{{isMonths "r.before"}} && !{{isDuration "r.before"}}) || [self.map(r, r.before.endsWith('mo') ? timestamp(-int(r.before.find('[0-9]+'))) : r.before.endsWith('y') ? timestamp(-12 * int(r.before.find('[0-9]+'))) : {{length "r.before"}})].all(l, l.all(t, l.exists_one(o, o == t)))`,message="each reminder must have a different before value; 1d and 24h count as the same value, as do 1y and 12mo"
	Reminders []Reminder `json:"reminders,omitzero"`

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
	Escalations []EscalationStep `json:"escalations,omitzero"`
}

// WorkItemTemplate describes the WorkItems that a schedule or source creates.
type WorkItemTemplate struct {
	// metadata contains the labels and annotations of each item.
	// +optional
	Metadata WorkItemTemplateMetadata `json:"metadata,omitempty,omitzero"`

	// spec is the spec of each item.
	// +optional
	Spec WorkItemTemplateSpec `json:"spec,omitempty,omitzero"`
}

// EntryWildcard is the name of the entry of a digest that stands for every assignee who has items and no other entry.
const EntryWildcard = "*"

// ScheduledFor is an entry, such as a team, for which a schedule creates a separate item at each
// due time.
// +kubebuilder:validation:XValidation:rule="self.name != '*' || !has(self.assignee)",message="the entry * stands for every assignee, so it must not have one"
type ScheduledFor struct {
	// name identifies the entry and becomes part of the item's name. It must be a DNS label of at most
	// 40 characters. In a digest, * stands for every assignee who has items and no other entry.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?|[*])$')`,message="name must be a DNS label (lowercase letters, digits and '-', starting and ending with a letter or digit), for example billing"
	Name string `json:"name,omitempty"`

	// assignee overrides the template's assignee for this entry. The maximum length is 253 characters.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="assignee must not contain control characters; remove them"
	// +kubebuilder:validation:XValidation:rule=`!self.contains('\ufffd')`,message="assignee must not contain the Unicode replacement character (U+FFFD); save the file as UTF-8"
	Assignee string `json:"assignee,omitempty"`
}

// WorkItemScheduleSpec defines a recurring task and its due times.
// +kubebuilder:validation:XValidation:rule="has(self.schedule) != has(self.recurrence)",message="exactly one of schedule and recurrence must be set; to exclude dates from a cron expression, move it to recurrence.cron"
// +kubebuilder:validation:XValidation:rule="has(self.template) && has(self.template.spec) && has(self.template.spec.title) && self.template.spec.title.size() > 0",message="template.spec.title must be set"
// +kubebuilder:validation:XValidation:rule="!has(self.digest) || !has(self.template) || !has(self.template.spec) || (!has(self.template.spec.repeatEvery) && (!has(self.template.spec.reminders) || self.template.spec.reminders.size() == 0) && (!has(self.template.spec.escalations) || self.template.spec.escalations.size() == 0))",message="template.spec must not have reminders, escalations or repeatEvery when digest is set, because a digest is sent once; remove them"
// +kubebuilder:validation:XValidation:rule="has(self.digest) || !has(self.each) || self.each.all(e, e.name != '*')",message="digest must be set if each has the entry *; otherwise, list the entries by name"
type WorkItemScheduleSpec struct {
	// schedule is a cron expression for the due times, with the five fields minute, hour, day of
	// month, month and day of week. For example, `0 9 15 1,4,7,10 *` is 09:00 on the 15th of January,
	// April, July and October. The day of month can be L (last day), LW (last weekday) or 15W (weekday
	// nearest to the 15th), and the day of week can be MON#1 (first Monday) or FRI#L (last Friday).
	// Each item is created by the time of its first reminder, or at its due time if it has no
	// reminders. Set either schedule or recurrence.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`!self.contains('TZ=')`,message="schedule must not contain a time zone; set timeZone instead"
	// +kubebuilder:validation:XValidation:rule=`!self.startsWith('@every')`,message="schedule must not use @every; use a five-field cron expression, for example 0 9 * * 1 for 09:00 every Monday"
	// +kubebuilder:validation:XValidation:rule=`self.startsWith('@') || self.trim().matches('^\\S+(\\s+\\S+){4}$')`,message="schedule must have five fields (minute, hour, day of month, month and day of week), for example 0 9 1 * * for 09:00 on the first day of every month"
	Schedule string `json:"schedule,omitempty"`

	// recurrence is the alternative to schedule for fixed intervals and excluded dates.
	// +optional
	Recurrence *Recurrence `json:"recurrence,omitempty"`

	// timeZone is the IANA time zone of the schedule, for example Europe/Berlin. Defaults to UTC.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isZone}}`,message="timeZone must be an IANA time zone name, for example Europe/Berlin or UTC",optionalOldSelf=true
	TimeZone string `json:"timeZone,omitempty"`

	// suspend stops the schedule from creating items. Due times that pass while it is suspended are
	// skipped.
	// +optional
	Suspend bool `json:"suspend,omitempty"`

	// keepFinished is the retention period for completed and cancelled items, for example 90d or 2y. It
	// must be between 1m and 520w, or up to 99mo or 9y. If omitted, finished items are not deleted
	// automatically.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{isMonths "self"}} || {{between "self" "1m" "520w"}}`,message="keepFinished must be a period such as 104w or 730d, between 1m and 520w, or months or years such as 3mo or 1y"
	KeepFinished string `json:"keepFinished,omitempty"`

	// each lists up to 200 entries, such as teams, that get a separate item at each due time. If
	// omitted, the schedule creates one item per due time. A new entry also gets an item for each
	// future due time that already has items.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=200
	Each []ScheduledFor `json:"each,omitempty"`

	// digest makes each item a summary of the items that are overdue or due soon, instead of a task.
	// The operator completes it after its notifications are sent. With each, an entry's digest lists
	// the items of its assignee. The template cannot have reminders, escalations or repeatEvery.
	// +optional
	Digest *Digest `json:"digest,omitempty"`

	// template describes the items to create. It must specify a title. Open items keep their values
	// until they are annotated with workitem.dev/reapply-template.
	// +optional
	Template WorkItemTemplate `json:"template,omitempty,omitzero"`
}

// EntryName is the name of an entry in a schedule's spec.each.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=40
type EntryName string

// ObservedEntry is the name of an entry in a schedule's spec.each, or empty for a schedule without each.
// +kubebuilder:validation:MinLength=0
// +kubebuilder:validation:MaxLength=40
type ObservedEntry string

// StartedDueTime is a due time for which a schedule has created some or all of its items.
type StartedDueTime struct {
	// dueTime is the due time of the items.
	// +required
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	DueTime *metav1.Time `json:"dueTime,omitempty"`

	// missing lists the entries in spec.each whose items could not be created. The operator retries
	// them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	Missing []EntryName `json:"missing,omitempty"`
}

// WorkItemScheduleStatus is the observed state of a WorkItemSchedule.
type WorkItemScheduleStatus struct {
	// conditions contains the Ready condition. Stalled, Degraded, MissedTimes, ProviderMissing, Misleading,
	// Duplicate and ItemsOutdated are present only while they are True. MissedTimes means that due times passed without
	// items being created, for example because the operator was down. It is removed when the next items
	// are created on time.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.lastTransitionTime.getFullYear() >= 1970 && c.lastTransitionTime.getFullYear() <= 9999)",message="lastTransitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// observedGeneration is the last metadata.generation that the operator reconciled.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// observedSchedule is the cron expression or a summary of the recurrence in effect, followed by
	// its time zone.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=256
	ObservedSchedule string `json:"observedSchedule,omitempty"`

	// observedRecurrence is the value of spec.recurrence that is in effect.
	// +optional
	ObservedRecurrence *Recurrence `json:"observedRecurrence,omitempty"`

	// observedEntries has the names in spec.each that lastDueTime and startedDueTimes apply to, or one
	// empty name if there is no each. Any other entry still needs the items that are due in the future.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	ObservedEntries []ObservedEntry `json:"observedEntries,omitempty"`

	// startTime is when observedSchedule took effect: when the schedule was created, changed or
	// resumed. No items are created for earlier due times. It is omitted while the schedule is
	// suspended or invalid.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="startTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	StartTime *metav1.Time `json:"startTime,omitempty"`

	// interruptionTime is since when an invalid spec has kept the schedule from creating items. Once
	// the spec is fixed, the latest due time after it gets its items. A suspension clears it.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="interruptionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	InterruptionTime *metav1.Time `json:"interruptionTime,omitempty"`

	// lastDueTime is the latest due time for which items were created. It can be in the future.
	// Deleted items are not recreated.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="lastDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	LastDueTime *metav1.Time `json:"lastDueTime,omitempty"`

	// startedDueTimes lists up to 100 due times after lastDueTime that already have items. A due time
	// is listed while an item for it or for an earlier due time cannot be created. Deleted items are
	// not recreated.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	StartedDueTimes []StartedDueTime `json:"startedDueTimes,omitempty"`

	// nextDueTime is the due time of the next items to be created.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="nextDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	NextDueTime *metav1.Time `json:"nextDueTime,omitempty"`

	// upcomingDueTime is the earlier of nextDueTime and the earliest future due time of an open item.
	// It can differ from nextDueTime because items with reminders are created before they are due.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="upcomingDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	UpcomingDueTime *metav1.Time `json:"upcomingDueTime,omitempty"`

	// openItems is the number of the schedule's items that are neither completed nor cancelled.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	OpenItems int32 `json:"openItems,omitempty"`

	// inherited has the values that the next items will get from their class. It is omitted if they
	// have no class, or if it is missing.
	// +optional
	Inherited *Inherited `json:"inherited,omitempty"`
}

// WorkItemSchedule creates WorkItems for a recurring task on a cron schedule or at a fixed interval.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=wis,categories=workitem-objects
// +kubebuilder:printcolumn:name="Schedule",type=string,JSONPath=`.spec.schedule`
// +kubebuilder:printcolumn:name="Time zone",type=string,JSONPath=`.spec.timeZone`
// +kubebuilder:printcolumn:name="Suspend",type=boolean,JSONPath=`.spec.suspend`
// +kubebuilder:printcolumn:name="Next due",type=string,JSONPath=`.status.upcomingDueTime`,description="Next due time"
// +kubebuilder:printcolumn:name="Open",type=integer,JSONPath=`.status.openItems`,description="Number of items that are neither completed nor cancelled"
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Recurrence",type=string,JSONPath=`.spec.recurrence['cron','every']`,description="Cron expression or interval in spec.recurrence"
// +kubebuilder:printcolumn:name="Exclude",type=string,JSONPath=`.spec.recurrence.exclude`,priority=1,description="Excluded dates"
// +kubebuilder:printcolumn:name="Problem",type=string,JSONPath=`.status.conditions[?(@.type=="Degraded")].reason`,description="Why the next items may notify no one"
type WorkItemSchedule struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines the recurring task and its due times.
	// +required
	Spec WorkItemScheduleSpec `json:"spec,omitzero"` //nolint:kubeapilinter // A CEL rule requires schedule or recurrence.

	// status is the observed state of the schedule. Only the operator writes it.
	// +optional
	// +kubebuilder:default:={"observedGeneration":-1}
	// +structType=atomic
	Status WorkItemScheduleStatus `json:"status,omitempty,omitzero"`
}

// WorkItemScheduleList is a list of WorkItemSchedules.
//
// +kubebuilder:object:root=true
type WorkItemScheduleList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// Items are the WorkItemSchedules.
	Items []WorkItemSchedule `json:"items"`
}
