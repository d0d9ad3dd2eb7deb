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
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// ParseRenames parses values such as old-name=new-name. The second part can also be the text of the identifying cell.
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

// matcher finds the item of each row. A row has a key, which is the name that its identifying cell gives. An item has the key of its
// row, which differs from its name only if that was taken or the cell has changed.
type matcher struct {
	*parser

	byName map[string]*v1alpha1.WorkItem
	// unclaimed has the import's items that have no row yet, and foreign those of other imports, by key.
	unclaimed map[string]*v1alpha1.WorkItem
	foreign   map[string][]*v1alpha1.WorkItem
	// rowKeys has the keys of all rows, and the names that chooseName has generated.
	rowKeys map[string]bool
}

// matchItems names the items of the entries, and finds those without a row. skipped has the rows that are not imported, whose
// items stay as they are.
func (p *parser) matchItems(skipped []Entry) error {
	m := matcher{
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
	for _, name := range slices.Sorted(maps.Keys(p.Renames)) {
		if err := m.applyRename(name, p.Renames[name]); err != nil {
			return fmt.Errorf("--rename %s=%s: %w", name, p.Renames[name], err)
		}
	}
	// Each step sees only the items that the earlier ones have left.
	m.claimCopies(p.Entries)
	m.claimByKey(p.Entries)
	m.claimByKey(skipped)
	m.claimByTitle(p.Entries)
	m.claimByTitle(skipped)
	m.carryOver(p.Entries)
	m.carryOver(skipped)
	for i := range p.Entries {
		if e := &p.Entries[i]; !e.isMatched() {
			m.nameItem(e)
		}
	}
	p.missing = slices.SortedFunc(maps.Values(m.unclaimed), func(a, b *v1alpha1.WorkItem) int { return cmp.Compare(a.Name, b.Name) })
	return nil
}

// findKey returns the key of the row from which an item was last imported.
func findKey(item *v1alpha1.WorkItem) string { return cmp.Or(readRecord(item).Key, item.Name) }

// isMatched reports whether a row has its item. Only the matcher names the item of an entry.
func (e *Entry) isMatched() bool { return e.Item.Name != "" }

// claim gives a row the unclaimed item with a key, if there is one.
func (m *matcher) claim(e *Entry, key string) {
	item := m.unclaimed[key]
	if item == nil {
		return
	}
	delete(m.unclaimed, key)
	e.Item.Name = item.Name
	e.last = readRecord(item)
	if e.isIDReplaced {
		e.key = key // The item keeps its ID, by which the row finds it again after the cell is corrected.
	}
}

// claimByKey gives each row the item with its key. It leaves out rows without an ID that have the same title, because the first
// could take the item of the second.
func (m *matcher) claimByKey(entries []Entry) {
	counts := map[string]int{}
	for i := range entries {
		counts[entries[i].key]++
	}
	for i := range entries {
		e := &entries[i]
		isAmbiguous := e.isIDReplaced && counts[e.key] > 1
		if !e.isMatched() && !isAmbiguous {
			m.claim(e, e.key)
		}
	}
}

// applyRename gives an item the key of another row. A rename that an earlier run has applied is not an error.
func (m *matcher) applyRename(name, key string) error {
	// name can be a key or a name. They differ after a rename: with --rename a=b, the item a gets the key b.
	item := cmp.Or(m.unclaimed[name], m.byName[name])
	itemOfRow := m.unclaimed[key]
	if itemOfRow != nil {
		if item == itemOfRow {
			return nil // An earlier run has applied it.
		}
		if item == nil && itemOfRow.Name != key {
			return nil // After a=b and then b=c were applied, the item a has the key c, and b no longer refers to it.
		}
	}
	if item == nil || item.Labels[v1alpha1.LabelImport] != m.Name {
		return fmt.Errorf("the import %s has no item %s; check the name", m.Name, name)
	}
	if !m.rowKeys[key] {
		return fmt.Errorf("no row has the %s %s; check the spelling", m.columns.findKeyField(), key)
	}
	formerKey := findKey(item)
	if m.rowKeys[formerKey] {
		return fmt.Errorf("the item %s still has its row; delete that row, or omit the flag", name)
	}
	if itemOfRow != nil {
		return fmt.Errorf("the row already has the item %s; if it is a duplicate, delete it and run the command again", itemOfRow.Name)
	}
	delete(m.unclaimed, formerKey)
	m.unclaimed[key] = item
	return nil
}

// hasDateOf reports whether a row has the date with which an unclaimed item was last imported.
func (m *matcher) hasDateOf(e *Entry, key string) bool {
	last := readRecord(m.unclaimed[key])
	return len(e.date.findOrders(last.LocalDue)) > 0
}

// listFormerKeys returns the keys that a row may have had before: its ID if that is now repeated, its title before it got an ID,
// or a long ID as it was rounded.
func (m *matcher) listFormerKeys(e *Entry) []string {
	if e.isIDReplaced {
		return []string{e.id}
	}
	if e.keyField != FieldID {
		return nil
	}
	read := func(field Field) spreadsheet.Cell { return m.columns.readCell(e.cells, field) }
	var keys []string
	for _, text := range []string{read(FieldID).Rounded, read(FieldName).Text, read(FieldTitle).Text} {
		if text != "" {
			keys = append(keys, deriveName(text))
		}
	}
	return keys
}

// carryOver gives a row the item that it had under a former key. If several rows have that key, or it is a repeated ID, the date
// must match too.
func (m *matcher) carryOver(entries []Entry) {
	heirs := map[string][]*Entry{}
	for i := range entries {
		e := &entries[i]
		if e.isMatched() {
			continue
		}
		for _, key := range m.listFormerKeys(e) {
			if m.unclaimed[key] != nil {
				heirs[key] = append(heirs[key], e)
				break
			}
		}
	}
	for key, rows := range heirs {
		if len(rows) > 1 || rows[0].isIDReplaced {
			rows = slices.DeleteFunc(rows, func(e *Entry) bool { return !m.hasDateOf(e, key) })
		}
		if len(rows) == 1 {
			m.claim(rows[0], key)
		}
	}
}

func (m *matcher) nameItem(e *Entry) {
	e.Item.Name = m.chooseName(e)
	if adopted := m.byName[e.Item.Name]; adopted != nil {
		e.last = readRecord(adopted)
	}
}

// chooseName returns the name for a row that has no item of this import. If an item outside the import seems to be the same task,
// it returns that item's name, and NewPlan then rejects the row or adopts the item.
func (m *matcher) chooseName(e *Entry) string {
	hasRowTitle := func(item *v1alpha1.WorkItem) bool { return hasTitle(item, m.readTitle(e)) }
	if i := slices.IndexFunc(m.foreign[e.key], hasRowTitle); i >= 0 {
		return m.foreign[e.key][i].Name
	}
	taken := m.byName[e.key]
	if taken == nil {
		return e.key
	}
	// An ID such as 1 does not show that the task is the same, because every list has it.
	isSameTask := e.keyField != FieldID || m.ShouldAdopt || hasRowTitle(taken)
	isOwn := taken.Labels[v1alpha1.LabelImport] == m.Name
	if isSameTask && !isOwn {
		return e.key
	}
	// Another task has the name, so the new item gets the import's name as a prefix, and a number if that is taken too.
	name := makeSlug(m.Name + " " + e.key)
	for n := 2; m.byName[name] != nil || m.rowKeys[name]; n++ {
		name = makeSlug(m.Name + " " + e.key + " " + strconv.Itoa(n))
	}
	m.rowKeys[name] = true
	return name
}
