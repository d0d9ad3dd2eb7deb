// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"maps"
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// ListWarnings returns the probable mistakes in a source that can still work for some objects. Each starts with its field.
func (s *Source) ListWarnings() []string {
	var warnings []string
	expressions := map[string]*expression{
		"dueTimeExpression": s.date, "titleExpression": s.title, "descriptionExpression": s.description, "assigneeExpression": s.assignee,
		"classNameExpression": s.className,
	}
	for _, field := range slices.Sorted(maps.Keys(expressions)) {
		for _, invalid := range expressions[field].listInvalidDurations() {
			warnings = append(warnings, "spec."+field+": "+invalid.message)
		}
	}
	if keep, err := datetime.ParseLeadTime(s.spec.KeepWithdrawn); err == nil && keep.Longest() < revivalPeriod {
		warnings = append(warnings, "spec.keepWithdrawn: "+s.spec.KeepWithdrawn+" is less than a day, so missed deadlines leave "+
			"reports after 24 hours; m means minutes, so write months as in 12mo")
	}
	return append(warnings, itemfields.CheckTimeZone(&s.spec.Template.Spec)...)
}
