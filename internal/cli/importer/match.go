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

// ParseRenames parses the values of --rename, which have the form ITEM=NEW. NEW is the new title or ID of the item's row, or the
// key that it gives.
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
}

func newMatcher(p *parser) *matcher {
	m := &matcher{
		parser:    p,
		byName:    map[string]*v1alpha1.WorkItem{},
		unclaimed: map[string]*v1alpha1.WorkItem{},
		foreign:   map[string][]*v1alpha1.WorkItem{},
		rowKeys:   map[string]bool{},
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

// matchItems gives each entry the name of its existing item, or a new name. The items that remain have no row, and are stored in
// p.missing. The skipped rows claim their items too, so that those do not count as missing.
func (p *parser) matchItems(skipped []Entry) error {
	m := newMatcher(p)
	for _, nameOrKey := range slices.Sorted(maps.Keys(p.Renames)) {
		newKey := p.Renames[nameOrKey]
		if err := m.applyRename(nameOrKey, newKey); err != nil {
			return fmt.Errorf("--rename %s=%s: %w", nameOrKey, newKey, err)
		}
	}
	// Each step sees only the items that the earlier ones have left. claimCopies comes first, because the key of a copied row
	// would claim the item of the original.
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
		// The row's ID is unusable for now. The item keeps its key, so that the row finds it again after the ID is corrected.
		entry.key = key
	}
}

// claimByKey links each row to the item that has its key. If two rows have unusable IDs and the same title, they have the same
// key. They are left to claimByTitle, because the first could take the item of the second.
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

// applyRename applies one value of --rename: it gives an item a new key, so that the row with that key claims it. The user can
// refer to the item by its name or by its current key. They differ after a rename: with --rename a=b, the item a gets the key b.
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

// isRenameApplied reports whether an earlier run seems to have given an item its new key. item is nil if no item has the name or
// key that the user gave.
func (m *matcher) isRenameApplied(item *v1alpha1.WorkItem, newKey string) bool {
	holder := m.unclaimed[newKey]
	if holder == nil {
		return false
	}
	if item != nil {
		return item == holder
	}
	// After a=b and then b=c, the item a has the key c. If b=c is repeated, b refers to nothing, and the only trace of the rename
	// is that the item's name is not its key. A mistyped old name looks the same, so it is accepted too, and changes nothing.
	return holder.Name != newKey
}

// hasDateOf reports whether a row's due cell can mean the day with which the unclaimed item with a key was last imported.
func (m *matcher) hasDateOf(entry *Entry, key string) bool {
	lastImport := readRecord(m.unclaimed[key])
	return len(entry.dueCell.findOrders(lastImport.LocalDue)) > 0
}

// listFormerKeys returns the keys that a row may have had in an earlier import, in the order in which they are tried.
func (m *matcher) listFormerKeys(entry *Entry) []string {
	if entry.isIDReplaced {
		return []string{entry.id} // The ID was the key until another row repeated it.
	}
	if entry.keyField != FieldID {
		return nil
	}
	// An earlier file may have had a long ID in a rounded form such as 1.209E+15, or no ID column at all.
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

// claimByFormerKey links each remaining row to the item that it had under another key. For example, a row keeps the item of its
// title when the file gets an ID column.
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
		// The key alone proves too little if several rows had it, or if it is an ID that another row has too.
		needsSameDate := len(candidates) > 1 || candidates[0].isIDReplaced
		if needsSameDate {
			candidates = slices.DeleteFunc(candidates, func(entry *Entry) bool { return !m.hasDateOf(entry, key) })
		}
		if len(candidates) == 1 {
			m.claim(candidates[0], key)
		}
	}
}

// nameItem names the item of a row that has claimed none. If that name belongs to an item outside the import, the row takes over
// its record, because it may adopt the item.
func (m *matcher) nameItem(entry *Entry) {
	entry.Item.Name = m.chooseName(entry)
	if adopted := m.byName[entry.Item.Name]; adopted != nil {
		entry.lastImport = readRecord(adopted)
	}
}

// chooseName returns the name for a row that has no item of this import. That is usually its key. If an item outside the import
// seems to be the same task, it returns that item's name, and NewPlan then rejects the row or adopts the item.
func (m *matcher) chooseName(entry *Entry) string {
	for _, item := range m.foreign[entry.key] {
		if hasTitle(item, m.readTitle(entry)) {
			return item.Name // Another import has an item with the same key and title.
		}
	}
	holder := m.byName[entry.key]
	if holder == nil {
		return entry.key
	}
	if holder.Labels[v1alpha1.LabelImport] == m.Name {
		return m.generateName(entry.key) // The item belongs to another row, for example after --rename.
	}
	// The same name or title shows that the task is the same. An ID such as 1 does not, because every list has it.
	isSameTask := entry.keyField != FieldID || m.ShouldAdopt || hasTitle(holder, m.readTitle(entry))
	if isSameTask {
		return holder.Name
	}
	return m.generateName(entry.key)
}

// generateName reserves a name for a row whose key is the name of another task's item. The name starts with that of the import,
// and ends with a number if it would be taken too.
func (m *matcher) generateName(key string) string {
	name := makeSlug(m.Name + " " + key)
	for number := 2; m.byName[name] != nil || m.rowKeys[name]; number++ {
		name = makeSlug(m.Name + " " + key + " " + strconv.Itoa(number))
	}
	m.rowKeys[name] = true
	return name
}
