// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// ParseRenames parses the values of --rename, which have the form ITEM=ROW. ITEM names an existing item. ROW is the ID or the title
// of its row, TITLE@NUMBER if the title repeats, or empty if the item has no row.
func ParseRenames(texts []string) (map[string]string, error) {
	renames := map[string]string{}
	for _, text := range texts {
		item, reference, hasRow := strings.Cut(text, "=")
		item = strings.TrimSpace(item)
		if item == "" || !hasRow {
			return nil, fmt.Errorf("invalid --rename value %q: use ITEM=NEW, with the name of the item and the new title or ID of "+
				"its row, or ITEM= if it has no row", text)
		}
		name := deriveName(item)
		reference = strings.TrimSpace(reference)
		if earlier, isRepeated := renames[name]; isRepeated && earlier != reference {
			return nil, fmt.Errorf("--rename gives the item %s two rows; omit one", name)
		}
		renames[name] = reference
	}
	return renames, nil
}

// indexReferences returns the rows by each text that can name them in --rename, and chooses the one that messages show. A row's
// number comes with its title, so that a flag from an older version of the file cannot name another task.
func (m *matcher) indexReferences() map[string][]*Entry {
	index := groupBy(m.Entries, (*Entry).rowTitle)
	maps.Copy(index, groupBy(m.Entries, (*Entry).rowKey))
	for _, r := range m.Entries {
		numbered := fmt.Sprintf("%s@%d", r.title, r.Row)
		index[numbered] = []*Entry{r}
		r.reference = r.key
		if r.isKeyless {
			r.reference = r.title
		}
		if named := index[r.reference]; len(named) > 1 || named[0] != r {
			r.reference = numbered
		}
	}
	return index
}

// applyRenames applies the values of --rename. The same command can be run again.
func (m *matcher) applyRenames() error {
	rows := m.indexReferences()
	byKey := groupBy(m.items, (*candidate).rowKey)
	// An item's name and key differ after an earlier rename: --rename a=b leaves the name a, and changes the key to b.
	items := maps.Clone(byKey)
	maps.Copy(items, groupBy(m.items, func(c *candidate) string { return c.item.Name }))
	for _, name := range slices.Sorted(maps.Keys(m.Renames)) {
		reference := m.Renames[name]
		var r *Entry
		var err error
		if reference != "" {
			r, err = m.findRow(rows, reference)
		}
		if err == nil {
			err = m.applyRename(name, items[name], r, byKey)
		}
		if err != nil {
			return fmt.Errorf("--rename %s=%s: %w", name, reference, err)
		}
	}
	return nil
}

var numberedTitlePattern = regexp.MustCompile(`^(.+)(@\d+)$`)

func (m *matcher) findRow(rows map[string][]*Entry, reference string) (*Entry, error) {
	found := rows[deriveName(reference)]
	if parts := numberedTitlePattern.FindStringSubmatch(reference); parts != nil {
		found = rows[deriveName(parts[1])+parts[2]] // As a name, step@4 would be the title "Step 4".
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("no row has the %s %s; check the spelling", m.columns.findKeyField(), reference)
	}
	if len(found) > 1 {
		return nil, fmt.Errorf("several rows have that title; add the number of one, as in %s", found[0].reference)
	}
	return found[0], nil
}

// applyRename gives the item in named to a row, or to no row if r is nil.
func (m *matcher) applyRename(name string, named []*candidate, r *Entry, byKey map[string][]*candidate) error {
	if len(named) != 1 {
		// After --rename a=b and then b=c, the item has the name a and the key c. Repeating the second command has no effect.
		if r != nil && slices.ContainsFunc(byKey[r.key], func(c *candidate) bool { return c.item.Name != c.key }) {
			return nil
		}
		return fmt.Errorf("the import %s has no item %s; check the name", m.Name, name)
	}
	c := named[0]
	if c.isSettled {
		return errors.New("another --rename names the same item; omit one")
	}
	c.isSettled = true
	if r == nil {
		return nil
	}
	if !r.isFree() {
		return fmt.Errorf("row %d is also given to the item %s; omit one of the flags", r.Row, r.match.item.Name)
	}
	r.claim(c)
	return nil
}

// checkRenames rejects a --rename that contradicts a key, or that would leave a duplicate of the row behind.
func (m *matcher) checkRenames() error {
	keyed := groupBy(filter(m.Entries, func(r *Entry) bool { return !r.isKeyless }), (*Entry).rowKey)
	leftByKey := groupBy(listOpen(m.items), (*candidate).rowKey)
	leftByContent := groupBy(listOpen(m.items), (*candidate).withoutDetails)
	for _, c := range filter(m.items, func(c *candidate) bool { return c.isSettled }) {
		r := c.match
		if rows := keyed[c.key]; rows != nil && rows[0] != r && !c.isKeyless {
			return fmt.Errorf("%s: the item still has its row; delete that row, or omit the flag", formatRename(c.item.Name, r))
		}
		if r == nil || (r.isKeyless && r.title == c.title) {
			continue
		}
		others := filter(leftByKey[r.key], func(other *candidate) bool { return !other.isKeyless })
		remedy := "delete it and run the command again"
		if r.isKeyless {
			others = leftByContent[r.withoutDetails()]
			remedy += "; otherwise, name it in --rename too"
		}
		if len(others) > 0 {
			return fmt.Errorf("%s: the row already has the item %s; if it is a duplicate, %s",
				formatRename(c.item.Name, r), others[0].item.Name, remedy)
		}
	}
	return nil
}
