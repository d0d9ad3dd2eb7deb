// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/restmapper"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/test/docs"
)

const kustomization = "kustomization.yaml"

// thirdPartyGroups are the API groups in the docs that the test API server does not serve. They are listed explicitly,
// so that a misspelled group is an error.
var thirdPartyGroups = []string{
	"argoproj.io",
	"cert-manager.io",
	"gateway.networking.k8s.io",
	"helm.toolkit.fluxcd.io",
	"kustomize.config.k8s.io",
	"kustomize.toolkit.fluxcd.io",
	"monitoring.coreos.com",
	"source.toolkit.fluxcd.io",
}

var (
	apiVersionKey = regexp.MustCompile(`(?m)^apiVersion:`)
	kindKey       = regexp.MustCompile(`(?m)^kind:`)
)

func TestSamplesAreAccepted(t *testing.T) {
	mapper := newRESTMapper(t)
	others, err := fs.Glob(os.DirFS(samplesDir), "*/*.yaml")
	if err != nil || len(others) == 0 {
		t.Fatalf("no samples in the subdirectories: %v", err)
	}
	for _, file := range append(listSampleFiles(t), others...) {
		t.Run(file, func(t *testing.T) {
			for _, document := range readSampleDocuments(t, file) {
				if got := field(parse(t, string(document)), "metadata", "namespace"); got != nil {
					t.Errorf("got namespace %v, want none: the user chooses with kubectl -n", got)
				}
				if err := dryRunManifest(t, mapper, document); err != nil {
					t.Error(err)
				}
			}
		})
	}
}

// TestManifestsInTheDocsAreAccepted submits the manifests verbatim, as users copy them.
func TestManifestsInTheDocsAreAccepted(t *testing.T) {
	mapper := newRESTMapper(t)
	pages, err := docs.ReadPages(os.DirFS("../../.."))
	if err != nil {
		t.Fatal(err)
	}
	manifests := 0
	for name, page := range pages {
		if name != "README.md" && !strings.HasPrefix(name, "docs/") {
			continue
		}
		for _, block := range page.YAML {
			for _, document := range findManifests(t, block.Text) {
				manifests++
				if err := dryRunManifest(t, mapper, document); err != nil {
					t.Errorf("%s#%s: %v", name, block.Section, err)
				}
				for _, found := range validateOffline(t, document) {
					t.Errorf("%s#%s: kubectl workitem validate reports %+v", name, block.Section, found)
				}
			}
		}
	}
	if manifests < 20 {
		t.Errorf("found only %d manifests: the search is broken", manifests)
	}
}

func TestDryRunDetectsFaultsInManifests(t *testing.T) {
	mapper := newRESTMapper(t)
	const item = "apiVersion: workitem.dev/v1alpha1\nkind: WorkItem\nmetadata: {name: a, namespace: not-created-yet}\n" +
		"spec:\n  title: A\n  dueTime: '2027-01-01T00:00:00Z'\n  notify: [{providerName: a}]\n"
	const duplicateEnv = "apiVersion: v1\nkind: PodTemplate\nmetadata: {name: a}\n" +
		"template: {spec: {containers: [{name: a, image: a, env: [{name: A, value: a}, {name: A, value: b}]}]}}\n"
	for name, c := range map[string]struct{ block, want string }{
		"valid":              {item, ""},
		"existing namespace": {"apiVersion: v1\nkind: Namespace\nmetadata: {name: default}\n", ""},
		"third-party kind":   {"apiVersion: cert-manager.io/v1\nkind: Certificate\n", ""},
		"fragment":           {"spec:\n  kind: Unknown\n", ""},
		"unknown field":      {item + "  asignee: ada\n", "unknown field"},
		"duplicate field":    {item + "  title: B\n", "already set"},
		"invalid value":      {item + "  priority: Urgent\n", "Unsupported value"},
		"invalid YAML":       {item + "  links: [\n", "invalid YAML"},
		"second document":    {item + "---\n" + item + "  asignee: ada\n", "unknown field"},
		"misspelled group":   {strings.Replace(item, "workitem.dev", "workitems.dev", 1), "no matches for kind"},
		"misspelled kind":    {strings.Replace(item, "WorkItem", "Workitem", 1), "no matches for kind"},
		"unknown version":    {strings.Replace(item, "v1alpha1", "v1", 1), "no matches for kind"},
		"warning":            {duplicateEnv, "warning"},
	} {
		t.Run(name, func(t *testing.T) {
			var err error
			for _, document := range findManifests(t, c.block) {
				err = errors.Join(err, dryRunManifest(t, mapper, document))
			}
			if (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
				t.Errorf("got error %v, want %q", err, c.want)
			}
		})
	}
}

// findManifests returns the documents of a code block that have a top-level apiVersion and kind. The others are fragments.
func findManifests(t *testing.T, block string) [][]byte {
	t.Helper()
	return slices.DeleteFunc(splitDocuments(t, []byte(block)), func(document []byte) bool {
		return !apiVersionKey.Match(document) || !kindKey.Match(document)
	})
}

func newRESTMapper(t *testing.T) meta.RESTMapper {
	t.Helper()
	client, err := discovery.NewDiscoveryClientForConfig(plane.Config())
	if err != nil {
		t.Fatal(err)
	}
	groups, err := restmapper.GetAPIGroupResources(client)
	if err != nil {
		t.Fatal(err)
	}
	return restmapper.NewDiscoveryRESTMapper(groups)
}

