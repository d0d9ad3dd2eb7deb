// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"errors"
	"regexp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// dayRangePattern matches "Oct 26-28", "10/26-28" and "26-28 Oct". In the first two, the last day would be read as a year.
// It does not match 5/10-28, which is how dates are written in Scandinavia.
var dayRangePattern = regexp.MustCompile(`(?i)^([a-z]+\.?,? )?` +
	`((` + monthName + `\.? \d\d? ?[\p{Pd}/]|\d\d?/(1[3-9]|[23]\d) ?\p{Pd}) ?\d\d?([., ]|$)|\d\d? ?\p{Pd} ?\d\d? ` + monthName + `)`)

const monthName = `(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*`

// parsedDate is the value of a date cell.
type parsedDate struct {
	at *metav1.Time
	// day is the start of the calendar day, in the cell's time zone.
	day time.Time
	// local is the time as the cell shows it, such as "2027-04-03 09:00:00". It is converted to UTC if the cell names a time
	// zone. Unlike at, it is the same on every machine.
	local string
	// order is the order in which the cell was read, if it is certain.
	order DateOrder
	// isDay is set if the cell has no time of day.
	isDay bool
	// isAllDay is like isDay, but is false for 5pm, and for a midnight that counts as a real time.
	isAllDay bool
}

// setDue sets the due time of an entry from its due cell. It does nothing if the cell is empty or has a placeholder such as n/a.
func (p *parser) setDue(entry *Entry, cell spreadsheet.Cell) error {
	if entry.dueCell.text == "" {
		return nil
	}
	if dayRangePattern.MatchString(entry.dueCell.text) {
		return errors.New("the value is a range of days; enter one date with its year, such as 2027-10-28")
	}
	rowOrder := entry.lastImport.findOrder(entry.dueCell)
	due, err := p.parseDate(p.dueColumn, entry.dueCell, rowOrder, p.Zone)
	if err != nil {
		return err
	}
	p.chooseDayZone(entry, due)
	if entry.dayZone != nil {
		due, err = p.parseDate(p.dueColumn, entry.dueCell, rowOrder, entry.dayZone)
		if err != nil {
			return err
		}
	}
	p.checkDue(entry, cell, due)
	entry.due = due
	entry.Item.Spec.DueTime = due.at
	entry.Item.Spec.AllDay = due.isAllDay
	entry.Item.Spec.TimeZone = cmdutil.NameZone(due.day)
	if !due.isAllDay {
		entry.statedZone = p.nameStatedZone(due)
	}
	entry.filled = append(entry.filled, FieldDue)
	return nil
}

// setZoneName gives an entry the time zone of the due column unless its cell names one, and stores it with the renewal interval.
func (p *parser) setZoneName(entry *Entry) {
	entry.zoneName = entry.Item.Spec.TimeZone
	if entry.zoneName == "" {
		entry.zoneName = cmdutil.NameZone(p.Now.In(cmp.Or(p.dueColumn.zone, p.Zone)))
	}
	if renewal := entry.Item.Spec.Renewal; renewal != nil && !p.mayInheritZoneLater(entry) {
		renewal.TimeZone = entry.zoneName
	}
}

// isOnDueDay reports whether a row's due cell has no time of day, and names the day of the given time.
func (e *Entry) isOnDueDay(at *metav1.Time) bool { return e.due.isDay && e.due.isOnDayOf(at) }

// isOnDayOf reports whether a date, which may be zero, is on the day of a time, which may be nil.
func (d parsedDate) isOnDayOf(at *metav1.Time) bool {
	if d.day.IsZero() || at == nil {
		return false
	}
	zone := d.day.Location()
	return datetime.StartOfDay(at.In(zone), zone).Equal(d.day)
}

// namesDayOf reports whether a row's due cell has no time of day, and names the day in an item's manifest.
func (e *Entry) namesDayOf(item *v1alpha1.WorkItem) bool {
	if e.fitsDueDate(item) {
		return item.Spec.DueDate.Day() == v1alpha1.DateOf(e.due.day)
	}
	return e.isOnDueDay(deadline.ManifestDueTime(item))
}

// resolveDueDay returns the entry with the due time that its cell means for an item. A cell names the deadline that the item has
// finished on that day, because another hour would be a new deadline. Without a time of day, it also names the one that a user has
// set for that day.
func (e *Entry) resolveDueDay(item *v1alpha1.WorkItem) *Entry {
	if e.fitsDueDate(item) {
		zone := deadline.CalendarOf(item).Zone // A dueDate is the same day in every zone.
		e = e.withDueTime(apiutil.Timestamp(v1alpha1.DateOf(e.due.day).In(zone)))
		e.due.day = datetime.StartOfDay(e.due.day, zone)
	}
	d := deadline.Of(item)
	// With a time of day, the cell rather means a later hour of the completed day that is still open.
	isForOpenHour := !e.due.isDay && d.IsActive() && e.due.isOnDayOf(d.Due)
	if completion := cmp.Or(d.Completion, d.Previous); completion != nil && e.due.isOnDayOf(completion.DueTime) && !isForOpenHour {
		return e.withDueTime(completion.DueTime)
	}
	if !d.IsActive() && e.due.isOnDayOf(d.Due) {
		return e.withDueTime(d.Due)
	}
	if d.Origin != deadline.FromManifest && e.isOnDueDay(d.Due) {
		return e.withDueTime(d.Due)
	}
	if e.isOnDueDay(d.Dropped) {
		return e.withDueTime(d.Dropped)
	}
	return e
}

