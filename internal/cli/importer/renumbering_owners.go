// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// assignment identifies a task in a list whose titles repeat, such as one with a row "Safety training" for each person.
type assignment struct{ title, day, owner string }

// ownerShift describes a row that keeps its title, while its former or its new assignment passes between IDs.
type ownerShift struct {
	// hasFormerMoved is set if another ID now has the row's former assignment.
	hasFormerMoved bool
	// orphan is the item that had the row's new assignment, if that item has lost its row.
	orphan *v1alpha1.WorkItem
}

// findOwnerShifts returns the shifts by the name of the item. A handover or a swap in a rota is no shift, because no owner takes
// a title and its day to another ID.
func (im *Import) findOwnerShifts() map[string]ownerShift {
	texts := im.indexTexts()
	isLost := map[assignment]bool{}
	isGained := map[assignment]bool{}
	orphans := map[assignment]*v1alpha1.WorkItem{}
	lastRow := slices.MaxFunc(im.Entries, func(a, b Entry) int { return compareKeys(a.key, b.key) })
	for _, item := range im.missing {
		if compareKeys(findKey(item), lastRow.key) < 0 {
			continue // Renumbering leaves no gap, so this row was removed from a list with stable IDs, perhaps long ago.
		}
		last := readRecord(item)
		if last.isCancelledAsMissing(item) {
			continue // The row was already gone in an earlier import.
		}
		former := texts.formerAssignment(&last)
		if former.owner != "" {
			isLost[former] = true
			orphans[former] = item
		}
	}
	for i := range im.Entries {
		former, current := texts.assignments(&im.Entries[i])
		if former == current {
			continue
		}
		// Rows without an owner are alike: one of them can get an owner while another is added.
		if former.owner != "" {
			isLost[former] = true
		}
		if current.owner != "" {
			isGained[current] = true
		}
	}

	shifts := map[string]ownerShift{}
	for i := range im.Entries {
		entry := &im.Entries[i]
		former, current := texts.assignments(entry)
		if former.title != current.title || former.owner == current.owner {
			continue
		}
		if isGained[former] || isLost[current] {
			shifts[entry.Item.Name] = ownerShift{hasFormerMoved: isGained[former], orphan: orphans[current]}
		}
	}
	return shifts
}

// compareKeys orders keys as row numbers, so that 9 precedes 10.
func compareKeys(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// textIndex has titles and owners in lowercase, by the hash of their spelling. A record has only that hash, which does not show
// that "Bob" is "bob".
type textIndex map[string]string

func (im *Import) indexTexts() textIndex {
	texts := textIndex{}
	add := func(item *v1alpha1.WorkItem) {
		texts[hashText(item.Spec.Title)] = strings.ToLower(item.Spec.Title)
		texts[hashText(item.Spec.Assignee)] = strings.ToLower(item.Spec.Assignee)
	}
	for i := range im.Existing {
		add(&im.Existing[i])
	}
	for i := range im.Entries {
		add(im.Entries[i].Item)
	}
	return texts
}

// text returns the text with a hash. If no item or row has that text any more, the hash stands in for it.
func (t textIndex) text(hash string) string { return cmp.Or(t[hash], hash) }

func (t textIndex) formerAssignment(last *record) assignment {
	return assignment{t.text(last.Cells[titleName]), extractDay(last.LocalDue), t.text(last.Cells[assigneeName])}
}

// assignments returns what a row's cells had in the last import, and what they have now. --assignee gives no row an owner of its own.
func (t textIndex) assignments(entry *Entry) (former, current assignment) {
	former = t.formerAssignment(&entry.lastImport)
	current = assignment{title: strings.ToLower(entry.Item.Spec.Title), day: extractDay(entry.localDue)}
	if !slices.Contains(entry.filled, FieldAssignee) {
		return former, current
	}
	current.owner = strings.ToLower(entry.Item.Spec.Assignee)
	if t.text(entry.lastImport.Flags[assigneeName]) == current.owner {
		former.owner = current.owner // The record keeps the value of --assignee as a flag's, even after a cell repeats it.
	}
	return former, current
}

// checkOwnerShift returns an error if what one owner did would count for another, or no longer for that owner.
func (im *Import) checkOwnerShift(c *Change) error {
	shift, isShifted := im.ownerShifts[c.Before.Name]
	if !isShifted {
		return nil
	}
	from, to := c.Before.Spec.Assignee, c.After.Spec.Assignee
	if apiutil.IsSameAssignee(from, to) {
		return nil // For example, the file catches up with "assign".
	}

	// A completion covers only its own date, so a rota can move on to the next week.
	startsNextDeadline := deadline.Of(c.After).IsActive() && isLater(c.After.CurrentDueTime(), c.Before.CurrentDueTime())
	passesCompletion := isFinished(c.Before) && !startsNextDeadline
	losesCompletion := isFinished(c.Before) && shift.hasFormerMoved
	// No row reports the error for an item that has lost its row, so the row that takes its assignment does.
	leavesWorkBehind := shift.orphan != nil && (isFinished(shift.orphan) || hasUserAction(shift.orphan))
	if !hasUserAction(c.Before) && !passesCompletion && !losesCompletion && !leavesWorkBehind {
		return nil
	}
	entry := c.Entry
	return fmt.Errorf("row %d: the item of %s would pass from %s to %s; if the %s is unchanged and the task was handed over, add "+
		"--rename %s=%s; otherwise the rows seem to be renumbered, so give each row its former %[5]s", entry.Row,
		spreadsheet.Quote(c.Before.Spec.Title), quoteOwner(from), quoteOwner(to), entry.keyField, c.Before.Name, entry.key)
}

func quoteOwner(owner string) string {
	if owner == "" {
		return "no owner"
	}
	return spreadsheet.Quote(owner)
}
