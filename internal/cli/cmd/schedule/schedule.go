// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
)

// NewCommand returns the "schedule" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	schedules := resource.Suspendable{Kind: v1alpha1.KindWorkItemSchedule, New: func() (client.Object, *bool) {
		s := &v1alpha1.WorkItemSchedule{}
		return s, &s.Spec.Suspend
	}}
	return cmdutil.NewGroup("schedule", "List, preview, suspend, resume and run schedules",
		newListCommand(f), newPreviewCommand(f), newRunNowCommand(f),
		resource.NewSuspendCommand(f, schedules, true, &cobra.Command{
			Use:   "suspend NAME...",
			Short: "Stop schedules from creating work items",
			Long: `Suspend schedules so that they create no new work items. Existing items are not affected. Due times that pass
while a schedule is suspended are skipped.`,
			Example: `  # Suspend a schedule
  kubectl workitem schedule suspend access-review`,
		}),
		resource.NewSuspendCommand(f, schedules, false, &cobra.Command{
			Use:   "resume NAME...",
			Short: "Resume suspended schedules",
			Long:  `Resume suspended schedules. They create work items again, starting with the next due time.`,
			Example: `  # Resume a schedule
  kubectl workitem schedule resume access-review`,
		}))
}
