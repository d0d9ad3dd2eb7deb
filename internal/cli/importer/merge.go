// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// merge returns an item updated from its row with a three-way merge, as kubectl apply does. The base is the item's record of the last
// import. Only the values that have changed in the file since then are written, so other edits in the cluster survive. Each step
// also updates base, which is finally stored in the item as the record for the next import.
//
// kept names the fields that still differ from the row because a user edited them in the cluster.
func (im *Import) merge(before *v1alpha1.WorkItem, entry *Entry) (item *v1alpha1.WorkItem, kept []string) {
	item = before.DeepCopy()
	base := readRecord(item)
	if item.Labels[v1alpha1.LabelImport] == "" {
		// The item is new or is being adopted, so start with an empty record. The item can still have an old record if a user
		// removed the import label.
		base = record{Cells: map[string]string{}, Flags: map[string]string{}}
		delete(item.Labels, boarditem.Label) // From now on, the item is edited in the file.
	}
	if base.isCancelledAsMissing(item) {
		item.Spec.State = v1alpha1.StateActive // --cancel-missing cancelled the item, and its row is back in the file.
	}
	base.IsMissing = false

	// An unchanged due cell leaves the due time alone, unless the user asks to read the cell in another time zone. Decide this
	// first: a zone applies only to an active item, and mergeCompletion may complete the item.
	isDueUnchanged := entry.due.local == base.LocalDue && !im.shouldApplyZone(item, &base)
	formerDue := deadline.CurrentDueTime(item)
	resolved := entry.resolveDueDay(item)
	// A row that is done and has a later due date completes the old due time. Handle that before mergeFields replaces that time.
	base.mergeCompletion(item, resolved, im.Now)
	kept = im.mergeFields(item, entry, resolved.Item, &base, isDueUnchanged)
	deadline.EndHidingSnooze(item, formerDue, im.Now)
	im.mergeWholeDay(item, entry, &base)
	im.updateRenewalZone(item, entry, &base)
	spellNewDay(item, before, entry, &base)
	im.mergeStatedZone(item, before, entry, &base)
	im.keepInheritedZone(before, item)

	base.rememberKey(entry)
	base.rememberDue(entry)
	if im.columns.has(FieldCompletedAt) || len(entry.plannedDone) > 0 {
		// Remember a date of completion that was entered in advance, so that the row does not count as done once that day has
		// passed. A file without the column leaves the remembered dates alone.
		base.PlannedDone = entry.plannedDone
	}
	base.Choices = im.choices
	base.HeaderZone = im.HeaderZone
	// Later imports reuse a zone that a user chose with --time-zone. Zone is time.Local if no user has chosen one.
	if im.Zone != time.Local {
		base.TimeZone = im.Zone.String()
	}
	base.writeTo(item)
	return item, kept
}

// mergeFields compares each value of a row with the hash that base has from the last import. It copies a changed value to the
// item, even if a user has edited the field in the cluster, and updates base. kept names the fields whose value is unchanged in
// the file, and which keep a user's edit.
//
// The hashes are those of entry, which do not depend on the item. The values are copied from resolved; see resolveDueDay.
// isDueUnchanged means that the due cell is the same as in the last import, and that no new time zone is to be applied.
func (im *Import) mergeFields(
	item *v1alpha1.WorkItem, entry *Entry, resolved *v1alpha1.WorkItem, base *record, isDueUnchanged bool,
) (kept []string) {
	fromRow := resolved.DeepCopy() // field.set would otherwise share pointers and slices between the entry and the item.
	for _, field := range listFields(fromRow) {
		lastHash := cmp.Or(base.Cells[field.name], base.Flags[field.name])
		isEditedInCluster := hashText(field.format(item)) != lastHash
		if field.name == dueTimeName && entry.namesDayOf(item) {
			isEditedInCluster = false // The item agrees with the cell, whatever its time of day is.
		}

		value := field.format(entry.Item)
		if value == "" {
			// An emptied cell clears the field, but does not erase a value that a user has set in the cluster.
			if im.shouldClear(field, base) {
				delete(base.Cells, field.name)
				if !isEditedInCluster {
					field.set(item, fromRow)
				}
			}
			continue
		}

		hash := hashText(value)
		// In another time zone, the same due cell gives another time and another hash. That alone must not move the deadline.
		isUnchanged := hash == lastHash || (field.name == dueTimeName && isDueUnchanged)
		if isUnchanged {
			if isEditedInCluster {
				kept = append(kept, field.name)
			}
			continue
		}

		field.set(item, fromRow)
		// Record where the value came from, because shouldClear clears only a value from a cell.
		if slices.Contains(entry.filled, field.column) {
			base.rememberCell(field.name, hash)
		} else {
			base.rememberFlag(field.name, hash)
		}
	}
	return kept
}

// shouldClear reports whether a field is cleared when the row has no value for it. That is the case only if the user has emptied
// the cell since the last import. Omitting a flag or a whole column clears nothing.
func (im *Import) shouldClear(field itemField, base *record) bool {
	if field.name == dueTimeName {
		return false // Without a due time, the item would never notify.
	}
	hadCellValue := base.Cells[field.name] != ""
	return hadCellValue && im.columns.canSet(field.column)
}

// shouldApplyZone reports whether an item's due time is recalculated in the import's time zone although the due cell is
// unchanged. The user must ask for that, with --time-zone or with a new zone in the header. Running the same import on a machine
// in another zone must not move any deadline.
func (im *Import) shouldApplyZone(item *v1alpha1.WorkItem, base *record) bool {
	if d := deadline.Of(item); !d.IsActive() || d.Origin != deadline.FromManifest {
		return false // A new spec.dueTime could reopen a completed item, or override the date of a renewal.
	}
	if im.HeaderZone != "" {
		// The header's zone replaces that of --time-zone, so the flag does not matter here.
		return im.HeaderZone != base.HeaderZone
	}
	return im.IsZoneChosen
}

// updateRenewalZone replaces the time zone of an item's renewal interval if the header or --time-zone names another zone than
// the last import used.
func (im *Import) updateRenewalZone(item *v1alpha1.WorkItem, entry *Entry, base *record) {
	renewal := item.Spec.Renewal
	if renewal == nil {
		return
	}
	getsFirstDate := base.LocalDue == "" && entry.due.local != ""
	if getsFirstDate && item.Spec.DueDate == "" && !hasOwnZone(item) {
		renewal.TimeZone = entry.zoneName // The row had left its zone to a class, which supplies none for a time of day.
	}
	if renewal.TimeZone == "" {
		return // Without a zone of its own, an interval uses the one in the record.
	}
	if im.isZoneNew(base) {
		renewal.TimeZone = entry.zoneName
	}
}
