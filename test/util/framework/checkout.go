// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"archive/zip"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
)

// CheckOut extracts a commit into a temporary directory. A commit that is not in the git history counts as a missing
// prerequisite.
func CheckOut(t *testing.T, commit string) string {
	t.Helper()
	root, err := controlplane.ModuleRoot()
	if err != nil {
		t.Fatal(err)
	}
	if err := exec.Command("git", "-C", root, "cat-file", "-e", commit+"^{commit}").Run(); err != nil {
		prerequisite.SkipOrFailf(t, "the history lacks commit %s: run git fetch --unshallow", commit)
	}
	archive, dir := filepath.Join(t.TempDir(), "source.zip"), t.TempDir()
	if out, err := exec.Command("git", "-C", root, "archive", "--format=zip", "--output="+archive, commit).CombinedOutput(); err != nil {
		t.Fatalf("archiving %s: %v\n%s", commit, err, out)
	}
	files, err := zip.OpenReader(archive)
	if err != nil {
		t.Fatal("reading the sources:", err)
	}
	defer func() { _ = files.Close() }()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal("unpacking the sources:", err)
	}
	return dir
}
