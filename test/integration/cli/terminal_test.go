// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// terminal runs shell commands in the test's namespace, which golden files call ops.
type terminal struct {
	*framework.Env

	dir, kubeconfig string
	// placeholders maps a name used in golden files to its actual value, such as an address.
	placeholders map[string]string
	transcript   strings.Builder
}

// openTerminal opens a terminal with administrator credentials.
func openTerminal(t *testing.T) *terminal {
	t.Helper()
	return openWithConfig(t, framework.New(t), framework.Config())
}

// openWithConfig opens a terminal for any API server.
func openWithConfig(t *testing.T, env *framework.Env, cfg *rest.Config) *terminal {
	t.Helper()
	if err := install(); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	term := &terminal{Env: env, dir: dir, kubeconfig: filepath.Join(dir, "kubeconfig"), placeholders: map[string]string{}}
	term.login(cfg)
	return term
}

// login sets the credentials for subsequent commands.
func (term *terminal) login(cfg *rest.Config) {
	term.T.Helper()
	term.WriteKubeconfig(term.kubeconfig, cfg)
}

// keepExampleYearAhead makes the year 2035 in commands and golden files stand for a year that is ahead of the real clock.
func (term *terminal) keepExampleYearAhead() {
	year := strconv.Itoa(time.Now().Year() + 2)
	term.placeholders["2035-"] = year + "-"
	term.placeholders["3.2035"] = "3." + year
}

// run runs a shell command and returns its output and exit code, without adding them to the transcript.
func (term *terminal) run(line string) (output string, code int) {
	term.T.Helper()
	for name, value := range term.placeholders {
		line = strings.ReplaceAll(line, name, value)
	}
	out, err := term.command(line).CombinedOutput()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		code = exit.ExitCode()
	} else if err != nil {
		term.T.Fatalf("running %s: %v", line, err)
	}
	return string(out), code
}

// expect runs a shell command and checks its exit code and parts of its output.
func (term *terminal) expect(line string, wantCode int, parts ...string) {
	term.T.Helper()
	output, code := term.run(line)
	if code != wantCode {
		term.T.Errorf("%s exits with %d, want %d:\n%s", line, code, wantCode, output)
	}
	for _, part := range parts {
		if !strings.Contains(output, part) {
			term.T.Errorf("the output of %s lacks %q:\n%s", line, part, output)
		}
	}
}

// command prepares a shell command.
func (term *terminal) command(line string) *exec.Cmd {
	cmd := exec.CommandContext(term.T.Context(), "sh", "-c", line)
	cmd.Dir = term.dir
	cmd.Env = append(os.Environ(), "HOME="+home, "KUBECONFIG="+term.kubeconfig, "TZ=UTC",
		"PATH="+filepath.Join(home, "bin")+string(os.PathListSeparator)+os.Getenv("PATH"))
	return cmd
}

// record runs a shell command and adds it and its output to the transcript.
func (term *terminal) record(line string) {
	term.T.Helper()
	output, code := term.run(line)
	if term.transcript.Len() > 0 {
		term.transcript.WriteString("\n")
	}
	if output != "" && !strings.HasSuffix(output, "\n") {
		output += "\n"
	}
	term.transcript.WriteString("$ " + line + "\n" + output)
	if code != 0 {
		fmt.Fprintf(&term.transcript, "(exit code %d)\n", code)
	}
}

// volatilePatterns match output that differs between runs. It is replaced with placeholders before comparison.
var volatilePatterns = []struct {
	pattern     *regexp.Regexp
	placeholder string
}{
	{regexp.MustCompile(`\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?Z?`), "TIME"},
	{regexp.MustCompile(`\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun) TIME`), "TIME"},
	{regexp.MustCompile(`As of .* \d\d:\d\d`), "As of TIME"},
	{regexp.MustCompile(`\d{8}t\d{4}\b`), "DUE"}, // In the name of a recurring item.
	{regexp.MustCompile(`\b\d\d:\d\d:\d\d(\.\d+)?\b`), "CLOCK"},
	{regexp.MustCompile(`[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}`), "UID"},
	{regexp.MustCompile(`sha256:[0-9a-f]{16,64}`), "DIGEST"},
	{regexp.MustCompile(`shortID[\\":]+[0-9a-f]{24}`), "SHORTID"},
	{regexp.MustCompile(`([-_])[0-9a-f]{8}\b`), "${1}HASH"},
	{regexp.MustCompile(`(resourceVersion"?: ")\d+`), "${1}VERSION"},
	{regexp.MustCompile(`v1,[A-Za-z0-9+/]{43}=`), "SIGNATURE"},
	{regexp.MustCompile(`Webhook-Timestamp: \d+`), "Webhook-Timestamp: SECONDS"},
	{regexp.MustCompile(`workitem-operator/\S+`), "workitem-operator/VERSION"},
	{regexp.MustCompile(`127\.0\.0\.1:\d+`), "ADDRESS"},
	// For a failed CEL rule, older API servers show the field's type instead of its value.
	{regexp.MustCompile(`(repeatEvery: Invalid value: )"\w+"`), "${1}VALUE"},
	{regexp.MustCompile(`\b(\d+(d|h|m|s|ms))+\b`), "SPAN"},
}

// maskVolatile replaces output that differs between runs with placeholders.
func maskVolatile(transcript string) string {
	for _, c := range volatilePatterns {
		transcript = c.pattern.ReplaceAllString(transcript, c.placeholder)
	}
	return transcript
}

// columnPadding matches table padding, which depends on the length of masked values.
var columnPadding = regexp.MustCompile(`  +`)

// foldedAge matches the spaces around an age, where YAML folds the line depending on how many digits the age has.
var foldedAge = regexp.MustCompile(`\s+SPAN\s+ago:\s+`)

// normalizeOutput returns a form of a transcript that is the same in every run.
func normalizeOutput(transcript string) string {
	return columnPadding.ReplaceAllString(foldedAge.ReplaceAllString(maskVolatile(transcript), " SPAN ago: "), "  ")
}

// checkGolden compares the transcript with testdata/<name>.txt, or with -write updates that file. A file that differs only in
// volatile values is not rewritten, which keeps diffs small. Files that the docs do not include are stored masked.
func (term *terminal) checkGolden(name string) {
	term.T.Helper()
	path := filepath.Join("testdata", name+".txt")
	got := strings.ReplaceAll(term.transcript.String(), term.Namespace, "ops")
	for name, value := range term.placeholders {
		got = strings.ReplaceAll(got, value, name)
	}
	if strings.HasPrefix(name, "formats/") {
		got = maskVolatile(got)
	}
	golden, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		term.T.Fatal(err)
	}
	diff := cmp.Diff(normalizeOutput(string(golden)), normalizeOutput(got))
	switch {
	case diff == "":
	case *write:
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			term.T.Fatal(err)
		}
	default:
		term.T.Errorf("%s differs; if this is intended, run the test with -write (-want +got)\n%s\n%s", path, diff, got)
	}
}
