// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// NewCompleteCommand returns the "complete" command.
func NewCompleteCommand(f *cmdutil.Factory) *cobra.Command {
	var note string
	var takeOver bool
	cmd := &cobra.Command{
		Use:        "complete NAME...",
		SuggestFor: []string{"done", "finish", "close", "resolve"},
		Short:      "Mark work items as completed",
		Long: `Mark work items as completed. The operator stops sending notifications for them. Providers with "onEnd: Tell",
such as PagerDuty, are notified of the completion.

The item records who completed it first, the time and the note. The completion applies to the current due time,
so setting a later due time reopens the item.

To undo a completion, use "reopen".`,
		Example: `  # Complete an item and leave a note
  kubectl workitem complete renew-ingress-certificate --note "serial 4711"

  # Complete all items that have a label
  kubectl workitem complete $(kubectl workitem list -l sprint=41 -o name)`,
		Args:              cmdutil.RequireNames(v1alpha1.KindWorkItem),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	cmd.Flags().StringVar(&note, "note", "", "note to record with the completion")
	cmd.Flags().BoolVar(&takeOver, "take-over", false, "replace another user's completion record")
	output := printers.AddObjectOutput(cmd, nil)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c, err := f.Client()
		if err != nil {
			return err
		}
		// The user name is optional: failing to look it up does not block the completion.
		by, err := cmdutil.CurrentUser(cmd.Context(), c)
		f.Warn("could not record your user name", err)
		options := completeOptions{Factory: f, by: by, note: note, takeOver: takeOver}
		return resource.ChangeItems(f, cmd, args, output, options.complete)
	}
	return cmd
}

// completeOptions holds the parameters of one "complete" command.
type completeOptions struct {
	*cmdutil.Factory

	by, note string
	takeOver bool
}

// complete marks an item as completed. An existing completion is kept, unless its author changes the note or
// --take-over is set.
func (o *completeOptions) complete(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
	first, isCompleted := item.Spec.Completion, !lifecycle.IsActive(item) && item.Spec.State == v1alpha1.StateCompleted
	hasCompletion := isCompleted && first != nil
	switch {
	case isCompleted && o.note == "" && (first == nil || first.By == o.by), hasCompletion && first.By == o.by && first.Note == o.note:
		return resource.ChangeResult{}, nil
	case hasCompletion && first.By == o.by:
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
	lifecycle.Action{By: o.by, Note: o.note, Time: o.Clock.Now()}.Complete(item)
	return resource.ChangeResult{Operation: "completed"}, nil
}
