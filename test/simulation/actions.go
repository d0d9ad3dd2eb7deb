// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"errors"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// apply applies the action of a step. All other goroutines are blocked, so it needs no lock.
func (w *world) apply(ctx context.Context, s step) error {
	switch s.kind { //nolint:exhaustive // The other actions concern an item.
	case restoreCopy:
		return w.restoreCopy(ctx, s)
	case failNext:
		w.receivers[s.provider].failsNext = true
	case oracle.Rename, oracle.Unshare, oracle.Disconnect, oracle.RejectResolves, oracle.Repair:
		return w.applyToProvider(s)
	case oracle.Start, oracle.Stop, oracle.Crash, crashLater:
		return w.applyToManager(ctx, s)
	case oracle.Backup:
		w.takeBackup()
	case oracle.Restore, migrate:
		return w.restore(ctx, s)
	default:
		return w.applyToItem(s)
	}
	return nil
}

func (w *world) applyToItem(s step) error {
	a := oracle.Action{Kind: s.kind, Subject: s.item}
	item, exists := w.store.objects[v1alpha1.KindWorkItem][client.ObjectKey{Namespace: itemNamespace, Name: s.item}].(*v1alpha1.WorkItem)
	switch {
	case exists == (s.kind == oracle.Create):
	case s.kind == oracle.Create:
		a.Time, a.Assignee, a.Policy = time.Now().Add(s.offset), s.assignee, s.policy
		if s.isVariant {
			a.Time = time.Now().Add(-s.offset)
		}
		w.record(a)
		return w.store.create(newItem(a))
	case s.kind == oracle.Delete:
		w.record(a)
		w.store.remove(item)
	case s.kind == oracle.ResolveByHand:
		w.record(a)
	default:
		if item = item.DeepCopy(); w.editItem(item, s, &a) {
			w.record(a)
			return w.store.update(item, false)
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
	case oracle.Reschedule:
		a.Time, spec.DueTime = at, toTimestamp(at)
		// The oracle identifies a deadline by its time.
		return !slices.ContainsFunc(w.history.Actions, func(o oracle.Action) bool { return o.Time.Equal(at) })
	case oracle.Acknowledge:
		if !s.isVariant {
			a.Time = at
		}
		if seen.Phase == v1alpha1.PhaseOverdue {
			a.SeenOverdue = item.Status.OverdueTime.Time
		}
		user.Acknowledge(item, seen, toTimestamp(a.Time))
	case oracle.Unacknowledge:
		isActive, spec.Acknowledgement = isActive && spec.Acknowledgement != nil, nil
	case oracle.Snooze:
		// Shortening a snooze could bring back an earlier deadline.
		a.Time, isActive = at, isActive && at.After(spec.DueAt().Time)
		user.Snooze(item, seen, toTimestamp(at))
	case oracle.Complete:
		snoozed := spec.SnoozedUntil
		user.Complete(item)
		spec.SnoozedUntil = snoozed // The oracle assumes that no action moves a deadline into the past.
	case oracle.Cancel:
		spec.State = v1alpha1.StateCancelled
	case oracle.Reopen:
		spec.State, spec.Completion, spec.Acknowledgement = v1alpha1.StateActive, nil, nil
		return !isActive
	case oracle.Reassign:
		a.Assignee, spec.Assignee = s.assignee, s.assignee
		return true
	}
	return isActive
}

func (w *world) applyToProvider(s step) error {
	wanted := newProvider(s.provider)
	stored, exists := w.store.objects[v1alpha1.KindNotificationProvider][client.ObjectKeyFromObject(wanted)].(*v1alpha1.NotificationProvider)
	receiver := w.receivers[s.provider]
	isIntact := exists && (stored.Spec.SharedWith == nil) == (wanted.Spec.SharedWith == nil) && receiver.fault == ""
	if isIntact == (s.kind == oracle.Repair) {
		return nil
	}
	w.record(oracle.Action{Kind: s.kind, Subject: s.provider})
	switch {
	case s.kind == oracle.Rename:
		w.store.remove(stored) // No item refers to the new name, so the provider is simply missing.
	case s.kind == oracle.Disconnect || s.kind == oracle.RejectResolves:
		receiver.fault = s.kind
	case receiver.fault != "":
		receiver.fault = ""
	case !exists:
		return w.store.create(wanted)
	default:
		changed := stored.DeepCopy()
		if changed.Spec.SharedWith = nil; s.kind == oracle.Repair {
			changed.Spec.SharedWith = wanted.Spec.SharedWith
		}
		return w.store.update(changed, false)
	}
	return nil
}

// replayDeadLetters acts as a user who replays failed resolves once PagerDuty accepts them again.
func (w *world) replayDeadLetters() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.hasDeadLetters = false
	for _, obj := range w.store.objects.list(v1alpha1.KindNotificationOutbox) {
		if isDeadLetter(obj) {
			ob := copyObject(obj)
			ob.SetAnnotations(labels.Merge(ob.GetAnnotations(), map[string]string{
				v1alpha1.AnnotationDecision: string(v1alpha1.DecisionReplay), v1alpha1.AnnotationDecisionBy: "user",
				v1alpha1.AnnotationDecisionReason: "repaired",
			}))
			w.store.commit(obj, ob)
		}
	}
}

