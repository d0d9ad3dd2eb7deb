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
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/server/trigger"
)

// errUndelivered means that the items were processed, but some notifications were not delivered.
var errUndelivered = errors.New(`some notifications failed or are still pending; run "kubectl workitem outbox list" for details`)

// NewCommand returns the "process" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	var all bool
	var wait time.Duration
	triggerAPI := &triggerClient{factory: f}
	cmd := &cobra.Command{
		Use:   "process",
		Short: "Reconcile all due work items now",
		Long: `Ask the operator to reconcile all due work items in the namespace now, and print the result. You rarely need
this command: the operator reconciles each item within about a second of its due time.

The command connects to the operator by port forwarding, or directly if you set --url. It authenticates with
your bearer token. If your kubeconfig uses a client certificate, use --service-account instead.`,
		Example: `  # Reconcile due items and wait up to 30 seconds for delivery
  kubectl workitem process --wait 30s

  # Connect directly and authenticate as a ServiceAccount
  kubectl workitem process -A --service-account importer \
    --url https://workitem-operator.example:9443`,
		Args: cobra.NoArgs,
	}
	cmd.Flags().BoolVarP(&all, "all-namespaces", "A", false, "reconcile items in all namespaces that the operator watches")
	cmd.Flags().Var(datetime.NewDurationFlag(&wait, 0), "wait", "how long to wait for delivery (at most 5m); exit with code 1 if a notification fails")
	triggerAPI.addFlags(cmd)
	output := printers.AddValueOutput(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if wait < 0 || wait > trigger.MaxWait {
			return cmdutil.UsageErrorf("invalid --wait value %s: must be between 0s and %s", wait, trigger.MaxWait)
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
		writeText := func(io.Writer) error { return printResult(f.ResultWriter(), result) }
		if err := output.Print(f.Out, result, writeText); err != nil {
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
		fmt.Fprintf(w, "Not fully notified: %s\n", id)
	}
	return nil
}
