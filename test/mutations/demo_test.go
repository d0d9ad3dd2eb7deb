// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"os/exec"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
)

// TestMakeDemo lets a mutation name "make demo" as the check that must catch it.
func TestMakeDemo(t *testing.T) {
	if os.Getenv(copyVariable) == "" {
		// In the checkout, the demo would replace the kubeconfig and the manager of a running "make run".
		t.Skip("make test-mutations runs this test in its copies of the tree")
	}
	root, err := controlplane.ModuleRoot()
	if err != nil {
		t.Fatal(err)
	}
	output, err := exec.CommandContext(t.Context(), "make", "--no-print-directory", "-C", root, "demo").CombinedOutput()
	if err != nil {
		// The last line is make's own, and the one before it is the demo's error.
		t.Fatalf("%s\nmake demo: %v, want success; full output:\n%s", tail(string(output), 2), err, output)
	}
}
