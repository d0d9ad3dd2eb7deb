// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package compatibility

import (
	"errors"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const (
	root      = "../.."
	changelog = root + "/CHANGELOG.md"
)

var record = flag.String("record", "", "record the working tree as the baseline of this `release`")

func TestMain(m *testing.M) {
	os.Exit(framework.MainSlow(m, "make verify-compatibility")) //nolint:forbidigo // TestMain is the main of the test binary.
}

func TestReleasedSurfaceIsKept(t *testing.T) {
	parts := map[string]surface{
		"crds":           describeCRDs(t, readFile(t, root+"/dist/crds.yaml")),
		"chart-schema":   describeChartSchema(t, readFile(t, root+"/dist/chart/values.schema.json")),
		"chart-values":   describeChartValues(t, readFile(t, root+"/dist/chart/values.yaml")),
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
	var findings []string
	for name, current := range parts {
		released := parseSurface(readFile(t, filepath.Join("testdata", framework.PreviousRelease, name+".txt")))
		for _, finding := range findBreaks(released, current) {
			findings = append(findings, name+": "+finding)
		}
	}
	problems := checkAccepted(findings, readFile(t, "testdata/accepted.txt"), readFile(t, changelog))
	if len(problems) > 0 {
		t.Errorf("incompatible with %s; see \"Compatibility\" in CONTRIBUTING.md:\n%s", framework.PreviousRelease, strings.Join(problems, "\n"))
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
