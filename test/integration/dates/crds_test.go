// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"archive/zip"
	"encoding/json"
	"io"
	"os/exec"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// upstreamCRD identifies a third-party CRD by its file in a Go module.
type upstreamCRD struct {
	// module is the module's path and version, such as example.com/project@v1.2.3.
	module string
	// file is the path of the CRD in the module.
	file string
}

var (
	certificates  = upstreamCRD{"github.com/cert-manager/cert-manager@v1.21.3", "deploy/crds/cert-manager.io_certificates.yaml"}
	exceptions    = upstreamCRD{"github.com/kyverno/kyverno@v1.19.1", "config/crds/kyverno/kyverno.io_policyexceptions.yaml"}
	celExceptions = upstreamCRD{exceptions.module, "config/crds/policies.kyverno.io/policies.kyverno.io_policyexceptions.yaml"}
	rollouts      = upstreamCRD{"github.com/argoproj/argo-rollouts@v1.10.2", "manifests/crds/rollout-crd.yaml"}
	customRuns    = upstreamCRD{"github.com/tektoncd/pipeline@v1.19.0", "config/300-crds/300-customrun.yaml"}
	machines      = upstreamCRD{"sigs.k8s.io/cluster-api@v1.14.2", "core/config/crd/bases/cluster.x-k8s.io_machines.yaml"}
)

// fetch returns the CRD. The go command downloads the module and verifies its checksum like that of any dependency.
func (p upstreamCRD) fetch(env *framework.Env) *unstructured.Unstructured {
	env.T.Helper()
	download := exec.CommandContext(env.T.Context(), "go", "mod", "download", "-json", p.module)
	download.Dir = env.T.TempDir() // Outside the repository, so that its go.mod is not used.
	// The command fails for a module that requires a newer Go, but still downloads it.
	out, _ := download.Output()
	var module struct{ Zip, Error string }
	if err := json.Unmarshal(out, &module); err != nil || module.Zip == "" {
		env.T.Fatalf("downloading %s: %v %s", p.module, err, module.Error)
	}
	files, err := zip.OpenReader(module.Zip)
	if err != nil {
		env.T.Fatal("opening a module:", err)
	}
	defer func() { _ = files.Close() }()
	file, err := files.Open(p.module + "/" + p.file)
	if err != nil {
		env.T.Fatal("opening a CRD:", err)
	}
	defer func() { _ = file.Close() }()
	text, err := io.ReadAll(file)
	if err != nil {
		env.T.Fatal("reading a CRD:", err)
	}
	return decode(env, string(text))
}

// installCRD creates a CRD unless it exists, and waits until its first version is served.
func installCRD(env *framework.Env, crd *unstructured.Unstructured) {
	env.T.Helper()
	if err := env.Client.Create(env.T.Context(), crd.DeepCopy()); err != nil && !apierrors.IsAlreadyExists(err) {
		env.T.Fatal("installing a CRD:", err)
	}
	group, _, _ := unstructured.NestedString(crd.Object, "spec", "group")
	kind, _, _ := unstructured.NestedString(crd.Object, "spec", "names", "kind")
	versions, _, _ := unstructured.NestedSlice(crd.Object, "spec", "versions")
	version, _ := versions[0].(map[string]any)["name"].(string)
	env.Eventually("the kind "+kind+" of "+group+" is served", framework.Soon, func() error {
		list := &unstructured.UnstructuredList{}
		list.SetAPIVersion(group + "/" + version)
		list.SetKind(kind + "List")
		return env.Client.List(env.T.Context(), list, client.Limit(1))
	})
}

// installCertificateCRD installs cert-manager's Certificate CRD in the given API group, unless it exists.
func installCertificateCRD(env *framework.Env, group string) *unstructured.Unstructured {
	env.T.Helper()
	crd := certificates.fetch(env)
	crd.SetName("certificates." + group)
	if err := unstructured.SetNestedField(crd.Object, group, "spec", "group"); err != nil {
		env.T.Fatal("setting the API group:", err)
	}
	installCRD(env, crd)
	return crd
}
