// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// claimByContent matches the rows without a key, and returns the items about which only the user can decide.
func (m *matcher) claimByContent(keyless []*Entry) []conflict {
	keyed := filter(listFree(m.Entries), func(r *Entry) bool { return !r.isKeyless })
	// A row with a new key is a new task, unless its item is from a time when the file had no keys.
	formerlyKeyless := filter(m.items, func(c *candidate) bool { return c.isKeyless })
	hadKeys := len(formerlyKeyless) < len(m.items) || len(keyed) < len(m.Entries)
	conflicts := filter(pairByContent(keyed, formerlyKeyless), func(c conflict) bool { return !hadKeys || c.item.key == c.row.key })
	return append(conflicts, pairByContent(keyless, m.items)...)
}

// pairByContent pairs rows and items by their title and day, and then by a title that occurs only once.
func pairByContent(rows []*Entry, items []*candidate) []conflict {
	pairGroups(rows, items, traits.all, func(rows []*Entry, items []*candidate) bool { return len(rows) == len(items) })
	pairGroups(rows, items, traits.withoutDetails, func(rows []*Entry, items []*candidate) bool {
		isUnique := len(rows) == 1 && len(items) == 1
		return isUnique || !slices.ContainsFunc(items, (*candidate).isActedOn)
	})
	pairUnique(rows, items, traits.titleAndDay)

	changedRows := listFree(rows)
	changedItems := listOpen(items)
	pairUnique(rows, items, traits.onlyTitle)
	return findConflicts(changedRows, changedItems)
}

// listOpen returns the items that can still get a row.
func listOpen(items []*candidate) []*candidate {
	return filter(items, func(c *candidate) bool { return c.isFree() && !c.isSettled })
}

// pairUnique pairs a row and an item if no other row or item, with or without a partner, has the same selected traits.
func pairUnique(rows []*Entry, items []*candidate, selected func(traits) traits) {
	itemGroups := groupBy(items, func(c *candidate) traits { return selected(c.traits) })
	for key, group := range groupBy(rows, func(r *Entry) traits { return selected(r.traits) }) {
		alike := itemGroups[key]
		if len(group) == 1 && len(alike) == 1 && group[0].isFree() && len(listOpen(alike)) == 1 {
			group[0].claim(alike[0])
		}
	}
}

// pairGroups pairs the free rows and items that have the same selected traits, if isSafe accepts their group. Nothing else tells
// the members of a group apart, so they keep the order of their numbers.
func pairGroups(rows []*Entry, items []*candidate, selected func(traits) traits, isSafe func([]*Entry, []*candidate) bool) {
	itemGroups := groupBy(listOpen(items), func(c *candidate) traits { return selected(c.traits) })
	for key, group := range groupBy(listFree(rows), func(r *Entry) traits { return selected(r.traits) }) {
		alike := itemGroups[key]
		if len(alike) > len(group) {
			alike = dropRemovedTwins(alike)
		}
		if !isSafe(group, alike) {
			continue
		}
		slices.SortStableFunc(group, func(a, b *Entry) int { return compareNumbers(a.key, b.key) })
		slices.SortStableFunc(alike, func(a, b *candidate) int { return compareNumbers(a.key, b.key) })
		for i := range min(len(group), len(alike)) {
			group[i].claim(alike[i])
		}
	}
}

// rememberTwins notes the items without a row that look exactly like an item with one, so that the next import does not ask again.
func (m *matcher) rememberTwins(keyless []*Entry) {
	removed := groupBy(listFree(m.items), (*candidate).withoutDetails)
	for _, r := range keyless {
		for _, twin := range limit(removed[r.withoutDetails()]) {
			r.removedTwins = append(r.removedTwins, twin.item.Name)
		}
	}
}

func dropRemovedTwins(items []*candidate) []*candidate {
	isRemoved := map[string]bool{}
	for _, c := range items {
		for _, name := range c.last.RemovedTwins {
			isRemoved[name] = true
		}
	}
	return filter(items, func(c *candidate) bool { return !isRemoved[c.item.Name] })
}

// isActedOn reports whether an item is finished or has a user's action, which must not pass to another task.
func (c *candidate) isActedOn() bool {
	if c.item.Spec.Acknowledgement != nil {
		return true
	}
	if c.last.isCancelledAsMissing(c.item) {
		return false // The import has cancelled it, and a row reopens it.
	}
	// kubectl patch records no action.
	d := deadline.Of(c.item)
	if !d.IsActive() || d.SnoozeEnd != nil || d.Origin != deadline.FromManifest {
		return true
	}
	return c.item.Spec.LastAction != nil || isCompletedByUser(c.item)
}
