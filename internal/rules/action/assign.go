// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// Assign changes the assignee. So that the new assignee is notified, it also removes another user's acknowledgement, and a
// snooze that only pauses reminders. A snooze that postpones the due time stays.
type Assign struct {
	// Assignee is empty to unassign the item.
	Assignee string
}

func (a Assign) apply(c *change) Refusal {
	if isLink(c.Actor) {
		return NotPermitted
	}
	if !deadline.Of(c.before).IsActive() {
		return Finished
	}
	if a.Assignee != c.before.Spec.Assignee && FindAssigneeSyncTool(c.before) != "" {
		return AssigneeFromGit
	}
	if !apiutil.IsSameAssignee(c.before.Spec.Assignee, a.Assignee) { // Otherwise at most the spelling changes.
		a.endSilence(c)
	}
	c.item.Spec.Assignee = a.Assignee
	c.attribute(v1alpha1.ActionAssigned)
	return NotRefused
}

// FindAssigneeSyncTool returns the name of the tool whose next sync would revert a reassignment, or "".
func FindAssigneeSyncTool(item *v1alpha1.WorkItem) string {
	return apiutil.FindSyncTool(item, "spec", "assignee")
}

func (a Assign) endSilence(c *change) {
	if lifecycle.Evaluate(c.before, nil, c.Time).IsAcknowledged {
		isByNewAssignee := a.Assignee != "" && apiutil.IsSameAssignee(c.before.Spec.Acknowledgement.By, a.Assignee)
		if !isByNewAssignee {
			c.item.Spec.Acknowledgement = nil
		}
	}
	d := deadline.Of(c.before)
	onlyPausesReminders := d.IsSnoozedAt(c.Time) && !d.IsSnoozedPastDue()
	if a.Assignee != "" && onlyPausesReminders {
		deadline.SetSnooze(c.item, nil)
	}
}
