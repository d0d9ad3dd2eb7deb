// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"cmp"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
)

// NewExplainCommand returns the "explain" command.
func NewExplainCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "explain NAME",
		Aliases: []string{"describe", "why"},
		Short:   "Explain a work item's state and what happens next",
		Long: `Explain the state of a work item and of each of its notifications: why it is in that state, what happens next
and what you can do.

Use this command to find out why a notification did not arrive. If you lack permission to read a related object,
the output names the missing permission.`,
		Example: `  # Find out why a notification was not sent
  kubectl workitem explain renew-ingress-certificate

  # Print the findings as JSON
  kubectl workitem explain renew-ingress-certificate -o json`,
		Args:              cmdutil.RequireOneName(v1alpha1.KindWorkItem),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 1),
	}
	output := printers.AddValueOutput(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		loader, err := resource.LoadNamedSnapshot(f, cmd, args)
		if err != nil {
			return err
		}
		explanation := loader.Explain(cmd.Context())
		return output.Print(f.Out, explanation, func(w io.Writer) error {
			printExplanation(w, explanation, f.Width())
			return nil
		})
	}
	return cmd
}

func printExplanation(w io.Writer, explanation explain.Explanation, width int) {
	const indent = "         " // The text starts in this column, after its label.
	printText := func(label, text string) {
		wrapped := term.Wrap(display.Sanitize(text), width, indent)
		fmt.Fprintf(w, "%-*s%s\n", len(indent), "  "+label, wrapped)
	}
	printCommand := func(command string) {
		fmt.Fprintln(w, indent+term.WrapCommand(display.Sanitize(command), width, indent))
	}
	for i, finding := range explanation.Findings {
		if i > 0 {
			fmt.Fprintln(w)
		}
		fmt.Fprintf(w, "%s: %s\n", cmp.Or(finding.Notification, explanation.Name), finding.State)
		printText("Why:", finding.Why)
		printText("Next:", finding.Next)
		printText("Do:", finding.Do)
		if finding.Command != "" {
			printCommand(finding.Command)
		}
		if finding.AbandonCommand != "" {
			printText("Or:", "Resolve the incident manually, then abandon the notification.")
			printCommand(finding.AbandonCommand)
		}
	}
}
