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
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// noNextDueTime is the value of --next that ignores spec.renewal.
const noNextDueTime = "none"

// NewCompleteCommand returns the "complete" command.
func NewCompleteCommand(f *cmdutil.Factory) *cobra.Command {
	o := &completeOptions{Factory: f}
	cmd := &cobra.Command{
		Use:        "complete NAME...",
		SuggestFor: []string{"done", "finish", "close", "resolve", "renew"},
		Short:      "Mark work items as completed",
		Long: `Mark work items as completed. The operator stops sending notifications for them. Providers with "onEnd: Notify",
such as PagerDuty, are notified of the completion. Use --wait to wait for those notifications, for example
before you delete the item.

The item records who completed it first, the time and the note. The completion applies to the current due time,
so setting a later due time reopens the item. With --due, it applies to that due time, and an item that has
already moved to a later one stays active. --due is required if a manifest or an import has replaced an
unfinished due time, and no notification has named the new one.

With --next, or if the item has spec.renewal, the item is renewed: it stays active for the next due time.
Applying its manifest or importing its row again does not revert that. A date keeps the item's time of day, and
a duration counts from now. If the item is late, so that a duration would shift its day, give a date instead.

To undo a completion or a renewal, use "reopen".`,
		Example: `  # Complete an item and leave a note
  kubectl workitem complete renew-ingress-certificate --note "serial 4711"

  # Complete this year's deadline and track the next one
  kubectl workitem complete renew-contract --next 1y

  # Complete an item, wait until its incidents are resolved, and delete it
  kubectl workitem complete renew --wait &&
    kubectl delete workitems.workitem.dev renew

  # Complete all items that have a label
  kubectl workitem complete $(kubectl workitem list -l sprint=41 -o name)`,
		Args:              cmdutil.RequireNames(v1alpha1.KindWorkItem),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	cmd.Flags().StringVar(&o.note, "note", "", "note to record with the completion")
	cmd.Flags().BoolVar(&o.action.TakeOver, "take-over", false, "replace another user's completion record")
	cmd.Flags().StringVar(&o.nextText, "next", "", "next due `time`, such as 1y or 2035-01-10, or "+noNextDueTime+" to ignore spec.renewal")
	flags := resource.ChangeFlags{Output: printers.AddObjectOutput(cmd, nil), Wait: resource.AddWaitFlags(cmd)}
	o.addDeadlineFlag(cmd, "complete")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if o.nextText != "" {
			args = cmdutil.RejoinTimeArg(&o.nextText, args)
		}
		if err := o.parseNext(); err != nil {
			return err
		}
		return o.changeItems(cmd, args, flags, o.complete)
	}
	return cmd
}

// completeOptions holds the parameters of one "complete" command.
type completeOptions struct {
	requester

	nextText string
	action   action.Complete
}

func (o *completeOptions) parseNext() error {
	if strings.EqualFold(strings.TrimSpace(o.nextText), noNextDueTime) {
		o.action.IsFinal = true
		return nil
	}
	now := o.Clock.Now()
	if err := cmdutil.CheckFutureFlag("next", o.nextText, now); err != nil {
		return err
	}
	next, err := cmdutil.ParseDueFlag("next", o.nextText, now)
	if err != nil || next == nil {
		return err
	}
	o.action.Next = new(newDate(next, o.nextText, now.Location()))
	o.WarnAboutTimeRange(o.nextText)
	return nil
}

func (o *completeOptions) complete(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
	if datetime.IsDay(o.nextText) {
		if _, err := cmdutil.ParseFutureDay("next", o.nextText, item, o.Clock.Now()); err != nil {
			return resource.ChangeResult{}, err
		}
	}
	request := o.action
	if request.Next != nil {
		request.Next = new(inItemZone(*request.Next, o.nextText, item, o.Clock.Now()))
	}
	result := o.apply(item, request)
	if err := o.findInputError(item, result); err != nil {
		return resource.ChangeResult{}, err
	}
	if result.Refusal == action.OtherDeadline && o.action.Next == nil {
		return o.due.skipOtherDeadline(item, result.Refusal), nil
	}
	if result.Refusal != action.NotRefused {
		return resource.ChangeResult{}, o.describeRefusal(item, result)
	}
	if result.IsAlreadyApplied() {
		return resource.ChangeResult{SkipReason: o.describeApplied(item, result.Target)}, nil
	}
	if result.NewDue != nil {
		if err := o.checkPeriod(item, result); err != nil {
			return resource.ChangeResult{}, err
		}
		o.WarnAboutMinutes(o.nextText, item)
	}
	return o.describeChange(item, result), nil
}

