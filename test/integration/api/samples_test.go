// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
)

const kustomization = "kustomization.yaml"

func TestSamplesAreAccepted(t *testing.T) {
	services, err := filepath.Glob(filepath.Join(samplesDir, "providers", "*.yaml"))
	if err != nil || len(services) == 0 {
		t.Fatalf("no provider samples: %v", err)
	}
	files := listSampleFiles(t)
	for _, path := range services {
		files = append(files, filepath.Join("providers", filepath.Base(path)))
	}
	for _, file := range files {
		t.Run(file, func(t *testing.T) {
			for _, document := range readSampleDocuments(t, file) {
				checkAccepted(t, document)
			}
		})
	}
}

// TestManifestsInTheProviderDocsAreAccepted submits the manifests verbatim, as users copy them.
func TestManifestsInTheProviderDocsAreAccepted(t *testing.T) {
	text, err := os.ReadFile("../../../docs/concepts/delivery.md")
	if err != nil {
		t.Fatal(err)
	}
	sections := regexp.MustCompile("(?ms)^##+ ([^\n]+)$|^```yaml\n(.*?)^```$").FindAllSubmatch(text, -1)
	heading, blocks := "", 0
	for _, found := range sections {
		if len(found[1]) > 0 {
			heading = string(found[1])
			continue
		}
		blocks++
		t.Run(heading, func(t *testing.T) {
			for _, document := range splitDocuments(t, found[2]) {
				checkAccepted(t, document)
			}
		})
	}
	if blocks < 5 { // At least one per provider type.
		t.Errorf("the page has %d manifests", blocks)
	}
}

// checkAccepted validates a manifest with a server-side dry run. The manifest must leave the namespace to the user.
func checkAccepted(t *testing.T, document []byte) {
	t.Helper()
	collections := map[any]string{
		"WorkItem":             workItem.url(),
		"NotificationProvider": provider.url(),
		"NotificationOutbox":   outbox.url(),
		"Secret":               "/api/v1/namespaces/" + namespace + "/secrets",
	}
	manifest := parse(t, string(document))
	url, ok := collections[manifest["kind"]]
	if !ok {
		t.Fatalf("got kind %v, want one of the API or a Secret", manifest["kind"])
	}
	if got := field(manifest, "metadata", "namespace"); got != nil {
		t.Errorf("got namespace %v, want none: the user chooses with kubectl -n", got)
	}
	// Send the original text, so that duplicate keys are also errors.
	if _, err := send(t, "POST", url, "application/yaml", document, dryRun); err != nil {
		t.Errorf("rejected: %v", err)
	}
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

// splitDocuments returns the non-empty documents of a YAML stream.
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
		if len(parse(t, string(document))) > 0 {
			out = append(out, document)
		}
	}
}
