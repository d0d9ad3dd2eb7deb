// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
)

const (
	// maxAhead limits the number of due times between now and the longest reminder. More is a misconfiguration that
	// would flood the API server with items.
	maxAhead = 400
	// maxItemsAhead limits their items, of which each due time has one for each entry.
	maxItemsAhead = 10_000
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
	// ObservedEntries is the value of status.observedEntries once the items have been created.
	ObservedEntries []v1alpha1.ObservedEntry
	// Interrupted is since when an invalid spec has kept the schedule from creating items, or zero if none has. The status keeps
	// it until it records a Start.
	Interrupted time.Time
	// Started is status.startedDueTimes before any item is created, plus the due times at which added entries lack their items.
	Started []v1alpha1.StartedDueTime
	entries []v1alpha1.ScheduledFor
	// lastIfNoneCreated is the value of Last if none of the items is created.
	lastIfNoneCreated time.Time
	// Next is the following due time, or zero if there is none. RequeueAt is when to call Decide again, normally the time at
	// which the items for Next are created.
	Next, RequeueAt time.Time
}

// Decide computes which items a schedule needs at now, given its class in status.inherited. The error is meant for the schedule's author.
// The plan is valid even with an error: an invalid schedule creates no items, and catches up once it is fixed.
func Decide(s *v1alpha1.WorkItemSchedule, now time.Time) (Plan, error) {
	rule, lead, err := parseSchedule(s)
	if s.Spec.Suspend {
		return suspendedPlan(s, now), err
	}
	if err != nil {
		return interruptedPlan(s, now), err
	}
	limit := min(maxAhead, maxItemsAhead/len(Entries(s)))
	if hasMoreDueTimes(rule, limit, now, now.Add(lead)) {
		plan := interruptedPlan(s, now)
		plan.RequeueAt = now.Add(time.Hour) // There may be fewer due times later in the year.
		return plan, fmt.Errorf("more than %d due times, or %d items, fall within the longest reminder period: "+
			"shorten the reminders, make the schedule less frequent or remove entries", maxAhead, maxItemsAhead)
	}
	return buildPlan(s, rule, now), nil
}

// parseSchedule validates a schedule, and returns its rule and its LeadTime.
func parseSchedule(s *v1alpha1.WorkItemSchedule) (rule Rule, lead time.Duration, err error) {
	rule, err = ParseSpec(&s.Spec)
	if err != nil {
		return Rule{}, 0, err
	}
	lead, err = LeadTime(&s.Spec.Template.Spec)
	if err != nil {
		return Rule{}, 0, err
	}
	if s.Spec.Digest != nil {
		if _, err := digest.NewQuery(s); err != nil {
			return Rule{}, 0, err
		}
	}
	return rule, lead, nil
}

// LastDueTimeAfter returns the value for status.lastDueTime once the planner has created the items for p.Due[:count]. count is
// less than len(p.Due) if the planner stopped early, for example because the API server rejected an item.
//
// ok is false if the first remaining due time is from before the current rule took effect. The caller must then leave the
// previous rule in the status, because the next reconcile needs the previous rule to find that due time again.
func (p Plan) LastDueTimeAfter(count int) (last time.Time, ok bool) {
	if count == len(p.Due) {
		return p.Last, true
	}
	if firstRemaining := p.Due[count]; !firstRemaining.After(p.Start) {
		return time.Time{}, false
	}
	if count == 0 {
		return p.lastIfNoneCreated, true
	}
	return p.Due[count-1], true
}

// LeadTime returns how long before its due time an item is created, so that it exists in time for its first reminder. Months differ
// in length, so a reminder such as 1mo counts as 31 days.
func LeadTime(template *v1alpha1.WorkItemTemplateSpec) (time.Duration, error) {
	var lead time.Duration
	for _, reminder := range template.Reminders {
		before, err := datetime.ParseLeadTime(reminder.Before)
		if err != nil {
			return 0, fmt.Errorf("template.spec.reminders has an invalid before value %q: %w", reminder.Before, err)
		}
		longest := before.Longest()
		if hasZone := template.TimeZone != "" || template.AllDay; hasZone && before.Months() > 0 {
			longest += time.Hour // Daylight saving time can end during those months.
		}
		lead = max(lead, longest)
	}
	return lead, nil
}

// CreationTime returns when a valid schedule creates the items for a due time. previous is the due time before that one, or any later
// time that has passed.
//
// A class is written for many kinds of work, so its reminders reach back only to the previous due time. With a reminder of 30d, a daily
// schedule would otherwise have 30 open items.
func CreationTime(s *v1alpha1.WorkItemSchedule, previous, due time.Time) time.Time {
	template := s.Spec.Template.Spec
	if !inheritsReminders(s) {
		lead, _ := LeadTime(&template)
		return due.Add(-lead)
	}
	template.Reminders = s.Status.Inherited.Reminders
	lead, _ := LeadTime(&template) // The API server has validated the class.
	return datetime.Later(due.Add(-lead), previous)
}

func inheritsReminders(s *v1alpha1.WorkItemSchedule) bool {
	return UsesClass(s) && s.Spec.Template.Spec.Reminders == nil && s.Status.Inherited != nil
}

// hasMoreDueTimes reports whether a rule has more than limit due times in (from, until].
func hasMoreDueTimes(rule Rule, limit int, from, until time.Time) bool {
	at := from
	for range limit + 1 {
		at = rule.Next(at)
		if at.IsZero() || at.After(until) {
			return false
		}
	}
	return true
}

// UpcomingDueTime returns the next due time that needs items, or zero if there is none. It treats a suspended schedule as resumed.
// The result is in the past if the planner has yet to catch up on a due time.
func UpcomingDueTime(s *v1alpha1.WorkItemSchedule, now time.Time) (time.Time, error) {
	resumed := s.DeepCopy()
	resumed.Spec.Suspend = false
	plan, err := Decide(resumed, now)
	if len(plan.Due) > 0 {
		return plan.Due[0], err
	}
	return plan.Next, err
}
