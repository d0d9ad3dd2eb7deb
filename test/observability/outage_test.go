// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestOutageFiresTheExpectedAlerts breaks a receiver, references a missing provider, and kills the operator. For each fault, it
// checks that only the expected alert fires and runs the commands in that alert's runbook section.
func TestOutageFiresTheExpectedAlerts(t *testing.T) {
	t.Parallel()
	requireBinary(t, "prometheus")
	env := framework.New(t)
	manager, flags, prometheus := startMonitoredManager(env, 60)
	book := newRunbook(env)
	prometheus.awaitStatColor("green")

	var repaired atomic.Bool
	env.Provider("ops", deliverytest.Sequence())
	env.Provider("dead", func(deliverytest.Call) deliverytest.Response {
		if repaired.Load() {
			return deliverytest.Response{}
		}
		return deliverytest.Unavailable()
	})
	env.Item("report", wrappers.Notify("ops", "dead", "ghost"))
	prometheus.awaitAlerts("WorkItemProviderFails dead", "WorkItemProviderMissing ghost")
	prometheus.checkDashboard()

	book.runCommands("WorkItemProviderFails", "dead", "Unavailable")
	repaired.Store(true)
	prometheus.awaitAlerts("WorkItemProviderMissing ghost")
	book.runCommands("WorkItemProviderMissing", "ghost", "dead", "report")
	env.Provider("ghost", deliverytest.Sequence())
	prometheus.awaitAlerts()
	env.AwaitReported("report", v1alpha1.NotificationSent, 3)

	manager.Kill()
	env.Item("late", wrappers.DueIn(time.Second), wrappers.Notify("ops"))
	prometheus.awaitAlerts("WorkItemOperatorAbsent workitem")
	prometheus.awaitStatColor("red")
	book.runCommands("WorkItemOperatorAbsent", "", "No resources found")
	env.StartProcess(flags...)
	prometheus.awaitAlerts()
	env.AwaitReported("late", v1alpha1.NotificationSent, 1)
}

// startMonitoredManager starts a manager with secure metrics, as in a cluster, and a Prometheus authorized to scrape it.
func startMonitoredManager(env *framework.Env, speedup time.Duration) (manager *framework.Process, flags []string, p *prometheus) {
	env.T.Helper()
	if out, err := env.Kubectl("", "apply", "--server-side", "-k", filepath.Join(moduleRoot(env.T), "config", "rbac", "users")); err != nil {
		env.T.Fatalf("applying the roles: %v\n%s", err, out)
	}
	env.BindClusterWide("workitem-metrics-reader", "prometheus")
	address := env.FreeAddress()
	flags = []string{"--metrics-bind-address=" + address, "--metrics-secure", "--leader-elect", "--leader-election-namespace=" + env.Namespace}
	return env.StartProcess(flags...), flags, startPrometheus(env, address, speedup)
}

// runbook holds docs/runbook.md and the PATH that its commands need.
type runbook struct {
	env  *framework.Env
	page string
	path string
}

func newRunbook(env *framework.Env) runbook {
	env.T.Helper()
	page, err := os.ReadFile(filepath.Join(moduleRoot(env.T), "docs", "runbook.md"))
	if err != nil {
		env.T.Fatal(err)
	}
	dir := env.T.TempDir()
	build := exec.CommandContext(env.T.Context(), "go", "build", "-o", dir, "./cmd/kubectl-workitem")
	build.Dir = moduleRoot(env.T)
	if out, err := build.CombinedOutput(); err != nil {
		env.T.Fatalf("building the plugin: %v\n%s", err, out)
	}
	return runbook{env: env, page: string(page), path: dir + ":" + filepath.Dir(framework.KubectlPath()) + ":" + os.Getenv("PATH")}
}

// runCommands runs an alert's runbook commands and fails the test unless they succeed and print every string in want.
func (b runbook) runCommands(alert, provider string, want ...string) {
	b.env.T.Helper()
	_, section, _ := strings.Cut(b.page, "\n### "+alert+"\n")
	_, commands, _ := strings.Cut(section, "```sh\n")
	commands, _, found := strings.Cut(commands, "```")
	if !found {
		b.env.T.Fatalf("the runbook has no commands for %s", alert)
	}
	commands = strings.NewReplacer("-n ops ", "-n "+b.env.Namespace+" ", "ops-webhook", provider, "-n workitem-system ", "-n "+b.env.Namespace+" ").Replace(commands)
	cmd := exec.CommandContext(b.env.T.Context(), "sh", "-ec", commands)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+b.env.Kubeconfig(), "PATH="+b.path)
	out, err := cmd.CombinedOutput()
	b.env.T.Logf("runbook commands for %s:\n%s\n%s", alert, commands, out)
	if err != nil {
		b.env.T.Errorf("%s: %v", alert, err)
	}
	for _, text := range want {
		if !strings.Contains(string(out), text) {
			b.env.T.Errorf("%s: the commands do not show %q", alert, text)
		}
	}
}
