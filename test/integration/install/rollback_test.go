// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestRollbackOfAnOverlayChangesOnlyTheVersion(t *testing.T) {
	t.Parallel()
	older := framework.CheckOut(t, framework.PreviousRelease)
	shell := newShell(framework.NewPlane(t).New(t))
	const applyOverlay = "kubectl apply --server-side --force-conflicts -k my-overlay"

	shell.run("mkdir my-overlay; ln -s '" + older + "' workitem-operator")
	shell.writeOverlay("older")
	shell.run(applyOverlay)
	want := shell.installedObjects()
	deployment := shell.run("kubectl -n platform get deployment workitem-operator -o yaml")
	for _, setting := range []string{"manager:older", "--allow-provider-cidr", "private-ca.crt"} {
		if !strings.Contains(deployment, setting) {
			t.Fatalf("want %s in the Deployment:\n%s", setting, deployment)
		}
	}

	shell.run("rm workitem-operator; git clone --quiet --shared '" + root(t) + "' workitem-operator")
	shell.writeOverlay("newer")
	shell.run(applyOverlay)
	// Two releases can have the same CRDs. This field makes the installed ones newer.
	shell.run(`kubectl patch crd workitems.workitem.dev --type json --patch '[{"op": "add", "value": {"type": "string"},
		"path": "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/newerField"}]'`)
	const getCRDs = "kubectl get crds -o jsonpath='{.items[*].spec}'"
	newerCRDs := shell.run(getCRDs)

	shell.writeOverlay("older")
	shell.follow(readPage(t, "operations/upgrade.md"), "Rolling back")

	if diff := cmp.Diff(want, shell.installedObjects()); diff != "" {
		t.Errorf("want the objects from before the upgrade (-want +got):\n%s", diff)
	}
	if shell.run(getCRDs) != newerCRDs {
		t.Error("the rollback changed the CRDs, want the newer ones")
	}
}

// writeOverlay saves the installation guide's overlay with another namespace, the private CA and an image tag.
func (s *shell) writeOverlay(tag string) {
	s.T.Helper()
	overlay := readDocumentedBlock(s.T, "## Customizing with Kustomize")
	overlay = strings.Replace(overlay, `newTag: "1.2"`, "newTag: "+tag, 1)
	overlay += strings.TrimPrefix(readDocumentedBlock(s.T, "### Private CA"), "patches:\n")
	overlay += "namespace: platform\n"
	if err := os.WriteFile(filepath.Join(s.dir, "my-overlay", "kustomization.yaml"), []byte(overlay), 0o600); err != nil {
		s.T.Fatal(err)
	}
}

// installedObjects returns the operator's objects in all namespaces, without the fields that record their writes.
func (s *shell) installedObjects() map[string]any {
	s.T.Helper()
	const kinds = "namespaces,deployments,services,serviceaccounts,networkpolicies,poddisruptionbudgets,priorityclasses," +
		"roles,rolebindings,clusterroles,clusterrolebindings,validatingadmissionpolicies,validatingadmissionpolicybindings"
	out := s.run("kubectl get " + kinds + " --all-namespaces -l app.kubernetes.io/name=workitem-operator -o json")
	var list unstructured.UnstructuredList
	if err := list.UnmarshalJSON([]byte(out)); err != nil {
		s.T.Fatal(err)
	}
	objects := map[string]any{}
	for _, object := range list.Items {
		object.SetResourceVersion("")
		object.SetGeneration(0)
		delete(object.Object, "status")
		objects[object.GetKind()+" "+object.GetNamespace()+"/"+object.GetName()] = object.Object
	}
	return objects
}
