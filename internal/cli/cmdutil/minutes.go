// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

var minutesPattern = regexp.MustCompile(`^[1-9][0-9]?m$`)

// WarnAboutMinutes prints a warning if the text of an item's new due time is in minutes but was probably meant as months,
// such as 6m for an item with the reminder 30d.
func (f *Factory) WarnAboutMinutes(text string, item *v1alpha1.WorkItem) {
	text = strings.TrimSpace(text)
	if minutesPattern.MatchString(text) && hasPeriodInDays(item) {
		fmt.Fprintf(f.MessageWriter(),
			"Warning: %[1]s is in minutes, not months; write %[1]so for months, or 0h%[1]s to confirm minutes\n", text)
	}
}

// hasPeriodInDays reports whether an item has a reminder or an interval of at least a day.
func hasPeriodInDays(item *v1alpha1.WorkItem) bool {
	if item.Spec.Renewal != nil {
		return true // A day is the shortest renewal interval.
	}
	settings := item.Settings()
	periods := []string{settings.RepeatEvery}
	for _, reminder := range settings.Reminders {
		periods = append(periods, reminder.Before)
	}
	for _, text := range periods {
		period, err := datetime.ParseLeadTime(text)
		if err == nil && period.Longest() >= 24*time.Hour {
			return true
		}
	}
	return false
}
