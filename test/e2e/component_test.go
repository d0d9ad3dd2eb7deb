// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// deployWithComponent deploys two manager replicas with an optional component, using the first overlay in its guide.
// createSecret runs once the namespace exists.
func deployWithComponent(t *testing.T, component, guide string, createSecret func()) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(cluster.root, "docs", "guides", guide))
	if err != nil {
		t.Fatal(err)
	}
	_, after, _ := strings.Cut(string(text), "```yaml")
	overlay, _, found := strings.Cut(after, "```")
	checkout, err := filepath.Rel(t.TempDir(), cluster.root)
	if err != nil || !found {
		t.Fatalf("docs/guides/%s has no overlay: %v", guide, err)
	}
	t.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		for _, part := range []string{"deployment", "network", "rbac"} {
			if _, err := runCommand(ctx, "", os.Getenv("KUBECTL"), "delete", "--ignore-not-found", "--wait=false", "-k", "config/"+component+"/"+part); err != nil {
				t.Error(err)
			}
		}
	})
	kubectl(t, "{apiVersion: v1, kind: Namespace, metadata: {name: "+system+"}}", "apply", "--server-side", "-f", "-")
	createSecret()
	overlay = strings.NewReplacer("\n   ", "\n", "../workitem-operator", checkout).Replace(overlay)
	apply(t, renderOverlay(t, readInstallManifest(t), "dev", 2, overlay))
	awaitRollout(t, 2)
	kubectl(t, "", "--namespace", system, "rollout", "status", "deployment/workitem-operator-"+component, "--timeout=180s")
}
