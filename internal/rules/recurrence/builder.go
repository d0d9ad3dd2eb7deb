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

// buildPlan returns the plan of a schedule that is valid and not suspended. lead is its LeadTime.
func buildPlan(s *v1alpha1.WorkItemSchedule, rule Rule, lead time.Duration, now time.Time) Plan {
	last := apiutil.TimeOf(s.Status.LastDueTime)
	p := &planBuilder{rule: rule, now: now, Plan: Plan{
		ObservedSchedule:   formatObservedSchedule(&s.Spec),
		ObservedRecurrence: s.Spec.Recurrence,
		IsExtended:         rule.IsExtended(),
		Last:               last,
		lastIfNoneCreated:  last,
	}}

	// Find out when the rule took effect.
	recordedStart := findStartTime(&s.Status)
	isNew := s.Status.ObservedGeneration <= 0
	isUnchanged := !recordedStart.IsZero() && s.Status.ObservedSchedule == p.ObservedSchedule
	switch {
	case isNew:
		p.startAtCreation(s.CreationTimestamp.Time)
	case isUnchanged:
		p.Start = recordedStart
	default:
		p.restart(&s.Status, recordedStart)
	}

	// Add the due times that it has had since, and those whose reminders need an item by now.
	handledUntil := p.Start
	if !p.isRestarted { // After a restart, Last is from the previous rule and says nothing about this one.
		handledUntil = datetime.Later(p.Start, p.Last)
	}
	p.catchUp(rule, handledUntil)
	p.addUpcoming(datetime.Later(handledUntil, now), lead)
	return p.Plan
}

// startAtCreation makes the rule of a schedule that has never been reconciled take effect at the schedule's creation.
//
// PreviousWorkingDay can move the first deadline to before that, such as from Sunday to Friday for a schedule that is created on
// Saturday. That deadline still gets its items, unless the next one follows within about a month.
func (p *planBuilder) startAtCreation(created time.Time) {
	p.Start = created
	movesBackward := p.rule.move < 0
	if !movesBackward {
		return
	}
	if untilNext := p.rule.Next(created).Sub(created); untilNext < minMonthlyGap {
		return
	}
	withoutExclusions := Rule{pattern: p.rule.pattern, zone: p.rule.zone}
	p.addMovedToPast(withoutExclusions, created)
}

// restart makes the rule of a changed or resumed schedule take effect now, so that its past due times get no items. previousStart
// is when the previous rule took effect, or zero if the schedule was suspended or invalid.
func (p *planBuilder) restart(status *v1alpha1.WorkItemScheduleStatus, previousStart time.Time) {
	p.Start = p.now
	p.isRestarted = status.ObservedSchedule != "" // It is empty if the schedule has never been active.
	p.previous = parseObservedRule(status)
	if previousStart.IsZero() {
		return // The due times that passed while the schedule was suspended or invalid are skipped.
	}
	// The previous rule can have a due time without items, for example if the schedule was edited while the planner was down.
	// It still gets them, unless the edit skips its day. If either rule moves due times, the new exclusions do not apply to it.
	outstanding := p.previous
	if !p.previous.shouldMove() && !p.rule.shouldMove() {
		outstanding.exclusions = slices.Concat(p.previous.exclusions, p.rule.exclusions)
	}
	p.catchUp(outstanding, datetime.Later(previousStart, p.Last))
	p.addMovedToPast(p.previous, p.now)
}

// addMovedToPast adds the previous rule's next deadline if the current rule, which took effect at start, moves it into the past.
// If a user excludes Tuesday at noon on Monday, the deadline can move to Monday morning, and would otherwise get no item.
func (p *planBuilder) addMovedToPast(previous Rule, start time.Time) {
	if moved := p.rule.findMovedToPast(previous, start); moved.After(p.Last) {
		p.Due = append(p.Due, moved)
		p.Last = moved
	}
}

// catchUp handles a rule's due times in (since, now]. Only the latest gets its items, and the others are reported as missed.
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

// addUpcoming adds the due times after the given time that are at most lead from now. The first one beyond that becomes Next.
func (p *planBuilder) addUpcoming(after time.Time, lead time.Duration) {
	lastCreated := p.Last
	if p.isRestarted && lastCreated.After(p.now) {
		// If the previous rule has created the item for the 20th, and this rule is due on the 18th, a Last on the 20th would
		// mark the 18th as done.
		p.Last = time.Time{}
		p.lastIfNoneCreated = time.Time{}
	}
	for due := p.rule.Next(after); !due.IsZero(); due = p.rule.Next(due) {
		if creationTime := due.Add(-lead); creationTime.After(p.now) {
			p.Next = due
			p.RequeueAt = creationTime
			return
		}
		// A due time of both rules gets its items only once, even if a user has deleted them since.
		isCreatedByPreviousRule := !due.After(lastCreated) && p.previous.isDueTime(due)
		if !isCreatedByPreviousRule {
			p.Due = append(p.Due, due)
		}
		p.Last = due
	}
}
