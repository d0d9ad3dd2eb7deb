// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// movedTitle is a row whose title was that of an item with another key.
type movedTitle struct {
	row  *Entry
	from *candidate
}

// findMovedTitles returns the rows which show that the keys are row numbers, however these are written. If "#1 Backup" becomes
// "#1 Audit" and "#2 Backup", the completion of the backup would count for the audit.
func (m *matcher) findMovedTitles() (moved []movedTitle) {
	if m.areKeysDeclared {
		return nil
	}
	left := filter(m.items, func(c *candidate) bool {
		keepsTitle := !c.isFree() && c.match.title == c.title
		return !keepsTitle && !c.isSettled && !c.last.IsMissing
	})
	leftByTitle := groupBy(left, (*candidate).rowTitle)
	areKeysInOrder := m.areKeysInOrder()
	for _, r := range m.Entries {
		if r.isKeyless || (!r.isFree() && (r.match.title == r.title || r.match.isSettled)) {
			continue
		}
		for _, c := range limit(leftByTitle[r.title]) {
			if isRenumbered(r, c, areKeysInOrder) {
				moved = append(moved, movedTitle{r, c})
				break
			}
		}
	}
	return moved
}

// isRenumbered reports whether a row seems to be the task of the item whose title it has got. Real keys can swap titles too, as the
// steps of a plan do, but then they keep their days or leave their order.
func isRenumbered(r *Entry, c *candidate, areKeysInOrder bool) bool {
	if r.isFree() && c.isFree() {
		return false // A new key in place of one that is gone, as for a rotated secret, gives no item to another task.
	}
	keyKeepsDay := (!r.isFree() && r.day == r.match.day) || (!c.isFree() && c.day == c.match.day)
	if titleKeepsDay := r.day == c.day; titleKeepsDay {
		return areKeysInOrder || !keyKeepsDay
	}
	// The other task would take over a finished item, and never notify.
	return areKeysInOrder && (!keyKeepsDay || (!c.isFree() && !deadline.Of(c.item).IsActive()))
}

// areKeysInOrder reports whether the keys ascend from row to row, and only those after the last have lost their rows.
func (m *matcher) areKeysInOrder() bool {
	last := ""
	for _, r := range m.Entries {
		if compareNumbers(r.key, last) < 0 {
			return false
		}
		last = r.key
	}
	return !slices.ContainsFunc(listFree(m.items), func(c *candidate) bool { return compareNumbers(c.key, last) < 0 })
}

// describeMovedTitles returns an error for each moved title, and one with the commands that settle them all.
func (im *Import) describeMovedTitles() (errs []error) {
	field := im.columns.findKeyField()
	for _, moved := range im.movedTitles[:min(len(im.movedTitles), maxErrors)] {
		errs = append(errs, fmt.Errorf("row %d (%s) has the title of the item %s, but another %s",
			moved.row.Row, spreadsheet.Quote(moved.row.Item.Spec.Title), moved.from.item.Name, field))
	}
	ignore := formatColumnFlag(field, "")
	if field == FieldID && im.columns.has(FieldName) && im.columns.index[FieldName] != im.columns.index[FieldTitle] {
		ignore += " " + formatColumnFlag(FieldName, "") // The names would be new keys, and get new items.
	}
	return append(errs, fmt.Errorf("nothing was written, because %s seems to have row numbers\n"+
		"To identify the rows by their titles and dates, run:\n  %s %s\nIf its values stay with their rows, run:\n  %[2]s %[4]s",
		im.columns.describe(im.columns.index[field]), im.Command, ignore, formatColumnFlag(field, im.columns.readHeader(field))))
}
