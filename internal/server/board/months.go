// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"strconv"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	monthsPerYear = 12
	monthLayout   = "January 2006"
	// maxYears is how far the months view goes forward and back.
	maxYears = 100
)

// monthRange is the months of one page, counted from the current one.
type monthRange struct {
	now         time.Time
	first, last int
}

// newMonthRange returns twelve months. The first page also has the current one, so that it shows a whole year ahead.
func newMonthRange(now time.Time, years int) monthRange {
	r := monthRange{now: now, first: years * monthsPerYear, last: (years + 1) * monthsPerYear}
	if years < 0 {
		r.last--
	}
	if years > 0 {
		r.first++
	}
	return r
}

// firstDay returns the first day of a month, as a date in UTC.
func (r monthRange) firstDay(month int) time.Time {
	return time.Date(r.now.Year(), r.now.Month()+time.Month(month), 1, 0, 0, 0, 0, time.UTC)
}

func (r monthRange) lastDay(month int) time.Time { return r.firstDay(month+1).AddDate(0, 0, -1) }

// findMonth returns the month of an entry's day in its own zone.
func (r monthRange) findMonth(e itemquery.Entry) int {
	due := e.Calendar().InOwnZone(e.Due, r.now.Location())
	month := (due.Year()-r.now.Year())*monthsPerYear + int(due.Month()-r.now.Month())
	return max(month, r.first) // 31 March is still today in Honolulu when April begins in Berlin.
}

// buildMonths returns the table that counts the matching deadlines by month. Past years count all deadlines. The other pages
// count the unfinished ones, and end with a row for later work. The first page starts with a row for overdue work.
func (b *server) buildMonths(inv *inventory, v *view, omitted *omissions) *ui.Months {
	months := newMonthRange(inv.now, v.years)
	zone := inv.now.Location()
	query := v.query
	query.HasForecast = true
	query.DueTo = datetime.EndOfDay(months.lastDay(months.last), zone)
	if v.years != 0 {
		query.DueFrom = datetime.StartOfDay(months.firstDay(months.first), zone)
	}
	out := &ui.Months{Caption: "Unfinished work by month"}
	phases := unfinishedPhases
	if v.years < 0 {
		out.Caption = "All deadlines by month"
		query.Phases = allPhases
		phases = itemquery.AllPhases
	}
	links := v.withoutListParams()
	linkTo := func(from, to string) string {
		return links.buildURL(listPath, map[string]string{itemquery.ParamPhase: phases, itemquery.ParamDueFrom: from, itemquery.ParamDueTo: to})
	}

	for month := months.first; month <= months.last; month++ {
		from := months.firstDay(month).Format(time.DateOnly)
		if month == 0 {
			from = "now" // The first row counts the overdue work.
		}
		url := linkTo(from, months.lastDay(month).Format(time.DateOnly))
		out.Periods = append(out.Periods, ui.Period{Label: months.firstDay(month).Format(monthLayout), URL: url})
	}
	overdue := ui.Period{Label: "Overdue", IsOverdue: true, URL: links.buildURL(listPath, map[string]string{itemquery.ParamDueTo: "now"})}
	b.visitMatches(inv, &query, omitted, func(entry itemquery.Entry) {
		if v.years == 0 && inv.isOverdue(entry) {
			countIn(&overdue, entry)
		} else {
			countIn(&out.Periods[months.findMonth(entry)-months.first], entry)
		}
	})
	if v.years == 0 {
		out.Periods = append([]ui.Period{overdue}, out.Periods...)
	}
	for _, period := range out.Periods {
		out.Largest = max(out.Largest, period.Total)
	}

	if v.years >= 0 {
		firstDay := months.firstDay(months.last + 1)
		later := ui.Period{Label: "Later", URL: linkTo(firstDay.Format(time.DateOnly), "")}
		query.DueFrom, query.DueTo = datetime.StartOfDay(firstDay, zone), time.Time{}
		b.visitMatches(inv, &query, omitted, func(entry itemquery.Entry) { countIn(&later, entry) })
		out.Periods = append(out.Periods, later)
	}
	out.PreviousURL = v.buildYearURL(v.years - 1)
	out.NextURL = v.buildYearURL(v.years + 1)
	return out
}

func countIn(period *ui.Period, e itemquery.Entry) {
	period.Total++
	if isImportant(e) {
		period.Important++
	}
	if e.IsScheduled() {
		period.Scheduled++
	}
}

// buildYearURL returns the link to a page of the months view, or "" if there is no such page.
func (v *view) buildYearURL(years int) string {
	if max(years, -years) > maxYears {
		return ""
	}
	return v.buildURL(monthsPath, map[string]string{paramYears: strconv.Itoa(years)})
}
