// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// nameNewItems chooses the item name for each row that has no item in this import. The name is the row's key, or its title if
// the key is a row number.
//
// If an item outside the import seems to be the same task, the row gets its name, to avoid a duplicate. NewPlan then rejects the
// row, or adopts the item if --adopt is set. The row also gets that item's record, which shows how its date was read.
func (m *matcher) nameNewItems() {
	isGiven := map[string]bool{}
	isWanted := map[string]bool{}
	for _, r := range m.Entries {
		isGiven[r.Item.Name] = true
		isWanted[m.preferredName(r)] = true
	}
	foreign := groupBy(m.outside, func(c *candidate) [2]string { return [2]string{c.key, c.title} })
	attempts := map[string]int{}
	for _, r := range filter(m.Entries, func(r *Entry) bool { return r.Item.Name == "" }) {
		preferred := m.preferredName(r)
		name := preferred
		same := foreign[[2]string{r.key, r.title}]
		if same != nil && !isGiven[same[0].item.Name] {
			name = same[0].item.Name
		} else if isGiven[name] || !m.canTakeName(r, m.existingByName[name]) {
			// For the import "certs" and the key vpn, this tries certs-vpn, then certs-vpn-2, and so on.
			for m.existingByName[name] != nil || isGiven[name] || isWanted[name] {
				attempts[preferred]++
				name = makeSlug(m.Name + " " + preferred)
				if attempts[preferred] > 1 {
					name = makeSlug(m.Name + " " + preferred + " " + strconv.Itoa(attempts[preferred]))
				}
				if !isGiven[name] && !isWanted[name] && m.isSyncedTask(r, m.existingByName[name]) {
					break
				}
			}
		}
		isGiven[name] = true
		r.Item.Name = name
		if adopted := m.existingByName[name]; adopted != nil {
			r.lastImport = readRecord(adopted)
		}
	}
}

func (m *matcher) preferredName(r *Entry) string {
	if m.choices.Numbering.isByRow() {
		return r.title
	}
	return r.key
}

// canTakeName reports whether a row's preferred name is free, or belongs to the same task outside the import. item has that name.
func (m *matcher) canTakeName(r *Entry, item *v1alpha1.WorkItem) bool {
	if item == nil {
		return true
	}
	if m.owns(item) {
		return false // The item belongs to another row, for example after --rename.
	}
	if m.ShouldAdopt || m.isSyncedTask(r, item) {
		return true
	}
	if m.choices.Numbering.isByRow() {
		return false // Numbered lists can share a title.
	}
	// An ID such as 101 occurs in many lists, so it also needs the same title.
	return r.keyField != FieldID || hasTitle(item, m.readTitle(r))
}
