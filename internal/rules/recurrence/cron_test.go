// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
	"time"

	robfig "github.com/robfig/cron/v3"

	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

func pick(random *rand.Rand, from ...string) string { return from[random.IntN(len(from))] }

// generateFields returns five cron fields. Many are malformed or use the quirks of robfig/cron.
func generateFields(random *rand.Rand) []string {
	fields := make([]string, 5)
	for i := range fields {
		terms := []string{generateTerm(random, i)}
		for random.IntN(5) == 0 {
			terms = append(terms, generateTerm(random, i))
		}
		fields[i] = strings.Join(terms, ",")
	}
	return fields
}

func generateTerm(random *rand.Rand, field int) string {
	limits := [][2]int{{0, 59}, {0, 23}, {1, 31}, {1, 12}, {0, 6}}[field]
	value := func() string {
		switch random.IntN(40) {
		case 0:
			return strconv.Itoa(limits[1] + 2)
		case 1, 2:
			return pick(random, "0", "+") + strconv.Itoa(limits[0]+random.IntN(3))
		case 3, 4, 5, 6:
			return pick(random, [][]string{{"0"}, {"0"}, {"31"}, {"JAN", "jul", "Dec"}, {"SUN", "wed", "THU", "Sat"}}[field]...)
		}
		return strconv.Itoa(limits[0] + random.IntN(limits[1]-limits[0]+1))
	}
	span := pick(random, "*", "*", "*", "?", value(), value(), value(), value(), value()+"-"+value())
	if random.IntN(40) == 0 {
		span = pick(random, ",", "*-3", "?-x", "*-", "*-1-2", "1-2-3", "1-", "-1", "H", "L-2", "15W")
	}
	if random.IntN(4) == 0 {
		span += "/" + pick(random, "1", "1", "2", "2", "3", "5", "6", "7", "14", "60", "90", "0")
	}
	return span
}

// A Kubernetes CronJob parses its schedule with robfig/cron.
func TestParse_AgreesWithRobfigOnStandardSyntax(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 4))
	schedules := strings.Split("@yearly|@annually|@monthly|@weekly|@daily|@midnight|@hourly|@daily |@DAILY|"+
		"0 9 */2 * 1|0 9 */1 * 1|0 9 ? * 1|0 9 1 * */2|0 9 1 * 1/2|0 9 1,* * 1|0 9 1-31 * 1|0 9 1 * 0-6|0 9 , * 1", "|")
	for range 4000 {
		schedules = append(schedules, strings.Join(generateFields(random), " "))
	}
	accepted := 0
	for _, schedule := range schedules {
		rule, err := recurrence.Parse(schedule, "UTC")
		old, oldErr := robfig.ParseStandard(schedule)
		at := time.Date(2026, 1, 1, 0, random.IntN(4*365*24*60), 0, 0, time.UTC)
		isValid := oldErr == nil && hasTimeOfDay(old) && !old.Next(at).IsZero()
		if oldErr != nil && err == nil && usesExtension(schedule) {
			continue
		}
		if isValid != (err == nil) {
			t.Fatalf("%q: got %v; robfig/cron: valid %t, %v", schedule, err, isValid, oldErr)
		}
		if !isValid {
			continue
		}
		accepted++
		for range 30 {
			want := old.Next(at)
			if want.IsZero() { // robfig/cron searches only five years, and no 29 February falls between 2096 and 2104.
				break
			}
			if got := rule.Next(at); !got.Equal(want) {
				t.Fatalf("%q after %s: got %s, want %s", schedule, at, got, want)
			}
			at = want.Add(time.Duration(random.IntN(3)) * 13 * time.Hour) // Frequent schedules must reach other days too.
		}
	}
	if accepted < 1000 || len(schedules)-accepted < 1000 {
		t.Errorf("%d of %d expressions are valid; both kinds need more coverage", accepted, len(schedules))
	}
}

// hasTimeOfDay avoids a search through every minute of five years.
func hasTimeOfDay(schedule robfig.Schedule) bool {
	spec, ok := schedule.(*robfig.SpecSchedule)
	return ok && spec.Minute != 0 && spec.Hour != 0
}

// An extension must not give another meaning to a schedule that a CronJob accepts.
func TestParse_ExtensionsAreRejectedByRobfig(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(5, 6))
	schedules := []string{"@quarterly"}
	for len(schedules) < 1000 {
		fields := generateFields(random)
		if _, err := recurrence.Parse(strings.Join(fields, " "), ""); err != nil {
			continue
		}
		day := pick(random, "0", "1", "5", "7", "SUN", "fri")
		field, term := 4, pick(random, "7", "07", "5-7", "0-7", "1-7/2", "SAT-SUN", "5-1", "5L", "0l", "7L", day+"#L", day+"#"+pick(random, "1", "2", "5"))
		if random.IntN(3) == 0 {
			field, term = 2, pick(random, "L", "LW", "l", "lw", "15W")
		}
		fields[field] = pick(random, term, term+","+fields[field], fields[field]+","+term)
		fields[2] += pick(random, ",1", ",28") // The original day may exist only in combination with the original weekday.
		schedules = append(schedules, strings.Join(fields, " "))
	}
	for _, schedule := range schedules {
		if _, err := recurrence.Parse(schedule, ""); err != nil {
			t.Fatalf("%q: got %v, want it to be valid", schedule, err)
		}
		if _, err := robfig.ParseStandard(schedule); err == nil {
			t.Fatalf("robfig/cron accepts %q", schedule)
		}
	}
}