// isDeadLetter reports whether an object is a dead-lettered outbox that no user has replayed yet.
func isDeadLetter(obj client.Object) bool {
	ob, ok := obj.(*v1alpha1.NotificationOutbox)
	return ok && ob.Status.Phase == v1alpha1.OutboxDeadLettered && ob.Annotations[v1alpha1.AnnotationDecision] == ""
}

func (w *world) applyToManager(ctx context.Context, s step) error {
	switch p := w.process; {
	case s.kind == oracle.Start && p == nil:
		w.record(oracle.Action{Kind: oracle.Start})
		return w.startProcess(ctx)
	case p == nil:
	case s.kind == oracle.Start:
		p.writesLeft = 0 // A later crash would have no restart.
	case s.kind == crashLater:
		p.writesLeft = 1 + s.count%8
	case s.kind == oracle.Crash:
		w.record(oracle.Action{Kind: oracle.Crash})
		w.killProcess()
	default:
		return w.stopProcess(ctx)
	}
	return nil
}

func (w *world) killProcess() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.process != nil {
		w.process.kill()
	}
}

// stopProcess shuts the manager down gracefully, which takes a second. Requests in flight arrive even if no manager runs.
func (w *world) stopProcess(ctx context.Context) error {
	if p := w.process; p != nil {
		w.record(oracle.Action{Kind: oracle.Stop})
		p.isStopping = true
		p.cancel()
	}
	defer w.killProcess()
	return w.runUntil(ctx, time.Now().Add(time.Second), nil)
}

// takeBackup does nothing until the previous restore is complete, which takes a running manager. Until then, an
// acknowledgement names a UID that no status records.
func (w *world) takeBackup() {
	items := append([]client.Object{}, w.store.objects.list(v1alpha1.KindWorkItem)...)
	if !slices.ContainsFunc(items, isBeingRestored) {
		w.record(oracle.Action{Kind: oracle.Backup})
		w.backup = items
	}
}

func isBeingRestored(obj client.Object) bool {
	item, ok := obj.(*v1alpha1.WorkItem)
	return ok && intent.IsRestored(item)
}

// restore stops the manager and recreates the items of the backup with new UIDs and their status. In the same cluster,
// the outboxes without an owner remain.
func (w *world) restore(ctx context.Context, s step) error {
	if s.kind == oracle.Restore && w.backup == nil {
		return nil
	}
	err := w.stopProcess(ctx)
	if s.kind == migrate {
		w.takeBackup()
	}
	w.record(oracle.Action{Kind: oracle.Restore})
	replaced := w.store.objects.list(v1alpha1.KindWorkItem)
	if !s.isVariant {
		replaced = append(replaced, w.store.objects.list(v1alpha1.KindNotificationOutbox)...)
	}
	for _, obj := range replaced {
		w.store.remove(obj)
	}
	for _, saved := range w.backup {
		item := copyObject(saved)
		err = errors.Join(err, w.store.create(item))
		fieldOf(item, "Status").Set(fieldOf(saved, "Status"))
		err = errors.Join(err, w.store.update(item, true))
	}
	return err
}

// restoreCopy gives the manager a second to act on a cancelled copy of an item.
func (w *world) restoreCopy(ctx context.Context, s step) error {
	original, exists := w.store.objects[v1alpha1.KindWorkItem][client.ObjectKey{Namespace: itemNamespace, Name: s.item}].(*v1alpha1.WorkItem)
	if !exists || intent.IsRestored(original) {
		return nil
	}
	item := original.DeepCopy()
	item.Name, item.Spec.State = "copy", v1alpha1.StateCancelled
	err := w.store.create(item)
	item.Status = *original.Status.DeepCopy()
	err = errors.Join(err, w.store.update(item, true), w.runUntil(ctx, time.Now().Add(time.Second), nil))
	w.store.remove(w.store.objects[v1alpha1.KindWorkItem][client.ObjectKeyFromObject(item)])
	return err
}
