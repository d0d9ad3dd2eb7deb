// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/internal/telemetry/version"
)

// Run runs the plugin with the arguments that follow its name, and returns its exit code.
func Run(ctx context.Context, args []string, streams genericiooptions.IOStreams) int {
	return runWithFactory(ctx, newFactory(streams), args)
}

// New returns the command with everything below it, to describe it.
func New(streams genericiooptions.IOStreams) *cobra.Command { return newRoot(newFactory(streams)) }

// runWithFactory does the same with what the factory gives.
func runWithFactory(ctx context.Context, f *factory, args []string) int {
	root := newRoot(f) //nolint:contextcheck // The commands get the context when they run.
	root.SetArgs(args)
	cmd, err := root.ExecuteContextC(ctx)
	if err == nil {
		return exitDone
	}
	if ctx.Err() != nil { // Only an interrupt ends it.
		return exitInterrupted
	}
	return reportError(f, cmd, err)
}

// newRoot returns the command with everything below it.
func newRoot(f *factory) *cobra.Command {
	root := &cobra.Command{
		Use:   "kubectl-workitem",
		Short: "Work with things that have to be done by a given time",
		Long: `Work with things that have to be done by a given time.

It uses your own credentials, and takes the connection flags of kubectl, which
"kubectl options" lists.`,
		Version:       version.Get().String(),
		SilenceErrors: true, // Run reports them.
		SilenceUsage:  true,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl workitem"},
	}
	root.SetIn(f.In)
	root.SetOut(f.Out)
	root.SetErr(f.ErrOut)
	f.addFlags(root)
	root.AddCommand(
		newListCommand(f),
		newBoardCommand(f),
		newCreateCommand(f),
		newAckCommand(f),
		newCompleteCommand(f),
		newCancelCommand(f),
		newReopenCommand(f),
		newSnoozeCommand(f),
		newProcessCommand(f),
		newTimelineCommand(f),
		newExplainCommand(f),
		newOutboxCommand(f),
		newProviderCommand(f),
		newScheduleCommand(f),
	)
	root.AddCommand(newHints()...)
	markFailures(root)
	narrowHelp(root)
	return root
}

// newGroup returns a command that only holds others.
func newGroup(use, short string, commands ...*cobra.Command) *cobra.Command {
	group := &cobra.Command{
		Use: use, Short: short,
		Args: cobra.NoArgs, // Without this an unknown command would print the help, and succeed.
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	group.AddCommand(commands...)
	return group
}

// markFailures marks what commands return while they run. Everything else that comes out
// of cobra is a wrong usage.
func markFailures(cmd *cobra.Command) {
	if run := cmd.RunE; run != nil {
		cmd.RunE = func(cmd *cobra.Command, args []string) error {
			if err := run(cmd, args); err != nil {
				return &failure{err}
			}
			return nil
		}
	}
	for _, child := range cmd.Commands() {
		markFailures(child)
	}
}
