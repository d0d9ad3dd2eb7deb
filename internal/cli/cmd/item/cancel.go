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
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// NewCancelCommand returns the "cancel" command.
func NewCancelCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:        "cancel NAME...",
		SuggestFor: []string{"drop", "abandon"},
		Short:      "Say that work items need not be done",
		Long: `Say that work items need not be done. Nobody is told any more that they are late. A notification that was not sent by
then never is, not even after "reopen". Providers with "onEnd: Tell", such as PagerDuty, hear that they are cancelled.`,
		Example:           `  kubectl workitem cancel renew-ingress-certificate --yes`,
		Args:              cmdutil.RequireNames(v1alpha1.KindWorkItem),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	output := printers.AddObjectOutput(cmd, nil)
	yes := cmdutil.AddYesFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		namespace, err := f.Namespace()
		if err != nil {
			return err
		}
		question := fmt.Sprintf("Cancel in namespace %s: %s?", namespace, strings.Join(args, ", "))
		if err := cmdutil.Confirm(cmd.Context(), f, question, *yes); err != nil {
			return err
		}
		return resource.ChangeItems(f, cmd, args, output, func(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
			item.Spec.State = v1alpha1.StateCancelled
			result := resource.ChangeResult{Operation: "cancelled"}
			if intent.IsWithdrawnBySource(item) {
				result.Note = "was withdrawn by its source and reopens if the date returns; cancel it again then"
				result.SkipReason = result.Note
			}
			return result, nil
		})
	}
	return cmd
}
