// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// DryRun is the flag --dry-run as kubectl has it. Without a value it is client.
type DryRun struct{ value string }

func AddDryRunFlag(cmd *cobra.Command) *DryRun {
	d := &DryRun{}
	cmd.Flags().StringVar(&d.value, "dry-run", "none", "client makes nothing, and prints the manifest with -o yaml; server has the cluster check it")
	cmd.Flags().Lookup("dry-run").NoOptDefVal = "client"
	// It fails only for a flag that does not exist.
	_ = cmd.RegisterFlagCompletionFunc("dry-run", cobra.FixedCompletions([]string{"none", "client", "server"}, cobra.ShellCompDirectiveNoFileComp))
	return d
}

// Validate refuses what is no way to run. Call it before anything is done.
func (d *DryRun) Validate() error {
	switch d.value {
	case "none", "client", "server":
		return nil
	// These are from before the flag had these values.
	case "true":
		d.value = "client"
		return nil
	case "false":
		d.value = "none"
		return nil
	}
	return UsageErrorf("--dry-run is %q: write client, server or none", d.value)
}

// IsEnabled reports whether this is a client or server dry run.
func (d *DryRun) IsEnabled() bool { return d.value != "none" }

// IsClient tells whether the cluster is left out.
func (d *DryRun) IsClient() bool { return d.value == "client" }

// WrapClient returns a client whose writes the cluster only checks, if that was asked for.
func (d *DryRun) WrapClient(c client.Client) client.Client {
	if d.value == "server" {
		return client.NewDryRunClient(c)
	}
	return c
}

// FormatOperation says what happened to an object, as kubectl does: "created (dry run)".
func (d *DryRun) FormatOperation(operation string) string {
	switch d.value {
	case "client":
		return operation + " (dry run)"
	case "server":
		return operation + " (server dry run)"
	}
	return operation
}
