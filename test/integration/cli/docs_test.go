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
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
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
	page, err = regenerateReference(page)
	if err != nil {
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
	root := cli.New(streams)
	writeIndex(&out, root)
	for _, cmd := range listLeafCommands(root) {
		if err := writeSection(&out, cmd); err != nil {
			return "", err
		}
	}
	return before + beginMark + out.String() + "\n" + endMark + after, nil
}

// listLeafCommands returns the documented commands at or below cmd that have no subcommands.
func listLeafCommands(cmd *cobra.Command) []*cobra.Command {
	if !cmd.HasSubCommands() {
		return []*cobra.Command{cmd}
	}
	var leaves []*cobra.Command
	for _, child := range cmd.Commands() {
		if child.IsAvailableCommand() && child.Name() != "help" && child.Name() != "completion" {
			leaves = append(leaves, listLeafCommands(child)...)
		}
	}
	return leaves
}

// commandName returns a command's path without the plugin's name, and the form of it used in anchors and file names.
func commandName(cmd *cobra.Command) (name, slug string) {
	name = strings.TrimPrefix(cmd.CommandPath(), "kubectl workitem ")
	return name, strings.ReplaceAll(name, " ", "-")
}

// writeIndex writes a table of commands for each group in the root help.
func writeIndex(out *bytes.Buffer, root *cobra.Command) {
	for _, group := range root.Groups() {
		title := strings.TrimSuffix(group.Title, ":")
		fmt.Fprintf(out, "\n| %s | Description |\n|---|---|\n", title[:1]+strings.ToLower(title[1:]))
		for _, child := range root.Commands() {
			if child.GroupID != group.ID {
				continue
			}
			for _, cmd := range listLeafCommands(child) {
				name, slug := commandName(cmd)
				fmt.Fprintf(out, "| [`%s`](#%s) | %s |\n", name, slug, cmd.Short)
			}
		}
	}
}

// writeSection writes a command's description, usage, flags, examples and recorded output.
func writeSection(out *bytes.Buffer, cmd *cobra.Command) error {
	name, slug := commandName(cmd)
	session, err := os.ReadFile(filepath.Join("testdata", slug+".txt"))
	if err != nil {
		return fmt.Errorf("no test records the output of %q: %w", name, err)
	}
	fmt.Fprintf(out, "\n### %s\n\n```text\n%s\n```\n", name, cmd.UseLine())
	for paragraph := range strings.SplitSeq(strings.TrimSpace(cmd.Long), "\n\n") {
		if strings.HasPrefix(paragraph, " ") { // An indented paragraph is a table.
			paragraph = "```text\n" + unindent(paragraph) + "\n```"
		}
		fmt.Fprintf(out, "\n%s\n", paragraph)
	}
	if len(cmd.Aliases) > 0 {
		fmt.Fprintf(out, "\nAliases: `%s`\n", strings.Join(cmd.Aliases, "`, `"))
	}
	writeFlags(out, cmd.LocalFlags())
	fmt.Fprintf(out, "\nExamples:\n\n```sh\n%s\n```\n", unindent(cmd.Example))
	fmt.Fprintf(out, "\nSample output:\n\n```console\n%s```\n", dropFailedCommands(string(session)))
	return nil
}

// writeFlags writes a table of the visible flags.
func writeFlags(out *bytes.Buffer, flags *pflag.FlagSet) {
	if !flags.HasAvailableFlags() {
		return
	}
	out.WriteString("\n| Flag | Default | Description |\n|---|---|---|\n")
	flags.VisitAll(func(flag *pflag.Flag) {
		if flag.Hidden {
			return
		}
		value, usage := pflag.UnquoteUsage(flag)
		syntax := strings.TrimSpace("--" + flag.Name + " " + value)
		if value != "" && flag.NoOptDefVal != "" {
			syntax = "--" + flag.Name + "[=" + flag.NoOptDefVal + "]"
		}
		if flag.Shorthand != "" {
			syntax = "-" + flag.Shorthand + ", " + syntax
		}
		defaultValue := ""
		if !slices.Contains([]string{"", "false", "0", "0s", "[]"}, flag.DefValue) {
			defaultValue = "`" + strings.Trim(flag.DefValue, "[]") + "`"
		}
		fmt.Fprintf(out, "| `%s` | %s | %s |\n", syntax, defaultValue, usage)
	})
}

// unindent removes the indentation that help text has.
func unindent(text string) string {
	return strings.ReplaceAll(strings.TrimPrefix(text, "  "), "\n  ", "\n")
}

func TestDocsListEveryExitCode(t *testing.T) {
	t.Parallel()
	page := readDocsPage(t, "reference/cli.md")
	for _, code := range []int{
		cmdutil.ExitOK, cmdutil.ExitFailed, cmdutil.ExitUsage, cmdutil.ExitDenied, cmdutil.ExitNotFound, cmdutil.ExitInterrupted,
	} {
		if !strings.Contains(page, fmt.Sprintf("\n| %d |", code)) {
			t.Errorf("the page does not explain exit code %d", code)
		}
	}
}

// prompt begins each command of a session.
var prompt = regexp.MustCompile(`(?m)^\$ `)

// dropFailedCommands removes the commands with a non-zero exit code from a session.
func dropFailedCommands(session string) string {
	var kept []string
	for _, part := range prompt.Split(session, -1)[1:] {
		part = strings.TrimSpace(part)
		if !strings.HasSuffix(part, ")") || !strings.Contains(part, "\n(exit code ") {
			kept = append(kept, "$ "+part+"\n")
		}
	}
	return strings.Join(kept, "\n")
}
