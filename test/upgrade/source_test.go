// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

var buildMutex sync.Mutex

// buildManager returns the path of a release's manager. Each build takes minutes, so only a full run tests the releases
// before the previous one.
func buildManager(t *testing.T, release string) string {
	t.Helper()
	if release != previousRelease {
		framework.SkipUnlessFullRun(t, "make test-integration-full")
	}
	return buildCommand(t, release, "manager")
}

// buildCommand returns the path of a commit's manager or plugin. A commit never changes, so the binary is kept in bin/test.
func buildCommand(t *testing.T, commit, command string) string {
	t.Helper()
	buildMutex.Lock()
	defer buildMutex.Unlock()
	// The commit may be given by a name that moves, such as HEAD. If the history lacks it, CheckOut reports that.
	hash, _ := exec.Command("git", "rev-parse", "--quiet", "--verify", commit+"^{commit}").Output()
	binary, err := filepath.Abs("../../bin/test/" + command + "-" + strings.TrimSpace(string(hash)))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(binary); err == nil {
		return binary
	}
	// An interrupted build must not leave a file with the final name.
	unfinished := fmt.Sprintf("%s.%d", binary, os.Getpid())
	run(t, framework.CheckOut(t, commit), "go", "build", "-ldflags=-w", "-o", unfinished, "./cmd/"+command)
	if err := os.Rename(unfinished, binary); err != nil {
		t.Fatal(err)
	}
	return binary
}

func run(t *testing.T, dir, name string, args ...string) {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
}
