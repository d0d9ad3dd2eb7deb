// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// Report is the content of an export. Its JSON form is a public interface, which docs/reference/import-and-export.md
// describes: fields may be added, but not changed. Times are in UTC.
type Report struct {
	FormatVersion int       `json:"formatVersion"`
	ExportTime    time.Time `json:"exportTime"`
	TimeZone      string    `json:"timeZone"`
	From          time.Time `json:"from,omitzero"`
	To            time.Time `json:"to,omitzero"`
	Namespace     string    `json:"namespace,omitempty"`
	Selector      string    `json:"selector,omitempty"`
	Notice        string    `json:"notice"`
	// Warnings names the reasons why items or dates may be missing.
	Warnings []string `json:"warnings,omitempty"`
	Summary  Summary  `json:"summary"`
	Items    []Item   `json:"items"`
	// EarlierOverdue has the deadlines of earlier periods that were still overdue in this one. The summary does not count them.
	EarlierOverdue []Item `json:"overdueFromEarlierPeriods,omitempty"`

	options Options
	// existing includes the upcoming items and those outside the period.
	existing recurrence.ItemIndex
	// upcoming has the deadlines that schedules and renewals will set.
	upcoming      []Item
	lacksUpcoming bool
	// earlierCount is the number of deadlines in EarlierOverdue.
	earlierCount int
	// hasOmission is set if an item has more than itemquery.MaxRenewals dates.
	hasOmission bool
	// hasGap is set if an item may have had deadlines in the period whose records are lost.
	hasGap bool
}

// Summary has the counts of a report.
type Summary struct {
	Items         int             `json:"items"`
	ItemsWithGaps int             `json:"itemsWithGaps"`
	Deadlines     int             `json:"deadlines"`
	Outcomes      map[Outcome]int `json:"outcomes"`
}

// Item is a WorkItem as it is now, with those of its deadlines that belong to the period. It has none if the period
// is before its retained history.
type Item struct {
	Namespace   string                    `json:"namespace"`
	Name        string                    `json:"name"`
	Title       string                    `json:"title"`
	Description string                    `json:"description,omitempty"`
	Assignee    string                    `json:"assignee,omitempty"`
	Priority    v1alpha1.WorkItemPriority `json:"priority,omitempty"`
	Labels      map[string]string         `json:"labels,omitempty"`
	Links       []v1alpha1.Link           `json:"links,omitempty"`
	State       v1alpha1.WorkItemState    `json:"state"`
	DueTime     time.Time                 `json:"dueTime,omitzero"`
	History     Coverage                  `json:"history"`
	Deadlines   []Deadline                `json:"deadlines"`
	// DueDay is the day of an all-day item, and TimeZone is the item's own zone.
	DueDay   string `json:"dueDay,omitempty"`
	TimeZone string `json:"timeZone,omitempty"`

	calendar deadline.Calendar
	// schedule is set if the item does not exist yet.
	schedule string
}

// Coverage describes the known gaps in an item's history.
type Coverage struct {
	// StartTime is zero if the item has no stored history.
	StartTime            time.Time `json:"startTime,omitzero"`
	StartsLate           bool      `json:"startsLate"`
	Truncated            bool      `json:"truncated"`
	DroppedActions       int32     `json:"droppedActions,omitempty"`
	DroppedNotifications int32     `json:"droppedNotifications,omitempty"`
	// GapEnd is the due time before which deadlines may be missing.
	GapEnd time.Time `json:"deadlinesMissingBefore,omitzero"`
}

