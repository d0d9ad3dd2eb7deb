// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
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
item keeps its time of day, and the date is read in its time zone if it has one.

The new time is stored in spec.rescheduled, so applying the item's manifest or importing its row again does not
revert it. If the due time in the manifest or the row changes, that one applies, and the item warns of the time
that it replaced. To confirm the new due time and end that warning, reschedule the item to it.

To complete an item and set its next due time, use "complete --next".`,
		Example: `  # Move a deadline
  kubectl workitem reschedule file-report --to 6w`,
		DisableFlagsInUseLine: true,
		Args:                  cmdutil.RequireNames(v1alpha1.KindWorkItem),
		ValidArgsFunction:     cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	o := &rescheduleOptions{Factory: f}
	cmd.Flags().StringVar(&o.text, "to", "", "the new due `time`, such as "+cmdutil.TimeExamples)
	flags := resource.ChangeFlags{Output: printers.AddObjectOutput(cmd, nil)}
	o.addNoteFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		args = cmdutil.RejoinTimeArg(&o.text, args)
		if err := o.parseTo(); err != nil {
			return err
		}
		return o.changeItems(cmd, args, flags, o.reschedule)
	}
	return cmd
}

// rescheduleOptions holds the parameters of one "reschedule" command.
type rescheduleOptions struct {
	requester

	text string
	to   action.Date
	// pastErr is the usage error for a time in the past. Such a time is valid only if it confirms or restores an item's due time.
	pastErr error
}

func (o *rescheduleOptions) parseTo() error {
	now := o.Clock.Now()
	to, err := cmdutil.ParseDueFlag("to", o.text, now)
	if err != nil {
		return err
	}
	if to == nil {
		return cmdutil.UsageErrorf("specify the new due time, such as --to 2035-03-01")
	}
	o.to = newDate(to, o.text, now.Location())
	_, o.pastErr = cmdutil.ParseFutureFlag("to", o.text, now)
	o.WarnAboutTimeRange(o.text)
	return nil
}

func (o *rescheduleOptions) reschedule(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
	now := o.Clock.Now()
	result := o.apply(item, action.Reschedule{To: inItemZone(o.to, o.text, item, now)})
	if result.Refusal != action.NotRefused {
		return resource.ChangeResult{}, o.describeRefusal(item, result)
	}
	if result.IsAlreadyApplied() {
		return o.skipApplied("rescheduled"), nil
	}
	o.WarnAboutMinutes(o.text, item)
	output := o.report(item, result, "rescheduled to "+formatDueTime(item, result.NewDue, now))
	if !result.NewDue.Equal(result.OldDue) {
		output.Notes = describePassedReminders(item, now)
	}
	output.Notes = append(output.Notes, describeTimeOfDay(item, o.text)...)
	return output, nil
}

// describeTimeOfDay returns a note if the user has entered a time of day for an all-day item.
func describeTimeOfDay(item *v1alpha1.WorkItem, entered string) []string {
	_, isPeriod := parseCalendarPeriod(strings.TrimSpace(entered))
	if !deadline.IsAllDay(item) || entered == "" || datetime.IsDay(entered) || isPeriod {
		return nil
	}
	return []string{"notifies at that time, but is on time for the whole day while it has spec.dueDate or spec.allDay"}
}

func (o *rescheduleOptions) describeRefusal(item *v1alpha1.WorkItem, result action.Result) error {
	switch {
	case o.pastErr != nil:
		return fmt.Errorf("cannot be rescheduled: %w", o.pastErr)
	case result.Refusal == action.GeneratedDueTime:
		return errGeneratedDueTime
	case result.Refusal == action.InThePast:
		return fmt.Errorf("would be due %s, which is in the past; add a time of day", formatDueTime(item, result.NewDue, o.Clock.Now()))
	case deadline.Of(item).IsCompleted():
		return errors.New(`is Completed; use "complete --next" to set its next due time, or "reopen" first`)
	}
	return fmt.Errorf(`is %s; use "reopen" first`, item.Spec.State)
}

// describePassedReminders says whether a reminder is still sent, if the times of all have passed.
func describePassedReminders(item *v1alpha1.WorkItem, now time.Time) []string {
	if !deadline.HasOnlyPassedReminders(item, now) {
		return nil
	}
	if len(lifecycle.ImmediateFirings(item, nil, now)) > 0 {
		return []string{"notifies now of its new due time"}
	}
	if next := lifecycle.NextNotification(item, nil, now); next.Transition == v1alpha1.TransitionReminder {
		return []string{"sends one reminder of its new due time, on " + formatDueTime(item, apiutil.Timestamp(next.At), now)}
	}
	return []string{"has no reminder left before its new due time, because their times have passed"}
}
