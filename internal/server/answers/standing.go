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

// sight is what somebody sees who looks at an item. An answer is about that.
type sight struct {
	generation int64
	phase      v1alpha1.WorkItemPhase
	// occurrence is the current one, or the one to come before the item is due.
	occurrence int32
	// taken tells that somebody has the item.
	taken bool
	// dated is since when an item that is not due yet has its due time; zero if that is not known.
	dated time.Time
}

// sightOf goes by what the operator decides, which it may not have committed yet.
func sightOf(item *v1alpha1.WorkItem, now time.Time) sight {
	d := lifecycle.Evaluate(item, nil, now)
	s := sight{generation: item.Generation, phase: d.Phase, occurrence: d.Occurrence, taken: d.IsAcknowledged}
	if d.Phase != v1alpha1.PhaseOverdue {
		s.occurrence++
		if d.ReminderStartTime != nil {
			s.dated = d.ReminderStartTime.Time
		}
	}
	return s
}

// over says why there is nothing to answer any more; nil if there is. item is nil if it does not exist.
func over(item *v1alpha1.WorkItem, g signedlink.Grant, now time.Time) *ui.Notice {
	if item == nil || string(item.UID) != g.UID || item.DeletionTimestamp != nil {
		return &ui.Notice{Title: "There is nothing left to do", Says: ui.Sentence{Before: "This work item was deleted."}, Calm: true}
	}
	n := &ui.Notice{Title: item.Spec.Title, Do: "There is nothing left to do here.", Calm: true}
	saw := sightOf(item, now)
	switch item.Spec.Wanted() {
	case v1alpha1.StateCompleted:
		n.Good, n.Says = true, doneBy(item.Spec.Completion)
		return n
	case v1alpha1.StateCancelled:
		n.Says.Before = "This was cancelled."
		return n
	case v1alpha1.StateActive:
	}
	due := item.Spec.DueAt()
	switch {
	case due == nil: // Also on the way to the first overdue message, to which a reminder belongs.
		n.Says.Before = "This has no due time any more."
	case saw.occurrence == g.Occurrence && !saw.dated.After(g.Since): // A reminder belongs to its due time.
		return nil
	case saw.phase == v1alpha1.PhaseOverdue:
		n.Says.Before, n.Do = "This link is of an earlier message, and the item is overdue again.", "Open the link in the latest message."
	case due != item.Spec.DueTime:
		n.Says, n.Do = ui.Sentence{Before: "This was put off until", At: due.Time, After: "."}, "There will be another message then."
	default:
		n.Says, n.Do = ui.Sentence{Before: "The date was moved: this is due", At: due.Time, After: "."}, "There will be another message then."
	}
	return n
}

func doneBy(done *v1alpha1.Completion) ui.Sentence {
	if done == nil {
		return ui.Sentence{Before: "This is done."}
	}
	s := ui.Sentence{Before: "This is done: " + nameOf(done.By) + " said so", After: "."}
	if done.Time != nil {
		s.At = done.Time.Time
	}
	if note := strings.Join(strings.Fields(done.Note), " "); note != "" {
		s.After = " (" + note + ")."
	}
	return s
}

// viaLink begins the names of those who answer by a link: nobody knows more of them than which provider
// they got it from.
const viaLink = "link:"

// nameOf is a name for people.
func nameOf(by string) string {
	if by == "" {
		return "somebody"
	}
	if provider, ok := strings.CutPrefix(by, viaLink); ok {
		return "somebody with the message to " + provider
	}
	return by
}
