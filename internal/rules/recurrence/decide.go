// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"fmt"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
)

const (
	// maxAhead limits the number of due times between now and the longest reminder. More is a misconfiguration that
	// would flood the API server with items.
	maxAhead = 400
	// maxMissed limits the number of missed due times that are reported.
	maxMissed = 10
)

// Plan is the result of Decide.
type Plan struct {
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
	// ObservedRecurrence is the value of status.observedRecurrence that belongs to ObservedSchedule.
	ObservedRecurrence *v1alpha1.Recurrence
	// IsExtended is set if the schedule is active with a rule for which Rule.IsExtended is true.
	IsExtended bool
	// base is the value of Last if none of the items is created.
	base time.Time
	// Next is the following due time, or zero if there is none. RequeueAt is when to call Decide again, normally the time at
	// which the items for Next are created.
	Next, RequeueAt time.Time
}

// Decide computes which items a schedule needs at now. The error is meant for the schedule's author. The plan is
// valid even with an error: an invalid schedule is treated as suspended.
func Decide(s *v1alpha1.WorkItemSchedule, now time.Time) (Plan, error) {
	last := apiutil.TimeOf(s.Status.LastDueTime)
	idle := Plan{ObservedSchedule: s.Status.ObservedSchedule, ObservedRecurrence: s.Status.ObservedRecurrence, Last: last, base: last}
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
		return idle, fmt.Errorf("more than %d due times fall within the longest reminder period: "+
			"shorten the reminders or make the schedule less frequent", maxAhead)
	}
	return newPlanBuilder(s, rule, idle, now).build(rule, lead, now), nil
}

// LastDueTimeAfter returns the value of Last if only the first count entries of Due have their items. ok is false if a remaining
// entry belongs to the previous rule, in which case the status must keep that rule.
func (p Plan) LastDueTimeAfter(count int) (last time.Time, ok bool) {
	if count == len(p.Due) {
		return p.Last, true
	}
	if firstRemaining := p.Due[count]; !firstRemaining.After(p.Start) {
		return time.Time{}, false
	}
	if count == 0 {
		return p.base, true
	}
	return p.Due[count-1], true
}

// LeadTime returns how long before its due time an item is created, which is the longest that a reminder period can be.
func LeadTime(template *v1alpha1.WorkItemTemplateSpec) (time.Duration, error) {
	var lead time.Duration
	for _, reminder := range template.Reminders {
		before, err := datetime.ParseLeadTime(reminder.Before)
		if err != nil {
			return 0, fmt.Errorf("template.spec.reminders has an invalid before value %q: %w", reminder.Before, err)
		}
		lead = max(lead, before.Longest())
	}
	return lead, nil
}

func hasTooManyDueTimes(rule Rule, from, until time.Time) bool {
	at := from
	for range maxAhead + 1 {
		at = rule.Next(at)
		if at.IsZero() || at.After(until) {
			return false
		}
	}
	return true
}

// planBuilder accumulates a Plan.
type planBuilder struct {
	Plan
	// isRestarted is set if the schedule was changed or resumed since its status was written. previous is then the rule
	// that the status records, or zero if that is unknown.
	isRestarted bool
	previous    Rule
}

// newPlanBuilder determines when the current rule took effect. After a change of the rule or a suspension, that is
// now, so that past due times are not backfilled. An outstanding due time of the previous rule is added first, unless
// its day is now skipped.
func newPlanBuilder(s *v1alpha1.WorkItemSchedule, rule Rule, base Plan, now time.Time) *planBuilder {
	p := &planBuilder{Plan: base}
	p.ObservedSchedule = formatObservedSchedule(&s.Spec)
	p.ObservedRecurrence = s.Spec.Recurrence
	p.IsExtended = rule.IsExtended()
	if s.Status.ObservedGeneration <= 0 { // The schedule has never been reconciled.
		p.Start = s.CreationTimestamp.Time
		// The next deadline may have moved to before the creation, such as from Sunday to Friday for a schedule that is
		// created on Saturday. That matters only if it has no successor soon.
		movesBackward := rule.move < 0
		if movesBackward && rule.Next(p.Start).Sub(p.Start) >= minMonthlyGap {
			unmoved := Rule{pattern: rule.pattern, zone: rule.zone}
			p.addMovedToPast(rule, unmoved, p.Start)
		}
		return p
	}
	start := findStartTime(&s.Status)
	wasActive := !start.IsZero()
	if wasActive && base.ObservedSchedule == p.ObservedSchedule {
		p.Start = start
		return p
	}
	p.Start = now
	p.isRestarted = base.ObservedSchedule != ""
	p.previous = parseObservedRule(&s.Status)
	if !wasActive {
		return p // The due times that passed while the schedule was suspended or invalid are skipped.
	}
	outstanding := p.previous
	if !outstanding.shouldMove() && !rule.shouldMove() {
		outstanding.exclusions = slices.Concat(outstanding.exclusions, rule.exclusions)
	}
	p.catchUp(outstanding, datetime.Later(start, p.Last), now)
	p.addMovedToPast(rule, p.previous, now)
	return p
}

// addMovedToPast adds the next deadline if a holiday at short notice has moved it into the past, where it must not be lost.
func (p *planBuilder) addMovedToPast(rule, previous Rule, now time.Time) {
	if moved := rule.findMovedToPast(previous, now); moved.After(p.Last) {
		p.Due = append(p.Due, moved)
		p.Last = moved
	}
}

// catchUp handles the due times in (since, now]: the latest gets its items, and the others are missed.
func (p *planBuilder) catchUp(rule Rule, since, now time.Time) {
	latest := rule.Latest(since, now)
	if latest.IsZero() {
		return
	}
	for at := rule.Next(since); at.Before(latest); at = rule.Next(at) {
		if len(p.Missed) == maxMissed {
			p.MoreMissed = true
			break
		}
		p.Missed = append(p.Missed, at)
	}
	p.Due = append(p.Due, latest)
	p.Last = latest
}

// build adds the past due times and those within the lead time, and returns the plan.
func (p *planBuilder) build(rule Rule, lead time.Duration, now time.Time) Plan {
	since := datetime.Later(p.Start, p.Last)
	if p.isRestarted {
		since = p.Start
	}
	p.catchUp(rule, since, now)
	lastCreated := p.Last
	if lastCreated.After(now) && p.isRestarted {
		// Last is from the previous rule and must not hide earlier due times.
		p.Last = time.Time{}
		p.base = time.Time{}
	}
	at := rule.Next(datetime.Later(since, now))
	for !at.IsZero() {
		if creationTime := at.Add(-lead); creationTime.After(now) {
			p.Next = at
			p.RequeueAt = creationTime
			break
		}
		isCreatedByPreviousRule := !at.After(lastCreated) && p.previous.isDueTime(at)
		if !isCreatedByPreviousRule {
			p.Due = append(p.Due, at)
		}
		p.Last = at
		at = rule.Next(at)
	}
	return p.Plan
}

// UpcomingDueTime returns the next due time that needs items, or zero if there is none. It ignores spec.suspend.
func UpcomingDueTime(s *v1alpha1.WorkItemSchedule, now time.Time) (time.Time, error) {
	s = s.DeepCopy()
	s.Spec.Suspend = false
	p, err := Decide(s, now)
	if len(p.Due) > 0 {
		return p.Due[0], err
	}
	return p.Next, err
}
