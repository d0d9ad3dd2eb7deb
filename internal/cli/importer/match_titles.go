// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

// claimCopies handles the import after a repeated ID has become unique again. If the rows A and B both had OPS-1 and A was deleted,
// B must keep its own item instead of taking that of A.
func (m *matcher) claimCopies(entries []Entry) {
	keysByID := map[string][]string{}
	for key, item := range m.unclaimed {
		if id := readRecord(item).CopiedID; id != "" {
			keysByID[id] = append(keysByID[id], key)
		}
	}
	for i := range entries {
		e := &entries[i]
		if !e.isIDReplaced && keysByID[e.id] != nil {
			m.claimCopy(e, keysByID[e.id])
		}
	}
}

// claimCopy gives a row the item with its title, among those whose rows had its ID.
func (m *matcher) claimCopy(e *Entry, keys []string) {
	title := m.readTitle(e)
	original := m.unclaimed[e.id]
	if original != nil && hasTitle(original, title) {
		return // The copy was deleted, and this row is the original.
	}
	var namesakes []string
	for _, key := range keys {
		if item := m.unclaimed[key]; item != nil && hasTitle(item, title) {
			namesakes = append(namesakes, key)
		}
	}
	if len(namesakes) != 1 {
		return
	}
	key := namesakes[0]
	m.claim(e, key)
	if original == nil {
		return // No other item has the ID, so it becomes this item's key.
	}
	if m.rowKeys[key] {
		key = deriveName(title) // A new row has the ID that this one had before.
	}
	e.key = key
}

// titleIndex has the keys of the unclaimed items by the hash of their imported title, and by that together with their due day.
type titleIndex struct {
	byTitle map[string][]string
	byDay   map[titleAndDay][]string
}

type titleAndDay struct{ title, day string }

func (m *matcher) indexTitles() titleIndex {
	index := titleIndex{byTitle: map[string][]string{}, byDay: map[titleAndDay][]string{}}
	for key, item := range m.unclaimed {
		last := readRecord(item)
		title := last.Cells[titleName]
		both := titleAndDay{title, extractDay(last.LocalDue)}
		index.byTitle[title] = append(index.byTitle[title], key)
		index.byDay[both] = append(index.byDay[both], key)
	}
	return index
}

// claimByTitle gives a row whose ID is unusable the item with its title. Among namesakes, the date decides, and then the ID.
func (m *matcher) claimByTitle(entries []Entry) {
	index := m.indexTitles()
	withDate := func(e *Entry, title string) []string {
		var keys []string
		for _, day := range e.date.listDays() {
			keys = append(keys, index.byDay[titleAndDay{title, day}]...)
		}
		return keys
	}
	withID := func(e *Entry, title string) []string {
		if item := m.unclaimed[e.id]; item != nil && readRecord(item).Cells[titleName] == title {
			return []string{e.id}
		}
		return nil
	}
	withTitleOnly := func(_ *Entry, title string) []string { return index.byTitle[title] }
	// All rows try one rule before any tries the next, so that the title alone cannot take an item whose date fits another row.
	for _, listKeys := range []func(*Entry, string) []string{withDate, withID, withTitleOnly} {
		for i := range entries {
			e := &entries[i]
			if !e.isIDReplaced || e.isMatched() {
				continue
			}
			title := hashText(m.readTitle(e))
			m.claimIfUnique(e, listKeys(e, title))
		}
	}
}

// claimIfUnique gives a row an item if exactly one of the keys belongs to an unclaimed item.
func (m *matcher) claimIfUnique(e *Entry, keys []string) {
	found := ""
	for _, key := range keys {
		if m.unclaimed[key] == nil {
			continue
		}
		if found != "" {
			return
		}
		found = key
	}
	if found != "" {
		m.claim(e, found)
	}
}
