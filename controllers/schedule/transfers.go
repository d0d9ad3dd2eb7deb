// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// errStaleCache means that the reconcile must be repeated once the cache has caught up. Going on could create a second item.
var errStaleCache = errors.New("the cache is stale")

// listOrphans loads the namespace's schedules from the cache, and the items whose schedule is not among them. It must come before
// listItems: in the other order, an item whose adoption reaches the cache in between would be in neither list.
func (p *reconciliation) listOrphans(ctx context.Context) error {
	inNamespace := client.InNamespace(p.schedule.Namespace)
	var schedules v1alpha1.WorkItemScheduleList
	if err := p.Client.List(ctx, &schedules, inNamespace, client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("listing WorkItemSchedules: %w", err)
	}
	p.neighbors = slices.DeleteFunc(schedules.Items, func(s v1alpha1.WorkItemSchedule) bool {
		return s.Name == p.schedule.Name || s.DeletionTimestamp != nil
	})
	owners := []string{recurrence.LabelValue(p.schedule.Name)}
	for i := range p.neighbors {
		owners = append(owners, recurrence.LabelValue(p.neighbors[i].Name))
	}
	hasNoOwner, err := labels.NewRequirement(v1alpha1.LabelSchedule, selection.NotIn, owners)
	if err != nil {
		return fmt.Errorf("selecting the WorkItems of deleted schedules: %w", err)
	}
	var items v1alpha1.WorkItemList
	selector := client.MatchingLabelsSelector{Selector: labels.NewSelector().Add(*hasNoOwner)}
	err = p.Client.List(ctx, &items, inNamespace, selector, client.HasLabels{v1alpha1.LabelSchedule}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return fmt.Errorf("listing the WorkItems of deleted schedules: %w", err)
	}
	p.orphans = items.Items
	return nil
}

// transferItems adopts the items of deleted schedules, and moves the schedule's own items to a new time of day.
func (p *reconciliation) transferItems(ctx context.Context) error {
	transfers := recurrence.PlanTransfers(p.schedule, p.plan, p.items, p.orphans, p.now)
	transfers, err := p.dropItemsOfLiveSchedules(ctx, transfers)
	if err != nil {
		return err
	}
	for _, transfer := range transfers {
		if err := p.transferItem(ctx, transfer); err != nil {
			return err
		}
	}
	p.slots = recurrence.IndexBySlot(p.items)
	return nil
}

// dropItemsOfLiveSchedules asks the API server before an adoption, because the cache can have an item without the item's schedule.
func (p *reconciliation) dropItemsOfLiveSchedules(ctx context.Context, transfers []recurrence.Transfer) ([]recurrence.Transfer, error) {
	isAdoption := func(t recurrence.Transfer) bool { return !recurrence.BelongsToSchedule(p.schedule, t.Item) }
	if !slices.ContainsFunc(transfers, isAdoption) {
		return transfers, nil
	}
	var schedules metav1.PartialObjectMetadataList
	schedules.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("WorkItemScheduleList"))
	if err := p.API.List(ctx, &schedules, client.InNamespace(p.schedule.Namespace)); err != nil {
		return nil, fmt.Errorf("listing WorkItemSchedules: %w", err)
	}
	exists := map[string]bool{}
	for i := range schedules.Items {
		s := &schedules.Items[i]
		exists[recurrence.LabelValue(s.Name)] = s.DeletionTimestamp == nil
	}
	return slices.DeleteFunc(transfers, func(t recurrence.Transfer) bool {
		return isAdoption(t) && exists[t.Item.Labels[v1alpha1.LabelSchedule]]
	}), nil
}

// transferItem writes one transfer. If the API server rejects it, the slot stays empty and gets a new item.
func (p *reconciliation) transferItem(ctx context.Context, transfer recurrence.Transfer) error {
	if p.isBackingOff(transfer.Item) {
		return nil
	}
	// The cache drops managedFields and most annotations, which show what a user has edited.
	live := &v1alpha1.WorkItem{}
	if err := p.API.Get(ctx, client.ObjectKeyFromObject(transfer.Item), live); err != nil {
		return kube.IgnoreObjectNotFound(err)
	}
	if live.ResourceVersion != transfer.Item.ResourceVersion {
		return errStaleCache
	}
	after := recurrence.TransferItem(p.schedule, live, transfer.To, p.now)
	err := p.Client.Patch(ctx, after, client.MergeFromWithOptions(live, client.MergeFromWithOptimisticLock{}))
	switch {
	case kube.IsObjectNotFound(err), apierrors.IsConflict(err):
		return errStaleCache
	case kube.IsRejection(err):
		p.recordRejection(live, "be updated", err)
		return nil
	case err != nil:
		return fmt.Errorf("patching WorkItem %s: %w", live.Name, err)
	}
	p.items[after.Name] = after
	due := transfer.To.Due.Format(time.RFC3339)
	if recurrence.BelongsToSchedule(p.schedule, live) {
		// If an edit brings the former time back, it needs a new item.
		former := recurrence.SlotOf(live).Due
		isFormerTime := func(started v1alpha1.StartedDueTime) bool { return started.DueTime.Time.Equal(former) }
		p.plan.Started = slices.DeleteFunc(p.plan.Started, isFormerTime)
		p.Events.Eventf(p.schedule, after, corev1.EventTypeNormal, reasonItemMoved, actionFollow,
			"WorkItem %s now stands for the due time %s", after.Name, due)
		return nil
	}
	p.Events.Eventf(p.schedule, after, corev1.EventTypeNormal, reasonItemAdopted, actionFollow,
		"Adopted WorkItem %s of the deleted schedule %s for the due time %s", after.Name, live.Labels[v1alpha1.LabelSchedule], due)
	return nil
}
