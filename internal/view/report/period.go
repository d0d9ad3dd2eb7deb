// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"errors"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

// PeriodExamples lists example values of ParsePeriod, for help and error messages.
const PeriodExamples = "last-quarter, this-month, next-year, 2026-Q4, 2026-12 or 2026"

// Period is a time range that includes From and excludes To. A zero time leaves that side unbounded.
type Period struct {
	From, To time.Time
	// Exact marks the bounds that are times instead of the ends of days.
	Exact deadline.ExactBounds
}

var (
	relativePattern = regexp.MustCompile(`^(last|this|next)[- ](month|quarter|year)$`)
	absolutePattern = regexp.MustCompile(`^([12]\d{3})(?:-?q([1-4])|-(0?[1-9]|1[0-2]))?$`)
)

// ParsePeriod parses the name of a calendar month, quarter or year in the time zone of now.
func ParsePeriod(text string, now time.Time) (Period, error) {
	text = strings.ToLower(strings.TrimSpace(text))
	if m := relativePattern.FindStringSubmatch(text); m != nil {
		length := map[string]int{"month": 1, "quarter": 3, "year": 12}[m[2]]
		shift := map[string]int{"last": -1, "next": 1}[m[1]]
		current := int(now.Month()-1) / length
		return newPeriod(now.Year(), current+shift, length, now.Location()), nil
	}
	m := absolutePattern.FindStringSubmatch(text)
	if m == nil {
		return Period{}, errors.New("use a period such as " + PeriodExamples)
	}
	year, _ := strconv.Atoi(m[1])
	if quarter, err := strconv.Atoi(m[2]); err == nil {
		return newPeriod(year, quarter-1, 3, now.Location()), nil
	}
	if month, err := strconv.Atoi(m[3]); err == nil {
		return newPeriod(year, month-1, 1, now.Location()), nil
	}
	return newPeriod(year, 0, 12, now.Location()), nil
}

// newPeriod divides a year into parts of length months, and returns the part with an index, which may be outside the year.
func newPeriod(year, index, length int, zone *time.Location) Period {
	first := time.Date(year, time.Month(1+index*length), 1, 0, 0, 0, 0, time.UTC)
	return Period{From: datetime.StartOfDay(first, zone), To: datetime.StartOfDay(first.AddDate(0, length, 0), zone)}
}

// ParseBound parses one end of a period in the time zone of now. A date or "today" gives that whole day. For a time, or
// a period from now such as 3mo, From equals To, and both are exact.
func ParseBound(text string, now time.Time) (Period, error) {
	text = strings.TrimSpace(text)
	if strings.EqualFold(text, "today") {
		text = now.Format(time.DateOnly)
	}
	exact := deadline.ExactBounds{From: true, To: true}
	if at, err := datetime.ParseRelativeBound(text, now); !errors.Is(err, datetime.ErrFormat) {
		return Period{From: at, To: at, Exact: exact}, err
	}
	at, isDay, err := datetime.Parse(text, now.Location())
	switch {
	case errors.Is(err, datetime.ErrFormat):
		return Period{}, errors.New(`use a date or time such as today, 2026-12-01 or "2026-12-01 09:00"`)
	case err != nil:
		return Period{}, err
	case isDay:
		return Period{From: datetime.StartOfDay(at, now.Location()), To: datetime.StartOfDay(at.AddDate(0, 0, 1), now.Location())}, nil
	}
	return Period{From: at, To: at, Exact: exact}, nil
}

// Query returns the query that selects all deadlines of the period. now is in the reader's time zone.
func (p Period) Query(now time.Time) itemquery.Query {
	q := itemquery.Query{Now: now, DueFrom: p.From.In(now.Location()), Exact: p.Exact}
	if !p.To.IsZero() {
		q.DueTo = p.To.In(now.Location()).Add(-time.Nanosecond)
	}
	return q
}
