// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"cmp"
	"fmt"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// NewCompleteCommand returns the "complete" command.
func NewCompleteCommand(f *cmdutil.Factory) *cobra.Command {
	o := &completeOptions{Factory: f}
	cmd := &cobra.Command{
		Use:        "complete NAME...",
		SuggestFor: []string{"done", "finish", "close", "resolve", "renew"},
		Short:      "Mark work items as completed",
		Long: `Mark work items as completed. The operator stops sending notifications for them. Providers with "onEnd: Tell",
such as PagerDuty, are notified of the completion. Use --wait to wait for those notifications, for example
before you delete the item.

The item records who completed it first, the time and the note. The completion applies to the current due time,
so setting a later due time reopens the item. With --due, it applies to that due time, and an item that has
already moved to a later one stays active.

With --next, or if the item has spec.renewal, the item is renewed: it stays active for the next due time.
Applying its manifest or importing its row again does not revert that. A date keeps the item's time of day, and
a duration counts from now.

To undo a completion or a renewal, use "reopen".`,
		Example: `  # Complete an item and leave a note
  kubectl workitem complete renew-ingress-certificate --note "serial 4711"

  # Complete this year's deadline and track the next one
  kubectl workitem complete renew-contract --next 2028-01-10

  # Complete an item, wait until its incidents are resolved, and delete it
  kubectl workitem complete renew --wait &&
    kubectl delete workitems.workitem.dev renew

  # Complete all items that have a label
  kubectl workitem complete $(kubectl workitem list -l sprint=41 -o name)`,
		Args:              cmdutil.RequireNames(v1alpha1.KindWorkItem),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	cmd.Flags().StringVar(&o.note, "note", "", "note to record with the completion")
	cmd.Flags().BoolVar(&o.takeOver, "take-over", false, "replace another user's completion record")
	cmd.Flags().StringVar(&o.nextText, "next", "", "next due `time`, such as 2028-01-10, or "+noNextDueTime+" to ignore spec.renewal")
	flags := resource.ChangeFlags{Output: printers.AddObjectOutput(cmd, nil), Wait: resource.AddWaitFlags(cmd)}
	o.deadline = addDeadlineFlag(f, cmd, "complete")
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if err := cmdutil.CheckNotEmpty(cmd.Flags(), "next"); err != nil {
			return err
		}
		if o.nextText != "" {
			args = cmdutil.RejoinTimeArg(&o.nextText, args)
		}
		if err := o.parseNext(); err != nil {
			return err
		}
		o.by, err = lookUpUser(cmd.Context(), f)
		if err != nil {
			return err
		}
		return resource.ChangeItems(f, cmd, args, flags, o.completeOrRenew)
	}
	return cmd
}

// completeOptions holds the parameters of one "complete" command.
type completeOptions struct {
	*cmdutil.Factory

	by, note string
	takeOver bool
	deadline *deadlineFlag
	// next and isFinal are the parsed nextText.
	nextText string
	next     *metav1.Time
	isFinal  bool
}

// complete completes an item for the due time that --due names, or else for its current one. The result is the same as
// if the user had completed the item before it was rescheduled.
func (o *completeOptions) complete(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
	seen := o.deadline.seen
	due := item.CurrentDueTime()
	switch {
	case seen == nil || seen.Equal(due):
	case seen.Before(due):
		return o.completeEarlier(item)
	// For a source, another date is another deadline, even if it is earlier.
	case !lifecycle.IsActive(item), item.Labels[v1alpha1.LabelSource] != "":
		return o.deadline.skipOutdated(item), nil
	}
	result, err := o.record(item, cmp.Or(due, seen), item.Wanted() == v1alpha1.StateCompleted)
	result.Warning = o.deadline.describeMove(item)
	switch {
	case seen != nil && due == nil:
		result.Note = "has no due time; a due time after " + printers.Timestamp(seen) + " makes it active again"
	case seen != nil && !seen.Equal(due):
		result.Note = "is not due " + printers.Timestamp(seen) + "; it is completed for the due time " + printers.Timestamp(due)
	case seen == nil && due != nil && result.Warning == "":
		result.Note = "is completed for the due time " + printers.Timestamp(due)
	}
	return result, err
}

// completeEarlier records a completion for a due time before the item's current one, which leaves the item active.
func (o *completeOptions) completeEarlier(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
	seen := o.deadline.seen
	old := item.Spec.Completion
	hasLaterCompletion := old != nil && seen.Before(old.DueTime)
	if hasLaterCompletion || !lifecycle.IsActive(item) {
		return o.deadline.skipOutdated(item), nil
	}
	result, err := o.record(item, seen, item.Spec.State == v1alpha1.StateCompleted && seen.Equal(old.DueTime))
	result.Operation += " for " + printers.Timestamp(seen)
	result.Note = "is due " + printers.Timestamp(item.CurrentDueTime()) + o.deadline.suggestCurrent(item)
	result.SkipReason = "is already completed for " + printers.Timestamp(seen) + " and " + result.Note
	return result, err
}

// record marks an item as completed for a due time. If it already is, the existing completion is kept, unless its author
// changes the note or --take-over is set.
func (o *completeOptions) record(item *v1alpha1.WorkItem, due *metav1.Time, isCompleted bool) (resource.ChangeResult, error) {
	first := item.Spec.Completion
	hasCompletion := isCompleted && first != nil
	isOwn := hasCompletion && first.By == o.by
	switch {
	case isCompleted && first == nil && o.note == "":
		return resource.ChangeResult{}, nil
	case isOwn && (o.note == "" || o.note == first.Note):
		return resource.ChangeResult{}, nil
	case isOwn:
		updated := *first
		updated.Note = o.note
		item.Spec.Completion = &updated
		return resource.ChangeResult{Operation: "completed"}, nil
	case hasCompletion && !o.takeOver && o.note == "":
		return resource.ChangeResult{SkipReason: describeCompletion(first, o.Clock.Now())}, nil
	case hasCompletion && !o.takeOver:
		return resource.ChangeResult{}, fmt.Errorf("%s; use --take-over to replace the completion record",
			describeCompletion(first, o.Clock.Now()))
	}
	lifecycle.Action{By: o.by, Note: o.note, Time: o.Clock.Now()}.CompleteFor(item, due)
	return resource.ChangeResult{Operation: "completed"}, nil
}
