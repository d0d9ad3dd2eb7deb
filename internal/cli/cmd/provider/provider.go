// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// NewCommand returns the "provider" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	return cmdutil.NewGroup("provider", "List, create and test notification providers",
		newListCommand(f), newCreateCommand(f), newTestCommand(f))
}
