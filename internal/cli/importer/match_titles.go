// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

// claimCopies handles an ID that was repeated and is unique again. Suppose that row A had the ID OPS-1, and row B got a copy of it.
// If A is deleted, B must keep its own item, although its ID is now the key of A's item.
func (m *matcher) claimCopies(entries []Entry) {
	keysByCopiedID := map[string][]string{}
	for key, item := range m.unclaimed {
		if id := readRecord(item).CopiedID; id != "" {
			keysByCopiedID[id] = append(keysByCopiedID[id], key)
		}
	}
	for i := range entries {
		entry := &entries[i]
		if !entry.isIDReplaced && keysByCopiedID[entry.id] != nil {
			m.claimCopy(entry, keysByCopiedID[entry.id])
		}
	}
}

// claimCopy links a row to its own item if its ID was a copy. copyKeys has the keys of the items whose rows had a copy of that
// ID. The title shows which of them is the row's.
func (m *matcher) claimCopy(entry *Entry, copyKeys []string) {
	title := m.readTitle(entry)
	original := m.unclaimed[entry.id]
	if original != nil && hasTitle(original, title) {
		return // This row is the original, so claimByKey finds its item.
	}
	var keysWithTitle []string
	for _, key := range copyKeys {
		if item := m.unclaimed[key]; item != nil && hasTitle(item, title) {
			keysWithTitle = append(keysWithTitle, key)
		}
	}
	if len(keysWithTitle) != 1 {
		return
	}
	itemKey := keysWithTitle[0]
	m.claim(entry, itemKey)

	// No two items may have the same key, so the row gets the first one that is free: its ID, its item's key, or its title.
	switch {
	case original == nil:
		entry.key = entry.id
	case !m.rowKeys[itemKey]:
		entry.key = itemKey
	default:
		entry.key = deriveName(title)
	}
}

// titleIndex finds the keys of the unclaimed items by what their rows had in the last import. The records have only the hash of
// a title.
type titleIndex struct {
	byTitleHash   map[string][]string
	byTitleAndDay map[titleAndDay][]string
}

type titleAndDay struct{ titleHash, dueDay string }

func (m *matcher) indexTitles() titleIndex {
	index := titleIndex{byTitleHash: map[string][]string{}, byTitleAndDay: map[titleAndDay][]string{}}
	for key, item := range m.unclaimed {
		lastImport := readRecord(item)
		titleHash := lastImport.Cells[titleName]
		both := titleAndDay{titleHash, extractDay(lastImport.LocalDue)}
		index.byTitleHash[titleHash] = append(index.byTitleHash[titleHash], key)
		index.byTitleAndDay[both] = append(index.byTitleAndDay[both], key)
	}
	return index
}

// claimByTitle links each row whose ID is unusable to the item with its title. Several items can have that title, so it tries
// three rules. All rows try one rule before any tries the next, so that the title alone cannot take an item whose date fits
// another row.
func (m *matcher) claimByTitle(entries []Entry) {
	index := m.indexTitles()

	// The item has the title and the due date of the row.
	m.claimByRule(entries, func(entry *Entry, titleHash string) (keys []string) {
		for _, day := range entry.dueCell.listDays() {
			keys = append(keys, index.byTitleAndDay[titleAndDay{titleHash, day}]...)
		}
		return keys
	})
	// The item has the title of the row, and its key is the row's repeated ID.
	m.claimByRule(entries, func(entry *Entry, titleHash string) (keys []string) {
		item := m.unclaimed[entry.id]
		if item != nil && readRecord(item).Cells[titleName] == titleHash {
			return []string{entry.id}
		}
		return nil
	})
	// The item has only the title of the row.
	m.claimByRule(entries, func(_ *Entry, titleHash string) (keys []string) {
		return index.byTitleHash[titleHash]
	})
}

// claimByRule applies one rule of claimByTitle to the rows that have an unusable ID and no item yet. The rule returns the keys of
// the items that fit a row.
func (m *matcher) claimByRule(entries []Entry, rule func(entry *Entry, titleHash string) (keys []string)) {
	for i := range entries {
		entry := &entries[i]
		if entry.isIDReplaced && !entry.isMatched() {
			titleHash := hashText(m.readTitle(entry))
			m.claimIfUnique(entry, rule(entry, titleHash))
		}
	}
}

// claimIfUnique links a row to an item if exactly one of the keys belongs to an unclaimed item.
func (m *matcher) claimIfUnique(entry *Entry, keys []string) {
	found := ""
	for _, key := range keys {
		if m.unclaimed[key] == nil {
			continue
		}
		if found != "" {
			return // Two items fit, so the row gets neither.
		}
		found = key
	}
	if found != "" {
		m.claim(entry, found)
	}
}