func (o *completeOptions) describeChange(item *v1alpha1.WorkItem, result action.Result) resource.ChangeResult {
	now := o.Clock.Now()
	seen := o.due.seen
	due := result.OldDue
	output := o.report(item, result, "completed")
	if result.Target == action.TargetEarlier {
		output.Operation += " for " + formatDueTime(item, seen, now)
		output.Notes = []string{"is due " + formatDueTime(item, due, now) + o.due.suggestCurrent(item)}
		return output
	}

	isRenewed := result.NewDue != nil
	switch {
	case seen != nil && due == nil:
		output.Notes = []string{"has no due time; a due time after " + formatDueTime(item, seen, now) + " makes it active again"}
	case seen != nil && !seen.Equal(due):
		output.Notes = []string{
			"is not due " + formatDueTime(item, seen, now) + "; it is completed for the due time " + formatDueTime(item, due, now),
		}
	case seen == nil && due != nil && !isRenewed:
		output.Notes = []string{"is completed for the due time " + formatDueTime(item, due, now)}
	}
	if isRenewed {
		output.Operation += ", next due " + formatDueTime(item, result.NewDue, now)
		output.Notes = append(output.Notes, describePassedReminders(item, now)...)
		output.Notes = append(output.Notes, describeTimeOfDay(item, o.nextText)...)
	}
	return output
}

// describeApplied explains why there is nothing to complete. It returns "" if the user has only repeated the command.
func (o *completeOptions) describeApplied(item *v1alpha1.WorkItem, target action.Target) string {
	now := o.Clock.Now()
	d := deadline.Of(item)
	if target == action.TargetRenewed {
		return "is already renewed to " + formatDueTime(item, d.Due, now) + o.due.suggestCurrent(item)
	}
	if target == action.TargetEarlier {
		return "is already completed for " + formatDueTime(item, o.due.seen, now) + " and is due " + formatDueTime(item, d.Due, now) +
			o.due.suggestCurrent(item)
	}
	if d.Completion != nil && d.Completion.By != o.user.Name {
		return describeCompletion(d.Completion, now)
	}
	return ""
}

func (o *completeOptions) describeRefusal(item *v1alpha1.WorkItem, result action.Result) error {
	now := o.Clock.Now()
	due := result.OldDue
	switch result.Refusal { //nolint:exhaustive // The other refusals belong to other actions.
	case action.DoneByAnotherUser:
		return fmt.Errorf("%s; use --take-over to replace the completion record", describeCompletion(deadline.LastCompletion(item), now))
	case action.GeneratedDueTime:
		return errGeneratedDueTime
	case action.NoDueTime:
		return errors.New(`has no due time to complete; use "reschedule" to set one`)
	case action.Finished:
		return errors.New(`is Cancelled; use "reopen" first`)
	case action.RenewedToAnotherTime:
		return fmt.Errorf(`is already renewed to %s; use "reschedule" to correct that time, or --due %s to complete it`,
			formatDueTime(item, due, now), formatDueTime(item, due, now))
	case action.OtherDeadline:
		return fmt.Errorf(`is not due %s but %s; use "reschedule" to change that due time`,
			formatDueTime(item, o.due.seen, now), formatDueTime(item, due, now))
	case action.AmbiguousZone:
		return fmt.Errorf("has no time zone, so it would next be due %s if days count in yours, but %s if they count in UTC; "+
			"set spec.timeZone, or give one of these times with --next",
			result.NewDue.In(now.Location()).Format(time.RFC3339), result.OtherDue.In(now.Location()).Format(time.RFC3339))
	case action.InThePast:
		return fmt.Errorf("would next be due %s, which is in the past; give a later time with --next", formatDueTime(item, result.NewDue, now))
	case action.NotAfterDueTime:
		return fmt.Errorf(`is due %s, and its next due time %s is not after that; give a later time with --next, or `+
			`use "reschedule" to bring the deadline forward`, formatDueTime(item, due, now), formatDueTime(item, result.NewDue, now))
	default:
		return fmt.Errorf("cannot be completed: %s", result.Refusal)
	}
}
