// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// isZoneStated reports whether the header or --time-zone, in this run or an earlier one, names the zone of the dates.
func (im *Import) isZoneStated() bool { return im.HeaderZone != "" || im.Zone != time.Local }

func hasOwnZone(item *v1alpha1.WorkItem) bool {
	return item.Spec.TimeZone != "" || (item.Spec.Renewal != nil && item.Spec.Renewal.TimeZone != "")
}

// chooseDayZone replaces the machine's zone for a row whose due cell is a whole day. due is that cell in the machine's zone.
func (p *parser) chooseDayZone(entry *Entry, due parsedDate) {
	namesZone := due.day.Location() != time.Local
	if p.isZoneStated() || namesZone || !due.isAllDay {
		return
	}
	heir := *entry.Item
	if stored := p.existingByName[entry.Item.Name]; stored != nil {
		if stored.Spec.DueDate == "" && due.local == entry.lastImport.LocalDue {
			return // The stored time stays, and was read in a machine's zone.
		}
		if hasOwnZone(stored) {
			if zone, isKnown := deadline.SpecZone(stored); isKnown {
				entry.dayZone = zone
			}
			return
		}
		heir = *stored
		heir.Spec.ClassName = cmp.Or(entry.Item.Spec.ClassName, stored.Spec.ClassName)
		if entry.Item.Spec.Notify != nil {
			heir.Spec.Notify = entry.Item.Spec.Notify
		}
	}
	entry.dayZone, entry.inheritsZone = p.Classes.DayZone(&heir)
}

// mayInheritZoneLater reports whether a row has no date yet, and inherits its zone if it gets a whole day.
func (p *parser) mayInheritZoneLater(entry *Entry) bool {
	if entry.due.local != "" || p.isZoneStated() {
		return false
	}
	_, isInherited := p.Classes.DayZone(entry.Item)
	return isInherited
}

// ListDayZones returns the zones that replace the machine's for whole days.
func (im *Import) ListDayZones() (names []string) {
	local := cmdutil.NameZone(im.Now.In(time.Local))
	for _, entry := range im.Entries {
		if entry.dayZone == nil {
			continue
		}
		name := entry.dayZone.String()
		isWorthNaming := entry.inheritsZone || name != local
		if isWorthNaming && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// withInherited returns a stored item with the values that it inherits now. The operator may not have seen it yet.
func (im *Import) withInherited(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	if lifecycle.KeepsInherited(item) {
		return item
	}
	return im.Classes.Preview(item)
}

// keepInheritedZone stores the zone that an item had, if a flag has ended its class. Its day would otherwise move to UTC.
func (im *Import) keepInheritedZone(before, after *v1alpha1.WorkItem) {
	keepsClass := before.Spec.ClassName == after.Spec.ClassName && (before.Spec.Notify == nil) == (after.Spec.Notify == nil)
	if keepsClass || !after.Spec.InheritsZone() {
		return
	}
	if _, isInherited := im.Classes.DayZone(after); !isInherited {
		after.Spec.TimeZone = before.Settings().TimeZone
	}
}

// MayLackValues reports whether a change writes an item whose class is unknown.
func (c *Change) MayLackValues() bool { return c.Operation != Unchanged && c.isClassUnknown }

// ListClassNotes describes what may keep the items from inheriting what the user expects.
func (im *Import) ListClassNotes(plan *Plan) (notes []string) {
	for _, change := range plan.Changes {
		if change.Operation == Unchanged {
			continue
		}
		for _, note := range im.Classes.ListNotes(change.After) {
			if !slices.Contains(notes, note) {
				notes = append(notes, note)
			}
		}
	}
	return notes
}

// lacksProviders reports whether an item notifies no provider at its due time, although the user has not asked for that.
func lacksProviders(item *v1alpha1.WorkItem) bool {
	return hasOpenDeadline(item) && item.Spec.Notify == nil && len(item.Settings().Notify) == 0
}

func inheritedClass(item *v1alpha1.WorkItem) string {
	if item == nil || item.Status.Inherited == nil {
		return ""
	}
	return item.Status.Inherited.ClassName
}
