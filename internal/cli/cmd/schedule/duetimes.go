// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"cmp"
	"fmt"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

const (
	dueTimeLayout = "Mon 2006-01-02 15:04"
	// maxSkippedRows limits the rows for consecutive skipped days, because an excluded range can span years.
	maxSkippedRows = 14
)

// printDueTimes prints a schedule's next due times and the excluded days among them.
func printDueTimes(f *cmdutil.Factory, s *v1alpha1.WorkItemSchedule, rule recurrence.Rule, count int) {
	fmt.Fprintf(f.Out, "Next due times (%s):\n", term.Sanitize(cmp.Or(s.Spec.TimeZone, "UTC")))
	skipped := 0
	for _, entry := range rule.ListUpcoming(f.Clock.Now(), count) {
		if entry.ExcludedBy != "" {
			if skipped++; skipped <= maxSkippedRows {
				fmt.Fprintf(f.Out, "  %s  skipped (excluded by %s)\n", entry.Time.Format(dueTimeLayout), entry.ExcludedBy)
			}
			continue
		}
		if skipped > maxSkippedRows {
			fmt.Fprintf(f.Out, "  ... and %d more skipped\n", skipped-maxSkippedRows)
		}
		skipped = 0
		fmt.Fprintf(f.Out, "  %s\n", entry.Time.Format(dueTimeLayout))
	}
}

// printSpecWarnings reports the settings of a schedule that probably do not mean what their author intended.
func printSpecWarnings(f *cmdutil.Factory, s *v1alpha1.WorkItemSchedule) {
	for _, warning := range recurrence.ListWarnings(&s.Spec) {
		fmt.Fprintln(f.MessageWriter(), "Warning: "+term.Sanitize(warning))
	}
}
