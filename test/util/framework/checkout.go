// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"archive/zip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gofrs/flock"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
)

// PreviousRelease is the only commit that can run beside this version, and to which it can be rolled back.
const PreviousRelease = "bccaab6f"

// CheckOut extracts a commit into a temporary directory. A commit that is not in the git history counts as a missing
// prerequisite.
func CheckOut(t *testing.T, commit string) string {
	t.Helper()
	root, hash := resolveCommit(t, commit)
	archive, dir := filepath.Join(t.TempDir(), "source.zip"), t.TempDir()
	if out, err := exec.Command("git", "-C", root, "archive", "--format=zip", "--output="+archive, hash).CombinedOutput(); err != nil {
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

// BuildRelease returns the path of a command below cmd, built from a commit. A commit never changes, so the binary is kept
// in the user's cache, where every clone finds it.
func BuildRelease(t *testing.T, commit, command string) string {
	t.Helper()
	_, hash := resolveCommit(t, commit)
	userCache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal("finding the cache directory:", err)
	}
	dir := filepath.Join(userCache, "workitem-operator", "releases", hash)
	if err := os.MkdirAll(dir, 0o750); err != nil {
		t.Fatal("creating the cache directory:", err)
	}
	lock := flock.New(filepath.Join(dir, "lock"))
	if err := lock.Lock(); err != nil {
		t.Fatalf("locking %s: %v", dir, err)
	}
	defer func() { _ = lock.Unlock() }()
	binary := filepath.Join(dir, command)
	if _, err := os.Stat(binary); err == nil {
		return binary
	}

	// An interrupted build must not leave a file with the final name.
	unfinished := binary + ".unfinished"
	// With the settings of the working tree's builds, every package that has not changed comes from Go's build cache.
	build := exec.Command("go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-w", "-o", unfinished, "./cmd/"+command)
	build.Dir = CheckOut(t, hash)
	build.Env = append(build.Environ(), "CGO_ENABLED=0", "GOMAXPROCS=") // LimitChildProcesses would slow it down.
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("building %s of %s: %v\n%s", command, commit, err, out)
	}
	if err := os.Rename(unfinished, binary); err != nil {
		t.Fatal(err)
	}
	return binary
}

// resolveCommit returns the repository and the full hash of a commit, whose name may be one that moves, such as HEAD.
func resolveCommit(t *testing.T, commit string) (root, hash string) {
	t.Helper()
	root, err := controlplane.ModuleRoot()
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command("git", "-C", root, "rev-parse", "--verify", commit+"^{commit}").Output()
	if err != nil {
		prerequisite.SkipOrFailf(t, "the history lacks commit %s: run git fetch --unshallow", commit)
	}
	return root, strings.TrimSpace(string(out))
}
