// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/workitem-operator/workitem-operator/internal/cli/term"
)

// helpWidth is the maximum line length of help text. Terminals have at least 80 columns.
const helpWidth = 80

// wrapParagraphs wraps each paragraph of a help text. Indented paragraphs are tables and are left unchanged.
func wrapParagraphs(text string) string {
	paragraphs := strings.Split(text, "\n\n")
	for i, p := range paragraphs {
		if !strings.HasPrefix(p, " ") {
			paragraphs[i] = term.Wrap(p, helpWidth, "")
		}
	}
	return strings.Join(paragraphs, "\n\n")
}

// plainValue hides from pflag that a value is a Boolean switch.
type plainValue struct{ pflag.Value }

// formatFlags returns the wrapped help of flags. pflag would append "[=true|false]" to every switch, which leaves too little room
// for the descriptions.
func formatFlags(flags *pflag.FlagSet) string {
	shown := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.VisitAll(func(flag *pflag.Flag) {
		plain := *flag
		if flag.Value.Type() == "bool" {
			plain.Value = plainValue{flag.Value}
		}
		shown.AddFlag(&plain)
	})
	return shown.FlagUsagesWrapped(helpWidth)
}

// wrapHelp wraps the help of root and all its subcommands at helpWidth.
func wrapHelp(root *cobra.Command) {
	defaultUsage := root.UsageFunc()
	root.SetUsageFunc(func(cmd *cobra.Command) error {
		out := cmd.OutOrStderr()
		var usage bytes.Buffer
		cmd.SetOut(&usage)
		err := defaultUsage(cmd)
		cmd.SetOut(out)
		if err != nil {
			return err
		}
		text := usage.String()
		for _, flags := range []*pflag.FlagSet{cmd.LocalFlags(), cmd.InheritedFlags()} {
			unwrapped := strings.TrimSpace(flags.FlagUsages())
			wrapped := strings.TrimSpace(formatFlags(flags))
			text = strings.Replace(text, unwrapped, wrapped, 1)
		}
		// cobra's last line would be wider than helpWidth.
		hint := `Use "` + cmd.CommandPath() + ` [command] --help" for more information`
		text = strings.Replace(text, hint+" about a command.", hint+".", 1)
		_, err = io.WriteString(out, text)
		return err
	})
	var wrapCommand func(*cobra.Command)
	wrapCommand = func(cmd *cobra.Command) {
		cmd.Long = wrapParagraphs(cmd.Long)
		for _, child := range cmd.Commands() {
			wrapCommand(child)
		}
	}
	wrapCommand(root)
}
