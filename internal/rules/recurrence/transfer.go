// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"cmp"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// Transfer gives an existing item to a slot that has none, so that a rename or a new time of day does not repeat the work.
type Transfer struct {
	Item *v1alpha1.WorkItem
	To   Slot
}

// PlanTransfers returns the transfers that a schedule needs before it creates items. plan is its result of Decide, and items are its
// own. orphans are the items in its namespace whose schedules are gone.
func PlanTransfers(
	s *v1alpha1.WorkItemSchedule, plan Plan, items map[string]*v1alpha1.WorkItem, orphans []v1alpha1.WorkItem, now time.Time,
) []Transfer {
	isActive := !plan.Start.IsZero()
	if !isActive || s.Spec.Digest != nil {
		return nil // A digest is a summary of its moment, and cannot stand for another one.
	}
	isEdited := s.Status.ObservedSchedule != plan.ObservedSchedule
	if !isEdited && len(orphans) == 0 {
		return nil
	}
	rule, _ := ParseSpec(&s.Spec) // Decide has parsed it.
	t := &transferPlanner{schedule: s, plan: plan, rule: rule, now: now, filled: IndexBySlot(items)}
	if isEdited {
		t.addMoves(parseObservedRule(&s.Status))
	}
	t.addAdoptions(orphans)
	return t.transfers
}

// transferPlanner accumulates the result of PlanTransfers.
type transferPlanner struct {
	schedule  *v1alpha1.WorkItemSchedule
	plan      Plan
	rule      Rule
	now       time.Time
	filled    map[Slot]*v1alpha1.WorkItem
	transfers []Transfer
}

func (t *transferPlanner) add(item *v1alpha1.WorkItem, to Slot) {
	if t.filled[to] == nil {
		t.filled[to] = item
		t.transfers = append(t.transfers, Transfer{Item: item, To: to})
	}
}

// isPending reports whether the schedule is about to create the items of a due time.
func (t *transferPlanner) isPending(due time.Time) bool {
	return slices.ContainsFunc(t.plan.Due, due.Equal)
}

// addMoves lets items follow an edit that has replaced their time with another one on the same day. A time that the previous rule
// had too is no replacement: after a change from 09:00 and 14:00 to 14:00, the morning's item must not stand for the afternoon.
func (t *transferPlanner) addMoves(previous Rule) {
	oldestPending := t.now
	for _, due := range t.plan.Due {
		oldestPending = apiutil.Earlier(oldestPending, due)
	}
	movesByDay := map[time.Time]map[time.Time]time.Time{}
	for _, from := range slices.SortedFunc(maps.Keys(t.filled), compareSlots) {
		if oldestPending.Sub(from.Due) > 2*dayLength {
			continue // Its day has ended in every time zone.
		}
		if !previous.isDueTime(from.Due) || t.isPending(from.Due) {
			continue
		}
		item := t.filled[from]
		if _, hasEntry := findEntry(t.schedule, item); !hasEntry || apiutil.IsDigest(item) {
			continue
		}
		day := previous.toWallClock(from.Due).Truncate(dayLength)
		if movesByDay[day] == nil {
			removed := slices.DeleteFunc(previous.listDueTimesOn(day), t.rule.isDueTime)
			added := slices.DeleteFunc(t.rule.listDueTimesOn(day), previous.isDueTime)
			movesByDay[day] = pairTimes(removed, added)
		}
		to, isMoved := movesByDay[day][from.Due]
		if !isMoved {
			continue
		}
		if isHistory := !datetime.Later(from.Due, to).After(t.now) && !t.isPending(to); !isHistory {
			t.add(item, NewSlot(from.Entry, to))
		}
	}
}

// addAdoptions adds the orphans that are for the same work on the same day. Those whose time the schedule has come first.
func (t *transferPlanner) addAdoptions(orphans []v1alpha1.WorkItem) {
	templates := map[string]*v1alpha1.WorkItem{}
	for _, entry := range Entries(t.schedule) {
		templates[entry.Name] = renderTemplate(t.schedule, entry)
	}
	candidates := map[Slot]*v1alpha1.WorkItem{}
	for i := range orphans {
		item := &orphans[i]
		if _, hasDueTime := cutDueTimeSuffix(item.Name); !hasDueTime {
			continue // A user has labeled it.
		}
		slot := SlotOf(item)
		if template := templates[slot.Entry]; template == nil || !isSameWork(item, template) {
			continue
		}
		if other := candidates[slot]; other == nil || item.Name < other.Name {
			candidates[slot] = item
		}
	}
	// The keys have the start of a day as their time.
	timesByDay := map[Slot][]time.Time{}
	for _, slot := range slices.SortedFunc(maps.Keys(candidates), compareSlots) {
		item := candidates[slot]
		if t.rule.isDueTime(slot.Due) {
			t.adopt(item, templates[slot.Entry], slot)
			continue
		}
		calendar := Rule{zone: deadline.DayZone(item, t.rule.zone)}
		day := NewSlot(slot.Entry, calendar.toWallClock(slot.Due).Truncate(dayLength))
		timesByDay[day] = append(timesByDay[day], slot.Due)
	}
	for _, day := range slices.SortedFunc(maps.Keys(timesByDay), compareSlots) {
		isFilled := func(due time.Time) bool { return t.filled[NewSlot(day.Entry, due)] != nil }
		free := slices.DeleteFunc(t.rule.listDueTimesOn(day.Due), isFilled)
		for from, to := range pairTimes(timesByDay[day], free) {
			t.adopt(candidates[NewSlot(day.Entry, from)], templates[day.Entry], NewSlot(day.Entry, to))
		}
	}
}

