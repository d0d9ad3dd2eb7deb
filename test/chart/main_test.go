// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package chart tests the Helm chart with Helm itself: what it renders is what
// kustomize builds, and a release can be installed, upgraded, rolled back and
// uninstalled on a real API server without a loss. `make test-chart` runs it.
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

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const (
	root      = "../.."
	chartDir  = root + "/dist/chart"
	release   = "workitem"
	namespace = "workitem-system"
)

var write = flag.Bool("write", false, "write the golden file and the table in docs/chart.md instead of comparing them")

func TestMain(m *testing.M) {
	flag.Parse()
	if !framework.IsFullRun() {
		fmt.Println("left out: make test-chart runs these tests") //nolint:forbidigo // There is no test to tell it.
		return
	}
	log.SetLogger(logr.Discard()) // Without a logger, controller-runtime prints a stack trace.
	m.Run()
}

// tool is the path of a program that make test-chart builds.
func findTool(t *testing.T, variable string) string {
	t.Helper()
	path := os.Getenv(variable)
	if !filepath.IsAbs(path) {
		t.Fatalf("%s must be the absolute path of that program: make test-chart sets it", variable)
	}
	return path
}

// helm runs Helm with a configuration of its own and returns what it prints.
func helm(t *testing.T, args ...string) (string, error) {
	t.Helper()
	return run(t, findTool(t, "HELM"), args...)
}

// run runs a program and returns its standard output; that of errors is in the error.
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

// render is what the chart makes of values, which are more arguments for Helm.
func render(t *testing.T, values ...string) string {
	t.Helper()
	out, err := helm(t, append([]string{"template", release, chartDir, "--namespace", namespace}, values...)...)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// objects reads manifests, by kind, namespace and name.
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
			t.Errorf("%s is there twice", key)
		}
		out[key] = obj
	}
}
