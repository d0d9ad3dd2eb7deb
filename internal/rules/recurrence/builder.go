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
	// isRestarted is set if the schedule was changed or resumed since its status was written.
	isRestarted bool
	// previous is the rule that the status records, or zero if that is unknown. Its due times up to lastCreated have got their items.
	previous    Rule
	lastCreated time.Time
	// added names the entries that have got none of those items.
	added []v1alpha1.EntryName
}

// buildPlan returns the plan of a schedule that is valid and not suspended.
func buildPlan(s *v1alpha1.WorkItemSchedule, rule Rule, now time.Time) Plan {
	last := apiutil.TimeOf(s.Status.LastDueTime)
	p := &planBuilder{
		rule: rule, now: now, previous: rule, lastCreated: last,
		ObservedSchedule:   formatObservedSchedule(&s.Spec),
		ObservedRecurrence: s.Spec.Recurrence,
		ObservedEntries:    entryNames(s),
		Interrupted:        interruptionTime(&s.Status),
		Started:            slices.Clone(s.Status.StartedDueTimes),
		entries:            Entries(s),
		Last:               last,
		lastIfNoneCreated:  last,
	}
	if s.Spec.Digest == nil { // A digest that is created in advance would be out of date.
		p.added = addedEntries(s)
	}

	// Find out when the rule took effect.
	recordedStart := datetime.Later(apiutil.TimeOf(s.Status.StartTime), p.Interrupted) // It is zero if the schedule was suspended.
	isNew := s.Status.ObservedGeneration <= 0
	wasNeverValid := s.Status.ObservedSchedule == "" && !p.Interrupted.IsZero()
	// The schedule is unchanged if it was not suspended, and had the same rule when it was last valid.
	isUnchanged := !recordedStart.IsZero() && s.Status.ObservedSchedule == p.ObservedSchedule
	switch {
	case isNew:
		p.startAtCreation(s.CreationTimestamp.Time)
	case wasNeverValid:
		p.startAtCreation(p.Interrupted)
	case isUnchanged:
		p.Start = recordedStart
	default:
		p.restart(&s.Status, recordedStart)
	}
	p.markAddedEntries()

	// Add the latest due time that has passed without items, and then the future due times that need items now.
	if !p.isRestarted {
		if len(p.added) > 0 && p.Last.After(p.addedTime()) {
			p.rewind(rule.Latest(p.Start, p.addedTime()))
		}
		p.catchUp(rule, datetime.Later(p.Start, p.Last))
	}
	p.addUpcoming(s)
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
// previousStart is when the previous rule took effect or was interrupted, or zero if the schedule was suspended.
func (p *planBuilder) restart(status *v1alpha1.WorkItemScheduleStatus, previousStart time.Time) {
	p.Start = p.now
	p.isRestarted = status.ObservedSchedule != "" // A schedule that has never been active has no previous rule.
	p.previous = parseObservedRule(status)
	if previousStart.IsZero() {
		return // The due times that passed while the schedule was suspended are skipped.
	}
	// If the edit fixes an invalid spec, such as a mistyped time zone, the user has meant the new rule since that mistake.
	if isFix := !p.Interrupted.IsZero(); isFix && !p.rule.Latest(p.Interrupted, p.now).IsZero() {
		p.catchUp(p.rule, p.Interrupted)
		p.Due = slices.DeleteFunc(p.Due, p.isDone)
		p.Missed = slices.DeleteFunc(p.Missed, p.isDone)
		return
	}
	// Catch up on the previous rule. For example, a due time passed while the planner was down, and a user then edited the schedule.
	outstanding := p.previous
	if !p.previous.shouldMove() && !p.rule.shouldMove() {
		// Both rules skip excluded days. If the edit has excluded the day of that due time, the user wants no items for the day.
		outstanding.exclusions = slices.Concat(p.previous.exclusions, p.rule.exclusions)
	}
	p.catchUp(outstanding, datetime.Later(previousStart, p.Last))
	p.addMovedToPast(p.previous, p.now)
	p.addMovedWithinDay(previousStart)
}

// addMovedWithinDay adds the next deadline of the previous rule if the edit moves it to an hour of its day that has passed.
//
// For example, a monthly deadline is at 17:00 today. At noon, a user changes the hour to 09:00, or the time zone to one in which
// it is evening. The month would otherwise have no deadline.
func (p *planBuilder) addMovedWithinDay(previousStart time.Time) {
	next := p.previous.Next(p.now)
	if next.IsZero() {
		return
	}
	day := p.previous.toWallClock(next).Truncate(dayLength)
	if !p.Last.IsZero() && !p.previous.toWallClock(p.Last).Before(day) {
		return // That day has items already.
	}
	beforeDay := p.rule.resolveLocalTime(day).Add(-time.Second)
	moved := p.rule.Latest(beforeDay, p.rule.resolveLocalTime(computeEndOfDay(day)))
	if moved.After(p.now) {
		return // The deadline is still ahead, and gets its items in the usual way.
	}
	if moved.After(datetime.Later(previousStart, p.Last)) { // moved is zero if the edit has removed that day.
		p.Due = append(p.Due, moved)
		p.Last = moved
	}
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
	p.addMissed(rule, since, latest.Add(-time.Second))
	p.Due = append(p.Due, latest)
	p.Last = latest
}

// addMissed lists the due times in (since, until] in p.Missed.
func (p *Plan) addMissed(rule Rule, since, until time.Time) {
	for due := rule.Next(since); !due.IsZero() && !due.After(until); due = rule.Next(due) {
		if len(p.Missed) == maxMissed {
			p.MoreMissed = true
			return
		}
		p.Missed = append(p.Missed, due)
	}
}

// isCreated reports whether the status records that a due time has got its items.
func (p *planBuilder) isCreated(due time.Time) bool {
	return !due.After(p.lastCreated) && p.previous.isDueTime(due)
}

// isDone reports whether a due time needs no more items. Creating them again would restore one that a user deleted.
func (p *planBuilder) isDone(due time.Time) bool { return len(p.added) == 0 && p.isCreated(due) }

// rewind sets Last back. It means that all due times up to Last have their items, which an edit can make untrue. For example, the
// items for the 20th were created in advance, and the new rule is due on the 18th, or there is another entry.
func (p *planBuilder) rewind(last time.Time) {
	p.Last = last
	p.lastIfNoneCreated = last
}

// addUpcoming adds the future due times whose creation time has come to p.Due, and those whose items were created without the added
// entries. It stores the first other due time in p.Next.
func (p *planBuilder) addUpcoming(s *v1alpha1.WorkItemSchedule) {
	if p.isRestarted && p.lastCreated.After(p.now) {
		p.rewind(time.Time{})
	}
	handledUntil := datetime.Later(p.Start, p.Last)
	previous := datetime.Later(handledUntil, p.now)
	for due := p.rule.Next(previous); !due.IsZero(); due = p.rule.Next(due) {
		if creationTime := CreationTime(s, previous, due); creationTime.After(p.now) && !p.isCreated(due) {
			p.Next = due
			p.RequeueAt = creationTime
			return
		}
		if !p.isDone(due) {
			p.Due = append(p.Due, due)
		}
		p.Last = due
		previous = due
	}
}
