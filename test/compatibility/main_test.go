// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package compatibility

import (
	"errors"
	"flag"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const root = "../.."

var record = flag.String("record", "", "record the working tree as the baseline of this `release`")

func TestMain(m *testing.M) {
	os.Exit(framework.MainSlow(m, "make verify-compatibility")) //nolint:forbidigo // TestMain is the main of the test binary.
}

func TestReleasedSurfaceIsKept(t *testing.T) {
	parts := map[string]surface{
		"crds":           describeCRDs(t, readFile(t, root+"/dist/crds.yaml")),
		"chart-schema":   describeChartSchema(t, readFile(t, root+"/dist/chart/values.schema.json")),
		"chart-values":   describeChartValues(t, readFile(t, root+"/dist/chart/values.yaml")),
		"make-targets":   describeMakefile(t, run(t, exec.Command("make", "-C", root, "--print-data-base", "--dry-run", "help"))),
		"manager-flags":  describeFlags(t, run(t, exec.Command("go", "run", root+"/cmd/manager", "-h"))),
		"metrics":        describeMetrics(t, listCollectors(t)...),
		"plugin":         describeCommands(cli.New(genericiooptions.NewTestIOStreamsDiscard())),
		"plugin-columns": describePluginTables(t),
	}
	if *record != "" {
		dir := filepath.Join("testdata", *record)
		if err := os.Mkdir(dir, 0o755); err != nil {
			t.Fatal(err)
		}
		for name, current := range parts {
			writeFile(t, filepath.Join(dir, name+".txt"), current.String())
		}
		return
	}
	entries, err := os.ReadDir("testdata")
	releases := slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return !e.IsDir() })
	if len(releases) == 0 {
		t.Fatal("testdata has no baseline:", err)
	}
	accepted := strings.Split(readFile(t, "testdata/accepted.txt"), "\n")
	for _, release := range releases {
		dir := filepath.Join("testdata", release.Name())
		var findings []string
		t.Run("Go API of "+release.Name(), func(t *testing.T) {
			exports := t.TempDir()
			recordGoAPI(t, framework.CheckOut(t, release.Name()), exports)
			findings = compareGoAPI(t, root, exports)
		})
		for name, current := range parts {
			for _, finding := range findBreaks(parseSurface(readFile(t, filepath.Join(dir, name+".txt"))), current) {
				findings = append(findings, name+": "+finding)
			}
		}
		findings = slices.DeleteFunc(findings, func(finding string) bool { return slices.Contains(accepted, finding) })
		slices.Sort(findings)
		if len(findings) > 0 {
			t.Errorf("incompatible with %s; see \"Compatibility\" in CONTRIBUTING.md:\n%s", release.Name(), strings.Join(findings, "\n"))
		}
	}
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func writeFile(t *testing.T, path, content string) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(content), 0o644)); err != nil {
		t.Fatal(err)
	}
}

// run returns the standard output and standard error of a command that must succeed.
func run(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	return string(out)
}
