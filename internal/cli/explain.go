// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/explain"
)

func newExplainCommand(f *factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "explain NAME",
		Aliases: []string{"describe", "why"},
		Short:   "Say why nothing happens to a work item, or what happens next",
		Long: `Say why nothing happens to a work item, or what happens next and when, and what you can do about it.

There is one answer for the item and one for each of its notifications. They follow from the operator's own rules, and
name what you may not read.`,
		Example: `  kubectl workitem explain renew-ingress-certificate
  kubectl workitem explain renew-ingress-certificate -o json`,
		Args:              oneName(v1alpha1.KindWorkItem),
		ValidArgsFunction: completeNames(f, v1alpha1.KindWorkItem, 1),
	}
	output := addValueOutput(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := output.validate(); err != nil {
			return err
		}
		k, err := loadNamedSnapshot(f, cmd, args)
		if err != nil {
			return err
		}
		found := k.explain(cmd.Context())
		return output.print(f.Out, found, func(w io.Writer) error {
			printExplanation(w, found, f.width())
			return nil
		})
	}
	return cmd
}

// explain explains what the dossier has. What other items say of a provider is read only if it matters.
func (k *clerk) explain(ctx context.Context) explain.Explanation {
	found := explain.Of(k.dossier)
	if found.NeedsOthers() && k.others(ctx) == nil {
		found = explain.Of(k.dossier)
	}
	return found
}

func printExplanation(w io.Writer, found explain.Explanation, width int) {
	for i, a := range found.Answers {
		about := a.Notification
		if i > 0 {
			fmt.Fprintln(w)
		}
		if about == "" {
			about = found.Name
		}
		fmt.Fprintf(w, "%s: %s\n", about, a.State)
		const indent = "         "
		for _, part := range []struct{ head, text string }{{"  Why:   ", a.Why}, {"  Next:  ", a.Next}, {"  Do:    ", a.Do}} {
			fmt.Fprintln(w, part.head+fold(oneLine(part.text), width, indent))
		}
		if a.Command != "" {
			fmt.Fprintln(w, indent+foldCommand(oneLine(a.Command), width, indent))
		}
	}
}
