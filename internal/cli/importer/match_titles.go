// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import "slices"

// claimCopies gives a row that repeated the ID of another its own item, after that other row was deleted.
func (m *matcher) claimCopies(entries []Entry) {
	keysByID := map[string][]string{}
	for key, item := range m.unclaimed {
		if id := readRecord(item).CopiedID; id != "" {
			keysByID[id] = append(keysByID[id], key)
		}
	}
	for i := range entries {
		e := &entries[i]
		if e.isIDReplaced || keysByID[e.id] == nil {
			continue
		}
		title := m.readTitle(e)
		keys := m.filterUnclaimed(keysByID[e.id], func(key string) bool { return hasTitle(m.unclaimed[key], title) })
		if len(keys) != 1 {
			continue
		}
		original := m.unclaimed[e.id]
		if original != nil && hasTitle(original, title) {
			continue
		}
		m.claim(e, keys[0])
		if original == nil {
			continue
		}
		// The ID remains the key of the deleted row's item, so this one keeps its own key, unless a row has that as its ID.
		e.key = keys[0]
		if m.rowKeys[e.key] {
			e.key = deriveName(title)
		}
	}
}

// claimByTitle gives a row whose ID is unusable the item with its title. Among namesakes, the date decides, and then the ID.
func (m *matcher) claimByTitle(entries []Entry) {
	keysByTitle := map[string][]string{}
	for key, item := range m.unclaimed {
		title := readRecord(item).Cells[titleName]
		keysByTitle[title] = append(keysByTitle[title], key)
	}
	hasID := func(e *Entry, key string) bool { return e.id == key }
	isAny := func(*Entry, string) bool { return true }
	for _, matches := range []func(*Entry, string) bool{m.hasDateOf, hasID, isAny} {
		for i := range entries {
			e := &entries[i]
			if !e.isIDReplaced || e.Item.Name != "" {
				continue
			}
			namesakes := keysByTitle[hashText(m.readTitle(e))]
			keys := m.filterUnclaimed(namesakes, func(key string) bool { return matches(e, key) })
			if len(keys) == 1 {
				m.claim(e, keys[0])
			}
		}
	}
}

// filterUnclaimed returns the keys that match and whose items still have no row.
func (m *matcher) filterUnclaimed(keys []string, matches func(key string) bool) []string {
	return slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return m.unclaimed[key] == nil || !matches(key) })
}