func (e *Entry) withDueTime(due *metav1.Time) *Entry {
	changed := *e
	changed.Item = e.Item.DeepCopy()
	changed.Item.Spec.DueTime = due.DeepCopy()
	return &changed
}

// fitsDueDate reports whether an item has dueDate, and the row's due cell is a day that it can hold.
func (e *Entry) fitsDueDate(item *v1alpha1.WorkItem) bool {
	return item.Spec.DueDate != "" && e.Item.Spec.AllDay
}

// checkDue reports a due date that is valid, but may not be what the user meant.
func (p *parser) checkDue(entry *Entry, cell spreadsheet.Cell, due parsedDate) {
	if isPlainNumber(cell) {
		p.refusals.add(entry.Row, "the due cell is a number without a date format, such as %s; if it means %s, format the cell as a date",
			cell.Text, extractDay(due.local))
	}
	if problem := datetime.CheckTimeRange(entry.dueCell.text); problem != "" {
		p.refusals.add(entry.Row, "in a due time such as %s, %s", spreadsheet.Quote(cell.Text), problem)
	}
	const maxYearsAgo, maxYearsAhead = 15, 50
	if years := due.at.Year() - p.Now.Year(); years < -maxYearsAgo || years > maxYearsAhead {
		p.rowWarnings.add(entry.Row, "a date such as %s is decades away; check its year", due.at.Format(time.DateOnly))
	}
}

// parseDate converts a cell to a time, with the date order and the time zone of its column. rowOrder is the order of day and
// month to use if neither the header nor --date-format states one. rowOrder may be unknownOrder. zone applies if the header
// names none.
func (p *parser) parseDate(column *dateColumn, cell dateCell, rowOrder DateOrder, zone *time.Location) (parsedDate, error) {
	text, order, err := column.resolve(cell, rowOrder)
	if err != nil {
		return parsedDate{}, err
	}
	hasHeaderZone := column.zone != nil
	timeOfDay := p.TimeOfDay
	// A cell with 00:00 usually means only the day, and gets the default time. If the header names a zone, 00:00 is a real time.
	isRealMidnight := hasHeaderZone && cell.isMidnight
	if isRealMidnight {
		timeOfDay = 0
	}
	reading, err := p.readDate(dateText{text, cmp.Or(column.zone, zone), timeOfDay})
	if err != nil {
		return parsedDate{}, err
	}
	at := reading.at
	// A cell that names its own time zone must agree with the header.
	if hasHeaderZone && datetime.Offset(at.Location(), at) != datetime.Offset(column.zone, at) {
		return parsedDate{}, errors.New("the time zone differs from the one in the header; fix the cell or the header")
	}
	return parsedDate{
		at:       &metav1.Time{Time: at.UTC()},
		day:      datetime.StartOfDay(at, at.Location()),
		local:    reading.local,
		order:    order,
		isDay:    !cell.hasTimeOfDay(),
		isAllDay: reading.isDay && !isRealMidnight,
	}, nil
}

// dateText is a date with the zone and the time of day that apply if it lacks them.
type dateText struct {
	text      string
	zone      *time.Location
	timeOfDay time.Duration
}

// dateReading is what a dateText means.
type dateReading struct {
	at    time.Time
	local string
	isDay bool
}

// readDate parses each date once, because that is slow and the rows of a long list share their days.
func (p *parser) readDate(d dateText) (dateReading, error) {
	if reading, ok := p.readings[d]; ok {
		return reading, nil
	}
	at, err := parseDue(d.text, d.zone, d.timeOfDay)
	if err != nil {
		return dateReading{}, err
	}
	reading := dateReading{at: at, local: formatLocalTime(d.text, d.timeOfDay), isDay: datetime.IsDay(d.text)}
	p.readings[d] = reading
	return reading, nil
}

// formatLocalTime normalizes a valid date to the form "2027-04-03 09:00:00". The next import compares this text to find out
// whether the cell has changed. The date is read in UTC, so that the result is the same in every time zone.
func formatLocalTime(text string, timeOfDay time.Duration) string {
	at, err := parseDue(text, time.UTC, timeOfDay)
	if err != nil {
		// The text has a zone abbreviation that only the import's time zone defines. The raw text can be compared just as well.
		return text
	}
	return at.UTC().Format(time.DateTime)
}

// swapDayAndMonth returns the day of a local time with day and month exchanged, such as 2027-03-04 for "2027-04-03 09:00:00". It
// returns "" if that is the same day or does not exist.
func swapDayAndMonth(local string) string {
	at, err := time.Parse(time.DateTime, local)
	if err != nil || at.Day() == int(at.Month()) {
		return ""
	}
	swapped, _ := formatDay(at.Format("2006"), at.Format("2"), at.Format("1")) // A day above 12 is no month, which gives "".
	return swapped
}
