// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"errors"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// apply applies the action of a step. All other goroutines are blocked, so it needs no lock.
func (w *world) apply(ctx context.Context, s step) (err error) {
	switch s.kind { //nolint:exhaustive // The other actions concern an item.
	case restoreCopy:
		return w.restoreCopy(ctx, s)
	case disturb:
		w.receivers[s.provider].mishaps = s.mishaps
		if tracker := w.receivers[oracle.Tracker]; tracker != nil {
			tracker.mishaps = s.mishaps
		}
	case oracle.AddTracker:
		return w.addTracker()
	case oracle.Replay:
		w.replayHeld()
	case addReplica:
		w.replicas++
		return w.startReplicas(ctx)
	case oracle.SetHold, oracle.SetRateLimit, oracle.SetGrouping, oracle.SetQuietHours, oracle.SetIgnoreEnd, oracle.SetEdit:
		return w.configureProvider(s)
	case oracle.Suspend, oracle.RemoveSecret, oracle.Rename, oracle.Unshare, oracle.Disconnect, oracle.RejectResolves, oracle.Repair:
		return w.applyToProvider(s)
	case oracle.Start, oracle.Stop, oracle.Crash, crashLater:
		return w.applyToManager(ctx, s)
	case oracle.Backup:
		w.takeBackup()
	case oracle.Restore, migrate:
		return w.restore(ctx, s)
	default:
		for _, name := range s.items {
			err = errors.Join(err, w.applyToItem(s, name))
		}
	}
	return err
}

func (w *world) applyToItem(s step, name string) error {
	a := oracle.Action{Kind: s.kind, Subject: name}
	item, exists := w.store.objects[v1alpha1.KindWorkItem][client.ObjectKey{Namespace: itemNamespace, Name: name}].(*v1alpha1.WorkItem)
	switch {
	case exists == (s.kind == oracle.Create):
	case s.kind == oracle.Create:
		a.Time, a.Assignee, a.Policy = time.Now().Add(s.offset), s.assignee, s.policy
		if s.isVariant {
			a.Time = time.Now().Add(-s.offset)
		}
		w.record(a)
		return w.store.create(w.withTracker(newItem(a)))
	case s.kind == oracle.Delete:
		w.record(a)
		w.store.remove(item)
	case s.kind == oracle.ResolveByHand:
		w.record(a)
	default:
		item = item.DeepCopy()
		if w.editItem(item, s, &a) {
			w.record(a)
			return w.store.update(w.withTracker(item), false)
		}
	}
	return nil
}

// editItem changes an item as the plugin or a manifest would, and adds the details to a. It returns false if the step
// does not apply.
func (w *world) editItem(item *v1alpha1.WorkItem, s step, a *oracle.Action) bool {
	spec, at, isActive := &item.Spec, time.Now().Add(s.offset), lifecycle.IsActive(item)
	user, seen := lifecycle.Action{By: "user", Time: time.Now()}, lifecycle.PeriodOf(item.Status.Phase, item.Status.Occurrence)
	switch s.kind { //nolint:exhaustive // The caller handles the other actions.
	case oracle.Reschedule, syncRenewed, revertManifest, oracle.Reapply, oracle.Move, oracle.Renew, oracle.UndoRenewal:
		return w.editDueTime(item, s, a)
	case oracle.Acknowledge:
		if !s.isVariant {
			a.Time = at
		}
		if seen.Phase == v1alpha1.PhaseOverdue {
			a.SeenOverdue = item.Status.OverdueTime.Time
		}
		if s.count%3 == 1 && spec.Assignee != "" {
			user.By = spec.Assignee
		}
		a.Assignee = user.By
		user.Acknowledge(item, seen, toTimestamp(a.Time))
	case oracle.Unacknowledge:
		isActive, spec.Acknowledgement = isActive && spec.Acknowledgement != nil, nil
	case oracle.Snooze:
		// Shortening a snooze could bring back an earlier deadline.
		a.Time, isActive = at, isActive && at.After(apiutil.TimeOf(spec.SnoozedUntil)) && lifecycle.CanSnooze(item, at, time.Now())
		user.Snooze(item, seen, toTimestamp(at))
	case oracle.Complete:
		snoozed := spec.SnoozedUntil
		user.Complete(item)
		spec.SnoozedUntil = snoozed // The oracle assumes that no action moves a deadline into the past.
	case oracle.CompletePrevious:
		a.Time = w.findDueTime(item, func(o oracle.Action) bool { return o.Time.Before(item.CurrentDueTime().Time) })
		hasLaterCompletion := spec.Completion != nil && !spec.Completion.DueTime.Time.Before(a.Time)
		isActive = isActive && !a.Time.IsZero() && !hasLaterCompletion && item.CurrentDueTime().After(time.Now())
		user.CompleteFor(item, toTimestamp(a.Time))
	case oracle.Prioritize:
		a.IsCritical = spec.Priority != v1alpha1.PriorityCritical
		spec.Priority = v1alpha1.PriorityNormal
		if a.IsCritical {
			spec.Priority = v1alpha1.PriorityCritical
		}
	case oracle.EditSteps, oracle.EditReminders:
		a.Policy = editPolicy(readPolicy(spec), s)
		writePolicy(spec, a.Policy)
	case oracle.Cancel:
		spec.State = v1alpha1.StateCancelled
	case oracle.Reopen:
		snoozed := spec.SnoozedUntil
		user.Reopen(item)
		spec.SnoozedUntil, spec.Acknowledgement = snoozed, nil
		return !isActive
	case oracle.Reassign:
		a.Assignee, spec.Assignee = s.assignee, s.assignee
		return true
	}
	return isActive
}
