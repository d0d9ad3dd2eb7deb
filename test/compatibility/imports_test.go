// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package compatibility

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// importReleases lists the releases that have the command "import".
var importReleases = []string{"3b38408", "2d021a5c", "8bcdf6fc", "f88c4f5c", "e9d3794b", "e2c20cec"}

var recordImports = flag.Bool("record-imports", false, "record what the plugin of each release makes of imports/cases.yaml")

// importCase is an entry of imports/cases.yaml.
type importCase struct {
	Args      string       `json:"args"`
	Corrected []correction `json:"corrected"`
}

// correction is today's result of a case where that of earlier releases was wrong.
type correction struct {
	Releases []string `json:"releases"`
	Reason   string   `json:"reason"`
	ExitCode int      `json:"exitCode"`
	Items    []string `json:"items"`
}

// importRecording has the results of a release by the arguments of each case. They depend on the time.
type importRecording struct {
	Time    time.Time               `json:"time"`
	Results map[string]importResult `json:"results"`
}

type importResult struct {
	ExitCode int                 `json:"exitCode,omitempty"`
	Items    []v1alpha1.WorkItem `json:"items,omitempty"`

	hasWholeDays bool
}

// command returns the command line of a case. A later --time-zone overrides the first.
func (c importCase) command(flags string) string {
	return "import --time-zone UTC imports/" + c.Args + " " + flags
}

func (c importCase) findCorrection(release string) *correction {
	i := slices.IndexFunc(c.Corrected, func(corrected correction) bool { return slices.Contains(corrected.Releases, release) })
	if i < 0 {
		return nil
	}
	return &c.Corrected[i]
}

func (c importCase) isRefusedOnPurpose() bool {
	return slices.ContainsFunc(c.Corrected, func(corrected correction) bool { return corrected.ExitCode != 0 })
}

const printManifests = "--dry-run=client -o json"

func TestImportGivesTheItemsOfEachRelease(t *testing.T) {
	var cases []importCase
	readYAML(t, "imports/cases.yaml", &cases)
	for i, release := range importReleases {
		path := filepath.Join("imports", release+".yaml")
		if *recordImports {
			writeFile(t, path, recordRelease(t, release, cases))
		}
		var recording importRecording
		readYAML(t, path, &recording)
		for _, c := range cases {
			t.Run(release+" "+filepath.Base(c.Args), func(t *testing.T) {
				released, isRecorded := recording.Results[c.Args]
				if !isRecorded {
					t.Fatal("the case is not recorded; run make verify-compatibility PROOF_FLAGS=-record-imports")
				}
				released.hasWholeDays = i >= slices.Index(importReleases, "f88c4f5c")
				checkFirstImport(t, c, released, c.findCorrection(release), recording.Time)
				checkNextImport(t, c, released, c.findCorrection(release), recording.Time)
			})
		}
	}
}

// checkFirstImport compares the manifests that the release and this version generate.
func checkFirstImport(t *testing.T, c importCase, released importResult, corrected *correction, now time.Time) {
	t.Helper()
	shell := clitest.NewShell(t, interceptor.Funcs{})
	shell.Clock.SetTime(now)
	out, errOut, code := shell.Run(c.command(printManifests))
	items := decodeItems(t, out)
	diff := diffSpecs(released, items)
	if corrected != nil {
		if diff == "" {
			t.Errorf("the result is listed as corrected, but is the same: %s", corrected.Reason)
		}
		if got := summarize(items); code != corrected.ExitCode || !slices.Equal(got, corrected.Items) {
			t.Errorf("got exit code %d and %q, want %d and %q\n%s", code, got, corrected.ExitCode, corrected.Items, errOut)
		}
		return
	}
	if c.isRefusedOnPurpose() && code == released.ExitCode {
		return // The release already had the correction.
	}
	if code != 0 {
		t.Fatalf("the file is refused:\n%s", errOut)
	}
	if released.ExitCode == 0 && diff != "" {
		t.Errorf("the items differ; fix that, or list it as corrected (-release +now):\n%s", diff)
	}
}

