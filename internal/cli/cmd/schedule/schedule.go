// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// NewCommand returns the "schedule" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	return cmdutil.NewGroup("schedule", "See, stop and hurry work that comes back",
		newListCommand(f), newRunNowCommand(f),
		newSuspendCommand(f, &cobra.Command{
			Use:   "suspend NAME...",
			Short: "Stop schedules from making work items",
			Long: `Stop schedules from making work items. Those that exist stay as they are, and what is due until "resume" is not made
up for.`,
			Example: "  kubectl workitem schedule suspend access-review",
		}, true),
		newSuspendCommand(f, &cobra.Command{
			Use:     "resume NAME...",
			Short:   "Let schedules make work items again",
			Long:    `Let schedules make work items again, from the next due time on.`,
			Example: "  kubectl workitem schedule resume access-review",
		}, false))
}
