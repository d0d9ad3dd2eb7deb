// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// isApplied reports whether the item already shows the effect of this action, as it does after a double click. An action
// has no ID, so the item is compared with what the action would have written. If two users of one link take the same action
// without a name or a note, the second therefore counts as a repeat. Both see a confirmation.
func (a submission) isApplied(item *v1alpha1.WorkItem) bool {
	if item.Generation == a.pageState.generation {
		return false // The spec has not changed since the page was opened.
	}
	switch a.kind {
	case actionComplete:
		return a.isCompletionApplied(item)
	case actionUndo:
		return a.isUndoApplied(item)
	case actionAssign:
		return item.Spec.Assignee == a.assignee
	case actionReschedule:
		return a.isLastAction(item, v1alpha1.ActionRescheduled) && a.isDueOn(item, fieldDue)
	case actionCancel:
		return a.isLastAction(item, v1alpha1.ActionCancelled) && deadline.Of(item).IsCancelled()
	case actionRelease:
		return a.isReleaseApplied(item)
	}
	if a.isSnooze() {
		return a.isSnoozeApplied(item)
	}
	return a.isAcknowledgementApplied(item)
}

// isSincePageOpened reports whether timestamp is at or after the time when the page was opened. The result is false for
// nil. The comparison uses whole seconds, because the API stores no fractions.
func (a submission) isSincePageOpened(timestamp *metav1.Time) bool {
	if timestamp == nil {
		return false
	}
	return !timestamp.Time.Before(a.openedAt.Truncate(time.Second))
}

// isCompletionApplied reports whether this actor has completed the item since the page was opened, with the same note
// and the same next due date.
func (a submission) isCompletionApplied(item *v1alpha1.WorkItem) bool {
	completion := deadline.LastCompletion(item)
	if item.Spec.State != v1alpha1.StateCompleted || completion == nil {
		return false
	}
	if completion.By != a.actor.recordedName() || completion.Note != a.note {
		return false
	}
	if a.hasNextDate() && !a.isDueOn(item, fieldNext) {
		return false // The user has submitted a corrected date.
	}
	isFinal := a.fields.Has(fieldNext) && !a.hasNextDate()
	if isFinal && deadline.Of(item).IsActive() {
		return false // The user has renewed the item, and now wants to close it.
	}
	return a.isSincePageOpened(completion.Time)
}

// isLastAction reports whether the item's last action has this type, and was taken by this actor since the page was opened.
func (a submission) isLastAction(item *v1alpha1.WorkItem, actionType v1alpha1.ActionType) bool {
	last := item.Spec.LastAction
	if last == nil || last.Type != actionType {
		return false
	}
	return last.By == a.actor.recordedName() && a.isSincePageOpened(last.Time)
}

// isUndoApplied reports whether this actor has undone something since the page was opened, and the item was not
// completed again afterward.
func (a submission) isUndoApplied(item *v1alpha1.WorkItem) bool {
	if !a.isLastAction(item, v1alpha1.ActionReopened) {
		return false
	}
	completion := deadline.LastCompletion(item)
	wasCompletedAgain := completion != nil && a.isSincePageOpened(completion.Time)
	return !wasCompletedAgain
}

// isReleaseApplied reports whether the item looks as if this actor has released its acknowledgement. A signed-in user's
// release removes the acknowledgement, whereas a link's release moves the acknowledgement's end into the past.
func (a submission) isReleaseApplied(item *v1alpha1.WorkItem) bool {
	ack := item.Spec.Acknowledgement
	if ack == nil {
		return a.actor.isUser()
	}
	hasEnded := ack.Until != nil && !ack.Until.After(a.receivedAt)
	return hasEnded && a.actor.identify().CanUndoActionBy(ack.By)
}

// isSnoozeApplied reports whether an earlier submission of this form could have set the item's snooze. The snooze must end
// at a time that fits the selected option. If the action has a note, the item must have that note too.
func (a submission) isSnoozeApplied(item *v1alpha1.WorkItem) bool {
	until := deadline.Of(item).SnoozeEnd
	if until == nil {
		return false
	}
	if a.note != "" {
		snooze := deadline.SnoozeAction(item)
		if snooze == nil || snooze.By != a.actor.recordedName() || snooze.Note != a.note {
			return false
		}
	}
	// The snooze counts from the first submission, whose time is unknown. If the page was opened at 10:00 and the form is
	// resubmitted at 10:05, a snooze of one hour ends between 11:00 and 11:05.
	earliest, err := a.findSnoozeEnd(item, a.openedAt)
	if err != nil {
		return false
	}
	latest, err := a.findSnoozeEnd(item, a.receivedAt)
	if err != nil {
		return false
	}
	return !until.Time.Before(earliest) && !until.After(latest)
}

// isAcknowledgementApplied reports whether this actor has acknowledged the item since the page was opened, with the same
// note and in the phase that the page showed.
func (a submission) isAcknowledgementApplied(item *v1alpha1.WorkItem) bool {
	ack := item.Spec.Acknowledgement
	if ack == nil || ack.By != a.actor.recordedName() || ack.Note != a.note {
		return false
	}
	if a.actor.isLink() && ack.Occurrence != findLinkedOccurrence(item, a.actor.link, a.receivedAt) {
		// All links of a provider record the same name, such as "link:slack". The occurrence shows that another link wrote
		// this acknowledgement.
		return false
	}
	return ack.Phase == a.pageState.phase && a.isSincePageOpened(ack.Time)
}
