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
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// applyToManager starts all replicas, or ends the oldest one or all of them.
func (w *world) applyToManager(ctx context.Context, s step) error {
	affected := len(w.processes)
	if s.isVariant {
		affected = min(affected, 1)
	}
	switch s.kind { //nolint:exhaustive // The caller handles the other actions.
	case oracle.Start:
		for _, p := range w.processes {
			p.writesLeft = 0 // A later crash would have no restart.
		}
		return w.startReplicas(ctx)
	case oracle.Stop:
		return w.stopReplicas(ctx, affected)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, p := range slices.Clone(w.processes[:affected]) {
		if s.kind == crashLater {
			p.writesLeft = 1 + s.count%8
		} else {
			p.crash()
		}
	}
	return nil
}

func (w *world) startReplicas(ctx context.Context) (err error) {
	w.restartAt = time.Time{}
	for len(w.processes) < w.replicas && err == nil {
		err = w.startProcess(ctx)
	}
	return err
}

// stopReplicas shuts down the n oldest replicas gracefully, which takes a second. Requests in flight arrive even if no
// manager runs.
func (w *world) stopReplicas(ctx context.Context, n int) error {
	w.restartAt = time.Time{}
	stopped := slices.Clone(w.processes[:n])
	switch n {
	case 0:
	case len(w.processes):
		w.record(oracle.Action{Kind: oracle.Stop})
	default:
		w.record(oracle.Action{Kind: oracle.StopPeer})
	}
	for _, p := range stopped {
		p.isStopping = true
		p.cancel()
	}
	defer w.killProcesses(stopped)
	return w.runUntil(ctx, time.Now().Add(time.Second), nil)
}

func (w *world) killProcesses(processes []*process) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, p := range slices.Clone(processes) {
		p.kill()
	}
}

// takeBackup does nothing until the previous restore is complete, which takes a running manager. Until then, an
// acknowledgement names a UID that no status records. It also skips while a write is on its way, which would be missing
// from the backup although its timestamps precede it.
func (w *world) takeBackup() {
	items := append([]client.Object{}, w.store.objects.list(v1alpha1.KindWorkItem)...)
	isWriting := slices.ContainsFunc(w.processes, func(p *process) bool { return len(p.writes) > 0 })
	if !isWriting && !slices.ContainsFunc(items, isBeingRestored) {
		w.record(oracle.Action{Kind: oracle.Backup})
		w.backup = items
		w.backUpClasses()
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
	err := w.stopReplicas(ctx, len(w.processes))
	if s.kind == migrate {
		w.takeBackup()
	}
	w.record(oracle.Action{Kind: oracle.Restore})
	w.restoreClasses()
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
	original, exists := w.store.objects[v1alpha1.KindWorkItem][client.ObjectKey{Namespace: itemNamespace, Name: s.items[0]}].(*v1alpha1.WorkItem)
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
