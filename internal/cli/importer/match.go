// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// ParseRenames parses the values of --rename, which have the form ITEM=NEW. ITEM names an existing item, and NEW is the new title
// or ID of its row. Both are converted to keys, so "vpn=VPN certificate" maps vpn to vpn-certificate.
func ParseRenames(texts []string) (map[string]string, error) {
	renames := map[string]string{}
	for _, text := range texts {
		item, row, _ := strings.Cut(text, "=")
		item = strings.TrimSpace(item)
		row = strings.TrimSpace(row)
		if item == "" || row == "" {
			return nil, fmt.Errorf("invalid --rename value %q: use ITEM=NEW, with the name of the item and the new title or ID of "+
				"its row", text)
		}
		renames[deriveName(item)] = deriveName(row)
	}
	return renames, nil
}

// matcher finds the item of each row. A row has a key, which is the name that its ID, name or title gives. An item records the key
// of its row. That is also the item's name, unless the name was taken or the cell has changed since the item was created.
type matcher struct {
	*parser

	byName map[string]*v1alpha1.WorkItem
	// unclaimed has, by key, the import's items that no row has claimed yet.
	unclaimed map[string]*v1alpha1.WorkItem
	// foreign has, by key, the items of other imports.
	foreign map[string][]*v1alpha1.WorkItem
	// rowKeys has the keys of all rows, and the names that chooseName has generated.
	rowKeys map[string]bool
	// generated has the result of generateName for each key.
	generated map[string]string
}

func newMatcher(p *parser) *matcher {
	m := &matcher{
		parser:    p,
		byName:    map[string]*v1alpha1.WorkItem{},
		unclaimed: map[string]*v1alpha1.WorkItem{},
		foreign:   map[string][]*v1alpha1.WorkItem{},
		rowKeys:   map[string]bool{},
		generated: map[string]string{},
	}
	for i := range p.Existing {
		item := &p.Existing[i]
		m.byName[item.Name] = item
		owner := item.Labels[v1alpha1.LabelImport]
		if owner == "" {
			continue
		}
		key := findKey(item)
		if owner == p.Name {
			m.unclaimed[key] = item
		} else {
			m.foreign[key] = append(m.foreign[key], item)
		}
	}
	for i := range p.Entries {
		m.rowKeys[p.Entries[i].key] = true
	}
	return m
}

// matchItems links each row to its existing item, or else chooses the name of a new item. The import's items that no row claims
// are stored in p.missing. skipped has the rows that are not imported. They claim their items too, so that --cancel-missing does
// not cancel those items.
func (p *parser) matchItems(skipped []Entry) error {
	m := newMatcher(p)
	for _, nameOrKey := range slices.Sorted(maps.Keys(p.Renames)) {
		newKey := p.Renames[nameOrKey]
		if err := m.applyRename(nameOrKey, newKey); err != nil {
			return fmt.Errorf("--rename %s=%s: %w", nameOrKey, newKey, err)
		}
	}
	// An item can be claimed only once, so the order matters. claimCopies must precede claimByKey: a row whose ID was copied from
	// another row would otherwise get the item of that other row.
	m.claimCopies(p.Entries)
	m.claimByKey(p.Entries)
	m.claimByKey(skipped)
	m.claimByTitle(p.Entries)
	m.claimByTitle(skipped)
	m.claimByFormerKey(p.Entries)
	m.claimByFormerKey(skipped)
	for i := range p.Entries {
		if entry := &p.Entries[i]; !entry.isMatched() {
			m.nameItem(entry)
		}
	}
	p.missing = slices.SortedFunc(maps.Values(m.unclaimed), func(a, b *v1alpha1.WorkItem) int { return cmp.Compare(a.Name, b.Name) })
	return nil
}

// findKey returns the key of the row from which an item was last imported.
func findKey(item *v1alpha1.WorkItem) string { return cmp.Or(readRecord(item).Key, item.Name) }

// isMatched reports whether a row has its item. Only the matcher names the item of an entry.
func (e *Entry) isMatched() bool { return e.Item.Name != "" }

