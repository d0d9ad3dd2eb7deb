// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"errors"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// apply applies the action of a step. All other goroutines are blocked, so it needs no lock.
func (w *world) apply(ctx context.Context, s step) (err error) {
	switch s.kind { //nolint:exhaustive // The other actions concern an item.
	case restoreCopy:
		return w.restoreCopy(ctx, s)
	case disturb:
		for _, name := range []string{s.provider, oracle.Tracker} {
			if disturbed := w.receivers[name]; disturbed != nil {
				disturbed.mishaps = s.mishaps
			}
		}
	case oracle.AddTracker, oracle.AddSilentTracker:
		return w.addTracker(s.kind)
	case oracle.Replay:
		w.replayAll(v1alpha1.OutboxHeld)
	case replayFailed:
		w.replayAll(v1alpha1.OutboxDeadLettered)
	case addReplica:
		w.replicas++
		return w.startReplicas(ctx)
	case oracle.SetHold, oracle.SetRateLimit, oracle.SetGrouping, oracle.SetQuietHours, oracle.SetIgnoreEnd, oracle.SetEdit:
		return w.configureProvider(s)
	case oracle.Suspend, oracle.RemoveSecret, oracle.Rename, oracle.Unshare, oracle.Disconnect, oracle.RejectResolves, oracle.Repair,
		oracle.FailRequests, oracle.FailComments, oracle.LoseResponses, oracle.RenameRepository:
		return w.applyToProvider(s)
	case oracle.Start, oracle.Stop, oracle.Crash, crashLater:
		return w.applyToManager(ctx, s)
	case oracle.Backup:
		w.takeBackup()
	case oracle.Restore, migrate:
		return w.restore(ctx, s)
	default:
		for _, name := range s.items {
			err = errors.Join(err, w.applyToItem(ctx, s, name))
		}
		err = errors.Join(err, w.awaitUrgentEdits(ctx))
	}
	return err
}

func (w *world) applyToItem(ctx context.Context, s step, name string) error {
	a := oracle.Action{Kind: s.kind, Subject: name}
	item, exists := w.store.objects[v1alpha1.KindWorkItem][client.ObjectKey{Namespace: itemNamespace, Name: name}].(*v1alpha1.WorkItem)
	switch {
	case exists == (s.kind == oracle.Create):
	case s.kind == oracle.Create:
		a.Time, a.Assignee, a.Policy = time.Now().Add(s.offset), s.assignee, s.policy
		if s.isVariant {
			a.Time = time.Now().Add(-s.offset)
		}
		item = withWholeDay(w.withTracker(newItem(a)))
		a.IsAllDay = item.Spec.AllDay
		w.record(a)
		return w.store.create(w.moveToClass(item))
	case s.kind == oracle.Delete:
		w.record(a)
		w.store.remove(item)
	case s.kind == oracle.ResolveByHand:
		w.record(a)
	default:
		return w.applyEdit(ctx, item, s, a)
	}
	return nil
}

func (w *world) applyEdit(ctx context.Context, stored *v1alpha1.WorkItem, s step, a oracle.Action) error {
	item := stored.DeepCopy()
	if !w.editItem(ctx, item, s, &a) {
		return nil
	}
	isUrgent := a.Kind == oracle.Reschedule && dependsOnDelay(stored, deadline.CurrentDueTime(item))
	isSeenAtOnce := w.isResponsive() && isObserved(stored)
	if isUrgent && !isSeenAtOnce {
		return nil
	}
	w.record(a)
	if isUrgent {
		w.urgentEdits = append(w.urgentEdits, item.Name)
	}
	if s.seed%3 == 0 {
		w.deleteObservedClass(item)
	}
	return w.store.update(w.moveToClass(w.withTracker(item)), false)
}

// awaitUrgentEdits runs the managers until they have seen the edits that depend on the delay. It follows all edits of a step,
// because the oracle takes those as simultaneous.
func (w *world) awaitUrgentEdits(ctx context.Context) error {
	names := w.urgentEdits
	w.urgentEdits = nil
	if len(names) == 0 {
		return nil
	}
	isUnseen := func(name string) bool { return !isObserved(w.store.objects.findItem(name)) }
	return w.runUntil(ctx, time.Now().Add(time.Second), func() bool { return !slices.ContainsFunc(names, isUnseen) })
}

// defaultUser runs the commands of a short sequence.
const defaultUser = "user"

