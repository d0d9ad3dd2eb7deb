// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"cmp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// itemState is the state of an item as the page shows it. An action applies to this state.
type itemState struct {
	generation int64
	phase      v1alpha1.WorkItemPhase
	// occurrence is the current occurrence, or the next one if the item is not overdue.
	occurrence     int32
	isAcknowledged bool
}

// observeState evaluates the item with the controller's rules, because its status may not be up to date.
func observeState(item *v1alpha1.WorkItem, now time.Time) itemState {
	d := lifecycle.Evaluate(item, nil, now)
	// The controller's clock decides when an acknowledgement ends, and it may be ahead.
	hasEnded := item.Status.ObservedGeneration == item.Generation && !intent.IsAcknowledged(item)
	return itemState{
		generation:     item.Generation,
		phase:          d.Phase,
		occurrence:     lifecycle.PeriodOf(d.Phase, d.Occurrence).Occurrence,
		isAcknowledged: d.IsAcknowledged && !hasEnded,
	}
}

// canRelease reports whether an actor can end the item's acknowledgement. That of a snoozed item only holds the note.
func canRelease(item *v1alpha1.WorkItem, who actor, now time.Time) bool {
	return observeState(item, now).isAcknowledged && who.canUndo(item.Spec.Acknowledgement.By) && !apiutil.IsSnoozedAt(item, now)
}

// explainObsoleteLink returns a notice that explains why the link no longer permits an action. item is nil if it does
// not exist.
func explainObsoleteLink(item *v1alpha1.WorkItem, who actor, now time.Time) ui.Notice {
	if !isLinkedItem(item, who) {
		return ui.Notice{Title: "Work item not found", Message: ui.Sentence{Before: "This work item was deleted."}, IsNeutral: true}
	}
	n := ui.Notice{Title: item.Spec.Title, Advice: "No further action is needed.", IsNeutral: true}
	wanted := item.Wanted()
	due := item.DueAt()
	isPostponedBySnooze := item.CurrentDueTime().Before(item.Spec.SnoozedUntil)
	switch {
	case wanted == v1alpha1.StateCompleted:
		n.IsSuccess = true
		n.Message = describeCompletion(item.Spec.Completion)
		n.UndoCommand = "kubectl workitem reopen " + item.Name + " -n " + item.Namespace
	case isLinkedRenewal(item, who):
		n.IsSuccess = true
		n.Message = describeCompletion(item.Spec.Completion)
		n.Detail = &ui.Sentence{Before: "The item is next due on", At: item.CurrentDueTime().Time, After: "."}
		n.Advice = ""
	case wanted == v1alpha1.StateCancelled:
		n.Message.Before = "This work item was cancelled."
	case due == nil:
		n.Message.Before = "This work item no longer has a due time."
	case observeState(item, now).phase == v1alpha1.PhaseOverdue:
		n.Message.Before = "This link is from an earlier notification and no longer applies. The item is overdue."
		n.Advice = adviceUseLatestLink
	case isPostponedBySnooze:
		n.Message = ui.Sentence{Before: "This work item is snoozed until", At: due.Time, After: "."}
		n.Advice = adviceNotifiedWhenDue
	default:
		n.Message = ui.Sentence{Before: "This work item was rescheduled to", At: due.Time, After: "."}
		n.Advice = "Notifications continue for that due time."
	}
	return n
}

func describeCompletion(completion *v1alpha1.Completion) ui.Sentence {
	if completion == nil {
		return ui.Sentence{Before: "Completed."}
	}
	s := ui.Sentence{Before: "Completed by " + describeActor(completion.By), After: "."}
	if completion.Time != nil {
		s.Before += " on"
		s.At = completion.Time.Time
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
