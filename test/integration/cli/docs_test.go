// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
)

const (
	beginMark = "<!-- commands: begin -->\n"
	endMark   = "<!-- commands: end -->\n"
)

func TestDocsCoverEveryCommandAndItsOutput(t *testing.T) {
	t.Parallel()
	if *write {
		t.Skip("-write regenerates the page")
	}
	_, page, err := readPage()
	if err != nil {
		t.Fatal(err)
	}
	want, err := regenerateReference(page)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(page, want); diff != "" {
		t.Errorf("docs/reference/cli.md is outdated; regenerate it with -write (- page, + commands)\n%s", diff)
	}
}

func readPage() (path, page string, err error) {
	root, err := controlplane.ModuleRoot()
	if err != nil {
		return "", "", err
	}
	path = filepath.Join(root, "docs", "reference", "cli.md")
	raw, err := os.ReadFile(path)
	return path, string(raw), err
}

func writePage() error {
	path, page, err := readPage()
	if err != nil {
		return err
	}
	if page, err = regenerateReference(page); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(page), 0o644)
}

// regenerateReference replaces the command reference between the markers of the page.
func regenerateReference(page string) (string, error) {
	before, rest, hasBegin := strings.Cut(page, beginMark)
	_, after, hasEnd := strings.Cut(rest, endMark)
	if !hasBegin || !hasEnd {
		return "", fmt.Errorf("the page lacks the markers %s and %s", beginMark, endMark)
	}
	var out bytes.Buffer
	streams := genericiooptions.IOStreams{In: strings.NewReader(""), Out: io.Discard, ErrOut: io.Discard}
	if err := writeReference(&out, cli.New(streams)); err != nil {
		return "", err
	}
	return before + beginMark + out.String() + endMark + after, nil
}

// writeReference writes a section for each leaf command.
func writeReference(out *bytes.Buffer, cmd *cobra.Command) error {
	for _, child := range cmd.Commands() {
		if !child.IsAvailableCommand() || child.Name() == "help" || child.Name() == "completion" {
			continue
		}
		if child.HasSubCommands() {
			if err := writeReference(out, child); err != nil {
				return err
			}
			continue
		}
		path := strings.TrimPrefix(child.CommandPath(), "kubectl workitem ")
		session, err := os.ReadFile(filepath.Join("testdata", strings.ReplaceAll(path, " ", "-")+".txt"))
		if err != nil {
			return fmt.Errorf("no test records the output of %q: %w", path, err)
		}
		fmt.Fprintf(out, "\n### %s\n\n%s\n\n```text\n%s\n", path, strings.TrimSpace(child.Long), child.UseLine())
		if usages := ownFlags(child).FlagUsagesWrapped(118); usages != "" {
			out.WriteString("\n" + usages)
		}
		fmt.Fprintf(out, "```\n\n```console\n%s```\n", dropFailedCommands(string(session)))
	}
	out.WriteString("\n")
	return nil
}

// sharedFlags are used by several commands. The page documents them once, before the command reference.
var sharedFlags = []string{
	"all-namespaces", "cause", "for", "no-headers", "output", "phase", "provider", "selector", "timeout", "until", "watch", "yes",
}

func ownFlags(cmd *cobra.Command) *pflag.FlagSet {
	flags := pflag.NewFlagSet(cmd.Name(), pflag.ContinueOnError)
	cmd.LocalFlags().VisitAll(func(flag *pflag.Flag) {
		if !slices.Contains(sharedFlags, flag.Name) {
			flags.AddFlag(flag)
		}
	})
	return flags
}

func TestDocsExplainTheSharedFlags(t *testing.T) {
	t.Parallel()
	_, page, err := readPage()
	if err != nil {
		t.Fatal(err)
	}
	before, _, _ := strings.Cut(page, beginMark)
	for _, name := range sharedFlags {
		if !strings.Contains(before, "`--"+name) {
			t.Errorf("the page does not explain --%s", name)
		}
	}
}

// prompt begins each command of a session.
var prompt = regexp.MustCompile(`(?m)^\$ `)

// dropFailedCommands removes the commands with a non-zero exit code from a session.
func dropFailedCommands(session string) string {
	var kept []string
	for _, part := range prompt.Split(session, -1)[1:] {
		if part = strings.TrimSpace(part); !strings.HasSuffix(part, ")") || !strings.Contains(part, "\n(exit code ") {
			kept = append(kept, "$ "+part+"\n")
		}
	}
	return strings.Join(kept, "\n")
}
