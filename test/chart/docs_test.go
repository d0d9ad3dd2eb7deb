// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.yaml.in/yaml/v3"
)

const (
	tableBegin = "<!-- values: begin; make test-chart WRITE=1 writes this table -->\n"
	tableEnd   = "<!-- values: end -->\n"
)

// TestValuesAreDocumented compares the table in docs/operations/helm.md with the comments in
// values.yaml, and both with the schema.
func TestValuesAreDocumented(t *testing.T) {
	content, err := os.ReadFile(chartDir + "/values.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var doc yaml.Node
	if err := yaml.Unmarshal(content, &doc); err != nil {
		t.Fatal(err)
	}
	table := "| Value | Default | Description |\n|---|---|---|\n" + formatTableRows(t, doc.Content[0], "")

	const path = root + "/docs/operations/helm.md"
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, ok := strings.Cut(string(page), tableBegin)
	old, after, ok2 := strings.Cut(rest, tableEnd)
	if !ok || !ok2 {
		t.Fatalf("%s lacks the table markers\n%s%s", path, tableBegin, tableEnd)
	}
	if *write {
		if err := os.WriteFile(path, []byte(before+tableBegin+table+tableEnd+after), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if diff := cmp.Diff(old, table); diff != "" {
		t.Errorf("the table in %s is outdated; run make test-chart WRITE=1 (-old +new):\n%s", path, diff)
	}
	compareWithSchema(t, doc.Content[0])
}

// formatTableRows returns a table row for each value that has a comment.
func formatTableRows(t *testing.T, mapping *yaml.Node, prefix string) string {
	t.Helper()
	var out strings.Builder
	for i := 0; i < len(mapping.Content); i += 2 {
		key, value := mapping.Content[i], mapping.Content[i+1]
		if key.HeadComment == "" {
			if value.Kind != yaml.MappingNode || len(value.Content) == 0 {
				t.Errorf("values.yaml does not document %s%s", prefix, key.Value)
			}
			out.WriteString(formatTableRows(t, value, prefix+key.Value+"."))
			continue
		}
		var plain any
		if err := value.Decode(&plain); err != nil {
			t.Fatal(err)
		}
		text, err := json.Marshal(plain)
		if err != nil {
			t.Fatal(err)
		}
		description := strings.ReplaceAll(strings.TrimPrefix(key.HeadComment, "# "), "\n# ", " ")
		fmt.Fprintf(&out, "| `%s%s` | `%s` | %s |\n", prefix, key.Value, text, description)
	}
	return out.String()
}

// compareWithSchema reports schema properties that are missing from values.yaml. Helm itself rejects the reverse.
func compareWithSchema(t *testing.T, values *yaml.Node) {
	t.Helper()
	content, err := os.ReadFile(chartDir + "/values.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	var schema struct {
		Properties map[string]any `json:"properties"`
	}
	if err := json.Unmarshal(content, &schema); err != nil {
		t.Fatal(err)
	}
	for _, key := range []string{"global", "enabled", "tags"} {
		delete(schema.Properties, key) // Reserved by Helm.
	}
	for i := 0; i < len(values.Content); i += 2 {
		delete(schema.Properties, values.Content[i].Value)
	}
	if len(schema.Properties) > 0 {
		t.Errorf("values.yaml lacks %v", slices.Sorted(maps.Keys(schema.Properties)))
	}
}
