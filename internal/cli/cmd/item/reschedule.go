// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

var errGeneratedDueTime = errors.New(`gets its due time from its schedule or source; change it there, or use "snooze"`)

// NewRescheduleCommand returns the "reschedule" command.
func NewRescheduleCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:        "reschedule NAME... --to TIME",
		SuggestFor: []string{"move", "extend"},
		Short:      "Move the due time of work items",
		Long: `Move the due time of work items without completing them, and end any snooze. If you give only a date, the
item keeps its time of day.

The new time is stored in spec.rescheduled, so applying the item's manifest or importing its row again does not
revert it. If the due time in the manifest or the row changes, that one applies.

To complete an item and set its next due time, use "complete --next".`,
		Example: `  # Move a deadline
  kubectl workitem reschedule file-report --to 2027-03-15`,
		DisableFlagsInUseLine: true,
		Args:                  cmdutil.RequireNames(v1alpha1.KindWorkItem),
		ValidArgsFunction:     cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	var text string
	cmd.Flags().StringVar(&text, "to", "", "the new due `time`, such as "+cmdutil.TimeExamples)
	flags := resource.ChangeFlags{Output: printers.AddObjectOutput(cmd, nil)}
	action := addNoteFlag(cmd, v1alpha1.ActionRescheduled)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		args = cmdutil.RejoinTimeArg(&text, args)
		to, err := cmdutil.ParseFutureFlag("to", text, f.Clock.Now())
		if err != nil {
			return err
		}
		if to == nil {
			return cmdutil.UsageErrorf("specify the new due time, such as --to 2027-03-01")
		}
		f.WarnAboutTimeRange(text)
		return action.changeItems(f, cmd, args, flags, func(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
			return reschedule(item, keepTimeOfDay(to, text, item, f.Clock.Now()), f.Clock.Now())
		})
	}
	return cmd
}

func reschedule(item *v1alpha1.WorkItem, to *metav1.Time, now time.Time) (resource.ChangeResult, error) {
	switch {
	case !deadline.CanReschedule(item):
		return resource.ChangeResult{}, errGeneratedDueTime
	case item.Wanted() == v1alpha1.StateCompleted:
		return resource.ChangeResult{}, errors.New(`is Completed; use "complete --next" to set its next due time, or "reopen" first`)
	case !lifecycle.IsActive(item):
		return resource.ChangeResult{}, fmt.Errorf(`is %s; use "reopen" first`, item.Spec.State)
	case !to.After(now):
		return resource.ChangeResult{}, fmt.Errorf("would be due %s, which is in the past; add a time of day", printers.LocalTime(to, now))
	case !to.Equal(item.DueAt()) || !to.Equal(item.CurrentDueTime()):
		lifecycle.Action{Time: now}.Reschedule(item, to)
	}
	return resource.ChangeResult{Operation: "rescheduled to " + printers.LocalTime(to, now), Note: describePassedReminders(item, now)}, nil
}

// keepTimeOfDay returns a flag's parsed time. If its text is only a date, that gets the item's time of day, as on the answer page.
func keepTimeOfDay(at *metav1.Time, text string, item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	day, isDay, err := datetime.Parse(text, now.Location())
	if due := item.CurrentDueTime(); err == nil && isDay && due != nil {
		return apiutil.Timestamp(datetime.AtTimeOfDay(day, due.In(now.Location())))
	}
	return at
}

func describePassedReminders(item *v1alpha1.WorkItem, now time.Time) string {
	if !lifecycle.HasOnlyPassedReminders(item, now) {
		return ""
	}
	return "has no reminder left before its new due time, because their times have passed"
}
