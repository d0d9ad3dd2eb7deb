// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package install tests the manifests in config/ on a real API server: every installation variant is accepted, the
// manager needs exactly the permissions that it is granted, and the admission policies deny only the intended
// requests.
package install

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// system is the namespace that the manager is installed in.
const system = "workitem-system"

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

func root(t *testing.T) string {
	t.Helper()
	dir, err := controlplane.ModuleRoot()
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// readInstallManifest returns dist/install.yaml, which users apply.
func readInstallManifest(t *testing.T) string {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(root(t), "dist", "install.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

// build runs kustomize on a directory relative to the module root.
func build(t *testing.T, dir string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), framework.KubectlPath(), "kustomize", dir)
	cmd.Dir = root(t)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("building %s: %v\n%s", dir, err, &stderr)
	}
	return string(out)
}

// apply applies manifests as described in docs/operations/install.md. Unknown fields and warnings fail the test.
func apply(env *framework.Env, manifests string) {
	env.T.Helper()
	args := []string{"apply", "--server-side", "--validate=strict", "--warnings-as-errors", "-f", "-"}
	if framework.IsKubernetesBefore(env.T, framework.Config(), "1.31") {
		// These API servers drop selectableFields, so the CRDs differ from those that the test framework created.
		args = append(args, "--force-conflicts")
	}
	if out, err := env.Kubectl(manifests, args...); err != nil {
		env.T.Fatalf("kubectl %s: %v\n%s", strings.Join(args, " "), err, out)
	}
}

var sharedInstallation framework.SharedSetup

// install applies dist/install.yaml to the package's API server. A test that changes the installation needs an API server of its own.
func install(env *framework.Env) {
	env.T.Helper()
	sharedInstallation.Do(func() { apply(env, readInstallManifest(env.T)) })
}

// startInstalledManager starts a manager with the ServiceAccount of the shared installation. The admission policies
// are cluster-wide, so a manager with any other identity could not write a status.
func startInstalledManager(env *framework.Env) (*framework.Process, *launch.Proxy) {
	env.T.Helper()
	install(env)
	proxy := env.Proxy("manager")
	if err := proxy.SetTarget(env.Account(system, "workitem-operator")); err != nil {
		env.T.Fatal(err)
	}
	return env.StartProcessWith(launch.Options{Name: "manager", Proxy: proxy}), proxy
}

// decodeAll decodes all objects of a kind in manifests.
func decodeAll[T any](t *testing.T, manifests, kind string) []T {
	t.Helper()
	var out []T
	for document := range strings.SplitSeq(manifests, "\n---\n") {
		var head struct {
			Kind string `json:"kind"`
		}
		if err := yaml.Unmarshal([]byte(document), &head); err != nil {
			t.Fatalf("reading a manifest: %v", err)
		}
		if head.Kind != kind {
			continue
		}
		var obj T
		if err := yaml.UnmarshalStrict([]byte(document), &obj); err != nil {
			t.Fatalf("reading a %s: %v", kind, err)
		}
		out = append(out, obj)
	}
	return out
}
