// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

var errNameTaken = errors.New("an item of another schedule or due time has this name; rename the entry or the schedule")

// listItems loads the schedule's items from the cache.
func (p *reconciliation) listItems(ctx context.Context) (err error) {
	p.items, err = p.listItemsOf(ctx, p.schedule)
	return err
}

func (p *reconciliation) listItemsOf(ctx context.Context, s *v1alpha1.WorkItemSchedule) (map[string]*v1alpha1.WorkItem, error) {
	var list v1alpha1.WorkItemList
	err := p.Client.List(ctx, &list, client.InNamespace(s.Namespace),
		client.MatchingLabels{v1alpha1.LabelSchedule: recurrence.LabelValue(s.Name)}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil, fmt.Errorf("listing WorkItems: %w", err)
	}
	items := make(map[string]*v1alpha1.WorkItem, len(list.Items))
	for i := range list.Items {
		if item := &list.Items[i]; recurrence.BelongsToSchedule(s, item) {
			items[item.Name] = item
		}
	}
	return items, nil
}

// createDueItems creates the missing items of each due time. A rejected item blocks the others only if a quota is full.
func (p *reconciliation) createDueItems(ctx context.Context) error {
	p.reached = len(p.plan.Due)
	for i, due := range p.plan.Due {
		created, missing, err := p.createItemsForDueTime(ctx, due)
		if len(missing) > 0 {
			p.reached = min(p.reached, i)
		}
		// status.lastDueTime cannot pass a due time with a missing item, so from there on each one is recorded separately.
		hasAnyItem := len(missing) < len(recurrence.Entries(p.schedule))
		if i >= p.reached && hasAnyItem {
			p.started = append(p.started, v1alpha1.StartedDueTime{DueTime: toAPITime(due), Missing: missing})
		}
		if len(created) > 0 {
			message := formatCreatedMessage(created, due)
			p.Events.Eventf(p.schedule, created[0], corev1.EventTypeNormal, reasonItemsCreated, actionCreateItems, "%s", message)
			p.warnIfUncovered()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// createItemsForDueTime creates the missing items of one due time. missing lists the entries that are not done.
func (p *reconciliation) createItemsForDueTime(
	ctx context.Context, due time.Time,
) (created []*v1alpha1.WorkItem, missing []v1alpha1.EntryName, err error) {
	for _, pending := range p.plan.PendingEntries(due) {
		entries, isComplete := p.expandEntry(ctx, pending, due)
		for _, entry := range entries {
			item, isDone, err := p.ensureItem(ctx, entry, due)
			if err != nil {
				return created, missing, err
			}
			if !isDone {
				isComplete = false
			}
			if item != nil {
				created = append(created, item)
			}
		}
		if !isComplete {
			missing = append(missing, v1alpha1.EntryName(pending.Name))
		}
	}
	return created, missing, nil
}

// ensureItem creates the item of an entry and a due time if necessary, and then returns it. isDone is false if the item was rejected,
// or may still be needed although a twin has it.
func (p *reconciliation) ensureItem(
	ctx context.Context, entry v1alpha1.ScheduledFor, due time.Time,
) (created *v1alpha1.WorkItem, isDone bool, err error) {
	slot := recurrence.NewSlot(entry.Name, due)
	names := recurrence.NewItemNames(p.schedule.Name, entry.Name, due)
	p.uncommitted[names.Usual] = true
	p.uncommitted[names.Fallback] = true
	if err := p.dropLostItems(ctx, slot); err != nil {
		return nil, false, err
	}
	if existing := p.findItem(slot); existing != nil {
		p.uncommitted[existing.Name] = true
		return nil, true, nil
	}
	isLeft, isSettled, err := p.leaveToTwin(ctx, slot)
	if isLeft || err != nil {
		return nil, isSettled, err
	}
	item := recurrence.NewItem(p.schedule, entry, due)
	isNew, err := p.createItem(ctx, item, entry)
	if errors.Is(err, errNameTaken) {
		item = recurrence.NewItem(p.schedule, entry, due)
		item.Name = names.Fallback
		isNew, err = p.createItem(ctx, item, entry)
	}
	if errors.Is(err, errNameTaken) {
		p.recordRejection(item, "be created", err)
		return nil, false, nil
	}
	if isNew {
		return item, true, nil
	}
	return nil, p.findItem(slot) != nil, err
}

// dropLostItems removes the cached items of a slot that do not exist. After an etcd restore, the schedule can be current
// while the cache still shows a lost item. The status would then record its due time, and the item would never be created.
func (p *reconciliation) dropLostItems(ctx context.Context, slot recurrence.Slot) error {
	for item := p.findItem(slot); item != nil; item = p.findItem(slot) {
		err := p.API.Get(ctx, client.ObjectKeyFromObject(item), &v1alpha1.WorkItem{})
		if err == nil {
			return nil
		}
		if !kube.IsObjectNotFound(err) {
			return fmt.Errorf("getting WorkItem %s: %w", item.Name, err)
		}
		delete(p.items, item.Name)
	}
	return nil
}

// findItem returns the schedule's item for a slot, or nil.
func (p *reconciliation) findItem(slot recurrence.Slot) *v1alpha1.WorkItem {
	names := recurrence.NewItemNames(p.schedule.Name, slot.Entry, slot.Due)
	for _, name := range []string{names.Usual, names.Fallback} {
		if item := p.items[name]; item != nil && standsFor(item, slot) {
			return item
		}
	}
	if item := p.slots[slot]; item != nil {
		return p.items[item.Name]
	}
	return nil
}

// standsFor reports whether an item that has one of the names of a slot is still the item of that slot.
func standsFor(item *v1alpha1.WorkItem, slot recurrence.Slot) bool {
	return !recurrence.IsTransferred(item) || recurrence.SlotOf(item) == slot
}

func formatCreatedMessage(created []*v1alpha1.WorkItem, due time.Time) string {
	if len(created) == 1 {
		return fmt.Sprintf("Created WorkItem %s, due at %s", created[0].Name, due.UTC().Format(time.RFC3339))
	}
	return fmt.Sprintf("Created %d WorkItems, due at %s; the first is %s", len(created), due.UTC().Format(time.RFC3339), created[0].Name)
}

// createItem creates an item and adds it to p.items, unless it is rejected.
func (p *reconciliation) createItem(ctx context.Context, item *v1alpha1.WorkItem, entry v1alpha1.ScheduledFor) (created bool, err error) {
	canCreate := p.prepareCreation(ctx, item)
	if !canCreate {
		return false, nil
	}
	if isDigest := p.snapshot != nil; isDigest {
		summary := p.snapshot.query.Summarize(entry, p.snapshot.work, p.now)
		recurrence.FillDigest(item, summary, p.now)
	}
	err = p.Client.Create(ctx, item)
	switch {
	case err == nil:
		logf.FromContext(ctx).Info("Created WorkItem", "workItem", klog.KObj(item), "dueTime", deadline.CurrentDueTime(item).Time)
		p.items[item.Name] = item
		return true, nil
	case apierrors.IsAlreadyExists(err):
		return false, p.resolveNameConflict(ctx, item, recurrence.NewSlot(entry.Name, item.Spec.DueTime.Time))
	case kube.IsRejection(err), kube.IsUnserved(err): // Only the schedule can show that its item is missing.
		p.recordRejection(item, "be created", err)
		p.isQuotaFull = kube.IsQuotaExceeded(err)
		return false, nil
	}
	return false, fmt.Errorf("creating WorkItem %s: %w", item.Name, err)
}

// prepareCreation reports whether an item can be created now. For a digest, it loads the snapshot.
func (p *reconciliation) prepareCreation(ctx context.Context, item *v1alpha1.WorkItem) bool {
	if p.isQuotaFull || p.isDigestDenied() || p.isBackingOff(item) {
		return false
	}
	if p.schedule.Spec.Digest == nil {
		return true
	}
	// Even a transient error is reported: a list that always times out would otherwise leave the schedule Ready.
	if err := p.loadSnapshot(ctx); err != nil {
		p.recordRejection(item, "be created", err)
		return false
	}
	return true
}

// resolveNameConflict handles AlreadyExists: it accepts the existing item if it is the slot's, returns
// errNameTaken if it belongs to another slot or schedule, and records a rejection otherwise.
func (p *reconciliation) resolveNameConflict(ctx context.Context, item *v1alpha1.WorkItem, slot recurrence.Slot) error {
	live := &v1alpha1.WorkItem{}
	err := p.API.Get(ctx, client.ObjectKeyFromObject(item), live)
	if kube.IsObjectNotFound(err) { // It was created and has since been deleted.
		p.items[item.Name] = item
		return nil
	}
	if err != nil {
		return fmt.Errorf("getting WorkItem %s: %w", item.Name, err)
	}
	if recurrence.BelongsToSchedule(p.schedule, live) && standsFor(live, slot) {
		p.items[item.Name] = live
		return nil
	}
	if live.Labels[v1alpha1.LabelSchedule] != "" {
		return errNameTaken
	}
	cause := fmt.Errorf("a WorkItem with this name already exists without the label %s=%s; delete it or add the label",
		v1alpha1.LabelSchedule, recurrence.LabelValue(p.schedule.Name))
	p.recordRejection(item, "be created", cause)
	return nil
}

// protectItems protects the items from pruning that were stored without that protection, or labeled afterward.
func (p *reconciliation) protectItems(ctx context.Context) error {
	for _, item := range p.items {
		protected := apiutil.ProtectFromPruning(item) // It returns a copy only if it has changed something.
		if isUnchanged := protected == item; isUnchanged {
			continue
		}
		if _, err := p.patchItem(ctx, protected, "be annotated"); err != nil {
			return err
		}
	}
	return nil
}

// patchItem writes a modified copy of an item, unless the item has changed since it was read.
func (p *reconciliation) patchItem(ctx context.Context, after *v1alpha1.WorkItem, action string) (isPatched bool, err error) {
	before := p.items[after.Name]
	if p.isBackingOff(before) {
		return false, nil
	}
	patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
	err = p.Client.Patch(ctx, after, patch)
	switch {
	case err == nil:
		p.items[after.Name] = after
		return true, nil
	case kube.IsObjectNotFound(err), apierrors.IsConflict(err):
		return false, nil // The change triggers another reconcile.
	case kube.IsRejection(err):
		p.recordRejection(before, action, err)
		return false, nil
	}
	return false, fmt.Errorf("patching WorkItem %s: %w", after.Name, err)
}

// deleteExpired deletes finished items whose retention (spec.keepFinished) has expired.
func (p *reconciliation) deleteExpired(ctx context.Context) error {
	for _, item := range p.items {
		expires := recurrence.ExpiryTime(p.schedule, item)
		if expires.IsZero() {
			continue // The item must be kept.
		}
		if expires.After(p.now) {
			p.requeueBy(expires)
			continue
		}
		if p.uncommitted[item.Name] {
			p.requeueBy(p.now.Add(rejectionBackoff))
			continue
		}
		if p.isBackingOff(item) {
			continue
		}
		// The preconditions protect an item that a user has reopened in the meantime.
		err := p.Client.Delete(ctx, item.DeepCopy(), client.Preconditions{UID: &item.UID, ResourceVersion: &item.ResourceVersion})
		switch {
		case err == nil:
			logf.FromContext(ctx).Info("Deleted finished WorkItem after its retention period",
				"workItem", klog.KObj(item), "keepFinished", p.schedule.Spec.KeepFinished)
		case kube.IsObjectNotFound(err), apierrors.IsConflict(err):
			continue // The change triggers another reconcile.
		case kube.IsRejection(err):
			p.recordRejection(item, "be deleted", err)
		default:
			return fmt.Errorf("deleting WorkItem %s: %w", item.Name, err)
		}
	}
	return nil
}

// recordRejection records that an item could not be written, and starts its backoff.
func (p *reconciliation) recordRejection(item *v1alpha1.WorkItem, action string, err error) {
	delay := rejectionBackoff
	if kube.IsRejection(err) {
		delay = kube.ChooseRetryDelay(err, rejectionBackoff)
	}
	until := p.now.Add(delay)
	p.requeueBy(until)
	err = fmt.Errorf("WorkItem %s cannot %s: %w", item.Name, action, err)
	message := p.rejections.Record(p.rejectionKey(item), err, until)
	p.reportRejection(message)
}

// isBackingOff reports whether it is too early to retry a rejected item. If so, it keeps the rejection in the status
// and schedules the retry.
func (p *reconciliation) isBackingOff(item *v1alpha1.WorkItem) bool {
	message, until, isActive := p.rejections.Lookup(p.rejectionKey(item), p.now)
	if isActive {
		p.requeueBy(until)
		p.reportRejection(message)
	}
	return isActive
}

// reportRejection keeps the message that sorts first, so that the status is stable when several items are rejected.
func (p *reconciliation) reportRejection(message string) {
	if p.rejection == "" || message < p.rejection {
		p.rejection = message
	}
}

// rejectionKey returns the backoff key of an item. It includes the generation, so editing the schedule resets the
// backoff.
func (p *reconciliation) rejectionKey(item *v1alpha1.WorkItem) types.NamespacedName {
	return types.NamespacedName{Namespace: item.Namespace, Name: item.Name + "/" + strconv.FormatInt(p.schedule.Generation, 10)}
}
