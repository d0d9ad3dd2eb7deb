// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// editUserDate is editItem for the commands that set or complete another due time than the current one.
func (w *world) editUserDate(ctx context.Context, item *v1alpha1.WorkItem, s step, a *oracle.Action) bool {
	due := deadline.CurrentDueTime(item).Time
	completion := item.Spec.Completion
	switch s.kind { //nolint:exhaustive // The caller handles the other actions.
	case oracle.Move:
		a.Time = time.Now().Add(s.offset)
		return w.isUnusedTime(item, a.Time) && w.runCommand(ctx, item, defaultUser, "reschedule", "--to", formatTimestamp(a.Time))
	case oracle.Renew:
		a.Time = time.Now().Add(s.offset)
		if !a.Time.After(due) || !w.isUnusedTime(item, a.Time) {
			return false
		}
		return w.runCommand(ctx, item, defaultUser, "complete", "--due", formatTimestamp(due), "--next", formatTimestamp(a.Time))
	case oracle.UndoRenewal:
		if completion == nil || !canReturnToDueTime(item) {
			return false
		}
		return w.runCommand(ctx, item, defaultUser, "reopen") && deadline.CurrentDueTime(item).Equal(completion.DueTime)
	case oracle.CompletePrevious:
		a.Time = w.findDueTime(item, func(o oracle.Action) bool { return o.Time.Before(due) })
		hasLaterCompletion := completion != nil && !completion.DueTime.Time.Before(a.Time)
		if a.Time.IsZero() || hasLaterCompletion || !due.After(time.Now()) {
			return false
		}
		if d := deadline.Of(item); item.Spec.AllDay && d.Origin == deadline.FromManifest && !d.IsRenewed() {
			a.Kind = oracle.Complete // The manifest has only changed the hour of that day.
			return w.runKeepingSnooze(ctx, item, "complete", "--due", formatTimestamp(a.Time), "--next", "none")
		}
		return w.runCommand(ctx, item, defaultUser, "complete", "--due", formatTimestamp(a.Time))
	}
	return false
}

// editManifestDate is editItem for the steps that sync a manifest with another due time.
func (w *world) editManifestDate(item *v1alpha1.WorkItem, s step, a *oracle.Action) bool {
	before := item.DeepCopy()
	spec := &item.Spec
	due := deadline.CurrentDueTime(item).Time
	a.Time = time.Now().Add(s.offset)
	switch s.kind { //nolint:exhaustive // Reschedule keeps that time.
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
	switch next := deadline.CurrentDueTime(item).Time; {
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
	return isObserved(item) && item.Status.Phase != v1alpha1.PhaseOverdue && deadline.CurrentDueTime(item).After(time.Now()) &&
		item.Spec.SnoozedUntil == nil
}

// dependsOnDelay reports whether the effect of a new due time depends on how soon the manager sees it, which the oracle cannot know.
// For example, a date that has passed by then only corrects the one that a user has snoozed.
func dependsOnDelay(item *v1alpha1.WorkItem, due *metav1.Time) bool {
	if due.Equal(deadline.CurrentDueTime(item)) {
		return false
	}
	isSnoozed := toTimestamp(time.Now()).Before(item.Spec.SnoozedUntil)
	precedesCompletion := item.Spec.Completion != nil && due.Before(item.Spec.Completion.DueTime)
	return isSnoozed || precedesCompletion || (!isActive(item) && due.Before(deadline.CurrentDueTime(item)))
}

// isResponsive reports whether a manager runs, and no step has arranged for it to crash.
func (w *world) isResponsive() bool {
	willCrash := slices.ContainsFunc(w.processes, func(p *process) bool { return p.writesLeft > 0 })
	for _, r := range w.receivers {
		willCrash = willCrash || slices.Contains(r.mishaps, crashSender)
	}
	return len(w.processes) > 0 && !willCrash && len(w.inFlight) == 0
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
