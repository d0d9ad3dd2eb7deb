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
	lead, err := LeadTime(&s.Spec.Template.Spec)
	if err != nil {
		return idle, err
	}
	if s.Spec.Suspend {
		return idle, nil
	}
	if hasTooManyDueTimes(rule, now, now.Add(lead)) {
		idle.Wake = now.Add(time.Hour) // At another time of the year there may be fewer.
		return idle, fmt.Errorf("more than %d due times lie between now and the longest reminder: shorten the reminders, or let schedule come less often", maxAhead)
	}
	return newDecisionBuilder(s, idle, now).build(rule, lead, now), nil
}

// Reached is what Last becomes if only the first of Due have got their items. It is not ok if one of those
// that are left belongs to the rule that was followed before: then the status must not forget that rule.
func (d Decision) Reached(count int) (last time.Time, ok bool) {
	switch {
	case count == len(d.Due):
		return d.Last, true
	case !d.Due[count].After(d.Start):
		return time.Time{}, false
	case count == 0:
		return d.base, true
	}
	return d.Due[count-1], true
}

// LeadTime is how long before its due time an item is made: at its first reminder.
func LeadTime(template *v1alpha1.WorkItemTemplateSpec) (time.Duration, error) {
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

func hasTooManyDueTimes(rule Rule, from, until time.Time) bool {
	at := from
	for range maxAhead + 1 {
		if at = rule.Next(at); at.IsZero() || at.After(until) {
			return false
		}
	}
	return true
}

// decisionBuilder is a decision on the way.
type decisionBuilder struct {
	Decision
	// previous is the rule that was followed before; zero if it is the same.
	previous Rule
}

// newDecisionBuilder finds out since when the rule counts. If it is another one than before, or if the schedule was
// suspended, that is now: nobody wants items for what would have been due. What the earlier rule still
// owes comes first.
func newDecisionBuilder(s *v1alpha1.WorkItemSchedule, base Decision, now time.Time) *decisionBuilder {
	d := &decisionBuilder{Decision: base}
	d.Followed = formatObservedSchedule(s.Spec.Schedule, s.Spec.TimeZone)
	if s.Status.ObservedGeneration <= 0 { // Nobody has seen the schedule yet.
		d.Start = s.CreationTimestamp.Time
		return d
	}
	if base.Followed != "" && (base.Followed != d.Followed || s.Status.StartTime == nil) {
		d.previous, _ = parseObservedSchedule(base.Followed) // Without it, an item may come back that somebody has deleted.
	}
	switch {
	case s.Status.StartTime == nil:
		d.Start = now
	case base.Followed != d.Followed:
		d.catchUp(d.previous, datetime.Later(s.Status.StartTime.Time, d.Last), now)
		d.Start = now
	default:
		d.Start = s.Status.StartTime.Time
	}
	return d
}

// catchUp decides about the due times that have passed since a time: only the last of them gets its items.
func (d *decisionBuilder) catchUp(rule Rule, since, now time.Time) {
	if rule.spec == nil {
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

// build decides about the due times that have passed and about those that are near.
func (d *decisionBuilder) build(rule Rule, lead time.Duration, now time.Time) Decision {
	since := datetime.Later(d.Start, d.Last)
	if d.previous.spec != nil {
		since = d.Start
	}
	d.catchUp(rule, since, now)
	at := rule.Next(datetime.Later(since, now))
	lastCreated := d.Last
	if lastCreated.After(now) && d.previous.spec != nil {
		d.Last, d.base = time.Time{}, time.Time{} // It is not one of this rule, and must not hide an earlier one.
	}
	for ; !at.IsZero() && !at.Add(-lead).After(now); at = rule.Next(at) {
		if at.After(lastCreated) || !d.previous.isDueTime(at) {
			d.Due = append(d.Due, at)
		}
		d.Last = at
	}
	if !at.IsZero() {
		d.Next, d.Wake = at, at.Add(-lead)
	}
	return d.Decision
}

// formatObservedSchedule is what observedSchedule has: the time zone stands last.
func formatObservedSchedule(schedule, timeZone string) string {
	if timeZone == "" {
		timeZone = "UTC"
	}
	return strings.Join(strings.Fields(schedule), " ") + " " + timeZone
}

func parseObservedSchedule(text string) (Rule, error) {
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
