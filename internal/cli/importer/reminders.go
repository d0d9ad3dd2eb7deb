// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// reminderSpellings rewrites "3 months; 1 week" to "3mo,1w".
var reminderSpellings = strings.NewReplacer(" years", "y", " year", "y", " months", "mo", " month", "mo", " weeks", "w", " week", "w",
	" days", "d", " day", "d", " hours", "h", " hour", "h", ";", ",")

// addReminders puts the periods of a cell before the reminders of --remind, and skips duplicates.
func addReminders(defaults []v1alpha1.Reminder, text string) ([]v1alpha1.Reminder, error) {
	seen := map[datetime.LeadTime]bool{}
	for _, reminder := range defaults {
		lead, _ := datetime.ParseLeadTime(reminder.Before) // The flag has been validated.
		seen[lead] = true
	}
	var added []v1alpha1.Reminder
	periods := reminderSpellings.Replace(strings.ToLower(collapseWhitespace(text)))
	for period := range strings.SplitSeq(periods, ",") {
		period = strings.TrimSpace(period)
		lead, err := datetime.ParseLeadTime(period)
		if err != nil {
			return nil, errors.New("the value is not a period before the due date; use one such as 3mo or 90d, or several with commas")
		}
		if !seen[lead] {
			added = append(added, v1alpha1.Reminder{Before: period})
		}
		seen[lead] = true
	}
	return slices.Concat(added, defaults), nil
}
