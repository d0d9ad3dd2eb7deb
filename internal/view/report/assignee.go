// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"

	"k8s.io/utils/ptr"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// UnknownAssignee is shown in place of an assignee whom the history has not recorded.
const UnknownAssignee = "(unknown)"

// decideAssignees finds who had the deadline when it ended, and who had it when it passed.
func (d *Deadline) decideAssignees(item *v1alpha1.WorkItem, actions []Action) {
	d.Assignee, d.IsAssigneeUnknown = findAssigneeBefore(item.Spec.Assignee, actions, func(assignment Action) bool {
		if d.ending.number == 0 {
			return false // The deadline has not ended, or the history does not show when.
		}
		// If one commit sets the next date and the next assignee, the order of their records means nothing.
		isSameEdit := assignment.Time.IsZero() && assignment.RecordedTime.Equal(d.ending.RecordedTime)
		return assignment.number > d.ending.number || isSameEdit
	})

	d.decideAssigneeWhenDue(item.Spec.Assignee, actions)
}

// decideAssigneeWhenDue finds who had the deadline when it passed. last is the assignee after all actions.
func (d *Deadline) decideAssigneeWhenDue(last string, actions []Action) {
	at := apiutil.Earlier(d.end(), d.OutcomeTime)
	d.AssigneeWhenDue, d.IsAssigneeWhenDueUnknown = findAssigneeBefore(last, actions, func(assignment Action) bool {
		if at.IsZero() || d.Outcome == OutcomeOpen {
			return false // That time is unknown, or has not come yet.
		}
		return assignment.findTime().IsZero() || assignment.findTime().After(at)
	})
}

// findAssigneeBefore returns the assignee whom the first later assignment has replaced, or else last.
func findAssigneeBefore(last string, actions []Action, isLater func(Action) bool) (name string, isUnknown bool) {
	var lastAssignee *string
	for _, a := range actions {
		if a.Type != v1alpha1.ActionAssigned {
			continue
		}
		if !isLater(a) {
			lastAssignee = &a.Assignee
			continue
		}
		replaced := cmp.Or(a.previousAssignee, lastAssignee) // The format 3b38408 does not record whom it replaced.
		return ptr.Deref(replaced, ""), replaced == nil
	}
	return last, false
}

// describeAssignee returns the name of an assignee, or "" if there was none.
func describeAssignee(name string, isUnknown bool) string {
	if isUnknown {
		return UnknownAssignee
	}
	return name
}
