// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"testing"

	"github.com/fluxcd/pkg/ssa"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const crdKind = "CustomResourceDefinition"

func TestFluxPrunesTheOperatorButKeepsTheCRDsAndItems(t *testing.T) {
	t.Parallel()
	env := framework.NewPlane(t).New(t)
	kustomization := flux.Kustomization{Client: env.As("flux", masters)}
	applied := kustomization.Sync(t, readInstallManifest(t))
	env.Item("audit")

	for _, entry := range kustomization.Prune(t, applied).Entries {
		want := ssa.DeletedAction
		if entry.ObjMetadata.GroupKind.Kind == crdKind {
			want = ssa.SkippedAction
		}
		if entry.Action != want {
			t.Errorf("%s was %s, want %s", entry.Subject, entry.Action, want)
		}
	}
	env.GetItem("audit")
}

// TestChartMatchesKustomize extends this to the chart.
func TestEveryInstallationProtectsItsCRDsFromGitOpsTools(t *testing.T) {
	t.Parallel()
	for name, manifests := range buildAllInstallations(t) {
		crds := decodeAll[apiextensionsv1.CustomResourceDefinition](t, manifests, crdKind)
		if len(crds) == 0 {
			t.Errorf("%s has no CRD, want all", name)
		}
		for _, crd := range crds {
			for key, want := range map[string]string{
				"kustomize.toolkit.fluxcd.io/prune": "disabled",
				"argocd.argoproj.io/sync-options":   "Prune=false,Delete=false",
			} {
				if got := crd.Annotations[key]; got != want {
					t.Errorf("%s, %s: the annotation %s is %q, want %q", name, crd.Name, key, got, want)
				}
			}
		}
	}
}
