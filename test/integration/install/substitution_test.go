// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"

	"github.com/fluxcd/pkg/envsubst"
	ssautils "github.com/fluxcd/pkg/ssa/utils"
	"sigs.k8s.io/yaml"
)

// TestFluxSubstitutionChangesNoManifest covers postBuild.substitute, which replaces ${name} and $$ anywhere in an
// object. Every kustomization is built because generators add content, and every file is read because users also copy
// single samples.
func TestFluxSubstitutionChangesNoManifest(t *testing.T) {
	t.Parallel()
	repo := os.DirFS(root(t))
	for _, dir := range []string{"config", "dist"} {
		err := fs.WalkDir(repo, dir, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || path.Ext(name) != ".yaml" || strings.HasPrefix(name, "dist/chart/templates/") {
				return err
			}
			raw, err := fs.ReadFile(repo, name)
			switch text := string(raw); {
			case path.Base(name) == "kustomization.yaml" && !strings.Contains(text, "kind: Component"):
				checkSubstitution(t, name, build(t, path.Dir(name)))
			case strings.Contains(text, "\nkind: "):
				checkSubstitution(t, name, text)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

func checkSubstitution(t *testing.T, file, manifests string) {
	t.Helper()
	const key = "kustomize.toolkit.fluxcd.io/substitute"
	objects, err := ssautils.ReadObjects(strings.NewReader(manifests))
	if err != nil {
		t.Fatalf("reading %s: %v", file, err)
	}
	for _, obj := range objects {
		if obj.GetAnnotations()[key] == "disabled" {
			continue
		}
		before, err := yaml.Marshal(obj)
		if err != nil {
			t.Fatal(err)
		}
		if after, err := envsubst.Eval(string(before), func(string) (string, bool) { return "", false }); err != nil || after != string(before) {
			t.Errorf("%s: Flux changes or rejects %s (%v); annotate it with %s: disabled", file, ssautils.FmtUnstructured(obj), err, key)
		}
	}
}
