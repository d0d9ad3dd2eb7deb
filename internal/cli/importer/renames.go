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
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// maxCandidates limits the titles that are compared with one row.
const maxCandidates = 200

// lookalikes indexes the items that a new row may duplicate.
type lookalikes struct {
	// byDate, byTitle, active and finished have the import's items without a row.
	byDate, byTitle  map[string][]*v1alpha1.WorkItem
	active, finished []*v1alpha1.WorkItem
	// foreign has the items outside this import.
	foreign map[dateAndTitle]*v1alpha1.WorkItem
}

type dateAndTitle struct{ localDue, title string }

func (im *Import) indexLookalikes() *lookalikes {
	l := &lookalikes{
		byDate:  map[string][]*v1alpha1.WorkItem{},
		byTitle: map[string][]*v1alpha1.WorkItem{},
		foreign: map[dateAndTitle]*v1alpha1.WorkItem{},
	}
	for _, item := range im.missing {
		r := readRecord(item)
		if r.isCancelledAsMissing(item) {
			continue
		}
		if r.LocalDue != "" {
			l.byDate[r.LocalDue] = append(l.byDate[r.LocalDue], item)
		}
		title := strings.ToLower(item.Spec.Title)
		l.byTitle[title] = append(l.byTitle[title], item)
		if lifecycle.IsActive(item) {
			l.active = append(l.active, item)
		} else {
			l.finished = append(l.finished, item)
		}
	}
	// Finished items accumulate, and only the recent ones can have lost their row just now. They come first, within maxCandidates.
	slices.SortStableFunc(l.finished, func(a, b *v1alpha1.WorkItem) int {
		return apiutil.TimeOf(b.CurrentDueTime()).Compare(apiutil.TimeOf(a.CurrentDueTime()))
	})
	for i := range im.Existing {
		if item := &im.Existing[i]; item.Labels[v1alpha1.LabelImport] != im.Name {
			l.foreign[dateAndTitle{readRecord(item).LocalDue, item.Spec.Title}] = item
		}
	}
	return l
}

// findPredecessor returns the item without a row whose date or title matches an entry best, or nil.
func (l *lookalikes) findPredecessor(e *Entry) *v1alpha1.WorkItem {
	title := e.Item.Spec.Title
	if item := findClosest(title, l.byDate[e.localDue], l.byTitle[strings.ToLower(title)]); item != nil {
		return item
	}
	if e.keyField == FieldID {
		return nil // With another ID and another date, a similar title is another task, such as the rotation of another key.
	}
	// A finished item that was due over a month before the row is left out, because the row's date would reopen it anyway.
	earliest := apiutil.TimeOf(e.Item.CurrentDueTime()).AddDate(0, -1, 0)
	finished := slices.DeleteFunc(listSimilar(title, l.finished), func(item *v1alpha1.WorkItem) bool {
		return apiutil.TimeOf(item.CurrentDueTime()).Before(earliest)
	})
	return findClosest(title, listSimilar(title, l.active), finished)
}

// findTwin returns an item outside this import that has the title of an entry and was imported with its date, or nil.
func (l *lookalikes) findTwin(e *Entry) *v1alpha1.WorkItem {
	if e.localDue == "" {
		return nil
	}
	return l.foreign[dateAndTitle{e.localDue, e.Item.Spec.Title}]
}

// listSimilar returns the items that share at least three quarters of a title, as after the correction of a typo.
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

// listRenameWarnings names the new rows that may already have an item. They are not matched without --rename, because a rotated key
// also looks like a rename, and it needs its own notifications.
func (im *Import) listRenameWarnings(changes []Change) (warnings []string) {
	l := im.indexLookalikes()
	var others []int
	for i := range changes {
		e := changes[i].Entry
		if changes[i].Operation != Created {
			continue
		}
		predecessor := l.findPredecessor(e)
		twin := l.findTwin(e)
		if predecessor == nil && twin == nil {
			continue
		}
		if len(warnings) == maxErrors {
			others = append(others, e.Row)
			continue
		}
		warning := fmt.Sprintf("row %d (%s) gets a new item, ", e.Row, spreadsheet.Quote(e.Item.Spec.Title))
		if predecessor != nil {
			warning += fmt.Sprintf("and the item %s (%s, %s) has no row; if they are the same task, add --rename %[1]s=%[4]s",
				predecessor.Name, spreadsheet.Quote(predecessor.Spec.Title), predecessor.Wanted(), e.key)
		} else {
			warning += fmt.Sprintf("although %s has the same title and date; if this file replaces that item's list, "+
				"use --import-name %s", twin.Name, twin.Labels[v1alpha1.LabelImport])
		}
		warnings = append(warnings, warning)
	}
	if len(others) > 0 {
		warnings = append(warnings, spreadsheet.FormatRows(others)+": existing items may belong to these too; if so, use the same remedy")
	}
	return warnings
}

// findClosest returns the item whose title is most like a title, or nil if there are no items.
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

// countCommon returns the number of bytes that two texts share at their beginning and their end.
func countCommon(a, b string) int {
	limit := min(len(a), len(b))
	start := 0
	for start < limit && a[start] == b[start] {
		start++
	}
	end := 0
	for start+end < limit && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	return start + end
}
