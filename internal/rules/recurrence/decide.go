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
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/internal/rules/period"
)

const (
	// maxAhead limits the number of due times between now and the longest reminder. More is a misconfiguration that
	// would flood the API server with items.
	maxAhead = 400
	// maxMissed limits the number of missed due times that are reported.
	maxMissed = 10
)

// Decision is the result of Decide.
type Decision struct {
	// Due lists the due times whose items must be created now, in order.
	Due []time.Time
	// Missed lists up to maxMissed due times that passed without items, in order. MoreMissed is set if there were more.
	Missed     []time.Time
	MoreMissed bool
	// Start, ObservedSchedule and Last are the values of status.startTime, observedSchedule and lastDueTime once the items have
	// been created. A zero value means that the field is absent.
	Start            time.Time
	ObservedSchedule string
	Last             time.Time
	// base is the value of Last if none of the items is created.
	base time.Time
	// Next is the following due time, or zero if there is none. RequeueAt is when to call Decide again, normally the time at
	// which the items for Next are created.
	Next, RequeueAt time.Time
}

// Decide computes which items a schedule needs at now. The error is meant for the schedule's author. The decision is
// valid even with an error: an invalid schedule is treated as suspended.
func Decide(s *v1alpha1.WorkItemSchedule, now time.Time) (Decision, error) {
	idle := Decision{ObservedSchedule: s.Status.ObservedSchedule}
	if s.Status.LastDueTime != nil {
		idle.Last, idle.base = s.Status.LastDueTime.Time, s.Status.LastDueTime.Time
	}
	rule, err := ParseSpec(&s.Spec)
	if err != nil {
		return idle, err
	}
	lead, err := LeadTime(&s.Spec.Template.Spec)
	if err != nil {
		return idle, err
	}
	if s.Spec.Digest != nil {
		if _, err := digest.NewQuery(s); err != nil {
			return idle, err
		}
	}
	if s.Spec.Suspend {
		return idle, nil
	}
	if hasTooManyDueTimes(rule, now, now.Add(lead)) {
		idle.RequeueAt = now.Add(time.Hour) // There may be fewer due times later in the year.
		return idle, fmt.Errorf(
			"more than %d due times fall within the longest reminder period: shorten the reminders or make the schedule less frequent", maxAhead)
	}
	return newDecisionBuilder(s, idle, now).build(rule, lead, now), nil
}

// LastDueTimeAfter returns the value of Last if only the first count entries of Due have their items. ok is false if a remaining
// entry belongs to the previous rule, in which case the status must keep that rule.
func (d Decision) LastDueTimeAfter(count int) (last time.Time, ok bool) {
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

// LeadTime returns how long before its due time an item is created, which is the longest reminder period.
func LeadTime(template *v1alpha1.WorkItemTemplateSpec) (time.Duration, error) {
	var lead time.Duration
	for _, reminder := range template.Reminders {
		before, err := period.Parse(reminder.Before)
		if err != nil {
			return 0, fmt.Errorf("template.spec.reminders has an invalid before value %q: %w", reminder.Before, err)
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

// decisionBuilder accumulates a Decision.
type decisionBuilder struct {
	Decision
	// previous is the rule recorded in the status if the schedule has since been changed or resumed; otherwise zero.
	previous Rule
}

// newDecisionBuilder determines when the current rule took effect. After a change of the rule or a suspension, that is
// now, so that past due times are not backfilled. An outstanding due time of the previous rule is added first.
func newDecisionBuilder(s *v1alpha1.WorkItemSchedule, base Decision, now time.Time) *decisionBuilder {
	d := &decisionBuilder{Decision: base}
	d.ObservedSchedule = formatObservedSchedule(s.Spec.Schedule, s.Spec.TimeZone)
	if s.Status.ObservedGeneration <= 0 { // The schedule has never been reconciled.
		d.Start = s.CreationTimestamp.Time
		return d
	}
	if base.ObservedSchedule != "" && (base.ObservedSchedule != d.ObservedSchedule || s.Status.StartTime == nil) {
		d.previous, _ = parseObservedSchedule(base.ObservedSchedule) // On error, a deleted item may be recreated.
	}
	switch {
	case s.Status.StartTime == nil:
		d.Start = now
	case base.ObservedSchedule != d.ObservedSchedule:
		d.catchUp(d.previous, datetime.Later(s.Status.StartTime.Time, d.Last), now)
		d.Start = now
	default:
		d.Start = s.Status.StartTime.Time
	}
	return d
}

// catchUp handles the due times in (since, now]: the latest gets its items, and the others are missed.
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

// build adds the past due times and those within the lead time, and returns the decision.
func (d *decisionBuilder) build(rule Rule, lead time.Duration, now time.Time) Decision {
	since := datetime.Later(d.Start, d.Last)
	if d.previous.spec != nil {
		since = d.Start
	}
	d.catchUp(rule, since, now)
	at := rule.Next(datetime.Later(since, now))
	lastCreated := d.Last
	if lastCreated.After(now) && d.previous.spec != nil {
		d.Last, d.base = time.Time{}, time.Time{} // Last is from the previous rule and must not hide earlier due times.
	}
	for ; !at.IsZero() && !at.Add(-lead).After(now); at = rule.Next(at) {
		if at.After(lastCreated) || !d.previous.isDueTime(at) {
			d.Due = append(d.Due, at)
		}
		d.Last = at
	}
	if !at.IsZero() {
		d.Next, d.RequeueAt = at, at.Add(-lead)
	}
	return d.Decision
}

// formatObservedSchedule returns the value of status.observedSchedule: the cron expression followed by the time zone.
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

// UpcomingDueTime returns the next due time that needs items, or zero if there is none. It ignores spec.suspend.
func UpcomingDueTime(s *v1alpha1.WorkItemSchedule, now time.Time) (time.Time, error) {
	s = s.DeepCopy()
	s.Spec.Suspend = false
	d, err := Decide(s, now)
	if len(d.Due) > 0 {
		return d.Due[0], err
	}
	return d.Next, err
}
