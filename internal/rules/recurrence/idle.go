// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// idlePlan creates no items, and keeps the schedule's progress. Its Start is zero, which removes status.startTime.
func idlePlan(s *v1alpha1.WorkItemSchedule) Plan {
	last := apiutil.TimeOf(s.Status.LastDueTime)
	return Plan{
		ObservedSchedule:   s.Status.ObservedSchedule,
		ObservedRecurrence: s.Status.ObservedRecurrence,
		ObservedEntries:    observedEntries(s),
		Started:            s.Status.StartedDueTimes,
		entries:            Entries(s),
		Last:               last,
		lastIfNoneCreated:  last,
	}
}

// suspendedPlan returns the plan of a suspended schedule. Resuming it catches up on nothing, so the due times that passed while it
// was invalid are reported now.
func suspendedPlan(s *v1alpha1.WorkItemSchedule, now time.Time) Plan {
	plan := idlePlan(s)
	if interrupted := apiutil.TimeOf(s.Status.InterruptionTime); !interrupted.IsZero() {
		plan.addMissed(parseObservedRule(&s.Status), datetime.Later(interrupted, plan.Last), now)
	}
	return plan
}

// interruptedPlan returns the plan of a schedule that is invalid and not suspended.
func interruptedPlan(s *v1alpha1.WorkItemSchedule, now time.Time) Plan {
	plan := idlePlan(s)
	plan.Interrupted = interruptionStart(s, now)
	return plan
}

// interruptionStart returns the time from which an invalid schedule must catch up once it is fixed.
func interruptionStart(s *v1alpha1.WorkItemSchedule, now time.Time) time.Time {
	if recorded := interruptionTime(&s.Status); !recorded.IsZero() {
		return recorded
	}
	if isNew := s.Status.ObservedGeneration <= 0; isNew {
		return s.CreationTimestamp.Time
	}
	if wasSuspended := s.Status.StartTime == nil; wasSuspended {
		return now
	}
	// A due time may be outstanding already, because the planner was down or its item was rejected.
	handledUntil := datetime.Later(s.Status.StartTime.Time, apiutil.TimeOf(s.Status.LastDueTime))
	outstanding := parseObservedRule(&s.Status).Next(handledUntil)
	if outstanding.IsZero() || outstanding.After(now) {
		return now
	}
	return outstanding.Add(-time.Second)
}
