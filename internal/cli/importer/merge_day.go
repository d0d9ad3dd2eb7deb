// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// wholeDayName names spec.allDay and spec.timeZone in the preview, and in the record, which has the hash of the zone.
const wholeDayName = "allDay"

// mergeWholeDay makes an item all-day if its due cell has no time of day. It never moves the due time, and keeps a user's edit of
// the two fields until the cell or its zone changes. Call it after mergeFields, and before base remembers the cell.
func (im *Import) mergeWholeDay(item *v1alpha1.WorkItem, entry *Entry, base *record) {
	if entry.due.local == "" {
		return // The item keeps its due time if the cell is emptied.
	}
	isCellChanged := entry.due.local != base.LocalDue
	if !entry.Item.Spec.AllDay {
		if wasDay := base.Cells[wholeDayName] != ""; wasDay || isCellChanged {
			spellAsTime(item)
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
		if item.Spec.DueDate == "" {
			item.Spec.AllDay = zone != "" // A UTC offset has no name.
		}
		base.rememberCell(wholeDayName, hashText(zone))
	}
}

// spellAsTime makes an item due at an instant, instead of for a whole day.
func spellAsTime(item *v1alpha1.WorkItem) {
	item.Spec.TimeZone = item.Settings().TimeZone // A dueTime inherits no zone.
	item.Spec.DueTime = deadline.ManifestDueTime(item)
	item.Spec.DueDate = ""
	item.Spec.AllDay = false
}

// spellNewDay writes a new due time as a dueDate if it can. An unchanged one keeps its spelling.
func spellNewDay(item, before *v1alpha1.WorkItem, entry *Entry, base *record) {
	due := deadline.ManifestDueTime(item)
	if due.Equal(deadline.ManifestDueTime(before)) || !cmdutil.SpellAsDay(item) {
		return
	}
	completion := deadline.Of(item).Completion
	isCompletedByRow := completion != nil && due.Equal(completion.DueTime) && !isCompletedByUser(item)
	if isCompletedByRow && !equality.Semantic.DeepEqual(completion, deadline.LastCompletion(before)) {
		deadline.Complete(item, due, newAuthor(completion.Time)) // This names the day, which follows the item to another zone.
	}
	if entry.inheritsZone && !hasOwnZone(before) {
		cmdutil.OmitZones(&item.Spec)
		base.rememberCell(wholeDayName, hashText("")) // Any zone that a later run states is then new.
	}
}

// canUseDayZone reports whether an item takes the zone in which its due cell was read. The zone of the machine counts only for a
// new date, because an existing one may have been imported elsewhere.
func (im *Import) canUseDayZone(item *v1alpha1.WorkItem, entry *Entry, base *record) bool {
	hasNamedZone := entry.Item.Spec.TimeZone != ""
	if item.Spec.DueDate != "" {
		return im.isZoneStated() && hasNamedZone // Its day is the same in every zone.
	}
	isCellChanged := entry.due.local != base.LocalDue
	if !hasNamedZone {
		// For example, a new date was read as 09:00 at -08:00, which is the next day in the item's Sydney.
		shownDay := deadline.CalendarOf(item).Day(deadline.ManifestDueTime(item).Time)
		return isCellChanged && shownDay != "" && shownDay != entry.due.day.Format(time.DateOnly)
	}
	return im.isZoneStated() || isCellChanged || entry.Item.Spec.TimeZone == item.Spec.TimeZone
}

func formatWholeDay(item *v1alpha1.WorkItem) string {
	if calendar := deadline.CalendarOf(item); calendar.IsAllDay {
		return "in " + calendar.Zone.String()
	}
	return ""
}
