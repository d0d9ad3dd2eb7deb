// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"fmt"
	"regexp"
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// ListWarnings describes the valid settings of a schedule that probably do not mean what their author intended. Each
// warning starts with the path of its field and names an alternative.
func ListWarnings(spec *v1alpha1.WorkItemScheduleSpec) []string {
	return listRetentionWarnings(spec.KeepFinished)
}

var onlyMinutes = regexp.MustCompile(`^(\d+)m$`)

// listRetentionWarnings reports a number of minutes that is small enough to have been meant as months.
func listRetentionWarnings(keepFinished string) []string {
	const maxMonths, daysPerMonth, maxDays = 120, 31, 3640
	match := onlyMinutes.FindStringSubmatch(keepFinished)
	if match == nil {
		return nil
	}
	count, err := strconv.Atoi(match[1])
	if err != nil || count > maxMonths {
		return nil
	}
	return []string{fmt.Sprintf("spec.keepFinished %s is in minutes, not months, so finished items are deleted almost immediately; "+
		"for months, use %dd", keepFinished, min(count*daysPerMonth, maxDays))}
}
