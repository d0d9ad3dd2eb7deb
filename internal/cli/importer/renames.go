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

// listRenameWarnings warns about the new rows that may already have an item, for example because the user has corrected a title.
// The user decides with --rename whether to keep that item. The import cannot decide: the row for a rotated secret looks like a
// renamed row too, but needs its own item and notifications.
func (im *Import) listRenameWarnings(changes []*Change) (warnings []string) {
	index := im.indexLookalikes()
	var furtherRows []int // After maxErrors warnings, the remaining rows share one.
	for _, change := range filter(changes, func(c *Change) bool { return c.Operation == Created }) {
		warning := index.describeLookalike(change.Entry)
		if warning == "" {
			continue
		}
		if len(warnings) < maxErrors {
			warnings = append(warnings, warning)
		} else {
			furtherRows = append(furtherRows, change.Entry.Row)
		}
	}
	if len(furtherRows) > 0 {
		warnings = append(warnings,
			spreadsheet.FormatRows(furtherRows)+": existing items may belong to these too; if so, use the same remedy")
	}
	return warnings
}

// lookalikes indexes the items that a new row may duplicate.
type lookalikes struct {
	// removed has the import's items without a row, with the latest due time first. byDate and byTitle have the same items.
	removed         []*candidate
	byDate, byTitle map[string][]*candidate
	// foreign has the items outside this import.
	foreign map[dateAndTitle]*v1alpha1.WorkItem
}

type dateAndTitle struct{ localDue, title string }

func (im *Import) indexLookalikes() *lookalikes {
	removed := filter(im.missing, func(c *candidate) bool {
		_, isSettled := im.Renames[c.item.Name]
		return !isSettled && !c.last.isCancelledAsMissing(c.item)
	})
	slices.SortStableFunc(removed, func(a, b *candidate) int {
		return apiutil.TimeOf(deadline.CurrentDueTime(b.item)).Compare(apiutil.TimeOf(deadline.CurrentDueTime(a.item)))
	})
	index := &lookalikes{
		removed: removed,
		byDate:  groupBy(removed, func(c *candidate) string { return c.last.LocalDue }),
		byTitle: groupBy(removed, func(c *candidate) string { return strings.ToLower(c.item.Spec.Title) }),
		foreign: map[dateAndTitle]*v1alpha1.WorkItem{},
	}
	delete(index.byDate, "")
	for i := range im.Existing {
		item := &im.Existing[i]
		if im.owns(item) {
			continue
		}
		if localDue := readRecord(item).LocalDue; localDue != "" {
			index.foreign[dateAndTitle{localDue, item.Spec.Title}] = item
		}
	}
	return index
}

// describeLookalike returns a warning that names the item that a new row may duplicate, or "" if there is none.
func (l *lookalikes) describeLookalike(entry *Entry) string {
	title := entry.Item.Spec.Title
	if item := l.findPredecessor(entry); item != nil {
		return fmt.Sprintf("row %d (%s) gets a new item, and the item %s (%s, %s) has no row; if they are the same task, "+
			"add --rename %s=%s", entry.Row, spreadsheet.Quote(title),
			item.Name, spreadsheet.Quote(item.Spec.Title), deadline.Wanted(item), item.Name, entry.reference)
	}
	if item := l.foreign[dateAndTitle{entry.due.local, title}]; item != nil {
		return fmt.Sprintf("row %d (%s) gets a new item, although %s has the same title and date; if this file replaces that "+
			"item's list, use --import-name %s", entry.Row, spreadsheet.Quote(title), item.Name, item.Labels[v1alpha1.LabelImport])
	}
	return ""
}

// findPredecessor returns the item that a seemingly new row had before the user changed its title or ID, or nil. An item with the
// same date or the same title is preferred to one with a similar title.
func (l *lookalikes) findPredecessor(entry *Entry) *v1alpha1.WorkItem {
	title := entry.Item.Spec.Title
	alike := slices.Concat(limit(l.byDate[entry.due.local]), limit(l.byTitle[strings.ToLower(title)]))
	// With another ID, a similar title is too weak a sign: "Rotate key A" and "Rotate key B" are different tasks.
	hasID := entry.keyField == FieldID && !entry.isKeyless
	if len(alike) == 0 && !hasID {
		// A row that is due over a month after a finished item is a new deadline, and should notify.
		monthBeforeRow := apiutil.TimeOf(deadline.CurrentDueTime(entry.Item)).AddDate(0, -1, 0)
		alike = filter(limit(l.removed), func(c *candidate) bool {
			isSimilar := 4*countCommon(title, c.item.Spec.Title) >= 3*max(len(title), len(c.item.Spec.Title))
			return isSimilar && (deadline.Of(c.item).IsActive() || !apiutil.TimeOf(deadline.CurrentDueTime(c.item)).Before(monthBeforeRow))
		})
	}
	if len(alike) == 0 {
		return nil
	}
	return slices.MaxFunc(alike, func(a, b *candidate) int {
		return countCommon(title, a.item.Spec.Title) - countCommon(title, b.item.Spec.Title)
	}).item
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
