// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// NewCancelCommand returns the "cancel" command.
func NewCancelCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:        "cancel NAME...",
		SuggestFor: []string{"drop", "abandon"},
		Short:      "Cancel work items that are no longer needed",
		Long: `Cancel work items that are no longer needed. The operator stops sending notifications for them. Unsent
notifications are discarded, even if you reopen the item later.

Providers with "onEnd: Notify", such as PagerDuty, are notified of the cancellation. Use --wait to wait for
those notifications, for example before you delete the item.`,
		Example: `  # Cancel an item without a confirmation prompt
  kubectl workitem cancel renew-ingress-certificate --yes

  # Record the reason in the item's history
  kubectl workitem cancel renew-ingress-certificate --note "service retired"`,
		Args:              cmdutil.RequireNames(v1alpha1.KindWorkItem),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	flags := resource.ChangeFlags{Output: printers.AddObjectOutput(cmd, nil), Wait: resource.AddWaitFlags(cmd)}
	yes := cmdutil.AddYesFlag(cmd)
	r := &requester{Factory: f}
	r.addDeadlineFlag(cmd, "cancel")
	r.addNoteFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		namespace, err := f.Namespace()
		if err != nil {
			return err
		}
		question := fmt.Sprintf("Cancel %s in namespace %s?", strings.Join(args, ", "), namespace)
		if err := cmdutil.Confirm(cmd.Context(), f, question, *yes); err != nil {
			return err
		}
		return r.changeItems(cmd, args, flags, r.cancel)
	}
	return cmd
}

func (r *requester) cancel(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
	const withdrawn = "was withdrawn by its source and reopens if the date returns within 24 hours of that; if so, cancel it again"
	result := r.apply(item, action.Cancel{})
	if err := r.findInputError(item, result); err != nil {
		return resource.ChangeResult{}, err
	}
	if result.Target == action.TargetOther {
		return r.due.skipOtherDeadline(item, result.Refusal), nil
	}
	output := r.report(item, result, "cancelled")
	if result.IsAlreadyApplied() {
		output = r.skipApplied("cancelled")
	}
	if intent.IsWithdrawnBySource(item) {
		output.Notes = []string{withdrawn}
		output.SkipReason = withdrawn
	}
	return output, nil
}