// claim links a row to the unclaimed item that has the given key. It does nothing if there is no such item.
func (m *matcher) claim(entry *Entry, key string) {
	item := m.unclaimed[key]
	if item == nil {
		return
	}
	delete(m.unclaimed, key)
	entry.Item.Name = item.Name
	entry.lastImport = readRecord(item)
	if entry.isIDReplaced {
		// entry.key comes from the row's name or title, for example because its ID cell was emptied. The import stores entry.key
		// in the item's record. Use the item's present key instead, such as ops-1, so that the row finds the item again
		// after the user has restored the ID OPS-1.
		entry.key = key
	}
}

// claimByKey links each row to the item that has the row's key.
//
// A row with an empty or repeated ID gets its key from its name or title, so two such rows can have the same key. claimByKey
// skips them, because the first row could take the item of the second. claimByTitle later tells them apart by their dates.
func (m *matcher) claimByKey(entries []Entry) {
	rowsWithKey := map[string]int{}
	for i := range entries {
		rowsWithKey[entries[i].key]++
	}
	for i := range entries {
		entry := &entries[i]
		isAmbiguous := entry.isIDReplaced && rowsWithKey[entry.key] > 1
		if !entry.isMatched() && !isAmbiguous {
			m.claim(entry, entry.key)
		}
	}
}

// applyRename applies one value of --rename. It moves an item to newKey in m.unclaimed, so that the row with newKey claims the
// item.
//
// nameOrKey is the item's name or its current key. The two differ after an earlier rename: --rename a=b leaves the name a, and
// changes the key to b.
func (m *matcher) applyRename(nameOrKey, newKey string) error {
	item := cmp.Or(m.unclaimed[nameOrKey], m.byName[nameOrKey])
	if m.isRenameApplied(item, newKey) {
		return nil // The same command can be run again.
	}

	if item == nil || item.Labels[v1alpha1.LabelImport] != m.Name {
		return fmt.Errorf("the import %s has no item %s; check the name", m.Name, nameOrKey)
	}
	if !m.rowKeys[newKey] {
		return fmt.Errorf("no row has the %s %s; check the spelling", m.columns.findKeyField(), newKey)
	}
	oldKey := findKey(item)
	if m.rowKeys[oldKey] {
		return fmt.Errorf("the item %s still has its row; delete that row, or omit the flag", nameOrKey)
	}
	if other := m.unclaimed[newKey]; other != nil {
		return fmt.Errorf("the row already has the item %s; if it is a duplicate, delete it and run the command again", other.Name)
	}

	delete(m.unclaimed, oldKey)
	m.unclaimed[newKey] = item
	return nil
}

// isRenameApplied reports whether an earlier import seems to have applied a --rename already. item is the item that the flag
// refers to, or nil if there is no such item.
func (m *matcher) isRenameApplied(item *v1alpha1.WorkItem, newKey string) bool {
	itemWithNewKey := m.unclaimed[newKey]
	if itemWithNewKey == nil {
		return false
	}
	if item != nil {
		return item == itemWithNewKey
	}
	// The flag refers to no item. That is expected if the user runs --rename a=b, then b=c, and then b=c again: the item has the
	// name a and the key c, and b is forgotten. So accept the flag if the item with newKey looks renamed, because its name
	// differs from its key. This also accepts a typo in the flag, which then has no effect.
	return itemWithNewKey.Name != newKey
}

// hasDateOf reports whether a row's due cell can mean the same day as the last imported due date of the item m.unclaimed[key].
func (m *matcher) hasDateOf(entry *Entry, key string) bool {
	lastImport := readRecord(m.unclaimed[key])
	return len(entry.dueCell.findOrders(lastImport.LocalDue)) > 0
}

