// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// dryRun is the flag --dry-run as kubectl has it. Without a value it is client.
type dryRun struct{ value string }

func addDryRun(cmd *cobra.Command) *dryRun {
	d := &dryRun{}
	cmd.Flags().StringVar(&d.value, "dry-run", "none", "client makes nothing, and prints the manifest with -o yaml; server has the cluster check it")
	cmd.Flags().Lookup("dry-run").NoOptDefVal = "client"
	// It fails only for a flag that does not exist.
	_ = cmd.RegisterFlagCompletionFunc("dry-run", cobra.FixedCompletions([]string{"none", "client", "server"}, cobra.ShellCompDirectiveNoFileComp))
	return d
}

// validate refuses what is no way to run. Call it before anything is done.
func (d *dryRun) validate() error {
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
	return usagef("--dry-run is %q: write client, server or none", d.value)
}

// isEnabled reports whether this is a client or server dry run.
func (d *dryRun) isEnabled() bool { return d.value != "none" }

// client tells whether the cluster is left out.
func (d *dryRun) client() bool { return d.value == "client" }

// with returns a client whose writes the cluster only checks, if that was asked for.
func (d *dryRun) with(c client.Client) client.Client {
	if d.value == "server" {
		return client.NewDryRunClient(c)
	}
	return c
}

// done says what happened to an object, as kubectl does: "created (dry run)".
func (d *dryRun) done(operation string) string {
	switch d.value {
	case "client":
		return operation + " (dry run)"
	case "server":
		return operation + " (server dry run)"
	}
	return operation
}
