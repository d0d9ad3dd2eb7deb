// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// ListWarnings returns the part of ListProblems that leaves no notification undelivered: the ways in which an item is probably
// not what its users expect.
func ListWarnings(item *v1alpha1.WorkItem, now time.Time) []Problem {
	item = WithMovedActions(item, now)
	d := deadline.Of(item)
	problems := slices.Concat(listSilenced(item, now), listReroutes(item))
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
