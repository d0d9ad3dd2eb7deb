// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// runCommand runs a program in the repository root and returns its standard output.
func runCommand(ctx context.Context, stdin, name string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Stdin = cluster.root, strings.NewReader(stdin)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w\n%s%s", filepath.Base(name), strings.Join(args, " "), err, out, &stderr)
	}
	return string(out), nil
}

// kubectl runs kubectl as an administrator.
func kubectl(t *testing.T, stdin string, args ...string) string {
	t.Helper()
	out, err := runCommand(t.Context(), stdin, os.Getenv("KUBECTL"), args...)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// clusterScript manages the suite's own cluster and gives access to its node.
const clusterScript = "hack/cluster/cluster.sh"

func runClusterScript(t *testing.T, stdin string, args ...string) string {
	t.Helper()
	out, err := runCommand(t.Context(), stdin, clusterScript, args...)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// requireNode skips the test unless the suite has access to the node.
func requireNode(t *testing.T) {
	t.Helper()
	if os.Getenv("E2E_KUBECONFIG") != "" {
		t.Skip("requires node access, which is not available with E2E_KUBECONFIG")
	}
}

// readInstallManifest returns the current dist/install.yaml.
func readInstallManifest(t *testing.T) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(cluster.root, "dist", "install.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// renderOverlay renders a kustomize overlay as described in docs/operations/customizing.md. It sets the replica count and image tag and allows
// requests to the receiver's cluster IP. more holds additional kustomization fields.
func renderOverlay(t *testing.T, manifests, tag string, replicas int, more ...string) string {
	t.Helper()
	kustomization := strings.Join(more, "") + fmt.Sprintf(`
resources: [install.yaml]
replicas: [{name: %[1]s, count: %[2]d}]
images: [{name: ghcr.io/workitem-operator/manager, newTag: %[4]s}]
patches:
- target: {kind: Deployment, name: %[1]s}
  patch: |-
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --allow-provider-cidr=%[3]s/32
`, manager, replicas, receiverAddress(t), tag)
	dir := t.TempDir()
	for name, content := range map[string]string{"install.yaml": manifests, "kustomization.yaml": kustomization} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return kubectl(t, "", "kustomize", dir)
}

// apply applies manifests as described in docs/operations/install.md.
func apply(t *testing.T, manifests string, flags ...string) {
	t.Helper()
	kubectl(t, manifests, append([]string{"apply", "--server-side", "--validate=strict", "--warnings-as-errors", "-f", "-"}, flags...)...)
}

// deployManager deploys the manager and waits until exactly the given number of replicas is ready.
func deployManager(t *testing.T, replicas int) {
	t.Helper()
	apply(t, renderOverlay(t, readInstallManifest(t), "dev", replicas))
	awaitRollout(t, replicas)
}

// awaitRollout waits until the manager has exactly the given number of pods and all are ready.
func awaitRollout(t *testing.T, replicas int) {
	t.Helper()
	env := &framework.Env{T: t}
	kubectl(t, "", "--namespace", system, "rollout", "status", "deployment/"+manager, "--timeout=180s")
	env.Eventually("the manager's pods are ready", framework.Later, func() error {
		pods, err := listManagerPods(t)
		if err != nil {
			return err
		}
		if len(pods) != replicas {
			return fmt.Errorf("got %d pods", len(pods))
		}
		for i := range pods {
			if pods[i].DeletionTimestamp != nil || !isPodReady(&pods[i]) {
				return errors.New(pods[i].Name + " is not ready")
			}
		}
		return nil
	})
}

func listManagerPods(t *testing.T) ([]corev1.Pod, error) {
	t.Helper()
	list, err := cluster.kube.CoreV1().Pods(system).List(t.Context(), metav1.ListOptions{LabelSelector: selector})
	if err != nil {
		return nil, err
	}
	return list.Items, nil
}

func isPodReady(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

// timedResult returns a result that holds only the scenario's duration.
func timedResult(began time.Time, scenario string) result {
	return result{scenario: scenario, took: time.Since(began)}
}
