// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// itemState is the state of an item as the page shows it. An action applies to this state.
type itemState struct {
	generation int64
	phase      v1alpha1.WorkItemPhase
	// occurrence is the current occurrence, or the next one if the item is not overdue.
	occurrence     int32
	isAcknowledged bool
}

// observeState returns the state of an item at the time now. It applies the controller's rules to the item, because the
// controller may not have updated the status yet.
func observeState(item *v1alpha1.WorkItem, now time.Time) itemState {
	decision := lifecycle.Evaluate(item, nil, now) // The providers are nil, because they affect only reminders and repeats.
	// The controller's clock may be ahead of this server's clock, so an acknowledgement can expire there first. If the
	// status is for the current spec and shows no acknowledgement, believe the status.
	isStatusCurrent := item.Status.ObservedGeneration == item.Generation
	isEndedByController := isStatusCurrent && !intent.IsAcknowledged(item)
	return itemState{
		generation:     item.Generation,
		phase:          decision.Phase,
		occurrence:     lifecycle.PeriodOf(decision.Phase, decision.Occurrence).Occurrence, // Adds 1 unless the item is overdue.
		isAcknowledged: decision.IsAcknowledged && !isEndedByController,
	}
}

// canRelease reports whether the item is acknowledged and the actor can end the acknowledgement.
func canRelease(item *v1alpha1.WorkItem, who actor, now time.Time) bool {
	if !observeState(item, now).isAcknowledged {
		return false
	}
	// The result is false during a snooze, because releasing the acknowledgement would not resume the notifications.
	return who.try(item, action.Undo{What: v1alpha1.UndoneAcknowledgement}, now).IsChanged()
}
