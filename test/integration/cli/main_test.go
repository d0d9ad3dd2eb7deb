// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package cli proves the kubectl plugin as people use it: a binary that kubectl finds in
// PATH, and a real API server. What a terminal shows is kept in testdata, and in
// docs/cli.md; with -write it is written anew.
package cli

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

var write = flag.Bool("write", false, "write what terminals show into testdata and docs/cli.md instead of comparing it")

func TestMain(m *testing.M) {
	code := framework.Main(m)
	if code == 0 && *write {
		if err := writePage(); err != nil {
			fmt.Fprintln(os.Stderr, "writing the page:", err)
			code = 1
		}
	}
	_ = os.RemoveAll(home)
	os.Exit(code) //nolint:forbidigo // TestMain is the main of the test binary.
}

// home is the home directory of whoever types; its directory bin is in PATH.
var home string

// install puts kubectl and the plugin where a user has them.
var install = sync.OnceValue(func() error {
	root, err := controlplane.ModuleRoot()
	if err != nil {
		return err
	}
	if home, err = os.MkdirTemp("", "workitem-cli-*"); err != nil {
		return err
	}
	bin := filepath.Join(home, "bin")
	if err := os.Mkdir(bin, 0o755); err != nil {
		return err
	}
	if err := os.Symlink(framework.KubectlPath(), filepath.Join(bin, "kubectl")); err != nil {
		return err
	}
	completion := "kubectl_complete-workitem"
	if err := os.Symlink(filepath.Join(root, "cmd", "kubectl-workitem", completion), filepath.Join(bin, completion)); err != nil {
		return err
	}
	return launch.BuildCached(context.Background(), root, "kubectl-workitem", filepath.Join(bin, "kubectl-workitem"))
})
