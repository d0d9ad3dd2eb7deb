// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"slices"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// checkContainsSilencedItems is for the formats without status.movedActions, in which an action could silence the next deadline.
func checkContainsSilencedItems(t *testing.T, commit string) {
	t.Helper()
	checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
		"that a completion silences": func(it v1alpha1.WorkItem) bool { return problemOf(&it) == v1alpha1.ReasonMovedWhileFinished },
		"that a snooze silences":     func(it v1alpha1.WorkItem) bool { return problemOf(&it) == v1alpha1.ReasonMovedWhileSnoozed },
	})
}

func checkContainsDueDates(t *testing.T, commit string) {
	t.Helper()
	hasDate := func(it v1alpha1.WorkItem) bool { return it.Spec.DueDate != "" }
	checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
		"with an upcoming dueDate":           func(it v1alpha1.WorkItem) bool { return hasDate(it) && it.Status.Occurrence == 0 },
		"with a dueDate that has yet to end": func(it v1alpha1.WorkItem) bool { return hasDate(it) && it.Status.DayEndTime != nil },
		"whose completion names its dueDate": func(it v1alpha1.WorkItem) bool {
			return it.Status.Phase == v1alpha1.PhaseCompleted && it.Spec.Completion != nil && it.Spec.Completion.DueDate != ""
		},
		"whose renewal replaces its dueDate": func(it v1alpha1.WorkItem) bool {
			return it.Spec.Rescheduled != nil && it.Spec.Rescheduled.ReplacesDate != ""
		},
	})
}

func checkContainsActionRecords(t *testing.T, commit string) {
	t.Helper()
	hasMoved := func(action v1alpha1.ActionType, state v1alpha1.MovedActionState) func(v1alpha1.WorkItem) bool {
		return func(it v1alpha1.WorkItem) bool {
			return slices.ContainsFunc(it.Status.MovedActions, func(a v1alpha1.MovedAction) bool { return a.Type == action && a.State == state })
		}
	}
	checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
		"with a lapsed completion":          hasMoved(v1alpha1.ActionCompleted, v1alpha1.MovedActionLapsed),
		"with a lapsed snooze":              hasMoved(v1alpha1.ActionSnoozed, v1alpha1.MovedActionLapsed),
		"whose completion outlasted a move": hasMoved(v1alpha1.ActionCompleted, v1alpha1.MovedActionHolding),
		"whose recent actions are in its history": func(it v1alpha1.WorkItem) bool {
			return len(it.Spec.RecentActions) > 1 && int(it.Status.History.Observed.ActionNumber) == len(it.Spec.RecentActions)
		},
		"with a recent action that no manager has seen": func(it v1alpha1.WorkItem) bool {
			return len(it.Spec.RecentActions) > 0 && it.Status.History.Observed.ActionNumber == 0
		},
		"that continues an occurrence after an undo": func(it v1alpha1.WorkItem) bool { return it.Status.ResumedOccurrence > 0 },
	})
}

func checkContainsClosingsAndAdoptions(t *testing.T, commit string) {
	t.Helper()
	knowsTicket := func(ob v1alpha1.NotificationOutbox) bool { return ob.Status.TicketIdentity != "" }
	checkContains(t, commit, "notificationoutboxes.yaml", map[string]func(v1alpha1.NotificationOutbox) bool{
		"that would close a ticket":                func(ob v1alpha1.NotificationOutbox) bool { return knowsTicket(ob) && outbox.IsDormant(&ob) },
		"that closes the ticket of a deleted item": func(ob v1alpha1.NotificationOutbox) bool { return knowsTicket(ob) && isActiveResolve(&ob) },
	})
	checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
		"that a schedule has adopted": func(it v1alpha1.WorkItem) bool { return recurrence.IsTransferred(&it) },
		"that a source has adopted":   func(it v1alpha1.WorkItem) bool { return it.Labels[v1alpha1.LabelSource] == adopter },
	})
}