// Deadline is one deadline that an item has had, and what became of it.
type Deadline struct {
	DueTime time.Time `json:"dueTime,omitzero"`
	Outcome Outcome   `json:"outcome"`
	// Title, Priority and TimeZone are those that the item had when the deadline ended, and otherwise its current ones.
	Title    string                    `json:"title"`
	Priority v1alpha1.WorkItemPriority `json:"priority,omitempty"`
	TimeZone string                    `json:"timeZone,omitempty"`
	// MovedFrom is the first due time of a deadline that was moved in time.
	MovedFrom time.Time `json:"movedFrom,omitzero"`
	// Assignee is the one when the deadline ended, or else the current one. AssigneeWhenDue is the one at the due time, or at an
	// earlier outcome. Each is empty if there was none, or if it is unknown.
	Assignee                 string `json:"assignee,omitempty"`
	IsAssigneeUnknown        bool   `json:"assigneeUnknown,omitempty"`
	AssigneeWhenDue          string `json:"assigneeWhenDue,omitempty"`
	IsAssigneeWhenDueUnknown bool   `json:"assigneeWhenDueUnknown,omitempty"`
	// OutcomeTime, Note and NewDueTime come from the action that ended the deadline. By has completed or cancelled it.
	OutcomeTime    time.Time          `json:"outcomeTime,omitzero"`
	By             string             `json:"by,omitempty"`
	PostponedBy    string             `json:"postponedBy,omitempty"`
	LinkUser       *v1alpha1.LinkUser `json:"unverifiedUser,omitempty"`
	Note           string             `json:"note,omitempty"`
	NewDueTime     time.Time          `json:"newDueTime,omitzero"`
	OverdueSeconds int64              `json:"overdueSeconds,omitempty"`
	// SnoozedUntil is the end of a snooze that is in effect. It does not change the outcome.
	SnoozedUntil  time.Time      `json:"snoozedUntil,omitzero"`
	Actions       []Action       `json:"actions"`
	Notifications []Notification `json:"notifications"`
	// DueDay and NewDueDay are the days of an all-day item.
	DueDay    string `json:"dueDay,omitempty"`
	NewDueDay string `json:"newDueDay,omitempty"`
	// Calendar is that of the item when the deadline ended.
	Calendar deadline.Calendar `json:"-"`

	// omittedAfter is the number of dates of the series that follow the deadline, but had passed when it was set.
	omittedAfter int
	// eventUID identifies the deadline in calendars.
	eventUID string
}

// Action is a user action. It repeats the fields of the API, so that a change there does not change the export.
type Action struct {
	Type         v1alpha1.ActionType `json:"type"`
	By           string              `json:"by,omitempty"`
	LinkUser     *v1alpha1.LinkUser  `json:"unverifiedUser,omitempty"`
	Note         string              `json:"note,omitempty"`
	Time         time.Time           `json:"time,omitzero"`
	RecordedTime time.Time           `json:"recordedTime,omitzero"`
	Until        time.Time           `json:"until,omitzero"`
	Assignee     string              `json:"assignee,omitempty"`
	NewDueTime   time.Time           `json:"newDueTime,omitzero"`
	// Undone is what a Reopened action undid, if the history shows it.
	Undone v1alpha1.Undone `json:"undone,omitempty"`
	// Calendar is that of the item.
	Calendar deadline.Calendar `json:"-"`

	dueTime time.Time
	// A renewal is recorded as two actions. Its completion has renewedUntil, and its move has isRenewalMove.
	renewedUntil  time.Time
	isRenewalMove bool
}

// Notification is the result of a notification, or of Count repeats.
type Notification struct {
	Transition      v1alpha1.Transition        `json:"transition"`
	EscalationLevel int32                      `json:"escalationLevel,omitempty"`
	Provider        string                     `json:"provider"`
	Recipient       string                     `json:"recipient,omitempty"`
	Result          v1alpha1.NotificationPhase `json:"result"`
	Reason          string                     `json:"reason,omitempty"`
	Time            time.Time                  `json:"time,omitzero"`
	Count           int32                      `json:"count"`
}

// Outcome is what became of a deadline.
type Outcome string

// The outcomes of a deadline.
const (
	OutcomeCompletedOnTime Outcome = "CompletedOnTime"
	OutcomeCompletedLate   Outcome = "CompletedLate"
	// OutcomeCompleted means that there is no due time, or that the time of completion is unknown.
	OutcomeCompleted Outcome = "Completed"
	OutcomeCancelled Outcome = "Cancelled"
	// OutcomeMissed is a deadline that was moved after it had passed.
	OutcomeMissed Outcome = "Missed"
	// OutcomeExtended is a deadline that a manifest, a sheet or a source moved much later, before it had passed.
	OutcomeExtended Outcome = "Extended"
	// OutcomeSkipped is a date of a renewing item that passed while an earlier one was still open.
	OutcomeSkipped Outcome = "Skipped"
	// OutcomeRescheduled is a deadline that was moved at an unknown time, so that it may have been missed.
	OutcomeRescheduled Outcome = "Rescheduled"
	OutcomeOverdue     Outcome = "Overdue"
	OutcomeOpen        Outcome = "Open"
	// OutcomeUnknown means that the history has dropped how the deadline ended. A summary has it only if it occurs.
	OutcomeUnknown Outcome = "Unknown"
	// outcomeScheduled occurs only in calendars.
	outcomeScheduled Outcome = "Scheduled"
)

var outcomes = []Outcome{
	OutcomeCompletedOnTime, OutcomeCompletedLate, OutcomeCompleted, OutcomeExtended, OutcomeMissed, OutcomeSkipped,
	OutcomeOverdue, OutcomeOpen, OutcomeRescheduled, OutcomeCancelled,
}
