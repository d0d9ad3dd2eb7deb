// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// twin is another schedule in the namespace with the same spec, such as the old name during a rename. Twins share their items.
type twin struct {
	schedule *v1alpha1.WorkItemSchedule
	slots    map[recurrence.Slot]*v1alpha1.WorkItem
	// plan is the twin's result of Decide if it is the older schedule, which creates the items that neither has. It is empty otherwise.
	plan recurrence.Plan
}

func areTwins(a, b *v1alpha1.WorkItemSchedule) bool {
	return haveSameTitle(a, b) && recurrence.IsSameSpec(a, b) // The titles are much faster to compare.
}

// listTwins loads the schedule's twins and their items from the cache.
func (p *reconciliation) listTwins(ctx context.Context) error {
	if p.schedule.Spec.Suspend {
		return nil
	}
	for i := range p.neighbors {
		other := &p.neighbors[i]
		if !areTwins(p.schedule, other) {
			continue
		}
		items, err := p.listItemsOf(ctx, other)
		if err != nil {
			return err
		}
		t := twin{schedule: other, slots: recurrence.IndexBySlot(items)}
		if apiutil.CompareAge(other, p.schedule) < 0 {
			t.plan, _ = recurrence.Decide(p.withInherited(other), p.now) // The schedule reports the same error itself.
			p.reportTwin(other)
		}
		p.twins = append(p.twins, t)
	}
	return nil
}

// leaveToTwin reports whether a twin has the item of a slot, or is about to create it.
//
// isSettled is true if the status can record the slot as done. It cannot before the due time, because an edit can still end the
// likeness, as when a user copies a schedule for another team. The schedule then needs an item of its own.
func (p *reconciliation) leaveToTwin(ctx context.Context, slot recurrence.Slot) (isLeft, isSettled bool, err error) {
	for _, t := range p.twins {
		hasItem, err := p.hasTwinItem(ctx, t, slot)
		if err != nil {
			return false, false, err
		}
		if hasItem {
			p.reportTwin(t.schedule)
			return true, !slot.Due.After(p.now), nil
		}
	}
	for _, t := range p.twins {
		if t.isAboutToCreate(slot) {
			p.requeueBy(p.now.Add(rejectionBackoff))
			return true, false, nil
		}
	}
	return false, false, nil
}

// hasTwinItem also asks the API server, because the twin's status can reach the cache before its item does.
func (p *reconciliation) hasTwinItem(ctx context.Context, t twin, slot recurrence.Slot) (bool, error) {
	if t.slots[slot] != nil {
		return true, nil
	}
	names := recurrence.NewItemNames(t.schedule.Name, slot.Entry, slot.Due)
	for _, name := range []string{names.Usual, names.Fallback} {
		item := &v1alpha1.WorkItem{}
		err := p.API.Get(ctx, client.ObjectKey{Namespace: t.schedule.Namespace, Name: name}, item)
		if kube.IgnoreObjectNotFound(err) != nil {
			return false, fmt.Errorf("getting WorkItem %s: %w", name, err)
		}
		if recurrence.BelongsToSchedule(t.schedule, item) && standsFor(item, slot) {
			return true, nil
		}
	}
	return false, nil
}

func (t twin) isAboutToCreate(slot recurrence.Slot) bool {
	if !slices.ContainsFunc(t.plan.Due, slot.Due.Equal) {
		return false
	}
	return slices.ContainsFunc(t.plan.PendingEntries(slot.Due), func(entry v1alpha1.ScheduledFor) bool {
		return entry.Name == slot.Entry || entry.Name == v1alpha1.EntryWildcard
	})
}

// hasSharedItem reports whether the cache has an item of the schedule or of a twin for an entry and a due time.
func (p *reconciliation) hasSharedItem(entry string, due time.Time) bool {
	slot := recurrence.NewSlot(entry, due)
	return p.findItem(slot) != nil || slices.ContainsFunc(p.twins, func(t twin) bool { return t.slots[slot] != nil })
}

// reportTwin keeps the name that sorts first, so that the status is stable with several twins.
func (p *reconciliation) reportTwin(other *v1alpha1.WorkItemSchedule) {
	if p.duplicateOf == "" || other.Name < p.duplicateOf {
		p.duplicateOf = other.Name
	}
}

func (p *reconciliation) describeDuplicate() string {
	return "WorkItemSchedule " + p.duplicateOf + " has the same spec, so no second item is created for its due times; " +
		"delete one of the schedules, and the other adopts its items, or change one if both need items"
}
