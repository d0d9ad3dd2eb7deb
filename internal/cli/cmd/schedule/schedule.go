// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// NewCommand returns the "schedule" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	return cmdutil.NewGroup("schedule", "List, preview, suspend, resume and run schedules",
		newListCommand(f), newPreviewCommand(f), newRunNowCommand(f),
		newSuspendCommand(f, &cobra.Command{
			Use:   "suspend NAME...",
			Short: "Stop schedules from creating work items",
			Long: `Suspend schedules so that they create no new work items. Existing items are not affected. Due times that pass
while a schedule is suspended are skipped.`,
			Example: `  # Suspend a schedule
  kubectl workitem schedule suspend access-review`,
		}, true),
		newSuspendCommand(f, &cobra.Command{
			Use:   "resume NAME...",
			Short: "Resume suspended schedules",
			Long:  `Resume suspended schedules. They create work items again, starting with the next due time.`,
			Example: `  # Resume a schedule
  kubectl workitem schedule resume access-review`,
		}, false))
}
