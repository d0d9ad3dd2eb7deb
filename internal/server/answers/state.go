// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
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
		return &ui.Notice{Title: "There is nothing left to do", Message: ui.Sentence{Before: "This work item was deleted."}, IsNeutral: true}
	}
	n := &ui.Notice{Title: item.Spec.Title, Advice: "There is nothing left to do here.", IsNeutral: true}
	state := observeState(item, now)
	switch item.Spec.Wanted() {
	case v1alpha1.StateCompleted:
		n.IsSuccess, n.Message = true, describeCompletion(item.Spec.Completion)
		return n
	case v1alpha1.StateCancelled:
		n.Message.Before = "This was cancelled."
		return n
	case v1alpha1.StateActive:
	}
	due := item.Spec.DueAt()
	switch {
	case due == nil: // Checked first: a reminder's link is for the next occurrence, which would still match.
		n.Message.Before = "This has no due time any more."
	case state.occurrence == g.Occurrence && !state.dueTimeChangedAt.After(g.Since): // A reminder's link is tied to its due time.
		return nil
	case state.phase == v1alpha1.PhaseOverdue:
		n.Message.Before, n.Advice = "This link is of an earlier message, and the item is overdue again.", "Open the link in the latest message."
	case due != item.Spec.DueTime:
		n.Message, n.Advice = ui.Sentence{Before: "This was put off until", At: due.Time, After: "."}, "There will be another message then."
	default:
		n.Message, n.Advice = ui.Sentence{Before: "The date was moved: this is due", At: due.Time, After: "."}, "There will be another message then."
	}
	return n
}

func describeCompletion(completion *v1alpha1.Completion) ui.Sentence {
	if completion == nil {
		return ui.Sentence{Before: "This is done."}
	}
	s := ui.Sentence{Before: "This is done: " + describeActor(completion.By) + " said so", After: "."}
	if completion.Time != nil {
		s.At = completion.Time.Time
	}
	if note := strings.Join(strings.Fields(completion.Note), " "); note != "" {
		s.After = " (" + note + ")."
	}
	return s
}

// linkActorPrefix starts the actor name of a user who acts through a link. Such a user is identified only by the
// provider that delivered the link.
const linkActorPrefix = "link:"

// describeActor returns the display name of an actor.
func describeActor(by string) string {
	if by == "" {
		return "somebody"
	}
	if provider, ok := strings.CutPrefix(by, linkActorPrefix); ok {
		return "somebody with the message to " + provider
	}
	return by
}
