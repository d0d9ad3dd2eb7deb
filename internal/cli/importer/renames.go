// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// maxCandidates limits the titles that are compared with one row.
const maxCandidates = 200

// lookalikes indexes the items that a new row may duplicate.
type lookalikes struct {
	// byDate, byTitle, active and finished have the import's items without a row. byTitle ignores case.
	byDate, byTitle  map[string][]*v1alpha1.WorkItem
	active, finished []*v1alpha1.WorkItem
	// foreign has the items outside this import.
	foreign map[dateAndTitle]*v1alpha1.WorkItem
}

type dateAndTitle struct{ localDue, title string }

// indexLookalikes indexes the items that a new row may duplicate: the import's items that have lost their row, and all items
// outside the import.
func (im *Import) indexLookalikes() *lookalikes {
	index := &lookalikes{
		byDate:  map[string][]*v1alpha1.WorkItem{},
		byTitle: map[string][]*v1alpha1.WorkItem{},
		foreign: map[dateAndTitle]*v1alpha1.WorkItem{},
	}
	for _, item := range im.missing {
		lastImport := readRecord(item)
		if lastImport.isCancelledAsMissing(item) {
			continue // The row was already gone in an earlier import, so it was not renamed in this one.
		}
		if lastImport.LocalDue != "" {
			index.byDate[lastImport.LocalDue] = append(index.byDate[lastImport.LocalDue], item)
		}
		title := strings.ToLower(item.Spec.Title)
		index.byTitle[title] = append(index.byTitle[title], item)
		if deadline.Of(item).IsActive() {
			index.active = append(index.active, item)
		} else {
			index.finished = append(index.finished, item)
		}
	}
	// An import can have many finished items, and listSimilar compares only the first maxCandidates. Put the latest ones first.
	slices.SortStableFunc(index.finished, func(a, b *v1alpha1.WorkItem) int {
		return apiutil.TimeOf(b.CurrentDueTime()).Compare(apiutil.TimeOf(a.CurrentDueTime()))
	})
	for i := range im.Existing {
		if item := &im.Existing[i]; item.Labels[v1alpha1.LabelImport] != im.Name {
			index.foreign[dateAndTitle{readRecord(item).LocalDue, item.Spec.Title}] = item
		}
	}
	return index
}

// findPredecessor looks for the item that a seemingly new row had before the user changed its title or ID. The candidates are the
// import's items that have lost their row. An item with the same date or the same title is preferred to one with a similar title.
// The result is nil if no item fits.
func (l *lookalikes) findPredecessor(entry *Entry) *v1alpha1.WorkItem {
	title := entry.Item.Spec.Title
	withSameDate := l.byDate[entry.localDue]
	withSameTitle := l.byTitle[strings.ToLower(title)]
	if item := findClosest(title, withSameDate, withSameTitle); item != nil {
		return item
	}
	if entry.keyField == FieldID {
		// The ID, the date and the title all differ. A similar title is too weak a sign: "Rotate key A" and "Rotate key B" are
		// different tasks.
		return nil
	}
	similarActive := listSimilar(title, l.active)
	// A finished item matters because the new item would notify about work that is already done. If the row is due over a month
	// later, it is a new deadline and should notify, so leave such items out.
	monthBeforeRow := apiutil.TimeOf(entry.Item.CurrentDueTime()).AddDate(0, -1, 0)
	similarFinished := slices.DeleteFunc(listSimilar(title, l.finished), func(item *v1alpha1.WorkItem) bool {
		return apiutil.TimeOf(item.CurrentDueTime()).Before(monthBeforeRow)
	})
	return findClosest(title, similarActive, similarFinished)
}

// findTwin returns an item outside this import that has a row's title and was imported with its date, or nil. Such an item
// suggests that the file was imported before under another name.
func (l *lookalikes) findTwin(entry *Entry) *v1alpha1.WorkItem {
	if entry.localDue == "" {
		return nil // The row would match an item that was never imported, because its recorded date is empty too.
	}
	return l.foreign[dateAndTitle{entry.localDue, entry.Item.Spec.Title}]
}

// listSimilar returns the items whose title has at least three quarters in common with the given one, as after the correction of
// a typo. It compares only the first maxCandidates items.
func listSimilar(title string, items []*v1alpha1.WorkItem) []*v1alpha1.WorkItem {
	var similar []*v1alpha1.WorkItem
	for _, item := range items[:min(len(items), maxCandidates)] {
		length := max(len(title), len(item.Spec.Title))
		if 4*countCommon(title, item.Spec.Title) >= 3*length {
			similar = append(similar, item)
		}
	}
	return similar
}

// listRenameWarnings warns about the new rows that may already have an item, for example because the user has corrected a title.
// The user decides with --rename whether to keep that item. The import cannot decide: the row for a rotated secret looks like a
// renamed row too, but needs its own item and notifications.
func (im *Import) listRenameWarnings(changes []Change) (warnings []string) {
	index := im.indexLookalikes()
	var furtherRows []int // After maxErrors warnings, the remaining rows share one.
	for i := range changes {
		if changes[i].Operation != Created {
			continue
		}
		entry := changes[i].Entry
		warning := index.describeLookalike(entry)
		if warning == "" {
			continue
		}
		if len(warnings) < maxErrors {
			warnings = append(warnings, warning)
		} else {
			furtherRows = append(furtherRows, entry.Row)
		}
	}
	if len(furtherRows) > 0 {
		warnings = append(warnings,
			spreadsheet.FormatRows(furtherRows)+": existing items may belong to these too; if so, use the same remedy")
	}
	return warnings
}

// describeLookalike returns a warning that names the item that a new row may duplicate, or "" if there is none.
func (l *lookalikes) describeLookalike(entry *Entry) string {
	if item := l.findPredecessor(entry); item != nil {
		return fmt.Sprintf("row %d (%s) gets a new item, and the item %s (%s, %s) has no row; if they are the same task, "+
			"add --rename %s=%s", entry.Row, spreadsheet.Quote(entry.Item.Spec.Title),
			item.Name, spreadsheet.Quote(item.Spec.Title), item.Wanted(), item.Name, entry.key)
	}
	if item := l.findTwin(entry); item != nil {
		return fmt.Sprintf("row %d (%s) gets a new item, although %s has the same title and date; if this file replaces that "+
			"item's list, use --import-name %s", entry.Row, spreadsheet.Quote(entry.Item.Spec.Title),
			item.Name, item.Labels[v1alpha1.LabelImport])
	}
	return ""
}

// findClosest returns the item whose title has the most in common with the given one, or nil if the lists are empty. It compares
// only the first maxCandidates items of each list.
func findClosest(title string, lists ...[]*v1alpha1.WorkItem) *v1alpha1.WorkItem {
	var items []*v1alpha1.WorkItem
	for _, list := range lists {
		items = append(items, list[:min(len(list), maxCandidates)]...)
	}
	if len(items) == 0 {
		return nil
	}
	return slices.MaxFunc(items, func(a, b *v1alpha1.WorkItem) int {
		return countCommon(title, a.Spec.Title) - countCommon(title, b.Spec.Title)
	})
}

// countCommon measures how similar two texts are. It returns the number of equal bytes at their start plus the number at their
// end, and counts no byte twice. For "Renew cert" and "Renew TLS cert", the result is 10.
func countCommon(a, b string) int {
	limit := min(len(a), len(b))
	prefix := 0
	for prefix < limit && a[prefix] == b[prefix] {
		prefix++
	}
	suffix := 0
	for prefix+suffix < limit && a[len(a)-1-suffix] == b[len(b)-1-suffix] {
		suffix++
	}
	return prefix + suffix
}