func (t *transferPlanner) adopt(item, template *v1alpha1.WorkItem, to Slot) {
	if t.isPending(to.Due) {
		t.add(item, to)
		return
	}
	if expires := retentionEnd(t.schedule, item); !expires.IsZero() && !expires.After(t.now) {
		return // The schedule would only delete this record.
	}
	// For example, another team's schedule has the same title, and has deleted its own item after spec.keepFinished.
	hasHadItem := to.Due.After(t.schedule.CreationTimestamp.Time) && !to.Due.After(apiutil.TimeOf(t.schedule.Status.LastDueTime))
	if !hasHadItem || isFromTemplate(item, template) {
		t.add(item, to)
	}
}

// isSameWork reports whether an item has a template's title and assignee, or had them before a user edited it.
func isSameWork(item, template *v1alpha1.WorkItem) bool {
	if apiutil.IsDigest(item) || item.DeletionTimestamp != nil {
		return false
	}
	applied, _ := readApplied(item)
	if !itemfields.HasOrHad(item, applied, template, itemfields.Title) {
		return false
	}
	if !itemfields.HasOrHad(item, applied, template, itemfields.Assignee) {
		return false
	}
	// A user may have cancelled the item because its template was wrong, and expects a new one.
	return !deadline.Of(item).IsCancelled() || isFromTemplate(item, template)
}

func isFromTemplate(item, template *v1alpha1.WorkItem) bool {
	applied, _ := readApplied(item)
	return itemfields.IsFromTemplate(item, applied, template)
}

func compareSlots(a, b Slot) int { return cmp.Or(a.Due.Compare(b.Due), cmp.Compare(a.Entry, b.Entry)) }

// listDueTimesOn returns the due times of a day in UTC. day is a wall-clock time.
func (r Rule) listDueTimesOn(day time.Time) []time.Time {
	var times []time.Time
	start := r.resolveLocalTime(day)
	end := r.resolveLocalTime(day.Add(dayLength))
	for due := r.Next(start.Add(-time.Second)); !due.IsZero() && due.Before(end); due = r.Next(due) {
		times = append(times, due.UTC())
	}
	return times
}

// pairTimes maps times to their replacements. Both lists are sorted, and the pairs keep that order. Each time of the shorter list
// gets the nearest one that leaves enough for the rest.
func pairTimes(from, to []time.Time) map[time.Time]time.Time {
	pairs := map[time.Time]time.Time{}
	if len(from) > len(to) {
		for replacement, original := range pairTimes(to, from) {
			pairs[original] = replacement
		}
		return pairs
	}
	for i, original := range from {
		remaining := len(from) - i - 1
		for len(to) > remaining+1 && to[1].Sub(original).Abs() < to[0].Sub(original).Abs() {
			to = to[1:]
		}
		pairs[original] = to[0]
		to = to[1:]
	}
	return pairs
}

// TransferItem returns a copy of an item that stands for a slot of a schedule. An open item gets the slot's time, and the template
// if it comes from another schedule. It keeps a user's edits.
func TransferItem(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem, to Slot, now time.Time) *v1alpha1.WorkItem {
	from := SlotOf(item)
	transferred := item.DeepCopy()
	transferred.Labels[v1alpha1.LabelSchedule] = LabelValue(s.Name)
	transferred.Labels[v1alpha1.LabelScheduledTime] = to.Due.Format(nameTimeLayout)
	if to.Entry != "" {
		transferred.Labels[v1alpha1.LabelEntry] = to.Entry
	}
	d := deadline.Of(item)
	if !d.IsActive() {
		return transferred
	}
	isMovedByUser := d.Origin != deadline.FromManifest || !apiutil.TimeOf(d.Due).Equal(from.Due)
	staysOverdue := !datetime.Later(from.Due, to.Due).After(now)
	if !isMovedByUser && !staysOverdue {
		deadline.SetManifestDueTime(transferred, &metav1.Time{Time: to.Due})
	}
	isAdopted := !BelongsToSchedule(s, item)
	// In its former time zone, the new time could be on another day.
	transferred, _ = mergeFields(s, transferred, func(path string) bool { return isAdopted || path == itemfields.Zone })
	return transferred
}
