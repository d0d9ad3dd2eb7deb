// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

func newListCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls", "get"},
		Short:   "List schedules by next due time",
		Long: `List schedules by next due time. Suspended and invalid schedules come last.

SCHEDULE shows the cron expression or the interval. -o wide adds the start of an interval and the excluded dates.

STATE shows Active, Suspended or the reason why the schedule creates no items. ProviderNotFound means that
its items cannot notify a provider, NobodyToNotify that they have none, and ClassNotFound that their class is missing.
Use -o wide to see the full message.

DIGEST shows how far ahead a schedule with spec.digest looks, such as 30d.`,
		Example: `  # List the schedules in all namespaces with their status messages
  kubectl workitem schedule list -A -o wide`,
		Args: cobra.NoArgs,
	}
	l := resource.NewListing(f, cmd, scheduleTable(f))
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		schedules := &v1alpha1.WorkItemScheduleList{}
		return l.Print(cmd.Context(), schedules, func() { slices.SortFunc(schedules.Items, compareSchedules) })
	}
	return cmd
}

func scheduleTable(f *cmdutil.Factory) *printers.Table {
	return &printers.Table{
		Columns: []metav1.TableColumnDefinition{
			{Name: "Name"},
			{Name: "Schedule"},
			{Name: "Time zone"},
			{Name: "Next due"},
			{Name: "Open"},
			{Name: "State"},
			{Name: "Title", Priority: 1},
			{Name: "Message", Priority: 1},
			{Name: "Digest"},
			{Name: "Start", Priority: 1},
			{Name: "Exclude", Priority: 1},
		},
		Droppable: []string{"Open", "Time zone", "Digest"},
		Cells: printers.CellsOf(func(s *v1alpha1.WorkItemSchedule) []any {
			state, message := describeState(s)
			within := display.None
			if s.Spec.Digest != nil {
				within = s.Spec.Digest.Within
			}
			rule, start, exclude := describeRule(&s.Spec)
			return []any{
				s.Name,
				rule,
				cmp.Or(s.Spec.TimeZone, "UTC"),
				display.RelativeTime(upcomingDueTime(s), f.Clock.Now()),
				fmt.Sprint(s.Status.OpenItems),
				state,
				s.Spec.Template.Spec.Title,
				printers.OrNone(message),
				within,
				printers.OrNone(start),
				printers.OrNone(exclude),
			}
		}),
	}
}

// describeRule returns the SCHEDULE, START and EXCLUDE cells of a schedule.
func describeRule(spec *v1alpha1.WorkItemScheduleSpec) (rule, start, exclude string) {
	r := spec.Recurrence
	if r == nil {
		return printers.OrNone(spec.Schedule), "", ""
	}
	rule = cmp.Or(r.Cron, "every "+r.Every)
	if len(r.Exclude) > 0 {
		rule += " with exclusions"
	}
	return rule, r.Start, strings.Join(cmdutil.ToStrings(r.Exclude), ",")
}

// describeState returns the STATE and MESSAGE cells of a schedule. The message gives the reason why no items are
// created, or reports a missing provider or class, missed due times, outdated items or a misleading setting.
func describeState(s *v1alpha1.WorkItemSchedule) (state, message string) {
	ready := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionReady)
	notice := cmp.Or(
		meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionMissedTimes),
		meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionItemsOutdated),
		meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionMisleading),
	)
	if notice != nil {
		message = notice.Message
	}
	providerMissing := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionProviderMissing)
	degraded := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionDegraded)
	switch {
	case s.Spec.Suspend:
		return v1alpha1.ReasonSuspended, message
	case ready == nil:
		return display.None, "the operator has not reconciled the schedule yet"
	case ready.Status != metav1.ConditionTrue:
		return ready.Reason, ready.Message
	case degraded != nil:
		return degraded.Reason, degraded.Message
	case providerMissing != nil:
		return providerMissing.Reason, providerMissing.Message
	}
	return "Active", message
}

// upcomingDueTime falls back to nextDueTime for a stored status that has no upcomingDueTime.
func upcomingDueTime(s *v1alpha1.WorkItemSchedule) *metav1.Time {
	return cmp.Or(s.Status.UpcomingDueTime, s.Status.NextDueTime)
}

func compareSchedules(a, b v1alpha1.WorkItemSchedule) int {
	byDueTime := datetime.CompareZeroLast(apiutil.TimeOf(upcomingDueTime(&a)), apiutil.TimeOf(upcomingDueTime(&b)))
	return cmp.Or(byDueTime, cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}