// editItem changes an item with the plugin or as a manifest would, and adds the details to a. It returns false if the step
// does not apply.
func (w *world) editItem(ctx context.Context, item *v1alpha1.WorkItem, s step, a *oracle.Action) bool {
	spec := &item.Spec
	switch s.kind { //nolint:exhaustive // The other actions apply only to an active item.
	case oracle.Reschedule, syncRenewed, revertManifest:
		return w.editManifestDate(item, s, a)
	case oracle.Reassign:
		a.Assignee = s.assignee
		spec.Assignee = s.assignee
		return true
	case oracle.Reopen:
		return !isActive(item) && w.runKeepingSnooze(ctx, item, "reopen")
	}
	if !isActive(item) {
		return false
	}
	switch s.kind { //nolint:exhaustive // The caller handles the other actions.
	case oracle.Move, oracle.Renew, oracle.UndoRenewal, oracle.CompletePrevious:
		return w.editUserDate(ctx, item, s, a)
	case oracle.Acknowledge:
		return w.acknowledge(ctx, item, s, a)
	case oracle.Unacknowledge:
		wasAcknowledged := spec.Acknowledgement != nil
		spec.Acknowledgement = nil
		return wasAcknowledged
	case oracle.Snooze:
		a.Time = time.Now().Add(s.offset)
		if toTimestamp(a.Time).Before(deadline.SnoozeEnd(item)) {
			return false // Shortening a snooze could bring back an earlier deadline.
		}
		return w.runCommand(ctx, item, defaultUser, "snooze", "--until", formatTimestamp(a.Time))
	case oracle.Unsnooze:
		isSnoozedEarly := toTimestamp(time.Now()).Before(deadline.SnoozeEnd(item)) && deadline.SnoozeEnd(item).Before(deadline.CurrentDueTime(item))
		return isSnoozedEarly && w.runCommand(ctx, item, defaultUser, "reopen")
	case oracle.Complete:
		// Without "--next none", the item would return to a renewal that a manifest has dropped.
		return w.runKeepingSnooze(ctx, item, "complete", "--due", formatTimestamp(deadline.CurrentDueTime(item).Time), "--next", "none")
	case oracle.Cancel:
		return w.runKeepingSnooze(ctx, item, "cancel", "--due", formatTimestamp(deadline.CurrentDueTime(item).Time))
	case oracle.Reapply:
		spec.State = v1alpha1.StateActive
	case oracle.Prioritize:
		a.IsCritical = spec.Priority != v1alpha1.PriorityCritical
		spec.Priority = v1alpha1.PriorityNormal
		if a.IsCritical {
			spec.Priority = v1alpha1.PriorityCritical
		}
	case oracle.EditSteps, oracle.EditReminders:
		w.copyFromClass(spec)
		a.Policy = editPolicy(readPolicy(spec), s)
		writePolicy(spec, a.Policy)
	}
	return true
}

func isActive(item *v1alpha1.WorkItem) bool {
	return deadline.Wanted(lifecycle.WithMovedActions(item, time.Now())) == v1alpha1.StateActive
}

func (w *world) acknowledge(ctx context.Context, item *v1alpha1.WorkItem, s step, a *oracle.Action) bool {
	args := []string{"ack", "--take-over"}
	if !s.isVariant {
		a.Time = time.Now().Add(s.offset)
		args = append(args, "--until", formatTimestamp(a.Time))
	}
	if item.Status.Phase == v1alpha1.PhaseOverdue {
		a.SeenOverdue = item.Status.OverdueTime.Time
	}
	a.Assignee = defaultUser
	if s.count%3 == 1 && item.Spec.Assignee != "" {
		a.Assignee = item.Spec.Assignee
	}
	return w.runCommand(ctx, item, a.Assignee, args...)
}

// runCommand runs the plugin on the stored item, and copies the resulting spec to item. It reports whether that has changed.
func (w *world) runCommand(ctx context.Context, item *v1alpha1.WorkItem, by string, args ...string) bool {
	s := w.newSession(user{by, time.UTC})
	s.runPlugin(ctx, append(args, item.Name)...)
	result := s.store.objects.findItem(item.Name)
	item.Spec = result.Spec
	return result.Generation != item.Generation
}

// runKeepingSnooze is runCommand, but leaves a snooze in place, as an edit of spec.state does. The oracle assumes that no
// action moves a deadline into the past.
func (w *world) runKeepingSnooze(ctx context.Context, item *v1alpha1.WorkItem, args ...string) bool {
	snoozedUntil := deadline.SnoozeEnd(item)
	hasChanged := w.runCommand(ctx, item, defaultUser, args...)
	item.Spec.SnoozedUntil = snoozedUntil
	return hasChanged
}
