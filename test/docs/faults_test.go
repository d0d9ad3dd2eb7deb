// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

// validFiles passes all checks.
var validFiles = map[string]string{
	"README.md": "[docs](docs) [root](/docs/a.md#setup-1) [site](https://example.com/gone.md) [code](main.go#L1)\n" +
		"`[span](gone.md)`\n\n```\n[block](gone.md)\n```\n",
	"docs/README.md":       "[a](a.md#setup) ![picture](a%20b.png)",
	"docs/a.md":            "# Setup\n## Setup\n<a id=\"old\"></a>\n\n[b](guides/b.md) [self](#old)",
	"docs/guides/b.md":     "[up](../../README.md)",
	"docs/a b.png":         "\x00docs/gone.md",
	"main.go":              "// See docs/a.md#setup, and https://example.com/other/docs/gone.md.",
	"testdata/golden.txt":  "docs/gone.md",
	"bin/module/README.md": "[tool](gone.md)",
}

func TestChecksDetectFaults(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ file, content, want string }{
		"no fault":              {"other.md", "", ""},
		"missing file":          {"other.md", "[x](docs/gone.md)", "docs/gone.md does not exist"},
		"missing image":         {"other.md", "![x](gone.png)", "gone.png does not exist"},
		"missing anchor":        {"other.md", "[x](docs/a.md#setup-2)", "has no anchor #setup-2"},
		"anchor in a directory": {"other.md", "[x](docs#gone)", "docs/README.md has no anchor #gone"},
		"heading in code":       {"other.md", "[x](#comment)\n```sh\n# comment\n```", "has no anchor #comment"},
		"reference link":        {"other.md", "[x][y]\n\n[y]: gone.md", "gone.md does not exist"},
		"link in a table":       {"other.md", "| a |\n|---|\n| [x](gone.md) |", "gone.md does not exist"},
		"inline HTML":           {"other.md", `<img src="gone.png">`, "gone.png does not exist"},
		"empty link":            {"other.md", "[x]()", "the link is empty"},
		"outside the tree":      {"other.md", "[x](../README.md)", "../README.md does not exist"},
		"own URL":               {"other.md", "[x](" + repositoryURL + "gone.md)", "gone.md does not exist"},
		"unreachable page":      {"docs/orphan.md", "[self](orphan.md) [index](README.md)", "docs/orphan.md"},
		"mention":               {"Makefile", "# See docs/gone.md.", "docs/gone.md does not exist"},
		"relative mention":      {"a/a.go", `read("../docs/gone.md")`, "docs/gone.md does not exist"},
		"mentioned anchor":      {"rules.yaml", "url: " + repositoryURL + "docs/a.md#gone", "has no anchor #gone"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files := fstest.MapFS{c.file: {Data: []byte(c.content)}}
			for file, content := range validFiles {
				files[file] = &fstest.MapFile{Data: []byte(content)}
			}
			repo := openRepository(t, files)
			got := slices.Concat(repo.findBrokenLinks(), repo.findUnreachablePages(), repo.findBrokenMentions(t))
			if c.want == "" && len(got) > 0 {
				t.Errorf("got %q, want no problem", got)
			}
			if c.want != "" && (len(got) != 1 || !strings.Contains(got[0], c.want)) {
				t.Errorf("got %q, want one problem with %q", got, c.want)
			}
		})
	}
}

func TestAnchorsFollowGitHubRules(t *testing.T) {
	t.Parallel()
	const source = "# I4: A `frozen` request\n## Q&amp;A (SSRF)\n## `--flag`, snake_case\n## [Größe](a.md) *now*?\nSetext\n---\n"
	page, err := parsePage([]byte(source))
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"--flag-snake_case", "größe-now", "i4-a-frozen-request", "qa-ssrf", "setext"}
	if diff := cmp.Diff(want, slices.Sorted(maps.Keys(page.Anchors))); diff != "" {
		t.Errorf("anchors (-want +got):\n%s", diff)
	}
}

func TestYAMLBlocksAreFoundInLists(t *testing.T) {
	t.Parallel()
	page, err := parsePage([]byte("# Steps\n1. Apply:\n\n   ```yaml\n   a:\n     b: \"<c>\"\n   ```\n\n```sh\nls\n```\n"))
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]Block{{Section: "steps", Text: "a:\n  b: \"<c>\"\n"}}, page.YAML); diff != "" {
		t.Errorf("blocks (-want +got):\n%s", diff)
	}
}
