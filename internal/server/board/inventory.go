// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// inventory is all work at one point in time: the existing items and the scheduled work. Scheduled work means the dates that
// schedules and renewals have yet to set. Requests share one inventory and must not modify it.
type inventory struct {
	now time.Time
	// timelines are those of the existing items, sorted by urgency.
	timelines []*itemquery.Timeline
	// entries are the current deadlines of the existing items, and the next work of each schedule.
	entries []itemquery.Entry
	// isListed selects the deadlines that the user may see and has asked for.
	isListed func(itemquery.Entry) bool
	// schedules are sorted by namespace and name.
	schedules []*forecast
}

// loadInventory returns all items and scheduled work from the mirrors. Requests within minRefreshInterval share one result, so
// that the items are not evaluated and sorted again for each request.
func (b *server) loadInventory() *inventory {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := b.Clock.Now()
	if b.inventory != nil && now.Sub(b.inventory.now) < minRefreshInterval {
		return b.inventory
	}
	objects := b.items.Objects()
	inv := &inventory{now: now, timelines: make([]*itemquery.Timeline, 0, len(objects)), isListed: func(itemquery.Entry) bool { return true }}
	for _, obj := range objects {
		item, ok := obj.(*mirroredItem)
		if !ok {
			continue
		}
		if !apiutil.IsTask(item.WorkItem) {
			continue
		}
		inv.timelines = append(inv.timelines, new(item.timeline.At(now)))
	}
	byUrgency := &itemquery.Query{Now: now} // A query without a sort key sorts by urgency.
	slices.SortFunc(inv.timelines, func(x, y *itemquery.Timeline) int { return byUrgency.Compare(x.Current, y.Current) })
	for _, timeline := range inv.timelines {
		inv.entries = append(inv.entries, timeline.Current)
	}
	inv.schedules = b.listForecasts(now)
	for _, f := range inv.schedules {
		planned, _ := b.selectPlanned(f, byUrgency)
		inv.entries = append(inv.entries, planned...)
	}
	b.inventory = inv
	return inv
}

// filterFor returns a copy of the inventory with only the entries and schedules that a viewer's overview includes.
func (inv *inventory) filterFor(viewer *viewer) *inventory {
	isReadable := func(t *itemquery.Timeline) bool { return viewer.itemNamespaces[t.Current.Item.Namespace] }
	isScheduleListed := func(f *forecast) bool { return viewer.scheduleNamespaces[f.schedule.Namespace] }
	return &inventory{
		now:       inv.now,
		entries:   filter(inv.entries, viewer.isListed),
		timelines: filter(inv.timelines, isReadable),
		isListed:  viewer.isListed,
		schedules: filter(inv.schedules, isScheduleListed),
	}
}

// filter returns a new slice of the values for which isKept is true.
func filter[T any](values []T, isKept func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(values), func(value T) bool { return !isKept(value) })
}

// listIdleSchedules returns the schedules that have no entries because they are not creating items.
func (inv *inventory) listIdleSchedules() (idle []ui.IdleSchedule) {
	for _, f := range inv.schedules {
		if f.idle != nil {
			idle = append(idle, *f.idle)
		}
	}
	return idle
}

func isRenewing(e itemquery.Entry) bool {
	return !e.IsScheduled() && !e.IsFinished() && deadline.HasRenewalInterval(e.Item)
}

// count returns the number of inv.entries for which isCounted is true.
func (inv *inventory) count(isCounted func(itemquery.Entry) bool) (n int) {
	for _, entry := range inv.entries {
		if isCounted(entry) {
			n++
		}
	}
	return n
}

// listTeams returns the namespaces that have entries, sorted.
func (inv *inventory) listTeams() []string { return slices.Sorted(maps.Keys(inv.findTeams())) }

func (inv *inventory) findTeams() map[string]bool {
	teams := map[string]bool{}
	for _, entry := range inv.entries {
		teams[entry.Item.Namespace] = true
	}
	return teams
}

// summarizeOverdue counts the overdue work of the chosen teams, as in "3 overdue, 2 unacknowledged, 1 snoozed". It returns "" if
// there is none. The board never claims that nothing is overdue, because the user may lack a role, or own work under
// another name.
func (inv *inventory) summarizeOverdue(q *itemquery.Query) string {
	var parts []string
	add := func(label string, isCounted func(itemquery.Entry) bool) {
		n := inv.count(func(e itemquery.Entry) bool { return q.HasNamespace(e.Item.Namespace) && isCounted(e) })
		if n > 0 {
			parts = append(parts, strconv.Itoa(n)+" "+label)
		}
	}
	add("overdue", inv.isOverdue)
	add("unacknowledged", func(e itemquery.Entry) bool {
		return inv.isOverdue(e) && e.Phase == v1alpha1.PhaseOverdue && !e.IsAcknowledged
	})
	add("snoozed", func(e itemquery.Entry) bool { return inv.isOverdue(e) && deadline.Of(e.Item).IsSnoozedAt(inv.now) })
	add("due today", inv.isDueToday)
	return strings.Join(parts, ", ")
}

// isOverdue reports whether unfinished work is past its due time. Unlike the phase Overdue, that includes a snoozed item, and
// one that its schedule has failed to create.
func (inv *inventory) isOverdue(e itemquery.Entry) bool {
	if inv.isDueToday(e) {
		return false
	}
	if e.Phase == v1alpha1.PhaseOverdue {
		return true
	}
	if e.IsFinished() || e.Due.IsZero() {
		return false
	}
	return !e.Due.After(inv.now)
}

// isDueToday reports whether it is the day of unfinished work that is still on time.
func (inv *inventory) isDueToday(e itemquery.Entry) bool {
	if e.IsFinished() || e.Due.IsZero() || inv.countDaysUntil(e) != 0 {
		return false
	}
	return e.Calendar().IsAllDay || e.Due.After(inv.now)
}

// countDaysUntil counts in the time zone that decides an entry's day.
func (inv *inventory) countDaysUntil(e itemquery.Entry) int {
	return ui.CountDays(inv.nowInZoneOf(e), e.Due)
}

func (inv *inventory) nowInZoneOf(e itemquery.Entry) time.Time {
	return e.Calendar().InOwnZone(inv.now, inv.now.Location())
}

func isImportant(e itemquery.Entry) bool {
	return e.Priority() == v1alpha1.PriorityCritical || e.Priority() == v1alpha1.PriorityHigh
}
