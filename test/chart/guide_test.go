// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// Helm 4 uses server-side apply, and kubectl remains an owner of the schemas that it applied.
func TestDocumentedUpgradeUpdatesAdoptedCRDs(t *testing.T) {
	for name, installFlags := range map[string]string{
		"installed with the defaults": "",
		"installed like Helm 3":       "--server-side=false",
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			older := createOlderChart(t)
			c.runScript(t, older, "kubectl apply --server-side -f older/chart/files/crds.yaml\n"+
				"helm install workitem older/chart -n workitem-system --create-namespace --take-ownership "+installFlags)
			c.createItem(t)

			c.runScript(t, older, readDocumentedBlock(t, "helm.md", "## Upgrade", "sh"))
			c.eventually(t, "the field to be stored after the upgrade", c.isAssigneeStored(t))
		})
	}
}

func TestDocumentedRollbackDropsNewerValuesAndKeepsTheCRDs(t *testing.T) {
	c := newCluster(t)
	older := createOlderChart(t)
	// Like a chart from before the board, this one rejects the board's values.
	for _, name := range []string{"values.yaml", "values.schema.json"} {
		path := filepath.Join(older, name)
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(strings.ReplaceAll(string(content), "board", "unused")), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	c.helm(t, "install", release, older, "--create-namespace", "--set", "image.tag=1.2,replicas=3")
	c.createItem(t)
	upgrade := readDocumentedBlock(t, "helm.md", "## Upgrade", "sh")
	c.runScript(t, older, upgrade)
	c.helm(t, "upgrade", release, chartDir, "--reuse-values", "--set", boardValues)
	c.eventually(t, "the field to be stored after the upgrade", c.isAssigneeStored(t))

	c.runScript(t, older, readDocumentedBlock(t, "helm.md", "## Roll back", "sh"))

	var manager appsv1.Deployment
	if err := c.client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "workitem-operator"}, &manager); err != nil {
		t.Fatal(err)
	}
	if image := manager.Spec.Template.Spec.Containers[0].Image; !strings.HasSuffix(image, ":1.2") || *manager.Spec.Replicas != 3 {
		t.Errorf("got %d replicas of %s, want 3 with the tag 1.2", *manager.Spec.Replicas, image)
	}
	err := c.client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "workitem-operator-board"}, &appsv1.Deployment{})
	if !apierrors.IsNotFound(err) {
		t.Errorf("reading the board returned %v, want it deleted", err)
	}
	if got := c.getAssignee(t); got != "ada" {
		t.Errorf("the assignee is %q after the rollback, want ada", got)
	}
	c.runScript(t, older, upgrade) // The release adopts the CRDs again.
}

// readDocumentedBlock returns the first code block in a language after a heading of a page in docs/operations.
func readDocumentedBlock(t *testing.T, page, heading, language string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, "docs", "operations", page))
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(text), "\n"+heading+"\n")
	_, rest, _ := strings.Cut(section, "```"+language+"\n")
	block, _, found := strings.Cut(rest, "```")
	if !found {
		t.Fatalf("%s has no %s below %s", page, language, heading)
	}
	return block
}

// runScript runs shell commands in a directory that has dist/chart and older/chart, as the guide assumes.
func (c *cluster) runScript(t *testing.T, olderChart, script string) {
	t.Helper()
	dir := t.TempDir()
	for name, source := range map[string]string{"dist/chart": chartDir, "older/chart": olderChart} {
		if err := os.CopyFS(filepath.Join(dir, name), os.DirFS(source)); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.CommandContext(t.Context(), "/bin/sh", "-ec", script)
	cmd.Dir = dir
	cmd.Env = []string{
		"HOME=" + dir,
		"KUBECONFIG=" + c.kubeconfig,
		"PATH=" + filepath.Dir(findTool(t, "HELM")) + ":" + filepath.Dir(c.kubectlPath),
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s\n%v\n%s", script, err, out)
	}
}

// createItem creates the item that isAssigneeStored writes.
func (c *cluster) createItem(t *testing.T) {
	t.Helper()
	c.eventually(t, "the CRDs to be served", func(ctx context.Context) bool {
		return c.client.Create(ctx, wrappers.DraftWorkItem("item", namespace)) == nil
	})
}
