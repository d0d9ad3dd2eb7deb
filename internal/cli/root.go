// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/board"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/item"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/outbox"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/process"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/provider"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/schedule"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/version"
)

// Run runs the plugin with the arguments that follow its name, and returns the exit code.
func Run(ctx context.Context, args []string, streams genericiooptions.IOStreams) int {
	return RunWithFactory(ctx, cmdutil.NewFactory(streams), args)
}

// New returns the command tree, for generating documentation.
func New(streams genericiooptions.IOStreams) *cobra.Command {
	return newRoot(cmdutil.NewFactory(streams))
}

// RunWithFactory is like Run, but takes its dependencies from f.
func RunWithFactory(ctx context.Context, f *cmdutil.Factory, args []string) int {
	root := newRoot(f) //nolint:contextcheck // The commands receive the context when they run.
	root.SetArgs(args)
	cmd, err := root.ExecuteContextC(ctx)
	if err == nil {
		return cmdutil.ExitOK
	}
	if ctx.Err() != nil { // ctx is cancelled only by an interrupt.
		return cmdutil.ExitInterrupted
	}
	return cmdutil.ReportError(f, cmd, err)
}

func newRoot(f *cmdutil.Factory) *cobra.Command {
	root := &cobra.Command{
		Use:   "kubectl-workitem",
		Short: "Work with things that have to be done by a given time",
		Long: `Work with things that have to be done by a given time.

It uses your own credentials, and takes the connection flags of kubectl, which
"kubectl options" lists.`,
		Version:       version.Get().String(),
		SilenceErrors: true, // Run prints them.
		SilenceUsage:  true,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl workitem"},
	}
	root.SetIn(f.In)
	root.SetOut(f.Out)
	root.SetErr(f.ErrOut)
	f.AddFlags(root)
	root.AddCommand(
		item.NewListCommand(f),
		board.NewCommand(f),
		item.NewCreateCommand(f),
		item.NewAckCommand(f),
		item.NewCompleteCommand(f),
		item.NewCancelCommand(f),
		item.NewReopenCommand(f),
		item.NewSnoozeCommand(f),
		process.NewCommand(f),
		item.NewTimelineCommand(f),
		item.NewExplainCommand(f),
		outbox.NewCommand(f),
		provider.NewCommand(f),
		schedule.NewCommand(f),
	)
	root.AddCommand(item.NewHintCommands()...)
	cmdutil.MarkFailures(root)
	wrapHelp(root)
	return root
}
