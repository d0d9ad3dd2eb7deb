// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// parseZone returns the time zone that a header or a cell gives as a name, an abbreviation or a UTC offset, or nil.
//
// importZone and year resolve abbreviations. If importZone is Europe/Berlin, "CET" means that zone, including its summer time.
func parseZone(text string, importZone *time.Location, year int) *time.Location {
	word := zoneSpellings.Replace(text)
	if !strings.Contains(word, "/") {
		if zone, err := datetime.ParseZone(word, importZone, year); err == nil {
			return zone
		}
	}
	zone, _ := v1alpha1.LoadZone(word)
	return zone
}

// zoneSpellings allows an offset with spaces or a typographic minus sign.
var zoneSpellings = strings.NewReplacer(" ", "", "\u2212", "-")

// nameStatedZone returns the zone that the cell, the header or --time-zone names for a due time, or "". The machine's zone does not
// count, and neither does the Z of a timestamp, which says nothing about where the work is due.
func (p *parser) nameStatedZone(due parsedDate) string {
	if region := cmdutil.NameRegion(due.day); region != "" && due.day.Location() != time.Local {
		return region
	}
	if header := p.dueColumn.zone; header != nil {
		if name := cmdutil.NameZone(due.at.In(header)); name != "" {
			return name
		}
	}
	if p.Zone == time.Local {
		return ""
	}
	return p.Zone.String()
}

// checkTimeHeader treats a header such as "Time (UTC)" like a time zone column.
func (p *parser) checkTimeHeader() {
	zone, name := findHeaderZone(p.columns.readHeader(FieldTime), p.Zone, p.Now.Year())
	if zone == nil {
		return
	}
	p.checkStatedZones(p.columns.index[FieldTime], func(entry *Entry) string {
		if entry.due.isAllDay {
			return ""
		}
		return name
	})
}

// checkStatedZones rejects the rows whose due time is another one in the zone that a column such as "Time zone" states. The other
// rows keep that zone.
func (p *parser) checkStatedZones(column int, readZone func(*Entry) string) {
	where := p.columns.describe(column)
	for _, entry := range p.Entries {
		text := readZone(entry)
		if placeholderPattern.MatchString(text) || entry.due.local == "" {
			continue
		}
		zone := parseZone(text, p.Zone, p.Now.Year())
		if zone == nil {
			p.refusals.add(entry.Row, "%s has the unknown time zone %s; use %s, or rename the column to ignore it",
				where, spreadsheet.Quote(text), datetime.SuggestZone(text))
			continue
		}
		due := entry.due.at.Time
		hasSameOffset := datetime.Offset(zone, due) == datetime.Offset(entry.due.day.Location(), due)
		if !hasSameOffset && !p.hasZoneInCell(entry, zone) {
			p.refuseZone(entry, where, text)
			continue
		}
		if hasSameOffset || !entry.due.isAllDay { // A whole day would move with another offset.
			entry.statedZone = cmp.Or(cmdutil.NameZone(due.In(zone)), entry.statedZone)
		}
	}
}

// hasZoneInCell reports whether a row's due time stays the same if its cell is read in another zone.
func (p *parser) hasZoneInCell(entry *Entry, other *time.Location) bool {
	text, _, _ := p.dueColumn.resolve(entry.dueCell, entry.due.order) // setDue has resolved the cell without an error.
	due, err := parseDue(text, other, p.TimeOfDay)
	return err == nil && due.Equal(entry.due.at.Time)
}

func (p *parser) refuseZone(entry *Entry, column, statedZone string) {
	applied := "the local time zone"
	if zone := cmp.Or(entry.dayZone, p.Zone); zone != time.Local {
		applied = zone.String()
	}
	remedy := "use --time-zone, write the zone into each date"
	if p.HeaderZone != "" {
		applied = p.HeaderZone
		remedy = "correct the header of the dates"
	}
	p.refusals.add(entry.Row, "the dates would be read in %s instead of %s, which %s states; %s, or rename the column",
		applied, spreadsheet.Quote(statedZone), column, remedy)
}

// mergeStatedZone gives an item the zone of its row whenever the date or the import's zone is new. Until then, the item keeps what
// it has, such as a user's edit. Call it after the due time is merged, and before base remembers the zone.
func (im *Import) mergeStatedZone(item, before *v1alpha1.WorkItem, entry *Entry, base *record) {
	due := deadline.ManifestDueTime(item)
	if entry.statedZone == "" || !due.Equal(entry.due.at) {
		return
	}
	if isMoved := !due.Equal(deadline.ManifestDueTime(before)); isMoved || im.isZoneNew(base) {
		item.Spec.TimeZone = entry.statedZone
	}
}

// isZoneNew reports whether the header or --time-zone names another zone than the last import used.
func (im *Import) isZoneNew(base *record) bool {
	if im.HeaderZone != "" {
		return im.HeaderZone != base.HeaderZone
	}
	return im.IsZoneChosen && im.Zone.String() != cmp.Or(base.HeaderZone, base.TimeZone)
}
