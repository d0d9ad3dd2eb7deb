// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"slices"
	"strings"
	"testing"

	"github.com/fluxcd/pkg/ssa"
	ssautils "github.com/fluxcd/pkg/ssa/utils"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const crdKind = "CustomResourceDefinition"

func TestFluxPrunesTheOperatorButKeepsTheData(t *testing.T) {
	t.Parallel()
	env := framework.NewPlane(t).New(t)
	kustomization := flux.Kustomization{Client: env.As("flux", masters)}
	applied := kustomization.Sync(t, readInstallManifest(t))
	env.Item("audit")

	for _, entry := range kustomization.Prune(t, applied).Entries {
		want := ssa.DeletedAction
		if isKept(entry.ObjMetadata.GroupKind.Kind, entry.ObjMetadata.Name) {
			want = ssa.SkippedAction
		}
		if entry.Action != want {
			t.Errorf("%s was %s, want %s", entry.Subject, entry.Action, want)
		}
	}
	env.GetItem("audit")
}

// isKept reports whether an installed object holds data, or protects those that do.
func isKept(kind, name string) bool {
	return kind == crdKind || kind == "Namespace" || name == "workitem-operator-protection"
}

// TestChartMatchesKustomize extends this to the chart.
func TestEveryInstallationProtectsItsDataFromGitOpsTools(t *testing.T) {
	t.Parallel()
	for name, manifests := range buildAllInstallations(t) {
		objects, err := ssautils.ReadObjects(strings.NewReader(manifests))
		if err != nil {
			t.Fatal(err)
		}
		kept := slices.DeleteFunc(objects, func(obj *unstructured.Unstructured) bool { return !isKept(obj.GetKind(), obj.GetName()) })
		if len(kept) != 9 {
			t.Errorf("%s has %d objects to keep, want six CRDs, the namespace, the policy and its binding", name, len(kept))
		}
		for _, obj := range kept {
			for key, want := range map[string]string{
				"kustomize.toolkit.fluxcd.io/prune": "disabled",
				"argocd.argoproj.io/sync-options":   "Prune=false,Delete=false",
			} {
				if got := obj.GetAnnotations()[key]; got != want {
					t.Errorf("%s, %s: the annotation %s is %q, want %q", name, ssautils.FmtUnstructured(obj), key, got, want)
				}
			}
		}
	}
}
