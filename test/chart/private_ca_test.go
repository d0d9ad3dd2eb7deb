// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestManualMountsAPrivateCAAlikeWithKustomizeAndTheChart(t *testing.T) {
	patch := readDocumentedBlock(t, "customizing.md", "### Private CA", "yaml")
	values := filepath.Join(t.TempDir(), "values.yaml")
	if err := os.WriteFile(values, []byte(readDocumentedBlock(t, "helm.md", "### Private CA", "yaml")), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ config, value, sender string }{
		{"default", "split=false", "workitem-operator"},
		{"split", "split=true", "workitem-operator-dispatcher"},
	} {
		overlay := buildOverlay(t, "resources: [CONFIG/"+c.config+"]\n"+patch)
		want := decodeDeployment(t, overlay, c.sender).Spec.Template.Spec
		if len(want.Volumes) != 1 || len(want.Containers[0].VolumeMounts) != 1 {
			t.Errorf("%s has the pod %+v, want one mounted volume", c.sender, want)
		}
		got := decodeDeployment(t, render(t, "--values", values, "--set", c.value), c.sender).Spec.Template.Spec
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("the pod of %s differs (-kustomize +chart):\n%s", c.sender, diff)
		}
	}
}
