// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"
)

func readText(text string) []*Document {
	return slices.Collect(Read([]string{"-"}, Options{Stdin: strings.NewReader(text)}))
}

func TestRead_SplitsDocumentsAndContinuesAfterErrors(t *testing.T) {
	t.Parallel()
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String("kind: A\r\n---\r\nkind: B\r\n")
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		"":                                    "",
		"# comment\n---\n---\nnull\n":         "",
		"# a\nkind: A\n--- # b\n\nkind: B":    "2:A 5:B",
		"\ufeffkind: A\r\n---\r\nkind: B":     "1:A 3:B",
		utf16:                                 "1:A 3:B",
		"kind: A\n---\na: b: c\n---\nkind: B": "1:A 3:error 5:B",
		"kind: A\nb: caf\xe9\n---\nkind: B":   "2:error 4:B",
		"kind: A\n...\n---\nkind: B\n...\n":   "1:A 4:B",
		"kind: A\n--- {kind: B}\n":            "2:error",
		"a: &a [*a]":                          "1:error",
		"{kind: A}":                           "1:A",

		"\n{\n\t\"kind\": \"A\", \"b\": \"\\ud83d\\ude00\\/\x7f\"\n}\n":        "2:A",
		`{"kind": "A"}{"kind": "B"}` + "\n{\"kind\" [}\n" + `{"kind": "C"}`:    "1:A 1:B 2:error 3:C",
		"kind: List\nitems:\n- kind: A\n- kind: List\n  items:\n  - kind: B\n": "3:A 6:B",
		"{\"kind\": \"AList\", \"items\": [\n{},\n{}]}":                        "2:A 3:A",
		"kind: list\nitems: [{kind: A}]":                                       "2:A",
		"x: &x [{kind: A}]\nkind: List\nitems: *x":                             "1:A",
	} {
		var got []string
		for _, d := range readText(text) {
			if d.Err != nil {
				d.Object.SetKind("error")
			}
			got = append(got, fmt.Sprintf("%d:%s", d.Line, d.Object.GetKind()))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestRead_ErrorsQuoteNoValues(t *testing.T) {
	t.Parallel()
	for _, value := range []string{
		"*hunter2", "&hunter2 [*hunter2]", "!!int hunter2", "{{hunter2}}", "{[hunter2]: a}", "{null: hunter2}", `"hunter2`, "@hunter2",
		"hunter2: a", "hunter2\n--- hunter2", `"hunter2\q"`, "hunter2\xff",
	} {
		found := readText("kind: Secret\npassword: " + value + "\n")
		if len(found) != 1 || found[0].Err == nil || strings.Contains(found[0].Err.Error(), "hunter2") {
			t.Errorf("%q: got %+v, want one error without the value", value, found[0])
		}
	}
}

func TestRead_NamesCommonMistakes(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"```yaml\na: b\n```\n":  "code fence",
		"// note\n{\n\"a\": 1}": "// comments",
		"a:\u00a0b\nc: d":       "no-break spaces",
		"a: b\r---\rc: d":       "not CR",
		"a:\n\tb: c":            "not tabs",
	} {
		if err := readText(text)[0].Err; !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}

type endlessInput struct{}

func (endlessInput) Read(p []byte) (int, error) { return len(p), nil }

func TestRead_LimitsTheSize(t *testing.T) {
	t.Parallel()
	aliases := "a: &a " + strings.Repeat("x", 1<<10) + "\nb: &b [" + strings.Repeat("*a,", 200) + "]\nc: [" + strings.Repeat("*b,", 200) + "]"
	for _, input := range []io.Reader{endlessInput{}, strings.NewReader(aliases)} {
		found := slices.Collect(Read([]string{"-"}, Options{Stdin: input}))
		if len(found) != 1 || !strings.Contains(fmt.Sprint(found[0].Err), "than 16 MiB") {
			t.Errorf("%T: got %d documents, the first with the error %v", input, len(found), found[0].Err)
		}
	}
}

func TestRead_SelectsTheFilesOfADirectory(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range []string{"a.yaml", "b.json", "c.txt", "kustomization.yaml", "sub/d.yml", ".git/e.yaml"} {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(`{"kind": "A"}`), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for isRecursive, want := range map[bool][]string{false: {"a.yaml", "b.json", "c.txt"}, true: {"a.yaml", "b.json", "d.yml", "c.txt"}} {
		var got []string
		for d := range Read([]string{dir, filepath.Join(dir, "a.yaml"), filepath.Join(dir, "c.txt")}, Options{IsRecursive: isRecursive}) {
			got = append(got, filepath.Base(d.File))
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("recursive %v:\n%s", isRecursive, diff)
		}
	}
}

func TestDocument_LocatesFieldsAndDuplicates(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"---\nspec:\n  a: 1\n  a.b/c: 2\n  list:\n  - x: 1\n  - x: 2\n    x: 3\n",
		"\n{\"spec\": {\n\"a\": 1,\n\"a.b/c\": 2,\n\"list\": [\n{\"x\": 1},\n{\"x\": 2,\n\"x\": 3}]}}",
	} {
		d := readText(text)[0]
		for path, want := range map[string]string{
			"": "2 true", "spec.a": "3 true", "spec[a.b/c]": "4 true", "spec.list[0].x": "6 true",
			"spec.list[1].y": "7 false", "spec.list[2]": "5 false", "spec.ab": "2 false",
		} {
			if got := fmt.Sprintln(d.FindLine(path)); got != want+"\n" {
				t.Errorf("%q in %q: got %s, want %s", path, text, got, want)
			}
		}
		if diff := cmp.Diff([]Duplicate{{"spec.list[1].x", 8, 7}}, d.ListDuplicates()); diff != "" {
			t.Errorf("%q:\n%s", text, diff)
		}
	}
}
