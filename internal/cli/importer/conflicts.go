// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// conflict is an item that may or may not belong to a row without a key.
type conflict struct {
	item *candidate
	row  *Entry
	// isRowTaken is set if an earlier conflict has the same row. Only one of the items can have it.
	isRowTaken bool
}

// findConflicts examines the rows and items that their title and day did not pair. Some have since been paired by their title.
func findConflicts(rows []*Entry, items []*candidate) (conflicts []conflict) {
	dated := filter(rows, func(r *Entry) bool { return r.day != "" })
	byDay := groupBy(dated, func(r *Entry) string { return r.day })
	actedOn := filter(dated, func(r *Entry) bool { return !r.isFree() && r.match.isActedOn() })
	actedOnByDay := groupBy(actedOn, func(r *Entry) string { return r.day })
	freeByTitle := groupBy(listFree(rows), (*Entry).onlyTitle)
	freeByTitleAndDay := groupBy(listFree(rows), (*Entry).titleAndDay)
	isTaken := map[*Entry]bool{}
	for _, c := range items {
		// The row may be the same task with another owner or day, which would notify twice.
		var namesakes []*Entry
		if c.isFree() {
			namesakes = limit(freeByTitleAndDay[c.titleAndDay()])
		}
		if c.isFree() && deadline.Of(c.item).IsActive() {
			namesakes = slices.Concat(namesakes, limit(freeByTitle[c.onlyTitle()]))
		}
		// The row may be the same task with another title, so that a user's action would be lost or count for another task.
		onItsDay := actedOnByDay[c.day]
		if c.isActedOn() {
			onItsDay = byDay[c.day]
		}
		retitled := filter(limit(onItsDay), func(r *Entry) bool { return r.title != c.title })
		slices.SortStableFunc(retitled, func(a, b *Entry) int { return countCommon(b.title, c.title) - countCommon(a.title, c.title) })

		suspects := slices.Concat(namesakes, retitled)
		if len(suspects) == 0 {
			continue
		}
		r := suspects[max(0, slices.IndexFunc(suspects, func(r *Entry) bool { return !isTaken[r] }))]
		conflicts = append(conflicts, conflict{item: c, row: r, isRowTaken: isTaken[r]})
		isTaken[r] = true
	}
	return conflicts
}

// limit keeps the work linear if many rows share a title or a day.
func limit[T any](values []T) []T { return values[:min(len(values), maxCandidates)] }

// describeConflicts returns an error for each conflict, and one with the commands that settle them all.
func (im *Import) describeConflicts() (errs []error) {
	isSuspect := map[*Entry]bool{}
	for _, c := range im.conflicts {
		isSuspect[c.row] = true
	}
	var ifSame, ifOther []string
	for _, c := range im.conflicts {
		item := c.item.item
		same := formatRename(item.Name, c.row)
		other := formatRename(item.Name, c.item.match)
		ifOther = append(ifOther, other)
		switch {
		case !c.isRowTaken:
			ifSame = append(ifSame, same)
		case isSuspect[c.item.match]:
			ifSame = append(ifSame, formatRename(item.Name, nil)) // Another item takes the row that has this item's title.
		default:
			ifSame = append(ifSame, other)
		}
		if len(errs) < maxErrors {
			errs = append(errs, fmt.Errorf("row %d (%s) may be the item %s (%s, %s); if it is, add %s, and otherwise %s", c.row.Row,
				describeTask(c.row.Item.Spec.Title, c.row.traits), item.Name, describeTask(item.Spec.Title, c.item.traits),
				deadline.Wanted(item), same, other))
		}
	}
	remedy := "an ID column whose values stay with their rows avoids this question"
	if im.choices.Numbering.isByRow() {
		field := im.columns.findKeyField()
		remedy = fmt.Sprintf("the column %s seems to have row numbers; if they stay with their rows, use %s instead",
			im.columns.describe(im.columns.index[field]), formatColumnFlag(field, im.columns.readHeader(field)))
	}
	return append(errs, fmt.Errorf("nothing was written, because the rows of %d item(s) are unclear (%s)\n"+
		"If these are the same tasks, run:\n  %s %s\nIf they are other tasks, run:\n  %[3]s %[5]s",
		len(im.conflicts), remedy, im.Command, strings.Join(ifSame, " "), strings.Join(ifOther, " ")))
}

func describeTask(title string, t traits) string {
	parts := []string{spreadsheet.Quote(title)}
	if t.day != "" {
		parts = append(parts, t.day)
	}
	if t.owner != "" {
		parts = append(parts, spreadsheet.Quote(t.owner))
	}
	return strings.Join(parts, ", ")
}

// formatRename returns the flag that gives an item to a row, or to no row if r is nil.
func formatRename(name string, r *Entry) string {
	if r == nil {
		return "--rename " + name + "="
	}
	return "--rename " + name + "=" + r.reference
}
