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

// formatObservedSchedule returns the value of status.observedSchedule, such as "0 9 * * MON Europe/Berlin". The planner detects
// an edit by comparing this text with the stored text, so the text must cover every setting that affects the due times.
func formatObservedSchedule(spec *v1alpha1.WorkItemScheduleSpec) string {
	text := spec.Schedule
	if spec.Recurrence != nil {
		text = formatRecurrence(spec.Recurrence)
	}
	text = strings.Join(strings.Fields(text), " ") // A change of white space is not an edit.
	return text + " " + cmp.Or(spec.TimeZone, "UTC")
}

// formatRecurrence describes spec.recurrence for status.observedSchedule. The list of excluded dates can be too long for that
// field, so the text contains a hash of the list.
func formatRecurrence(r *v1alpha1.Recurrence) string {
	text := cmp.Or(r.Cron, "every "+r.Every+" from "+r.Start)
	if len(r.Exclude) > 0 {
		sum := sha256.Sum256(fmt.Append(nil, r.Exclude))
		text += fmt.Sprintf(" with exclusions %x", sum[:8])
	}
	// Skip is the default and adds no text, so that writing it out does not count as an edit.
	if _, isMoving := moves[r.OnExcluded]; isMoving {
		text += " moved to " + string(r.OnExcluded)
	}
	return text
}

// parseObservedRule returns the rule that was in effect when a status was written.
//
// It returns the zero Rule, which is never due, if the status records no rule, or if it was stored without
// status.observedRecurrence for a rule with an interval or exclusions. The planner then cannot know which due times already had
// items, and may recreate an item that a user deleted.
func parseObservedRule(status *v1alpha1.WorkItemScheduleStatus) Rule {
	lastSpace := strings.LastIndex(status.ObservedSchedule, " ") // The last word is the time zone.
	if lastSpace < 0 {
		return Rule{}
	}
	spec := v1alpha1.WorkItemScheduleSpec{Recurrence: status.ObservedRecurrence, TimeZone: status.ObservedSchedule[lastSpace+1:]}
	if spec.Recurrence == nil {
		spec.Schedule = status.ObservedSchedule[:lastSpace]
	}
	rule, _ := ParseSpec(&spec) // ParseSpec returns the zero Rule with any error.
	return rule
}
