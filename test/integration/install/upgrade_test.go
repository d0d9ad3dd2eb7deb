// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestUpgradeTakesOverAClientSideInstallation(t *testing.T) {
	t.Parallel()
	older := filepath.Join(framework.CheckOut(t, framework.PreviousRelease), "dist", "install.yaml")
	env := framework.NewPlane(t).New(t)
	shell := newShell(env)
	current := filepath.Join(root(t), "dist", "install.yaml")
	policies := filepath.Join(root(t), "config", "policy")
	documented := regexp.MustCompile(`kubectl apply .*-k my-overlay`).FindString(readPage(t, "operations/upgrade.md"))
	for _, upgrade := range []string{
		strings.Replace(documented, "-k my-overlay", "-f "+current, 1),
		"make -C " + root(t) + " deploy",
	} {
		// Policies cause the conflicts, because the API server adds defaults to their atomic fields.
		shell.run("kubectl delete --ignore-not-found -k " + policies)
		shell.run("kubectl apply -f " + older)
		shell.run(upgrade)
		shell.run("kubectl diff --server-side -k " + policies)
	}

	upgraded := &installation{Env: env, manifests: readInstallManifest(t)}
	upgraded.awaitProtection()
	upgraded.deleteManifests()
}
