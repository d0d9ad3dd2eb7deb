// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// listDatedActions returns the actions in the history whose time is known, except the current completion and
// acknowledgement, which are read from the spec.
func (t *builder) listDatedActions() []v1alpha1.ActionRecord {
	done := t.Item.Spec.Completion
	ack := t.Item.Spec.Acknowledgement
	return slices.DeleteFunc(history.Of(t.Item, t.Now).Actions, func(a v1alpha1.ActionRecord) bool {
		if a.Time == nil {
			return true
		}
		if a.Type == v1alpha1.ActionCompleted && done != nil {
			return a.Time.Equal(done.Time) && a.By == done.By
		}
		if a.Type == v1alpha1.ActionAcknowledged && ack != nil {
			return a.Time.Equal(ack.Time) && a.By == ack.By
		}
		return false
	})
}

// addHistory adds the user actions that the spec no longer shows, or shows without a user.
func (t *builder) addHistory() {
	for _, a := range t.listDatedActions() {
		f := Fact{
			Time: *a.Time, What: FactType(a.Type), Source: t.itemSource("status.history"), By: a.By,
			Detail: describeNote(a.By, a.LinkUser, a.Note),
		}
		if a.Type == v1alpha1.ActionCompleted {
			f.What = Done
			if a.DueTime.Before(t.Item.CurrentDueTime()) {
				f.Detail = joinDetails("for the due time "+formatTime(a.DueTime.Time), f.Detail)
			}
		}
		if a.Until != nil {
			f.Detail = joinDetails("until "+formatTime(a.Until.Time), f.Detail)
		}
		if a.NewDueTime != nil {
			f.Detail = joinDetails("to "+formatTime(a.NewDueTime.Time), f.Detail)
		}
		if a.Assignee != "" {
			f.Detail = joinDetails("to "+a.Assignee, f.Detail)
		}
		t.addFact(f)
	}
}

// isSnoozeInHistory reports whether addHistory adds the current snooze.
func (t *builder) isSnoozeInHistory() bool {
	return slices.ContainsFunc(t.listDatedActions(), func(a v1alpha1.ActionRecord) bool {
		return a.Type == v1alpha1.ActionSnoozed && a.Until.Equal(t.Item.Spec.SnoozedUntil)
	})
}

// describeNote adds the user of an answer link to the note of an action.
func describeNote(by string, user *v1alpha1.LinkUser, note string) string {
	if user == nil {
		return note
	}
	return joinDetails("by "+apiutil.DescribeUser(by, user), apiutil.OmitLinkName(note, user))
}
