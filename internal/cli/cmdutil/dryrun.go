// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// DryRun is the --dry-run flag, with the same values as in kubectl. Without a value it means client.
type DryRun struct{ value string }

// AddDryRunFlag adds the --dry-run flag.
func AddDryRunFlag(cmd *cobra.Command) *DryRun {
	d := &DryRun{}
	cmd.Flags().StringVar(&d.value, "dry-run", "none",
		"none, client (print the object without sending it; use with -o yaml) or server (validate it without saving it)")
	cmd.Flags().Lookup("dry-run").NoOptDefVal = "client"
	CompleteChoices(cmd, "dry-run", "none", "client", "server")
	AddFlagCheck(cmd, d.validate)
	return d
}

func (d *DryRun) validate() error {
	switch d.value {
	case "none", "client", "server":
		return nil
	case "true": // kubectl users type true and false.
		d.value = "client"
	case "false":
		d.value = "none"
	default:
		return UsageErrorf("invalid --dry-run value %q: must be client, server or none", d.value)
	}
	return nil
}

// IsEnabled reports whether this is a client or server dry run.
func (d *DryRun) IsEnabled() bool { return d.value == "client" || d.value == "server" }

// IsClient reports whether this is a client dry run, which writes nothing to the API server.
func (d *DryRun) IsClient() bool { return d.value == "client" }

// WrapClient returns a dry-run client for a server dry run, and c otherwise.
func (d *DryRun) WrapClient(c client.Client) client.Client {
	if d.value == "server" {
		return client.NewDryRunClient(c)
	}
	return c
}

// FormatOperation appends the dry-run mode to an operation, as kubectl does: "created (dry run)".
func (d *DryRun) FormatOperation(operation string) string {
	switch d.value {
	case "client":
		return operation + " (dry run)"
	case "server":
		return operation + " (server dry run)"
	}
	return operation
}
