// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build unix

package controlplane

import (
	"os"
	"path/filepath"
	"testing"
)

func TestNodeBinariesAreBuiltOnce(t *testing.T) {
	b, log := fakeBuilder(t, finish)
	root := t.TempDir()
	dir := filepath.Join(root, "node")
	targets := nodeTargets(b.pins, "v2.0.1")
	for _, module := range []string{"containerd", "coredns"} {
		writeFile(t, filepath.Join(toolModule(b.root, module), "go.mod"), "module m\n", 0o600)
	}
	if err := b.buildMissing(t.Context(), dir, targets); err != nil {
		t.Fatal(err)
	}
	for _, target := range targets {
		if !log.contains(target.binary+": built") || !isBinary(dir, target.binary) {
			t.Errorf("%s is missing", target.binary)
		}
	}

	if err := os.Remove(filepath.Join(dir, "ctr")); err != nil {
		t.Fatal(err)
	}
	log.lines = nil
	if err := b.buildMissing(t.Context(), dir, targets); err != nil {
		t.Fatal(err)
	}
	if !log.contains("ctr: built") || log.contains("kubelet: built") {
		t.Errorf("want only ctr to be built again: %q", log.lines)
	}
	assertNoStaging(t, root)
}

func TestNodeIsNotBuiltForAnotherMinorVersion(t *testing.T) {
	assets := t.TempDir()
	writeFakeBinaries(t, assets, binaries[:]...)
	for version, isAllowed := range map[string]bool{"v1.30.4": true, "v1.37.2": false} {
		if err := checkNodeVersion(t.Context(), assets, pins{kubernetes: version}); (err == nil) != isAllowed {
			t.Errorf("building %s: got %v, want it allowed: %t", version, err, isAllowed)
		}
	}
}
