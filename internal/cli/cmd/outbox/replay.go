// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
)

func newReplayCommand(f *cmdutil.Factory) *cobra.Command {
	d := &decisionOptions{factory: f, action: v1alpha1.DecisionReplay, operation: "replayed"}
	s := &filter{phases: []string{string(v1alpha1.OutboxDeadLettered)}}
	cmd := &cobra.Command{
		Use:   "replay (NAME... | --provider NAME)",
		Short: "Send notifications again that are stuck",
		Long: `Send notifications again that are Held or DeadLettered, or send now what waits for its next attempt. Key and bytes
stay the same, so a provider that keeps keys does nothing twice.

Put right first what "explain" names. Then name the notifications, or select them: --provider alone selects the dead
letters of a provider. If an item is completed or cancelled, reopen it first, unless they tell just that.

The command says what became of each, and fails if one was given up again.`,
		Example: `  kubectl workitem outbox replay renew-ingress-certificate-overdue-1-9b97a083
  kubectl workitem outbox replay --provider ops-webhook --yes`,
		DisableFlagsInUseLine: true,
		ValidArgsFunction:     cmdutil.CompleteNames(f, v1alpha1.KindNotificationOutbox, 0),
	}
	output := printers.AddObjectOutput(cmd, nil)
	cmd.Flags().StringVar(&d.reason, "reason", "replayed with kubectl workitem", "why; it is recorded with your name")
	s.addFlags(cmd, "cause")
	addTimeoutFlag(cmd, d)
	yes := cmdutil.AddYesFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		args, selected, err := s.resolveNames(cmd, f, args)
		if err != nil || len(args) == 0 {
			return err
		}
		if selected {
			if err := cmdutil.Confirm(cmd.Context(), f, "Send again "+s.describeCount(len(args))+"?", *yes); err != nil {
				return err
			}
		}
		return d.run(cmd.Context(), args, output)
	}
	return cmd
}
