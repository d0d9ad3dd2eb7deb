// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package chart tests the Helm chart with the Helm binary: it must render the same objects as kustomize, and a release
// must survive install, upgrade, rollback and uninstall on a real API server without data loss. Neither kind of
// installation may affect other ServiceAccounts. `make test-chart` runs it.
package chart

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const (
	root      = "../.."
	chartDir  = root + "/dist/chart"
	release   = "workitem"
	namespace = "workitem-system"
)

var write = flag.Bool("write", false, "write the golden file and the table in docs/operations/helm.md instead of comparing them")

func TestMain(m *testing.M) {
	os.Exit(framework.MainSlow(m, "make test-chart")) //nolint:forbidigo // TestMain is the main of the test binary.
}

// findTool returns the path of a binary that make test-chart builds and passes in an environment variable.
func findTool(t *testing.T, variable string) string {
	t.Helper()
	path := os.Getenv(variable)
	if !filepath.IsAbs(path) {
		t.Fatalf("%s must be the absolute path of that program: make test-chart sets it", variable)
	}
	return path
}

// helm runs Helm with an isolated configuration and returns its output.
func helm(t *testing.T, args ...string) (string, error) {
	t.Helper()
	return run(t, findTool(t, "HELM"), args...)
}

// run runs a program and returns its stdout. On failure, the error includes stderr.
func run(t *testing.T, program string, args ...string) (string, error) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	home := t.TempDir()
	cmd.Env = append(os.Environ(), "HELM_CACHE_HOME="+home, "HELM_CONFIG_HOME="+home, "HELM_DATA_HOME="+home)
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("%s %s: %w\n%s%s", filepath.Base(program), strings.Join(args, " "), err, &stdout, &stderr)
	}
	return stdout.String(), nil
}

// render runs helm template with additional arguments.
func render(t *testing.T, values ...string) string {
	t.Helper()
	out, err := helm(t, append([]string{"template", release, chartDir, "--namespace", namespace}, values...)...)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// buildOverlay builds a kustomization, in which CONFIG stands for the config directory.
func buildOverlay(t *testing.T, kustomization string) string {
	t.Helper()
	dir := t.TempDir()
	config, err := filepath.Abs(root + "/config")
	if err != nil {
		t.Fatal(err)
	}
	config, err = filepath.Rel(dir, config)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "kustomization.yaml"), []byte(strings.ReplaceAll(kustomization, "CONFIG", config)), 0o600); err != nil {
		t.Fatal(err)
	}
	built, err := run(t, findTool(t, "KUSTOMIZE"), "build", dir)
	if err != nil {
		t.Fatal(err)
	}
	return built
}

// parseObjects decodes manifests into a map keyed by kind, namespace and name.
func parseObjects(t *testing.T, manifests string) map[string]*unstructured.Unstructured {
	t.Helper()
	out := map[string]*unstructured.Unstructured{}
	reader := utilyaml.NewYAMLReader(newReader(manifests))
	for {
		doc, err := reader.Read()
		if errors.Is(err, io.EOF) {
			return out
		}
		if err != nil {
			t.Fatal(err)
		}
		obj := &unstructured.Unstructured{}
		if err := yaml.Unmarshal(doc, &obj.Object); err != nil {
			t.Fatalf("reading a manifest: %v\n%s", err, doc)
		}
		if len(obj.Object) == 0 {
			continue
		}
		key := strings.TrimSpace(fmt.Sprintf("%s %s/%s", obj.GetKind(), obj.GetNamespace(), obj.GetName()))
		if out[key] != nil {
			t.Errorf("duplicate object %s", key)
		}
		out[key] = obj
	}
}
