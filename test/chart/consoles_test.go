// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	itemCRD        = "workitems.workitem.dev"
	consoleDuePath = ".spec.dueTime"
)

func TestDocumentedOverlayForConsolesChangesOnlyTheDueColumn(t *testing.T) {
	const base = "resources: [CONFIG/default]\n"
	want := parseObjects(t, buildOverlay(t, base))
	dueColumn(t, want["CustomResourceDefinition /"+itemCRD])["jsonPath"] = consoleDuePath

	got := parseObjects(t, buildOverlay(t, base+readDocumentedBlock(t, "install.md", "### Web consoles", "yaml")))
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the patched objects differ (-want +got):\n%s", diff)
	}
}

func TestDocumentedPatchForConsolesAppliesToAReleaseAndAllowsUpgrades(t *testing.T) {
	patch := readDocumentedBlock(t, "helm.md", "### Web consoles", "sh")
	for name, installFlag := range map[string]string{
		"installed with the defaults": "--server-side=true",
		"installed like Helm 3":       "--server-side=false",
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			c.helm(t, "install", release, chartDir, "--create-namespace", installFlag)
			// The patch carries the CRD's resourceVersion, so it would conflict with the first status write.
			c.runScript(t, chartDir, "kubectl wait --for=condition=Established crd/"+itemCRD)
			c.runScript(t, chartDir, patch)
			if got := c.duePath(t); got != consoleDuePath {
				t.Errorf("got the path %v after the patch, want %s", got, consoleDuePath)
			}

			// Other guides change a value without --force-conflicts.
			c.helm(t, "upgrade", release, chartDir, "--reset-then-reuse-values", "--set", "planner.readTLSSecrets=true")
			c.runScript(t, chartDir, patch)
			if got := c.duePath(t); got != consoleDuePath {
				t.Errorf("got the path %v after an upgrade and the patch, want %s", got, consoleDuePath)
			}
		})
	}
}

func (c *cluster) duePath(t *testing.T) any {
	t.Helper()
	crd := &unstructured.Unstructured{}
	crd.SetAPIVersion("apiextensions.k8s.io/v1")
	crd.SetKind("CustomResourceDefinition")
	if err := c.client.Get(t.Context(), client.ObjectKey{Name: itemCRD}, crd); err != nil {
		t.Fatal(err)
	}
	return dueColumn(t, crd)["jsonPath"]
}

// dueColumn returns the printer column Due of a CRD, which the caller can change in place.
func dueColumn(t *testing.T, crd *unstructured.Unstructured) map[string]any {
	t.Helper()
	version := crd.Object["spec"].(map[string]any)["versions"].([]any)[0].(map[string]any)
	for _, entry := range version["additionalPrinterColumns"].([]any) {
		if column := entry.(map[string]any); column["name"] == "Due" {
			return column
		}
	}
	t.Fatalf("%s has no column Due", crd.GetName())
	return nil
}
