// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// NewSubmissionID returns a value for Request.Submission. values must have the form's nonce and all that the user entered.
func NewSubmissionID(values ...string) string {
	const idBytes = 8
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", values))
	return hex.EncodeToString(sum[:idBytes])
}

// HasSubmission reports whether an item has stored the action of a Request.Submission, and still has its record.
func HasSubmission(item *v1alpha1.WorkItem, submission string) bool {
	return slices.ContainsFunc(item.Spec.RecentActions, func(record v1alpha1.RecentAction) bool { return record.Submission == submission })
}

// RecordEdit adds the record of an edit to an item. request has no Action, and its Note describes the edit.
func RecordEdit(item *v1alpha1.WorkItem, request Request) {
	record := request.newRecord(item)
	record.Type = v1alpha1.ActionEdited
	appendRecord(item, record)
}

func (r Request) newRecord(before *v1alpha1.WorkItem) v1alpha1.RecentAction {
	return v1alpha1.RecentAction{
		Submission: r.Submission, By: r.Actor.RecordedName(), LinkUser: r.Actor.linkUser(), Note: r.Note,
		Time: apiutil.Timestamp(r.Time), DueTime: deadline.CurrentDueTime(before),
	}
}

// record adds the record of the action, which must have changed the item.
func (c *change) record() {
	record := c.newRecord(c.before)
	record.Type = c.findType()
	if due := deadline.CurrentDueTime(c.item); !due.Equal(record.DueTime) {
		record.NewDueTime = due
	}
	switch record.Type {
	case v1alpha1.ActionAcknowledged:
		record.Until = c.item.Spec.Acknowledgement.Until
	case v1alpha1.ActionSnoozed:
		record.Until = deadline.SnoozeEnd(c.item)
		record.PreviousSnoozedUntil = findExpiredSnooze(c.before, c.Time)
	case v1alpha1.ActionReopened:
		record.Until = deadline.SnoozeEnd(c.item) // One action can reopen an item and snooze it.
	case v1alpha1.ActionAssigned:
		record.Assignee = c.item.Spec.Assignee
	case v1alpha1.ActionCompleted:
		record.PreviousSnoozedUntil = findSnoozeOf(c.before, record.DueTime)
		completion := deadline.LastCompletion(c.item)
		record.Time = completion.Time // A corrected note does not make the work late.
		if !completion.DueTime.Equal(record.DueTime) {
			record.CompletedDueTime = completion.DueTime
		}
	case v1alpha1.ActionCancelled, v1alpha1.ActionRescheduled, v1alpha1.ActionEdited:
	}
	appendRecord(c.item, record)
}

// findType returns what the action has done, which is not always what it is called.
func (c *change) findType() v1alpha1.ActionType {
	hasMoved := !deadline.CurrentDueTime(c.item).Equal(deadline.CurrentDueTime(c.before))
	switch c.Action.(type) {
	case Acknowledge:
		return v1alpha1.ActionAcknowledged
	case Assign:
		return v1alpha1.ActionAssigned
	case Cancel:
		return v1alpha1.ActionCancelled
	case Complete:
		if hasMoved && deadline.CompletionDigest(c.item) == deadline.CompletionDigest(c.before) {
			return v1alpha1.ActionRescheduled // The user has added a next due time to a completion.
		}
		return v1alpha1.ActionCompleted
	case Snooze:
		if hasMoved {
			return v1alpha1.ActionRescheduled // The item had no due time.
		}
		return v1alpha1.ActionSnoozed
	case Reschedule:
		if hasMoved {
			return v1alpha1.ActionRescheduled
		}
		if !deadline.Of(c.before).IsSnoozedAt(c.Time) {
			return v1alpha1.ActionEdited // The user has confirmed the due time.
		}
	}
	return v1alpha1.ActionReopened
}

func appendRecord(item *v1alpha1.WorkItem, record v1alpha1.RecentAction) {
	last := item.Spec.LastActionNumber()
	if h := item.Status.History; h != nil {
		last = max(last, h.Observed.ActionNumber) // For example, "kubectl replace" has just removed the list.
	}
	record.Number = last + 1
	record.Note = apiutil.Shorten(record.Note, v1alpha1.MaxRecordedNoteLength)
	records := slices.Concat(item.Spec.RecentActions, []v1alpha1.RecentAction{record})
	item.Spec.RecentActions = records[max(0, len(records)-v1alpha1.MaxRecentActions):]
}
