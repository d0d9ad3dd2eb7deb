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
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

var recordImports = flag.Bool("record-imports", false, "record what the previous release's plugin makes of imports/cases.yaml")

// importCase is an entry of imports/cases.yaml.
type importCase struct {
	Args    string         `json:"args"`
	Changed *changedImport `json:"changed"`
}

// changedImport is today's result of a case, where that differs from the previous release's on purpose.
type changedImport struct {
	Step     string   `json:"step"`
	ExitCode int      `json:"exitCode"`
	Items    []string `json:"items"`
	// IsOfflineOnly is set if the result differs only with --dry-run=client.
	IsOfflineOnly bool `json:"offlineOnly"`
}

// importRecording has the results of a release by the arguments of each case. They depend on the time.
type importRecording struct {
	Time    time.Time               `json:"time"`
	Results map[string]importResult `json:"results"`
}

type importResult struct {
	ExitCode int                 `json:"exitCode,omitempty"`
	Items    []v1alpha1.WorkItem `json:"items,omitempty"`
}

// storedImport is an entry of imports/stored.yaml.
type storedImport struct {
	Args   string              `json:"args"`
	Commit string              `json:"commit"`
	Reason string              `json:"reason"`
	Time   time.Time           `json:"time"`
	Want   []string            `json:"want"`
	Items  []v1alpha1.WorkItem `json:"items"`
}

// importCommand returns the command line of a case. Its time zone is UTC, unless it names one.
func importCommand(args, flags string) string {
	if !strings.Contains(args, "--time-zone") {
		args += " --time-zone UTC"
	}
	return "import imports/" + args + " " + flags
}

const printManifests = "--dry-run=client -o json"

func TestImportGivesTheItemsOfThePreviousRelease(t *testing.T) {
	var cases []importCase
	readYAML(t, "imports/cases.yaml", &cases)
	path := filepath.Join("imports", framework.PreviousRelease+".yaml")
	if *recordImports {
		writeFile(t, path, recordRelease(t, cases))
	}
	var recording importRecording
	readYAML(t, path, &recording)
	for _, c := range cases {
		t.Run(filepath.Base(c.Args), func(t *testing.T) {
			released, isRecorded := recording.Results[c.Args]
			if !isRecorded {
				t.Fatal("the case is not recorded; run make verify-compatibility PROOF_FLAGS=-record-imports")
			}
			checkFirstImport(t, c, released, recording.Time)
			checkNextImport(t, c, released, recording.Time)
		})
	}
}

func TestImportKeepsTheItemsOfEarlierFormats(t *testing.T) {
	var cases []storedImport
	readYAML(t, "imports/stored.yaml", &cases)
	for _, c := range cases {
		t.Run(c.Commit+" "+c.Args, func(t *testing.T) {
			items := importOver(t, c.Args, c.Items, c.Time)
			if got := omitNames(summarize(items)); !slices.Equal(got, c.Want) {
				t.Errorf("importing the same file again gives %q, want %q. %s", got, c.Want, c.Reason)
			}
		})
	}
}

// checkFirstImport compares the manifests that the release and this version generate.
func checkFirstImport(t *testing.T, c importCase, released importResult, now time.Time) {
	t.Helper()
	shell := clitest.NewShell(t, interceptor.Funcs{})
	shell.Clock.SetTime(now)
	out, errOut, code := shell.Run(importCommand(c.Args, printManifests))
	items := decodeItems(t, out)
	for i := range items {
		spellAsRelease(&items[i])
	}
	diff := diffSpecs(released.Items, items)
	isSame := diff == "" && code == released.ExitCode
	if c.Changed == nil {
		if !isSame {
			t.Errorf("got exit code %d, want %d; fix the result, or list it as changed (-release +now):\n%s%s", code, released.ExitCode, diff, errOut)
		}
		return
	}
	if isSame {
		t.Error("the result is listed as changed, but is the same")
	}
	if !slices.Contains(listUpgradeSteps(readFile(t, changelog)), c.Changed.Step) {
		t.Errorf("the changelog has no upgrade step %q", c.Changed.Step)
	}
	if got := summarize(items); code != c.Changed.ExitCode || !slices.Equal(got, c.Changed.Items) {
		t.Errorf("got exit code %d and %q, want %d and %q\n%s", code, got, c.Changed.ExitCode, c.Changed.Items, errOut)
	}
}

