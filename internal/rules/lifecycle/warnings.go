// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// ListWarnings returns the part of ListProblems that leaves no notification undelivered: the ways in which an item is probably
// not what its users expect.
func ListWarnings(item *v1alpha1.WorkItem, now time.Time) []Problem {
	var problems []Problem
	d := deadline.Of(item)
	// A dropped date is the same change, and its remedy also restores that date.
	if finishedDue, hasMoved := history.FindMoveAfterFinishing(item, now); hasMoved && !d.HasDroppedDay() {
		state := strings.ToLower(string(d.StateAt(now)))
		message := conditions.MovedWhileFinished.With(cmp.Or(apiutil.FormatTimestamp(finishedDue), "none"), state)
		if d.IsCompleted() {
			message += conditions.ConfirmCompletion
		}
		problems = append(problems, Problem{Reason: v1alpha1.ReasonMovedWhileFinished, Message: message})
	}
	if history.SnoozeHidesDueTime(item, now) {
		problems = append(problems, Problem{Reason: v1alpha1.ReasonMovedWhileSnoozed, Message: conditions.MovedWhileSnoozed})
	}
	problems = append(problems, listReroutes(item)...)
	if d.HasDroppedDay() {
		problems = append(problems, Problem{Reason: v1alpha1.ConditionDueTimeDropped, Message: dueTimeDroppedCondition(item).message})
	}
	if c := misleadingCondition(item); !c.isAbsent() {
		problems = append(problems, Problem{Reason: c.reason, Message: c.message})
	}
	if unknown := deadline.ListUnknownZones(item); len(unknown) > 0 && d.IsActive() {
		zone := unknown[0]
		message := conditions.TimeZoneUnknown.With(zone.Field, zone.Name, datetime.SuggestZone(zone.Name))
		problems = append(problems, Problem{Reason: v1alpha1.ReasonTimeZoneUnknown, Message: message})
	}
	if message := describeZoneMismatch(item); message != "" && d.IsActive() {
		problems = append(problems, Problem{Reason: v1alpha1.ReasonTimeZoneMismatch, Message: message})
	}
	return problems
}
