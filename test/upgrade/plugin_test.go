// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"os/exec"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// plugin runs a command of the kubectl plugin in the test's namespace, and fails the test if the command fails.
type plugin func(args ...string)

// newReleasedPlugin builds the plugin of a commit.
func newReleasedPlugin(t *testing.T, commit, kubeconfig, namespace string) plugin {
	t.Helper()
	binary := framework.BuildRelease(t, commit, "kubectl-workitem")
	flags := newPluginFlags(t, kubeconfig, namespace)
	return func(args ...string) {
		t.Helper()
		cmd := exec.Command(binary, append(args, flags...)...)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", cmd, err, out)
		}
	}
}

// newCurrentPlugin returns this version's plugin. It runs in the test's process, so that it can share a manager's clock.
func newCurrentPlugin(env *framework.Env, clk clock.Clock) plugin {
	flags := newPluginFlags(env.T, env.Kubeconfig(), env.Namespace)
	return func(args ...string) {
		env.T.Helper()
		streams, _, stdout, stderr := genericiooptions.NewTestIOStreams()
		factory := cmdutil.NewFactory(streams)
		factory.Clock = clk
		code := cli.RunWithFactory(env.T.Context(), factory, append(args, flags...))
		if code != cmdutil.ExitOK {
			env.T.Fatalf("%q exited with %d, want success:\n%s%s", args, code, stdout, stderr)
		}
	}
}

// newPluginFlags gives a plugin its own discovery cache. The user's may describe an earlier API server on the same port.
func newPluginFlags(t *testing.T, kubeconfig, namespace string) []string {
	t.Helper()
	return []string{"--kubeconfig", kubeconfig, "--namespace", namespace, "--cache-dir", t.TempDir()}
}