// dryRunManifest validates a manifest with a strict server-side dry run. A warning is an error.
func dryRunManifest(t *testing.T, mapper meta.RESTMapper, document []byte) error {
	t.Helper()
	var manifest metav1.PartialObjectMetadata
	if err := yaml.Unmarshal(document, &manifest); err != nil {
		return fmt.Errorf("invalid YAML: %w", err)
	}
	gvk := manifest.GroupVersionKind()
	if slices.Contains(thirdPartyGroups, gvk.Group) {
		return nil
	}
	mapping, err := mapper.RESTMapping(gvk.GroupKind(), gvk.Version)
	if err != nil {
		return fmt.Errorf("%w; if the group belongs to another project, add it to thirdPartyGroups", err)
	}
	request := apiServer.Post().AbsPath("/apis", gvk.Group, gvk.Version)
	if gvk.Group == "" {
		request = apiServer.Post().AbsPath("/api", gvk.Version)
	}
	if mapping.Scope.Name() == meta.RESTScopeNameNamespace {
		request = request.Namespace(ensureNamespace(t, manifest.Namespace))
	}
	// Send the original text, so that duplicate keys are also errors.
	result := request.Resource(mapping.Resource.Resource).Param("dryRun", "All").Param("fieldValidation", "Strict").
		SetHeader("Content-Type", "application/yaml").Body(document).Do(t.Context())
	// The server validates an object before it checks whether the name is taken.
	if err := result.Error(); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("%s %s is rejected: %w", gvk.Kind, manifest.Name, err)
	}
	if warnings := result.Warnings(); len(warnings) > 0 {
		return fmt.Errorf("%s %s causes a warning: %s", gvk.Kind, manifest.Name, warnings[0].Text)
	}
	return nil
}

// ensureNamespace creates a namespace if it does not exist, and returns its name. An empty name selects the default.
func ensureNamespace(t *testing.T, name string) string {
	t.Helper()
	if name == "" {
		return namespace
	}
	body := encode(t, object{"apiVersion": "v1", "kind": "Namespace", "metadata": object{"name": name}})
	if _, err := send(t, "POST", "/api/v1/namespaces", "application/json", body, nil); err != nil && !apierrors.IsAlreadyExists(err) {
		t.Errorf("creating the namespace %q: %v", name, err)
	}
	return name
}

func TestKustomizationListsEverySample(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(samplesDir, kustomization))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	resources, _ := parse(t, string(text))["resources"].([]any)
	for _, resource := range resources {
		name, _ := resource.(string)
		got = append(got, name)
	}
	slices.Sort(got)
	if diff := cmp.Diff(listSampleFiles(t), got); diff != "" {
		t.Errorf("resources (-files +listed):\n%s", diff)
	}
}

// TestSampleReferencesResolve checks that every name referenced by a sample is defined by another one, so that the
// samples are self-contained.
func TestSampleReferencesResolve(t *testing.T) {
	defined := map[string]bool{}
	var used []string
	for _, file := range listSampleFiles(t) {
		for _, document := range readSampleDocuments(t, file) {
			manifest := parse(t, string(document))
			kind, _ := manifest["kind"].(string)
			name, _ := field(manifest, "metadata", "name").(string)
			defined[kind+"/"+name] = true
			if kind == "Secret" {
				values, _ := manifest["stringData"].(object)
				for key := range values {
					defined[kind+"/"+name+"/"+key] = true
				}
			}
			used = append(used, findReferences(manifest["spec"])...)
		}
	}
	if len(used) == 0 {
		t.Error("got no references, want some: the search is broken")
	}
	for _, name := range used {
		if !defined[name] {
			t.Errorf("a sample uses %s, which no sample defines", name)
		}
	}
}

// findReferences returns the providers and Secret keys that value refers to.
func findReferences(value any) []string {
	var out []string
	switch value := value.(type) {
	case object:
		if name, ok := value["providerName"].(string); ok {
			out = append(out, "NotificationProvider/"+name)
		}
		name, hasName := value["name"].(string)
		key, hasKey := value["key"].(string)
		if hasName && hasKey {
			out = append(out, "Secret/"+name+"/"+key)
		}
		for _, child := range value {
			out = append(out, findReferences(child)...)
		}
	case []any:
		for _, child := range value {
			out = append(out, findReferences(child)...)
		}
	}
	return out
}

// listSampleFiles returns the sorted file names of all samples.
func listSampleFiles(t *testing.T) []string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(samplesDir, "*.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, path := range paths {
		if name := filepath.Base(path); name != kustomization {
			out = append(out, name)
		}
	}
	if len(out) == 0 {
		t.Fatalf("no samples in %s", samplesDir)
	}
	slices.Sort(out)
	return out
}

// readSampleDocuments returns the YAML documents of a sample file.
func readSampleDocuments(t *testing.T, file string) [][]byte {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(samplesDir, file))
	if err != nil {
		t.Fatal(err)
	}
	out := splitDocuments(t, text)
	if len(out) == 0 {
		t.Fatalf("%s: no manifest", file)
	}
	return out
}

// splitDocuments returns the documents of a YAML stream without parsing them.
func splitDocuments(t *testing.T, text []byte) [][]byte {
	t.Helper()
	reader := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(text)))
	var out [][]byte
	for {
		document, err := reader.Read()
		if errors.Is(err, io.EOF) {
			return out
		}
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, document)
	}
}
