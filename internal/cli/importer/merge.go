// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// merge applies to an item what has changed in its row since the last import, and updates the item's record. It returns the
// names of the fields that differ from the row because they were edited in the cluster.
func (im *Import) merge(item *v1alpha1.WorkItem, entry *Entry) (kept []string) {
	base := readRecord(item)
	if item.Labels[v1alpha1.LabelImport] == "" {
		// The item is new or adopted. A record that remains after a user removed the label does not count.
		base = record{Cells: map[string]string{}, Flags: map[string]string{}}
	}
	if base.isCancelledAsMissing(item) {
		item.Spec.State = v1alpha1.StateActive // Its row has returned.
	}
	base.IsMissing = false

	// The order matters: shouldApplyZone needs the item before it is completed, and mergeCompletion before its due time moves.
	isDueUnchanged := entry.localDue == base.LocalDue && !im.shouldApplyZone(item, &base)
	base.mergeCompletion(item, entry)
	kept = im.mergeFields(item, entry, &base, isDueUnchanged)

	base.rememberKey(entry)
	base.rememberDue(entry)
	if im.columns.has(FieldCompletedAt) {
		base.PlannedDone = entry.plannedDone
	}
	base.HeaderZone = im.HeaderZone
	if im.Zone != time.Local { // time.Local means that no run has chosen a zone.
		base.TimeZone = im.Zone.String()
	}
	base.writeTo(item)
	return kept
}

// mergeFields copies each field whose cell or flag has a new value to an item, and records that value in base. The other fields
// stay as they are. It returns the names of those that were edited in the cluster.
func (im *Import) mergeFields(item *v1alpha1.WorkItem, entry *Entry, base *record, isDueUnchanged bool) (kept []string) {
	wanted := entry.Item.DeepCopy()
	for _, field := range listFields(wanted) {
		lastHash := cmp.Or(base.Cells[field.name], base.Flags[field.name])
		isEditedInCluster := hashText(field.format(item)) != lastHash

		value := field.format(wanted)
		if value == "" {
			if im.shouldClear(field, base) {
				delete(base.Cells, field.name)
				if !isEditedInCluster {
					field.set(item, wanted)
				}
			}
			continue
		}

		hash := hashText(value)
		// The hash of a due time also changes with the time zone, so the cell itself is compared too.
		isUnchanged := hash == lastHash || (field.name == dueTimeName && isDueUnchanged)
		if isUnchanged {
			if isEditedInCluster {
				kept = append(kept, field.name)
			}
			continue
		}

		field.set(item, wanted)
		if slices.Contains(entry.filled, field.column) {
			base.rememberCell(field.name, hash)
		} else {
			base.rememberFlag(field.name, hash)
		}
	}
	return kept
}

// shouldClear reports whether a field for which a row has no value is cleared. That needs a cell that had a value in the last
// import: an omitted flag or column changes nothing.
func (im *Import) shouldClear(field itemField, base *record) bool {
	if field.name == dueTimeName {
		return false // Without a due time, the item would never notify.
	}
	hadCellValue := base.Cells[field.name] != ""
	return hadCellValue && im.columns.canSet(field.column)
}

// shouldApplyZone reports whether the import's time zone may move an item whose due cell is unchanged. In another time zone, the
// same cell gives another time. That moves a deadline only if the user asks for it, with --time-zone or a new zone in the header.
func (im *Import) shouldApplyZone(item *v1alpha1.WorkItem, base *record) bool {
	if !lifecycle.IsActive(item) || item.IsRescheduled() {
		return false // A time zone is never a reason to reopen an item or to override a renewal.
	}
	if im.HeaderZone != "" {
		return im.HeaderZone != base.HeaderZone
	}
	return im.IsZoneChosen
}
