// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// planBuilder accumulates the Plan of a schedule that is valid and not suspended.
type planBuilder struct {
	Plan
	rule Rule
	now  time.Time
	// isRestarted is set if the schedule was changed or resumed since its status was written. previous is then the rule
	// that the status records, or zero if that is unknown.
	isRestarted bool
	previous    Rule
}

// buildPlan returns the plan of a schedule that is valid and not suspended. lead is how long before its due time an item is
// created.
func buildPlan(s *v1alpha1.WorkItemSchedule, rule Rule, lead time.Duration, now time.Time) Plan {
	last := apiutil.TimeOf(s.Status.LastDueTime)
	p := &planBuilder{rule: rule, now: now, Plan: Plan{
		ObservedSchedule:   formatObservedSchedule(&s.Spec),
		ObservedRecurrence: s.Spec.Recurrence,
		Last:               last,
		lastIfNoneCreated:  last,
	}}

	// Find out when the rule took effect.
	recordedStart := apiutil.TimeOf(s.Status.StartTime) // It is zero if the schedule was suspended or invalid.
	isNew := s.Status.ObservedGeneration <= 0
	// The schedule is unchanged if it was active with the same rule when its status was last written.
	isUnchanged := !recordedStart.IsZero() && s.Status.ObservedSchedule == p.ObservedSchedule
	switch {
	case isNew:
		p.startAtCreation(s.CreationTimestamp.Time)
	case isUnchanged:
		p.Start = recordedStart
	default:
		p.restart(&s.Status, recordedStart)
	}

	// Add the latest due time that has passed without items, and then the future due times that are at most lead away.
	handledUntil := p.Start
	if !p.isRestarted { // After an edit, Last is a due time of the old rule and does not show the progress of the new rule.
		handledUntil = datetime.Later(p.Start, p.Last)
	}
	p.catchUp(rule, handledUntil)
	p.addUpcoming(datetime.Later(handledUntil, now), lead)
	return p.Plan
}

// startAtCreation sets the start of a new schedule to its creation time. Earlier due times get no items, with one exception.
//
// Suppose that a user creates a monthly schedule on Saturday, and PreviousWorkingDay moves its first deadline from Sunday back to
// Friday. The user expects that deadline, so it gets its items, which are overdue at once. Otherwise, the schedule would
// have no deadline for a month.
func (p *planBuilder) startAtCreation(created time.Time) {
	p.Start = created
	movesBackward := p.rule.move < 0
	if !movesBackward {
		return
	}
	if untilNext := p.rule.Next(created).Sub(created); untilNext < minMonthlyGap {
		return // The next deadline comes soon, as in a daily schedule, so the schedule need not start with overdue items.
	}
	// addMovedToPast looks for a deadline that is ahead under one rule, and in the past under p.rule. In the example, the
	// deadline is still ahead, on Sunday, under the rule without exclusions.
	withoutExclusions := Rule{pattern: p.rule.pattern, zone: p.rule.zone}
	p.addMovedToPast(withoutExclusions, created)
}

// restart sets the start of an edited or resumed schedule to now, so that the past due times of the new rule get no items. After
// an edit, it also adds the deadlines of the previous rule that the edit would otherwise lose.
//
// previousStart is when the previous rule took effect, or zero if the schedule was suspended or invalid.
func (p *planBuilder) restart(status *v1alpha1.WorkItemScheduleStatus, previousStart time.Time) {
	p.Start = p.now
	p.isRestarted = status.ObservedSchedule != "" // A schedule that has never been active has no previous rule.
	p.previous = parseObservedRule(status)
	if previousStart.IsZero() {
		return // The due times that passed while the schedule was suspended or invalid are skipped.
	}
	// Catch up on the previous rule. For example, a due time passed while the planner was down, and a user then edited the schedule.
	outstanding := p.previous
	if !p.previous.shouldMove() && !p.rule.shouldMove() {
		// Both rules skip excluded days. If the edit has excluded the day of that due time, the user wants no items for the day.
		outstanding.exclusions = slices.Concat(p.previous.exclusions, p.rule.exclusions)
	}
	p.catchUp(outstanding, datetime.Later(previousStart, p.Last))
	p.addMovedToPast(p.previous, p.now)
}

// addMovedToPast adds a deadline that was still ahead under the previous rule, but that the current rule moves into the past.
// start is when the current rule took effect.
//
// For example, a user excludes Tuesday at noon on Monday. Tuesday's deadline moves to Monday morning, which is before start, and
// would otherwise get no items.
func (p *planBuilder) addMovedToPast(previous Rule, start time.Time) {
	// moved is zero if there is no such deadline. A time up to p.Last has been handled already.
	if moved := p.rule.findMovedToPast(previous, start); moved.After(p.Last) {
		p.Due = append(p.Due, moved)
		p.Last = moved
	}
}

// catchUp adds the latest due time in (since, now] to p.Due. The earlier due times in that period get no items, and are listed in
// p.Missed.
func (p *planBuilder) catchUp(rule Rule, since time.Time) {
	latest := rule.Latest(since, p.now)
	if latest.IsZero() {
		return
	}
	for due := rule.Next(since); due.Before(latest); due = rule.Next(due) {
		if len(p.Missed) == maxMissed {
			p.MoreMissed = true
			break
		}
		p.Missed = append(p.Missed, due)
	}
	p.Due = append(p.Due, latest)
	p.Last = latest
}

// addUpcoming adds the future due times that are at most lead away to p.Due, starting after the given time. It stores the first
// due time that is further away in p.Next.
func (p *planBuilder) addUpcoming(after time.Time, lead time.Duration) {
	lastCreated := p.Last
	if p.isRestarted && lastCreated.After(p.now) {
		// Last means that all due times up to Last have their items, which an edit can make untrue. For example, the previous rule
		// created the items for the 20th in advance, and the new rule is due on the 18th.
		p.Last = time.Time{}
		p.lastIfNoneCreated = time.Time{}
	}
	for due := p.rule.Next(after); !due.IsZero(); due = p.rule.Next(due) {
		if creationTime := due.Add(-lead); creationTime.After(p.now) {
			p.Next = due
			p.RequeueAt = creationTime
			return
		}
		// Skip a due time for which the previous rule has already created items. Otherwise an item that a user deleted would return.
		isCreatedByPreviousRule := !due.After(lastCreated) && p.previous.isDueTime(due)
		if !isCreatedByPreviousRule {
			p.Due = append(p.Due, due)
		}
		p.Last = due
	}
}
