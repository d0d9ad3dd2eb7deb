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
	byDay   map[[2]string][]string
}

func (m *matcher) indexTitles() titleIndex {
	index := titleIndex{byTitle: map[string][]string{}, byDay: map[[2]string][]string{}}
	for key, item := range m.unclaimed {
		last := readRecord(item)
		title := last.Cells[titleName]
		titleAndDay := [2]string{title, extractDay(last.LocalDue)}
		index.byTitle[title] = append(index.byTitle[title], key)
		index.byDay[titleAndDay] = append(index.byDay[titleAndDay], key)
	}
	return index
}

// claimByTitle gives a row whose ID is unusable the item with its title. Among namesakes, the date decides, and then the ID.
func (m *matcher) claimByTitle(entries []Entry) {
	index := m.indexTitles()
	withDate := func(e *Entry, title string) []string {
		var keys []string
		for _, day := range e.date.listDays() {
			keys = append(keys, index.byDay[[2]string{title, day}]...)
		}
		return keys
	}
	withID := func(e *Entry, title string) []string {
		if item := m.unclaimed[e.id]; item != nil && readRecord(item).Cells[titleName] == title {
			return []string{e.id}
		}
		return nil
	}
	all := func(_ *Entry, title string) []string { return index.byTitle[title] }
	for _, listKeys := range []func(*Entry, string) []string{withDate, withID, all} {
		for i := range entries {
			e := &entries[i]
			if e.isIDReplaced && e.Item.Name == "" {
				m.claimIfUnique(e, listKeys(e, hashText(m.readTitle(e))))
			}
		}
	}
}

// claimIfUnique gives a row the item of a key if that is the only one among some that has no row yet.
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
	m.claim(e, found)
}