// checkNextImport imports the file over the items of the release. Each row must keep its item, even if a new one gets another name.
func checkNextImport(t *testing.T, c importCase, released importResult, corrected *correction, now time.Time) {
	t.Helper()
	if released.ExitCode != 0 || (corrected != nil && corrected.ExitCode != 0) {
		return
	}
	var objects []client.Object
	for i := range released.Items {
		item := released.Items[i].DeepCopy()
		item.Namespace = "ops"
		objects = append(objects, item)
	}
	shell := clitest.NewShell(t, interceptor.Funcs{}, objects...)
	shell.Clock.SetTime(now)
	out, errOut, code := shell.Run(c.command("--yes -o json"))
	if code != 0 || !strings.Contains(errOut, "Items: 0 to create") {
		t.Fatalf("want every row to keep its item, got exit code %d and\n%s", code, errOut)
	}
	items := decodeItems(t, out)
	if corrected == nil {
		if diff := diffSpecs(released, items); diff != "" {
			t.Errorf("importing the same file again changes the items (-release +now):\n%s", diff)
		}
		return
	}
	if got, want := omitNames(summarize(items)), omitNames(corrected.Items); !slices.Equal(got, want) {
		t.Errorf("importing the same file again gives %q, want %q", got, want)
	}
}

// diffSpecs compares what users see of each item. That excludes the annotation that records the import. If the release has no
// whole days, it also excludes their fields, which change no due time.
func diffSpecs(released importResult, items []v1alpha1.WorkItem) string {
	describe := func(items []v1alpha1.WorkItem) map[string][]any {
		specs := map[string][]any{}
		for i := range items {
			spec := items[i].Spec
			if !released.hasWholeDays {
				spec.AllDay = false
				spec.TimeZone = ""
			}
			specs[items[i].Name] = []any{items[i].Labels, spec}
		}
		return specs
	}
	return cmp.Diff(describe(released.Items), describe(items))
}

func summarize(items []v1alpha1.WorkItem) []string {
	var lines []string
	for i := range items {
		item := &items[i]
		due := "undated"
		if item.Spec.DueTime != nil {
			due = item.Spec.DueTime.UTC().Format(time.RFC3339)
		}
		lines = append(lines, fmt.Sprint(item.Name, " ", due, " ", item.Wanted()))
	}
	slices.Sort(lines)
	return lines
}

func omitNames(summaries []string) []string {
	var lines []string
	for _, summary := range summaries {
		_, rest, _ := strings.Cut(summary, " ")
		lines = append(lines, rest)
	}
	slices.Sort(lines)
	return lines
}

// recordRelease builds the plugin of a release, and runs each case with it.
func recordRelease(t *testing.T, release string, cases []importCase) string {
	t.Helper()
	plugin := framework.BuildRelease(t, release, "kubectl-workitem")
	recording := importRecording{Time: time.Now().UTC().Truncate(time.Second), Results: map[string]importResult{}}
	for _, c := range cases {
		cmd := exec.Command(plugin, strings.Fields(c.command(printManifests))...)
		out, err := cmd.Output()
		if _, hasExited := errors.AsType[*exec.ExitError](err); err != nil && !hasExited {
			t.Fatal(err)
		}
		recording.Results[c.Args] = importResult{ExitCode: cmd.ProcessState.ExitCode(), Items: decodeItems(t, string(out))}
	}
	content, err := yaml.Marshal(recording)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func decodeItems(t *testing.T, out string) []v1alpha1.WorkItem {
	t.Helper()
	var items []v1alpha1.WorkItem
	decoder := json.NewDecoder(strings.NewReader(out))
	for {
		var item v1alpha1.WorkItem
		err := decoder.Decode(&item)
		if errors.Is(err, io.EOF) {
			return items
		}
		if err != nil {
			t.Fatalf("decoding the items: %v\n%s", err, out)
		}
		items = append(items, item)
	}
}

func readYAML(t *testing.T, path string, into any) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte(readFile(t, path)), into); err != nil {
		t.Fatalf("%s: %v", path, err)
	}
}
