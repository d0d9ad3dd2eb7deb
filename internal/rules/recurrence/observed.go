// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// formatObservedSchedule returns the value of status.observedSchedule, which changes whenever the due times may. The
// excluded dates would not fit, so it contains their hash.
func formatObservedSchedule(spec *v1alpha1.WorkItemScheduleSpec) string {
	text := spec.Schedule
	if r := spec.Recurrence; r != nil {
		text = cmp.Or(r.Cron, "every "+r.Every+" from "+r.Start)
		if len(r.Exclude) > 0 {
			sum := sha256.Sum256(fmt.Append(nil, r.Exclude))
			text += fmt.Sprintf(" with exclusions %x", sum[:8])
		}
		if moves[r.OnExcluded] != 0 {
			text += " moved to " + string(r.OnExcluded)
		}
	}
	text = strings.Join(strings.Fields(text), " ")
	return text + " " + cmp.Or(spec.TimeZone, "UTC")
}

// parseObservedRule returns the rule that a status records. If that is unknown, because an older operator dropped
// observedRecurrence, it returns the zero Rule, and a deleted item may be recreated.
func parseObservedRule(status *v1alpha1.WorkItemScheduleStatus) Rule {
	i := strings.LastIndex(status.ObservedSchedule, " ")
	if i < 0 {
		return Rule{}
	}
	spec := v1alpha1.WorkItemScheduleSpec{Recurrence: status.ObservedRecurrence, TimeZone: status.ObservedSchedule[i+1:]}
	if spec.Recurrence == nil {
		spec.Schedule = status.ObservedSchedule[:i]
	}
	rule, _ := ParseSpec(&spec)
	return rule
}
