// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
)

// The go command can compile for minutes without output, so each target must print an estimate first.
func TestSlowTargetsPrintDurationFirst(t *testing.T) {
	t.Parallel()
	root, err := controlplane.ModuleRoot()
	if err != nil {
		t.Fatal(err)
	}
	bin := t.TempDir()
	// A stub go command that prints a marker and fails. It allows "go env", which the Makefile uses to get the version.
	compiler := "#!/bin/sh\nif [ \"$1\" != env ]; then echo compiling >&2; exit 1; fi\n"
	if err := os.WriteFile(filepath.Join(bin, "go"), []byte(compiler), 0o755); err != nil {
		t.Fatal(err)
	}
	// Missing tools must not be downloaded.
	if err := os.WriteFile(filepath.Join(bin, "micromamba"), []byte("#!/bin/sh\nexit 1\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	duration := regexp.MustCompile(`\b(seconds|minutes?)\b`)
	for _, target := range []string{"test", "run", "demo", "image", "image-load"} {
		cmd := exec.CommandContext(t.Context(), "make", "--no-print-directory", "-C", root, target)
		cmd.Env = append(os.Environ(), "MAKEFLAGS=", "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"))
		output, err := cmd.CombinedOutput()
		first, _, compiled := strings.Cut(string(output), "compiling\n")
		if err == nil || !compiled || !duration.MatchString(first) {
			t.Errorf("make %s: output before compiling is %q, want a duration; full output:\n%s", target, first, output)
		}
	}
}
