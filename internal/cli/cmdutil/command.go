// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"cmp"

	"github.com/spf13/cobra"
)

// NewGroup returns a parent command that only groups subcommands.
func NewGroup(use, short string, commands ...*cobra.Command) *cobra.Command {
	group := &cobra.Command{
		Use: use, Short: short,
		Args: cobra.NoArgs, // Otherwise an unknown subcommand would print the help and succeed.
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	group.AddCommand(commands...)
	return group
}

// MarkFailures wraps the errors from RunE of cmd and all its subcommands, so that ReportError can treat every other
// error from cobra as a usage error.
func MarkFailures(cmd *cobra.Command) {
	if run := cmd.RunE; run != nil {
		cmd.RunE = func(cmd *cobra.Command, args []string) error {
			if err := run(cmd, args); err != nil {
				return &runError{err}
			}
			return nil
		}
	}
	for _, child := range cmd.Commands() {
		MarkFailures(child)
	}
}

// AddFlagCheck runs check before cmd has any effect. An error is reported as invalid usage.
func AddFlagCheck(cmd *cobra.Command, check func() error) {
	previous := cmd.PreRunE
	cmd.PreRunE = func(cmd *cobra.Command, args []string) error {
		if previous == nil {
			return check()
		}
		return cmp.Or(previous(cmd, args), check())
	}
}

// CompleteChoices makes the shell complete a flag with fixed values.
func CompleteChoices[T ~string](cmd *cobra.Command, flag string, choices ...T) {
	// This fails only if the flag does not exist.
	_ = cmd.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(ToStrings(choices), cobra.ShellCompDirectiveNoFileComp))
}

// ToStrings converts values of a named string type.
func ToStrings[T ~string](values []T) []string {
	texts := make([]string, len(values))
	for i, value := range values {
		texts[i] = string(value)
	}
	return texts
}