// spellAsRelease replaces the days of a new item with the instants that bccaab6f wrote for them. It wrote no zone for a time of day.
func spellAsRelease(item *v1alpha1.WorkItem) {
	spec := &item.Spec
	if !deadline.IsAllDay(item) {
		spec.TimeZone = ""
	}
	if spec.DueDate == "" {
		return
	}
	due := deadline.ManifestDueTime(item)
	if spec.Completion != nil && spec.Completion.DueDate == spec.DueDate {
		spec.Completion.DueTime = due
		spec.Completion.DueDate = ""
	}
	spec.DueTime = due
	spec.DueDate = ""
	spec.AllDay = true
}

// checkNextImport imports the file over the items of the release.
func checkNextImport(t *testing.T, c importCase, released importResult, now time.Time) {
	t.Helper()
	if c.Changed != nil && c.Changed.IsOfflineOnly {
		c.Changed = nil
	}
	isRefusedNow := c.Changed != nil && c.Changed.ExitCode != 0
	if released.ExitCode != 0 || isRefusedNow {
		return
	}
	items := importOver(t, c.Args, released.Items, now)
	if c.Changed == nil {
		if diff := diffSpecs(released.Items, items); diff != "" {
			t.Errorf("importing the same file again changes the items (-release +now):\n%s", diff)
		}
		return
	}
	if got, want := omitNames(summarize(items)), omitNames(c.Changed.Items); !slices.Equal(got, want) {
		t.Errorf("importing the same file again gives %q, want %q", got, want)
	}
}

// importOver imports a file over stored items. Each row must keep its item, even if a new one would get another name.
func importOver(t *testing.T, args string, stored []v1alpha1.WorkItem, now time.Time) []v1alpha1.WorkItem {
	t.Helper()
	var objects []client.Object
	for i := range stored {
		item := stored[i].DeepCopy()
		item.Namespace = "ops"
		objects = append(objects, item)
	}
	shell := clitest.NewShell(t, interceptor.Funcs{}, objects...)
	shell.Clock.SetTime(now)
	out, errOut, code := shell.Run(importCommand(args, "--yes -o json"))
	if code != 0 || !strings.Contains(errOut, "Items: 0 to create") {
		t.Fatalf("want every row to keep its item, got exit code %d and\n%s", code, errOut)
	}
	return decodeItems(t, out)
}

// diffSpecs compares what users see of each item. That excludes the annotation that records the import.
func diffSpecs(released, current []v1alpha1.WorkItem) string {
	describe := func(items []v1alpha1.WorkItem) map[string][]any {
		specs := map[string][]any{}
		for i := range items {
			specs[items[i].Name] = []any{items[i].Labels, items[i].Spec}
		}
		return specs
	}
	return cmp.Diff(describe(released), describe(current))
}

func summarize(items []v1alpha1.WorkItem) []string {
	var lines []string
	for i := range items {
		item := &items[i]
		due := "undated"
		if at := deadline.ManifestDueTime(item); at != nil {
			due = at.UTC().Format(time.RFC3339)
		}
		lines = append(lines, fmt.Sprint(item.Name, " ", due, " ", deadline.Wanted(item)))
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

// recordRelease builds the plugin of the previous release, and runs each case with it.
func recordRelease(t *testing.T, cases []importCase) string {
	t.Helper()
	plugin := framework.BuildRelease(t, framework.PreviousRelease, "kubectl-workitem")
	recording := importRecording{Time: time.Now().UTC().Truncate(time.Second), Results: map[string]importResult{}}
	for _, c := range cases {
		cmd := exec.Command(plugin, strings.Fields(importCommand(c.Args, printManifests))...)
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
