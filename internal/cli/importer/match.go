// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// matcher finds the item of each row. An item records the key of its row, which is also its name, unless the name was taken or the
// cell has changed since the item was created.
type matcher struct {
	*parser

	skipped []*Entry
	// items has the import's items, sorted by name, and outside has the other items that were ever imported.
	items, outside []*candidate
}

// matchItems links each row to its existing item, or else chooses the name of a new item. The import's items that no row claims
// are stored in p.missing. skipped has the rows that are not imported. They claim their items too, so that --cancel-missing does
// not cancel those items.
func (p *parser) matchItems(skipped []*Entry) error {
	if err := p.decideNumbering(); err != nil {
		return err
	}
	m := newMatcher(p, skipped)
	if err := m.applyRenames(); err != nil {
		return err
	}
	m.claimCopies()
	m.claimByKey(m.Entries)
	m.claimByKey(m.skipped)
	m.claimByFormerKey()
	keyless := filter(m.Entries, func(r *Entry) bool { return r.isKeyless })
	p.conflicts = m.claimByContent(keyless)
	if err := m.checkRenames(); err != nil {
		return err
	}
	p.movedTitles = m.findMovedTitles()
	m.keepSkipped()
	m.nameSyncedRows()
	m.nameNewItems()
	m.rememberTwins(keyless)
	p.missing = filter(listFree(m.items), func(c *candidate) bool { return p.owns(c.item) })
	return nil
}

// findKey returns the key of the row from which an item was last imported.
func (r *record) findKey(item *v1alpha1.WorkItem) string { return cmp.Or(r.Key, item.Name) }

// claim links a row to an item.
func (e *Entry) claim(c *candidate) {
	e.match = c
	c.match = e
	e.Item.Name = c.item.Name
	e.lastImport = c.last
	if e.isIDReplaced && !c.isKeyless {
		// The item keeps a key such as ops-1, so that the row finds it again after the user has restored the ID OPS-1.
		e.key = c.key
	}
}

// claimByKey links each row that has a key to the item with that key.
func (m *matcher) claimByKey(rows []*Entry) {
	itemsByKey := groupBy(m.items, (*candidate).rowKey)
	for key, group := range groupBy(listFree(rows), (*Entry).rowKey) {
		r := group[0]
		// A row without its ID can still have a name, but may share that with another row.
		hasUniqueName := r.isIDReplaced && len(group) == 1 && !m.isTitleColumn(r.keyField)
		if r.isKeyless && !hasUniqueName {
			continue
		}
		if items := listOpen(dropOutdated(itemsByKey[key])); len(items) == 1 {
			r.claim(items[0])
		}
	}
}

// dropOutdated returns those of the items with one key that had a row most recently. Items share a key only if it was once a row
// number, which the item of a removed row keeps.
func dropOutdated(items []*candidate) []*candidate {
	latest := 0
	for _, c := range items {
		latest = max(latest, c.last.Choices.Revision)
	}
	return filter(items, func(c *candidate) bool { return c.last.Choices.Revision == latest })
}

// claimCopies keeps a row with its own item after a repeated ID has become unique. For example:
//  1. Row A has the ID OPS-1, so its item has the key ops-1.
//  2. The user copies A to a new row B, including the ID. B gets its own item, whose record has ops-1 as CopiedID.
//  3. The user deletes A. B is now the only row with OPS-1, but must not take over the item of A.
func (m *matcher) claimCopies() {
	originals := groupBy(m.items, (*candidate).rowKey)
	copies := groupBy(m.items, func(c *candidate) string { return c.last.CopiedID })
	rowsByKey := groupBy(m.Entries, (*Entry).rowKey)
	for _, r := range listFree(m.Entries) {
		hasRowTitle := func(c *candidate) bool { return c.title == r.title }
		if r.isKeyless || r.id == "" || slices.ContainsFunc(originals[r.id], hasRowTitle) {
			continue
		}
		found := filter(listOpen(copies[r.id]), hasRowTitle)
		if len(found) != 1 {
			continue
		}
		r.claim(found[0])
		// The key that the item records must be unique, so the row can use its ID only if the original item is gone.
		if originals[r.id] != nil {
			r.key = found[0].key
			if rowsByKey[r.key] != nil {
				r.key = r.title
			}
		}
	}
}

// claimByFormerKey links a row with an ID to the item that it had under another key. An earlier file may have had the ID in a
// rounded form such as 1.209E+15, or only a column of names.
func (m *matcher) claimByFormerKey() {
	itemsByKey := groupBy(listOpen(m.items), (*candidate).rowKey)
	rows := filter(listFree(m.Entries), func(r *Entry) bool { return r.keyField == FieldID && !r.isKeyless })
	formerKey := func(r *Entry) string {
		if rounded := m.columns.readCell(r.cells, FieldID).Rounded; rounded != "" && itemsByKey[deriveName(rounded)] != nil {
			return deriveName(rounded)
		}
		if name := m.columns.readCell(r.cells, FieldName).Text; name != "" && !m.isTitleColumn(FieldName) {
			return deriveName(name)
		}
		return ""
	}
	for key, group := range groupBy(rows, formerKey) {
		items := itemsByKey[key]
		if len(items) != 1 {
			continue
		}
		if len(group) > 1 {
			group = filter(group, func(r *Entry) bool { return r.day == items[0].day })
		}
		if len(group) == 1 {
			group[0].claim(items[0])
		}
	}
}

// keepSkipped keeps the remaining items that may belong to a skipped row. A row that was emptied has only its number left.
func (m *matcher) keepSkipped() {
	rows := listFree(m.skipped)
	byTitle := groupBy(rows, (*Entry).rowTitle)
	untitledByKey := groupBy(byTitle[deriveName("")], func(r *Entry) string { return r.id })
	for _, c := range listFree(m.items) {
		if namesakes := byTitle[c.title]; namesakes != nil && (c.isKeyless || namesakes[0].isKeyless) {
			c.match = namesakes[0]
		} else if emptied := untitledByKey[c.key]; emptied != nil {
			c.match = emptied[0]
		}
	}
}