// listFormerKeys returns the keys that a row may have had in an earlier import, in the order in which they are tried.
func (m *matcher) listFormerKeys(entry *Entry) []string {
	if entry.isIDReplaced {
		return []string{entry.id} // The ID may have been the key until another row got the same ID.
	}
	if entry.keyField != FieldID {
		return nil // The table has no ID column, so the row's cells give no other key.
	}
	// The row has an ID now. An earlier file may have had that ID in a rounded form such as 1.209E+15. Or the file had no ID
	// column, so the name or the title gave the key.
	formerTexts := []string{
		m.columns.readCell(entry.cells, FieldID).Rounded,
		m.columns.readCell(entry.cells, FieldName).Text,
		m.columns.readCell(entry.cells, FieldTitle).Text,
	}
	var keys []string
	for _, text := range formerTexts {
		if text != "" {
			keys = append(keys, deriveName(text))
		}
	}
	return keys
}

// claimByFormerKey links each row that has no item yet to an item that the row had under another key. For example, the row "VPN"
// keeps the item vpn when the file gets an ID column and the row's key becomes ops-1.
func (m *matcher) claimByFormerKey(entries []Entry) {
	candidatesByKey := map[string][]*Entry{}
	for i := range entries {
		entry := &entries[i]
		if entry.isMatched() {
			continue
		}
		for _, key := range m.listFormerKeys(entry) {
			if m.unclaimed[key] != nil {
				candidatesByKey[key] = append(candidatesByKey[key], entry)
				break
			}
		}
	}
	for key, candidates := range candidatesByKey {
		// If several rows could own the item, the due date must match too. That applies if several rows have this former key, or
		// if the key is an ID that several rows have.
		needsSameDate := len(candidates) > 1 || candidates[0].isIDReplaced
		if needsSameDate {
			candidates = slices.DeleteFunc(candidates, func(entry *Entry) bool { return !m.hasDateOf(entry, key) })
		}
		if len(candidates) == 1 {
			m.claim(candidates[0], key)
		}
	}
}

// nameItem chooses the item name for a row that has no item in this import.
//
// The name may be that of an item outside the import, which --adopt can take over. If another import wrote that item, the row
// gets the record of what it wrote. The record shows, for example, whether 03/04/2027 was read as 3 April or as 4 March.
func (m *matcher) nameItem(entry *Entry) {
	entry.Item.Name = m.chooseName(entry)
	if adopted := m.byName[entry.Item.Name]; adopted != nil {
		entry.lastImport = readRecord(adopted)
	}
}

// chooseName returns the item name for a row that has no item in this import. The name is usually the row's key.
//
// If an item outside the import seems to be the same task, chooseName returns the name of that item, to avoid a duplicate.
// NewPlan then rejects the row, or adopts the item if --adopt is set.
func (m *matcher) chooseName(entry *Entry) string {
	for _, item := range m.foreign[entry.key] {
		if hasTitle(item, m.readTitle(entry)) {
			return item.Name // Another import has an item with the same key and title.
		}
	}
	existing := m.byName[entry.key]
	if existing == nil {
		return entry.key
	}
	if existing.Labels[v1alpha1.LabelImport] == m.Name {
		return m.generateName(entry.key) // The item belongs to another row, for example after --rename.
	}
	// An item outside the import has the row's key as its name. If the key comes from a name or a title, assume the same task. An
	// ID such as 1 occurs in many lists, so it also needs the same title, or --adopt.
	isSameTask := entry.keyField != FieldID || m.ShouldAdopt || hasTitle(existing, m.readTitle(entry))
	if isSameTask {
		return existing.Name
	}
	return m.generateName(entry.key)
}

// generateName returns and reserves a free name for a row whose key is already the name of another item. For the import "certs"
// and the key 1, it tries certs-1, then certs-1-2, and so on.
func (m *matcher) generateName(key string) string {
	if name := m.generated[key]; name != "" {
		return name // checkKey rejects the repeated key. Finding a name for each repetition would take quadratic time.
	}
	name := makeSlug(m.Name + " " + key)
	for number := 2; m.byName[name] != nil || m.rowKeys[name]; number++ {
		name = makeSlug(m.Name + " " + key + " " + strconv.Itoa(number))
	}
	m.rowKeys[name] = true
	m.generated[key] = name
	return name
}
