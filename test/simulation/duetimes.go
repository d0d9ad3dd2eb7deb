// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// editDueTime is editItem for the steps that can change the due time.
func (w *world) editDueTime(item *v1alpha1.WorkItem, s step, a *oracle.Action) bool {
	before, spec, now := item.DeepCopy(), &item.Spec, time.Now()
	user, due, isActive := lifecycle.Action{By: "user", Time: now}, item.CurrentDueTime().Time, lifecycle.IsActive(item)
	a.Time = now.Add(s.offset)
	switch s.kind { //nolint:exhaustive // The caller handles the other actions.
	case oracle.Reapply:
		a.Time, spec.State = time.Time{}, v1alpha1.StateActive
		return isActive
	case oracle.Move:
		user.Reschedule(item, toTimestamp(a.Time))
		return isActive && w.isUnusedTime(item, a.Time)
	case oracle.Renew:
		user.Renew(item, toTimestamp(a.Time))
		return isActive && a.Time.After(due) && w.isUnusedTime(item, a.Time)
	case oracle.UndoRenewal:
		user.Reopen(item)
		a.Time, spec.Acknowledgement = time.Time{}, nil
		return lifecycle.CanUndoRenewal(before, now) && canReturnToDueTime(before)
	case syncRenewed:
		a.Time = due
		if s.isVariant && spec.Completion != nil {
			a.Time = spec.Completion.DueTime.Time
		}
	case revertManifest:
		a.Time = w.findDueTime(item, func(o oracle.Action) bool {
			return (o.Kind == oracle.Create || o.Kind == oracle.Reschedule) && !o.Time.Equal(spec.DueTime.Time)
		})
	}
	if a.Time.IsZero() {
		return false
	}
	a.Kind, spec.DueTime = oracle.Reschedule, toTimestamp(a.Time)
	switch next := item.CurrentDueTime().Time; {
	case w.isUnusedTime(item, a.Time) && (next.Equal(a.Time) || next.Equal(due)):
		return true
	case next.Equal(due):
		// Only a reconcile records that the manifest has overridden the user's due time.
		return isObserved(before)
	}
	return canReturnToDueTime(before) && spec.Acknowledgement == nil
}

// canReturnToDueTime reports whether the oracle can judge a return to an earlier due time. It identifies a deadline by its time,
// so the manager must have seen the item leave that one.
func canReturnToDueTime(item *v1alpha1.WorkItem) bool {
	return isObserved(item) && item.Status.Phase != v1alpha1.PhaseOverdue && item.CurrentDueTime().After(time.Now()) &&
		apiutil.TimeOf(item.Spec.SnoozedUntil).IsZero()
}

func isObserved(item *v1alpha1.WorkItem) bool {
	return item.Status.ObservedGeneration == item.Generation && !intent.IsRestored(item)
}

// isUnusedTime reports whether no action on an item has named a time.
func (w *world) isUnusedTime(item *v1alpha1.WorkItem, at time.Time) bool {
	return !slices.ContainsFunc(w.history.Actions, func(o oracle.Action) bool { return o.Subject == item.Name && o.Time.Equal(at) })
}

// findDueTime returns the due time that the most recent matching action has set for an item, or zero.
func (w *world) findDueTime(item *v1alpha1.WorkItem, matches func(oracle.Action) bool) time.Time {
	for _, a := range slices.Backward(w.history.Actions) {
		if a.Subject == item.Name && slices.Contains([]oracle.Kind{oracle.Create, oracle.Reschedule, oracle.Move, oracle.Renew}, a.Kind) && matches(a) {
			return a.Time
		}
	}
	return time.Time{}
}
