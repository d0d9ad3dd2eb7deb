// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// NewHintCommands returns hidden stubs for verbs that the plugin does not implement, such as delete. Each fails with
// the kubectl command to use instead.
func NewHintCommands() []*cobra.Command {
	hint := func(use string, aliases []string, explain func(name string) error) *cobra.Command {
		return &cobra.Command{
			Use: use, Aliases: aliases, Hidden: true, DisableFlagParsing: true,
			RunE: func(_ *cobra.Command, args []string) error {
				name := "NAME"
				if args = cmdutil.TrimKind(v1alpha1.KindWorkItem, args); len(args) > 0 {
					name = args[0]
				}
				return explain(name)
			},
		}
	}
	return []*cobra.Command{
		hint("delete", []string{"rm", "remove"}, func(name string) error {
			return cmdutil.UsageErrorf(`to keep the item's history, use "cancel %s"; to delete it, run: kubectl delete `+
				"workitems.workitem.dev %s", name, name)
		}),
		hint("edit", []string{"set", "patch"}, func(name string) error {
			return cmdutil.UsageErrorf("to edit a work item, apply its updated manifest or run: kubectl edit workitems.workitem.dev %s",
				name)
		}),
	}
}
