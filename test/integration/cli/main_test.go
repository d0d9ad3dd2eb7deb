// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package cli tests the kubectl plugin as users run it: as a binary that kubectl finds in PATH, against a real API
// server. The output is compared with golden files in testdata and with docs/reference/cli.md; -write regenerates both.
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

var write = flag.Bool("write", false, "regenerate testdata and docs/reference/cli.md instead of comparing them")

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

// home is the test user's home directory. Its bin directory is in PATH.
var home string

// install installs kubectl and the plugin in home.
var install = sync.OnceValue(func() error {
	root, err := controlplane.ModuleRoot()
	if err != nil {
		return err
	}
	home, err = os.MkdirTemp("", "workitem-cli-*")
	if err != nil {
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
