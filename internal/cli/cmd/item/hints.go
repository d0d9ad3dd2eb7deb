// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"io"
	"path"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// NewHintCommands returns hidden stubs for verbs that the plugin does not implement, such as delete. Each fails with
// the kubectl command to use instead.
func NewHintCommands() []*cobra.Command {
	hint := func(use string, aliases []string, explain func(target string) error) *cobra.Command {
		return &cobra.Command{
			Use: use, Aliases: aliases, Hidden: true, DisableFlagParsing: true,
			RunE: func(cmd *cobra.Command, args []string) error {
				return explain(formatTarget(cmd.InheritedFlags(), args))
			},
		}
	}
	return []*cobra.Command{
		hint("delete", []string{"rm", "remove"}, func(target string) error {
			return cmdutil.UsageErrorf(`to keep the item's history, use "cancel %s"; to delete it, run: kubectl delete `+
				"workitems.workitem.dev %s", target, target)
		}),
		hint("edit", []string{"set", "patch"}, func(target string) error {
			return cmdutil.UsageErrorf("to edit a work item, apply its updated manifest or run: kubectl edit workitems.workitem.dev %s",
				target)
		}),
	}
}

// formatTarget returns the item's name in args, followed by the flags that select its cluster and namespace. Without
// them, a suggested command could delete another item with that name.
func formatTarget(flags *pflag.FlagSet, args []string) string {
	flags.ParseErrorsAllowlist.UnknownFlags = true
	flags.SetOutput(io.Discard)
	target := "NAME"
	if err := flags.Parse(args); err == nil && flags.NArg() > 0 {
		names := cmdutil.TrimKind(v1alpha1.KindWorkItem, flags.Args())
		target = path.Base(names[0]) // The name may have the form workitem/NAME.
	}
	for _, name := range []string{"kubeconfig", "context", "cluster", "server", "namespace"} {
		if flags.Changed(name) {
			target += " --" + name + "=" + flags.Lookup(name).Value.String()
		}
	}
	return target
}
