// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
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
	// Warnings names the reasons why whole items may be missing.
	Warnings []string `json:"warnings,omitempty"`
	Summary  Summary  `json:"summary"`
	Items    []Item   `json:"items"`

	options Options
	// existing includes the upcoming items and those outside the period.
	existing recurrence.ItemIndex
	// upcoming has the items that schedules will create.
	upcoming      []Item
	lacksUpcoming bool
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
	// hasOutlivedCompletion is true if State is Completed only because of an earlier due time.
	hasOutlivedCompletion bool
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
}

// Deadline is one due time that an item has had, and what became of it.
type Deadline struct {
	DueTime time.Time `json:"dueTime,omitzero"`
	Outcome Outcome   `json:"outcome"`
	// Title is the one that the item had when an earlier deadline ended, and otherwise its current one.
	Title string `json:"title"`
	// Assignee is the one at the due time, or at an earlier outcome. It is empty if there was none, or if it is unknown.
	Assignee          string `json:"assignee,omitempty"`
	IsAssigneeUnknown bool   `json:"assigneeUnknown,omitempty"`
	// OutcomeTime, By, Note and NewDueTime come from the action that completed, cancelled or rescheduled the deadline.
	OutcomeTime    time.Time          `json:"outcomeTime,omitzero"`
	By             string             `json:"by,omitempty"`
	LinkUser       *v1alpha1.LinkUser `json:"unverifiedUser,omitempty"`
	Note           string             `json:"note,omitempty"`
	NewDueTime     time.Time          `json:"newDueTime,omitzero"`
	OverdueSeconds int64              `json:"overdueSeconds,omitempty"`
	// SnoozedUntil is the end of a snooze that is in effect. It does not change the outcome.
	SnoozedUntil  time.Time      `json:"snoozedUntil,omitzero"`
	Actions       []Action       `json:"actions"`
	Notifications []Notification `json:"notifications"`
	// IsCurrent is true for the due time that the item has now.
	IsCurrent bool `json:"-"`
	// DueDay and NewDueDay are the days of an all-day item.
	DueDay    string `json:"dueDay,omitempty"`
	NewDueDay string `json:"newDueDay,omitempty"`
	// Calendar is that of the item.
	Calendar deadline.Calendar `json:"-"`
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
	Undone history.Undone `json:"undone,omitempty"`
	// Calendar is that of the item.
	Calendar deadline.Calendar `json:"-"`

	dueTime          time.Time
	previousAssignee *string
	previousTitle    string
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
	OutcomeCompleted   Outcome = "Completed"
	OutcomeCancelled   Outcome = "Cancelled"
	OutcomeRescheduled Outcome = "Rescheduled"
	OutcomeOverdue     Outcome = "Overdue"
	OutcomeOpen        Outcome = "Open"
	// OutcomeUnknown means that the history has dropped how the deadline ended. A summary has it only if it occurs.
	OutcomeUnknown Outcome = "Unknown"
)

var outcomes = []Outcome{
	OutcomeCompletedOnTime, OutcomeCompletedLate, OutcomeCompleted, OutcomeOverdue, OutcomeOpen, OutcomeRescheduled, OutcomeCancelled,
}
