// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// wholeDayName names spec.allDay and spec.timeZone in the preview, and in the record, which has the hash of the zone.
const wholeDayName = "allDay"

// mergeWholeDay makes an item all-day if its due cell has no time of day. It never changes spec.dueTime, and keeps a user's edit of
// the two fields until the cell or its zone changes. Call it after mergeFields, and before base remembers the cell.
func (im *Import) mergeWholeDay(item *v1alpha1.WorkItem, entry *Entry, base *record) {
	if entry.due.local == "" {
		return // The item keeps its due time if the cell is emptied.
	}
	isCellChanged := entry.due.local != base.LocalDue
	if !entry.Item.Spec.AllDay {
		if wasDay := base.Cells[wholeDayName] != ""; wasDay || isCellChanged {
			item.Spec.AllDay = false
			delete(base.Cells, wholeDayName)
		}
		return
	}
	if !entry.namesDayOf(item) {
		return // The stored time was edited, or read in another zone, so this zone would show the wrong day.
	}
	zone := entry.Item.Spec.TimeZone
	if !isCellChanged && hashText(zone) == base.Cells[wholeDayName] {
		return
	}
	if im.canUseDayZone(item, entry, base) {
		item.Spec.TimeZone = zone
		item.Spec.AllDay = zone != "" // A UTC offset has no name.
		base.rememberCell(wholeDayName, hashText(zone))
	}
}

// canUseDayZone reports whether an item takes the zone in which its due cell was read. The zone of the machine usually counts only
// for a first date, because an existing one may have been imported elsewhere.
func (im *Import) canUseDayZone(item *v1alpha1.WorkItem, entry *Entry, base *record) bool {
	isStated := im.HeaderZone != "" || im.Zone != time.Local
	if item.Spec.DueDate != "" {
		return isStated && entry.Item.Spec.TimeZone != "" // Its day is the same in every zone.
	}
	shownDay := deadline.CalendarOf(item).Day(deadline.ManifestDueTime(item).Time)
	showsOtherDay := shownDay != "" && shownDay != entry.due.day.Format(time.DateOnly)
	if showsOtherDay && entry.due.local != base.LocalDue {
		return true // For example, a new date was read as 09:00 in Los Angeles, which is the next day in the item's Sydney.
	}
	if entry.Item.Spec.TimeZone == "" {
		return false
	}
	if entry.Item.Spec.TimeZone == item.Spec.TimeZone {
		return true // For example, the cell had a time of day for a while.
	}
	return isStated || base.LocalDue == ""
}

func formatWholeDay(item *v1alpha1.WorkItem) string {
	if calendar := deadline.CalendarOf(item); calendar.IsAllDay {
		return "in " + calendar.Zone.String()
	}
	return ""
}
