// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"cmp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// itemState is the state of an item as the page shows it. An action applies to this state.
type itemState struct {
	generation int64
	phase      v1alpha1.WorkItemPhase
	// occurrence is the current occurrence, or the next one if the item is not overdue.
	occurrence     int32
	isAcknowledged bool
	// dueTimeChangedAt is when the due time of an item that is not yet due last changed, or zero if that is unknown.
	dueTimeChangedAt time.Time
}

// observeState evaluates the item with the controller's rules, because its status may not be up to date.
func observeState(item *v1alpha1.WorkItem, now time.Time) itemState {
	d := lifecycle.Evaluate(item, nil, now)
	s := itemState{generation: item.Generation, phase: d.Phase, occurrence: d.Occurrence, isAcknowledged: d.IsAcknowledged}
	if d.Phase != v1alpha1.PhaseOverdue {
		s.occurrence++
		if d.ReminderStartTime != nil {
			s.dueTimeChangedAt = d.ReminderStartTime.Time
		}
	}
	return s
}

// obsoleteLinkNotice returns a notice that explains why the link no longer applies, or nil if it still does. item is
// nil if it does not exist.
func obsoleteLinkNotice(item *v1alpha1.WorkItem, g signedlink.Grant, now time.Time) *ui.Notice {
	if item == nil || string(item.UID) != g.UID || item.DeletionTimestamp != nil {
		return &ui.Notice{Title: "Work item not found", Message: ui.Sentence{Before: "This work item was deleted."}, IsNeutral: true}
	}
	n := &ui.Notice{Title: item.Spec.Title, Advice: "No further action is needed.", IsNeutral: true}
	state := observeState(item, now)
	switch item.Spec.Wanted() {
	case v1alpha1.StateCompleted:
		n.IsSuccess, n.Message = true, describeCompletion(item.Spec.Completion)
		return n
	case v1alpha1.StateCancelled:
		n.Message.Before = "This work item was cancelled."
		return n
	case v1alpha1.StateActive:
	}
	due := item.Spec.DueAt()
	switch {
	case due == nil: // Checked first: a reminder's link is for the next occurrence, which would still match.
		n.Message.Before = "This work item no longer has a due time."
	case state.occurrence == g.Occurrence && !state.dueTimeChangedAt.After(g.Since): // A reminder's link is tied to its due time.
		return nil
	case state.phase == v1alpha1.PhaseOverdue:
		n.Message.Before, n.Advice = "This link is from an earlier notification, and the item is overdue again.", adviceUseLatestLink
	case due != item.Spec.DueTime:
		n.Message, n.Advice = ui.Sentence{Before: "This work item is snoozed until", At: due.Time, After: "."}, adviceNotifiedWhenDue
	default:
		n.Message, n.Advice = ui.Sentence{Before: "This work item was rescheduled to", At: due.Time, After: "."}, adviceNotifiedWhenDue
	}
	return n
}

func describeCompletion(completion *v1alpha1.Completion) ui.Sentence {
	if completion == nil {
		return ui.Sentence{Before: "Completed."}
	}
	s := ui.Sentence{Before: "Completed by " + describeActor(completion.By), After: "."}
	if completion.Time != nil {
		s.Before, s.At = s.Before+" on", completion.Time.Time
	}
	if note := strings.Join(strings.Fields(completion.Note), " "); note != "" {
		s.After = ". Note: " + note
	}
	return s
}

// describeActor returns the display name of an actor.
func describeActor(by string) string {
	return cmp.Or(apiutil.DescribeActor(by), "an unknown user")
}
