// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
)

func writeFakeBinaries(t *testing.T, dir string, names ...string) {
	t.Helper()
	for _, name := range names {
		writeFile(t, filepath.Join(dir, name), "#!/bin/sh\necho Version v1.30.1\n", 0o700)
	}
}

func TestAssetsVariableMustMatchTheSelectedVersion(t *testing.T) {
	dir := t.TempDir()
	writeFakeBinaries(t, dir, binaries[:]...)
	t.Setenv(AssetsVariable, dir)
	for requested, isMatch := range map[string]bool{"": true, "1.30": true, "v1.30.1": true, "1.3": false, "1.30.2": false} {
		t.Setenv(VersionVariable, requested)
		var logged string
		got, err := Assets(t.Context(), func(format string, args ...any) { logged = fmt.Sprintf(format, args...) })
		if (err == nil) != isMatch || (got == dir) != isMatch || strings.Contains(logged, "Kubernetes v1.30.1") != isMatch {
			t.Errorf("version %q: got %q, error %v and log %q", requested, got, err, logged)
		}
	}
}

func TestAnIncompleteEnvironmentVariableIsNotUsed(t *testing.T) {
	dir := t.TempDir()
	writeFakeBinaries(t, dir, "etcd", "kube-apiserver")
	// A file that is not executable counts as missing.
	writeFile(t, filepath.Join(dir, "kubectl"), "", 0o600)
	t.Setenv(AssetsVariable, dir)
	if got := assetsFromEnvironment(t.Logf); got != "" {
		t.Errorf("got %q, want nothing", got)
	}
}
