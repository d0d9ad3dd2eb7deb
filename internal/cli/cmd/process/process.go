// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package process

import (
	"errors"
	"fmt"
	"io"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/server/trigger"
)

// errUndelivered means that the items were processed, but some notifications were not delivered.
var errUndelivered = errors.New(`some notifications failed or are still on their way; "kubectl workitem outbox list" has them`)

// NewCommand returns the "process" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	var all bool
	var wait time.Duration
	triggerAPI := &triggerClient{factory: f}
	cmd := &cobra.Command{
		Use:   "process",
		Short: "Have the operator look now at everything that is due",
		Long: `Have the operator look now at everything in the namespace that is due, and say what came of it. By itself it looks
within about a second of a due time.

The command reaches the operator through the API server, as "kubectl port-forward" does, or directly with --url. It
sends your token, so that the operator knows who asks. A client certificate cannot be sent: with --service-account a
ServiceAccount asks instead.`,
		Example: `  kubectl workitem process --wait 30s
  kubectl workitem process -A --service-account importer \
    --url https://workitem-operator.example:9443`,
		Args: cobra.NoArgs,
	}
	cmd.Flags().BoolVarP(&all, "all-namespaces", "A", false, "look at all namespaces that the operator looks after")
	cmd.Flags().DurationVar(&wait, "wait", 0, "wait so long, at most 5m, for the notifications to end; exit with 1 if one fails")
	triggerAPI.addFlags(cmd)
	output := printers.AddValueOutput(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := output.Validate(); err != nil {
			return err
		}
		if wait < 0 || wait > trigger.MaxWait {
			return cmdutil.UsageErrorf("--wait is %s: write a duration of at most %s", wait, trigger.MaxWait)
		}
		namespace, err := f.Namespace()
		if err != nil {
			return err
		}
		query := url.Values{"wait": {wait.String()}}
		if !all {
			query.Set("namespace", namespace)
		}
		stopProgress := cmdutil.ShowProgress(cmd.Context(), f, "waiting for the operator")
		result, err := triggerAPI.process(cmd.Context(), query)
		stopProgress()
		if err != nil {
			return err
		}
		if err := output.Print(f.Out, result, func(io.Writer) error { return printResult(f.ResultWriter(), result) }); err != nil {
			return err
		}
		if len(result.FailedNotificationWorkItemIDs) > 0 {
			return errUndelivered
		}
		return nil
	}
	return cmd
}

func printResult(w io.Writer, result *trigger.Result) error {
	fmt.Fprintf(w, "Work items processed: %d\nNotifications recorded: %d\n", result.ProcessedCount, result.NotificationCount)
	for _, id := range result.FailedNotificationWorkItemIDs {
		fmt.Fprintf(w, "Not everybody notified: %s\n", id)
	}
	return nil
}
