// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/period"
)

const (
	// maxAhead is how many due times may lie between now and the longest reminder. More of them are
	// a mistake, which would fill the API server with items.
	maxAhead = 400
	// maxMissed is how many missed due times are named.
	maxMissed = 10
)

// Decision says what to do about a schedule.
type Decision struct {
	// Due are the due times whose items are to be made now, in their order.
	Due []time.Time
	// Missed are the due times that passed without items, in their order. There are no more than
	// maxMissed; MoreMissed tells that others followed.
	Missed     []time.Time
	MoreMissed bool
	// Start, Followed and Last are what the status keeps, once the items are made: see its fields
	// startTime, observedSchedule and lastDueTime. They are zero for a field that is absent.
	Start    time.Time
	Followed string
	Last     time.Time
	// base is Last as long as no items are made.
	base time.Time
	// Next is the due time that comes after that; zero if there is none. Wake is when to decide again: when
	// the items of Next are made.
	Next, Wake time.Time
}

// Decide says what to do about a schedule at a time. The error is for the person who wrote the
// schedule. The decision is valid with it: a schedule that cannot be read is as good as suspended.
func Decide(s *v1alpha1.WorkItemSchedule, now time.Time) (Decision, error) {
	idle := Decision{Followed: s.Status.ObservedSchedule}
	if s.Status.LastDueTime != nil {
		idle.Last, idle.base = s.Status.LastDueTime.Time, s.Status.LastDueTime.Time
	}
	rule, err := Parse(s.Spec.Schedule, s.Spec.TimeZone)
	if err != nil {
		return idle, err
	}
	lead, err := Lead(&s.Spec.Template.Spec)
	if err != nil {
		return idle, err
	}
	if s.Spec.Suspend {
		return idle, nil
	}
	if crowded(rule, now, now.Add(lead)) {
		idle.Wake = now.Add(time.Hour) // At another time of the year there may be fewer.
		return idle, fmt.Errorf("more than %d due times lie between now and the longest reminder: shorten the reminders, or let schedule come less often", maxAhead)
	}
	return begin(s, idle, now).plan(rule, lead, now), nil
}

// Reached is what Last becomes if only the first of Due have got their items. It is not ok if one of those
// that are left belongs to the rule that was followed before: then the status must not forget that rule.
func (d Decision) Reached(first int) (last time.Time, ok bool) {
	switch {
	case first == len(d.Due):
		return d.Last, true
	case !d.Due[first].After(d.Start):
		return time.Time{}, false
	case first == 0:
		return d.base, true
	}
	return d.Due[first-1], true
}

// Lead is how long before its due time an item is made: at its first reminder.
func Lead(template *v1alpha1.WorkItemTemplateSpec) (time.Duration, error) {
	var lead time.Duration
	for _, reminder := range template.Reminders {
		before, err := period.Of(reminder.Before)
		if err != nil {
			return 0, fmt.Errorf("template.spec.reminders has before: %q: %w", reminder.Before, err)
		}
		lead = max(lead, before)
	}
	return lead, nil
}

func crowded(rule Rule, from, until time.Time) bool {
	at := from
	for range maxAhead + 1 {
		if at = rule.Next(at); at.IsZero() || at.After(until) {
			return false
		}
	}
	return true
}

// draft is a decision on the way.
type draft struct {
	Decision
	// earlier is the rule that was followed before; zero if it is the same.
	earlier Rule
}

// begin finds out since when the rule counts. If it is another one than before, or if the schedule was
// suspended, that is now: nobody wants items for what would have been due. What the earlier rule still
// owes comes first.
func begin(s *v1alpha1.WorkItemSchedule, was Decision, now time.Time) *draft {
	d := &draft{Decision: was}
	d.Followed = followed(s.Spec.Schedule, s.Spec.TimeZone)
	if s.Status.ObservedGeneration <= 0 { // Nobody has seen the schedule yet.
		d.Start = s.CreationTimestamp.Time
		return d
	}
	if was.Followed != "" && (was.Followed != d.Followed || s.Status.StartTime == nil) {
		d.earlier, _ = followedRule(was.Followed) // Without it, an item may come back that somebody has deleted.
	}
	switch {
	case s.Status.StartTime == nil:
		d.Start = now
	case was.Followed != d.Followed:
		d.settle(d.earlier, datetime.Later(s.Status.StartTime.Time, d.Last), now)
		d.Start = now
	default:
		d.Start = s.Status.StartTime.Time
	}
	return d
}

// settle decides about the due times that have passed since a time: only the last of them gets its items.
func (d *draft) settle(rule Rule, since, now time.Time) {
	if rule.wall == nil {
		return
	}
	latest := rule.Latest(since, now)
	if latest.IsZero() {
		return
	}
	for at := rule.Next(since); at.Before(latest); at = rule.Next(at) {
		if len(d.Missed) == maxMissed {
			d.MoreMissed = true
			break
		}
		d.Missed = append(d.Missed, at)
	}
	d.Due = append(d.Due, latest)
	d.Last = latest
}

// plan decides about the due times that have passed and about those that are near.
func (d *draft) plan(rule Rule, lead time.Duration, now time.Time) Decision {
	since := datetime.Later(d.Start, d.Last)
	if d.earlier.wall != nil {
		since = d.Start
	}
	d.settle(rule, since, now)
	at := rule.Next(datetime.Later(since, now))
	made := d.Last
	if made.After(now) && d.earlier.wall != nil {
		d.Last, d.base = time.Time{}, time.Time{} // It is not one of this rule, and must not hide an earlier one.
	}
	for ; !at.IsZero() && !at.Add(-lead).After(now); at = rule.Next(at) {
		if at.After(made) || !d.earlier.has(at) {
			d.Due = append(d.Due, at)
		}
		d.Last = at
	}
	if !at.IsZero() {
		d.Next, d.Wake = at, at.Add(-lead)
	}
	return d.Decision
}

// followed is what observedSchedule has: the time zone stands last.
func followed(schedule, timeZone string) string {
	if timeZone == "" {
		timeZone = "UTC"
	}
	return strings.Join(strings.Fields(schedule), " ") + " " + timeZone
}

func followedRule(text string) (Rule, error) {
	i := strings.LastIndex(text, " ")
	if i < 0 {
		return Rule{}, errors.New("observedSchedule has no time zone")
	}
	return Parse(text[:i], text[i+1:])
}

// Upcoming is the due time whose items are made next, or now; also for a schedule that is suspended. It is
// zero if there is none.
func Upcoming(s *v1alpha1.WorkItemSchedule, now time.Time) (time.Time, error) {
	s = s.DeepCopy()
	s.Spec.Suspend = false
	d, err := Decide(s, now)
	if len(d.Due) > 0 {
		return d.Due[0], err
	}
	return d.Next, err
}
