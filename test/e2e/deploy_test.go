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

// command runs a program at the root of the repository and returns what it writes to its
// standard output.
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

// clusterScript does what only the machine of the suite's own cluster can do.
const clusterScript = "hack/cluster/cluster.sh"

// node runs clusterScript.
func runClusterScript(t *testing.T, stdin string, args ...string) string {
	t.Helper()
	out, err := runCommand(t.Context(), stdin, clusterScript, args...)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// needsNode skips a test that does something to the node.
func requireNode(t *testing.T) {
	t.Helper()
	if os.Getenv("E2E_KUBECONFIG") != "" {
		t.Skip("the node of the cluster that E2E_KUBECONFIG names is out of reach")
	}
}

// released is dist/install.yaml as it is now.
func readInstallManifest(t *testing.T) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(cluster.root, "dist", "install.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// overlay is what docs/install.md says to do for other settings: so many replicas of the image
// with this tag, which may call the receiver at its address in the cluster. more are further fields.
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

// apply applies manifests as docs/install.md says.
func apply(t *testing.T, manifests string, flags ...string) {
	t.Helper()
	kubectl(t, manifests, append([]string{"apply", "--server-side", "--validate=strict", "--warnings-as-errors", "-f", "-"}, flags...)...)
}

// deployed sees to it that so many replicas of the manager work, and no others.
func deployManager(t *testing.T, replicas int) {
	t.Helper()
	apply(t, renderOverlay(t, readInstallManifest(t), "dev", replicas))
	awaitRollout(t, replicas)
}

// steady waits until the manager has so many pods, all of them ready.
func awaitRollout(t *testing.T, replicas int) {
	t.Helper()
	env := &framework.Env{T: t}
	kubectl(t, "", "--namespace", system, "rollout", "status", "deployment/"+manager, "--timeout=180s")
	env.Eventually("the pods of the manager", framework.Later, func() error {
		pods, err := listManagerPods(t)
		if err != nil {
			return err
		}
		if len(pods) != replicas {
			return fmt.Errorf("there are %d", len(pods))
		}
		for i := range pods {
			if pods[i].DeletionTimestamp != nil || !isPodReady(&pods[i]) {
				return errors.New(pods[i].Name + " is not ready")
			}
		}
		return nil
	})
}

// managers are the manager's pods.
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

// since is a result that says how long a scenario took.
func timedResult(began time.Time, scenario string) result {
	return result{scenario: scenario, took: time.Since(began)}
}