// countSameMonth counts the days that match, going from day in steps of the given number of days until the month ends.
func countSameMonth(day time.Time, step int, isMatch func(time.Time) bool) (count int) {
	for other := day; other.Month() == day.Month(); other = other.AddDate(0, 0, step) {
		if isMatch(other) {
			count++
		}
	}
	return count
}

func TestNext_ExtensionsMatchTheCalendar(t *testing.T) {
	t.Parallel()
	type predicate = func(time.Time) bool
	isLast := func(isMatch predicate) predicate {
		return func(day time.Time) bool { return isMatch(day) && countSameMonth(day, 1, isMatch) == 1 }
	}
	isOn := func(weekday time.Weekday) predicate {
		return func(day time.Time) bool { return day.Weekday() == weekday }
	}
	isNth := func(n int, weekday time.Weekday) predicate {
		return func(day time.Time) bool {
			return day.Weekday() == weekday && countSameMonth(day, -7, isOn(weekday)) == n
		}
	}
	isLastDay := func(day time.Time) bool { return day.AddDate(0, 0, 1).Day() == 1 }
	cases := map[string]predicate{
		"0 0 L * *":         isLastDay,
		"0 0 15,L * *":      func(day time.Time) bool { return day.Day() == 15 || isLastDay(day) },
		"0 0 L * MON":       func(day time.Time) bool { return day.Weekday() == time.Monday || isLastDay(day) },
		"0 0 LW * *":        isLast(func(day time.Time) bool { return day.Weekday() != time.Saturday && day.Weekday() != time.Sunday }),
		"0 0 * * 5L":        isLast(isOn(time.Friday)),
		"0 0 ? * FRI#L":     isLast(isOn(time.Friday)),
		"0 0 * * 7L":        isLast(isOn(time.Sunday)),
		"0 0 * * 7":         isOn(time.Sunday),
		"0 0 * * 5-7":       func(day time.Time) bool { return day.Weekday() >= time.Friday || day.Weekday() == time.Sunday },
		"0 0 * * SAT-SUN":   func(day time.Time) bool { return day.Weekday()%6 == 0 },
		"0 0 * * 3,FRI-MON": func(day time.Time) bool { return day.Weekday() != time.Tuesday && day.Weekday() != time.Thursday },
		"0 0 15W * *": func(day time.Time) bool {
			return day.Weekday()%6 != 0 && (day.Day() == 15 || (day.Day() == 14 && isOn(time.Friday)(day)) || (day.Day() == 16 && isOn(time.Monday)(day)))
		},
		"0 0 * * SUN#1": isNth(1, time.Sunday),
		"0 0 * 2 MON#5": func(day time.Time) bool { return day.Month() == time.February && isNth(5, time.Monday)(day) },
		"0 0 29 2 *":    func(day time.Time) bool { return day.Month() == time.February && day.Day() == 29 },
		"@quarterly":    func(day time.Time) bool { return day.Day() == 1 && day.Month()%3 == 1 },
	}
	for n := 1; n <= 5; n++ {
		cases[fmt.Sprintf("0 0 * * %d#%d", n+2, n)] = isNth(n, time.Weekday((n+2)%7))
	}
	for schedule, isDue := range cases {
		// 2100 is not a leap year, so no February between 2072 and 2112 has five Mondays.
		rule, last, count := mustParseRule(t, schedule, ""), time.Date(2070, 1, 1, 0, 0, 0, 0, time.UTC), 0
		for day := last.AddDate(0, 0, 1); day.Year() <= 2112; day = day.AddDate(0, 0, 1) {
			if !isDue(day) {
				continue
			}
			if got := rule.Next(last); !got.Equal(day) {
				t.Fatalf("%q after %s: got %s, want %s", schedule, last, got, day)
			}
			last = day
			count++
		}
		if count < 2 {
			t.Errorf("%q: only %d due times were compared", schedule, count)
		}
	}
}

// usesExtension reports whether generated fields have 15W, or a range of weekdays, which may wrap around.
func usesExtension(schedule string) bool {
	fields := strings.Fields(schedule)
	return len(fields) == 5 && (strings.Contains(fields[2], "W") || strings.Contains(fields[4], "-"))
}
