// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// canUndoCompletion reports whether an actor can undo an item's completion, renewal or cancellation. A link can do that only
// for the due time that it was sent for.
//
// The caller must check that the link has not expired.
func canUndoCompletion(item *v1alpha1.WorkItem, who actor, now time.Time) bool {
	if !who.hasGrantFor(item) {
		return false
	}
	what := action.FindUndoable(item, now)
	if what == v1alpha1.UndoneSnooze || what == v1alpha1.UndoneAcknowledgement {
		return false
	}
	if !who.try(item, action.Undo{What: what}, now).IsChanged() {
		return false
	}
	if who.isUser() {
		return true
	}
	if what == v1alpha1.UndoneRenewal {
		return isLinkedRenewal(item, who.link, now)
	}
	return isLinkedDueTime(item, who.link, now)
}

// canUndoSnooze reports whether the item is snoozed and the actor can end the snooze.
func canUndoSnooze(item *v1alpha1.WorkItem, who actor, now time.Time) bool {
	if !findScope(item, who, now).canSubmit(actionUndo) {
		return false
	}
	return who.try(item, action.Undo{What: v1alpha1.UndoneSnooze}, now).IsChanged()
}

// findUndoButton returns what the user wants to undo. The buttons that reopen an item and that end a snooze both send
// actionUndo, so the state that the page showed decides which one the user pressed.
func (a submission) findUndoButton(item *v1alpha1.WorkItem) v1alpha1.Undone {
	// Suppose that a renewed item was snoozed when the page was opened, and the snooze has ended since. The user wanted to
	// undo the snooze, so the renewal must stay.
	wasSnoozed := deadline.Of(item).IsSnoozedAt(a.openedAt)
	if wasSnoozed || !canUndoCompletion(item, a.actor, a.receivedAt) {
		return v1alpha1.UndoneSnooze
	}
	return action.FindUndoable(item, a.receivedAt)
}

// isLinkOfResumedOccurrence reports whether a link was sent for a due time, in an occurrence that an undo has resumed since. If that
// has restored an acknowledgement, the recipient has no newer link.
func isLinkOfResumedOccurrence(item *v1alpha1.WorkItem, link *signedlink.Grant, due *metav1.Time, now time.Time) bool {
	d := lifecycle.Evaluate(item, nil, now)
	if d.ResumedOccurrence == 0 || link.Occurrence < d.ResumedOccurrence || link.Occurrence >= d.Occurrence {
		return false
	}
	wasSentWhileOverdue := !due.After(link.Since)
	return wasSentWhileOverdue || due.Equal(findDueTimeAt(item, link.Since, now))
}
