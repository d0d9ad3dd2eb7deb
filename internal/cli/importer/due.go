// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

const monthsPerYear = 12

// parsedDate is the value of a date cell.
type parsedDate struct {
	at *metav1.Time
	// day is the start of the calendar day, in the cell's time zone.
	day time.Time
	// local is the time as if its time zone were UTC, unless the cell has one. It is the same on every machine.
	local string
	// order is the order in which the cell was read, if it is certain.
	order DateOrder
	// isDay is set if the cell has no time of day.
	isDay bool
}

// prepareDates decides how the dates of each column are read.
func (p *parser) prepareDates() error {
	var dueCells []dateCell
	for i := range p.Entries {
		dueCells = append(dueCells, p.Entries[i].date)
	}
	due, err := p.newDateColumn(FieldDue, dueCells)
	if err != nil {
		return err
	}
	due.earlier = p.findEarlierOrders()
	p.dates = due

	p.doneDates = map[Field]*dateColumn{}
	for _, field := range []Field{FieldStatus, FieldCompletedAt} {
		// The due dates help to decide the order of the dates of completion, but not the other way round.
		cells := slices.Clone(dueCells)
		for i := range p.Entries {
			cell := p.columns.readCell(p.Entries[i].cells, field)
			cells = append(cells, newDateCell(cell))
		}
		c, _ := p.newDateColumn(field, cells) // Only the due column has errors.
		c.chosen = cmp.Or(c.chosen, due.chosen)
		c.zone = cmp.Or(c.zone, due.zone)
		// If this column contradicts the order of the due dates, the first run did not use that order for it either.
		c.earlier = maps.Clone(due.earlier)
		maps.DeleteFunc(c.earlier, func(style string, order DateOrder) bool { return !slices.Contains(c.orders[style], order) })
		p.doneDates[field] = c
	}
	return nil
}

// findEarlierOrders returns the order in which most dates of each style were read before. The records of the rows' items decide, or
// else those of the items without a row, or else the dates themselves.
func (p *parser) findEarlierOrders() map[string]DateOrder {
	recorded := orderVotes{}
	inferred := orderVotes{}
	for i := range p.Entries {
		e := &p.Entries[i]
		recorded.add(e.last.DateStyle, e.last.DateOrder)
		inferred.add(e.date.style, e.last.inferOrder(e.date))
	}
	removed := orderVotes{}
	for _, item := range p.missing {
		last := readRecord(item)
		removed.add(last.DateStyle, last.DateOrder)
	}
	orders := map[string]DateOrder{}
	for _, votes := range []orderVotes{inferred, removed, recorded} { // A later source overwrites an earlier one.
		for style, counts := range votes {
			orders[style] = slices.MaxFunc(dateOrders, func(a, b DateOrder) int { return counts[a] - counts[b] })
		}
	}
	return orders
}

// orderVotes counts the dates of each style and order.
type orderVotes map[string]map[DateOrder]int

func (v orderVotes) add(style string, order DateOrder) {
	if order == unknownOrder {
		return
	}
	if v[style] == nil {
		v[style] = map[DateOrder]int{}
	}
	v[style][order]++
}

func (p *parser) setDue(e *Entry, cell spreadsheet.Cell) error {
	if e.date.text == "" {
		return nil
	}
	due, err := p.parseDate(p.dates, e.date, e.last.findOrder(e.date))
	if err != nil {
		return err
	}
	if isPlainNumber(cell) {
		p.warn(e.Row, "a number without a date format counts as a date, such as %s for %s; if it is one, format the cell as a date",
			due.local[:len(time.DateOnly)], cell.Text)
	}
	if warning := datetime.CheckTimeRange(e.date.text); warning != "" {
		p.warn(e.Row, "in a time such as %s, %s", spreadsheet.Quote(cell.Text), warning)
	}
	const maxYearsAgo, maxYearsAhead = 15, 50
	if years := due.at.Year() - p.Now.Year(); years < -maxYearsAgo || years > maxYearsAhead {
		p.warn(e.Row, "a date such as %s is decades away; check its year", due.at.Format(time.DateOnly))
	}
	e.Item.Spec.DueTime = due.at
	e.localDue = due.local
	e.dateOrder = due.order
	e.filled = append(e.filled, FieldDue)
	return nil
}

// parseDate reads a cell of a column. own is the order in which an earlier run read the cell's row. It applies unless the
// header or --date-format states an order.
func (p *parser) parseDate(column *dateColumn, date dateCell, own DateOrder) (parsedDate, error) {
	text, order, err := column.resolve(date, own)
	if err != nil {
		return parsedDate{}, err
	}
	timeOfDay := p.TimeOfDay
	if column.zone != nil && date.isMidnight { // A column with a time zone has times, not days.
		timeOfDay = 0
	}
	at, err := parseDue(text, cmp.Or(column.zone, p.Zone), timeOfDay)
	if err != nil {
		return parsedDate{}, err
	}
	if column.zone != nil && datetime.Offset(at.Location(), at) != datetime.Offset(column.zone, at) {
		return parsedDate{}, errors.New("the time zone differs from the one in the header; fix the cell or the header")
	}
	// This fails for an abbreviation that only the import's zone defines, and the text then identifies the time.
	if local, err := parseDue(text, time.UTC, timeOfDay); err == nil {
		text = local.UTC().Format(time.DateTime)
	}
	return parsedDate{
		at:    &metav1.Time{Time: at.UTC()},
		day:   datetime.StartOfDay(at, at.Location()),
		local: text,
		order: order,
		isDay: !date.hasTimeOfDay(),
	}, nil
}

// swapDayAndMonth returns the day of a local time with the day as the month, or "" if that gives the same or an invalid date.
func swapDayAndMonth(local string) string {
	at, err := time.Parse(time.DateTime, local)
	if err != nil {
		return ""
	}
	year, month, day := at.Date()
	if day == int(month) || day > monthsPerYear {
		return ""
	}
	return time.Date(year, time.Month(day), int(month), 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
}
