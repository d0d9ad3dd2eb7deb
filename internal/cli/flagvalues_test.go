// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestMissingValueBeforeATargetFlagWritesNothing(t *testing.T) {
	t.Parallel()
	for _, command := range []string{
		"assign x --to --dry-run", "assign x --to --dry-run=server", "complete x --note --dry-run",
		"complete x --note -n team", "complete x --note -n=team", "complete x --note -nteam", "complete x --note --namespace team",
		"ack x --note --context=prod", "snooze x --for 1h --note --kubeconfig=prod.yaml",
	} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil), clitest.MakeOverdueItem("x").Obj())
		before := s.GetItem("x").ResourceVersion
		_, errOut, code := s.Run(command)
		if code != cmdutil.ExitUsage || !strings.Contains(errOut, "check for an unset variable") {
			t.Errorf("%s: got exit code %d and %q, want a usage error about an unset variable", command, code, errOut)
		}
		if s.GetItem("x").ResourceVersion != before {
			t.Errorf("%s changed the item, want no write", command)
		}
	}
}

func TestCommandThatWouldDropAValueWritesNothing(t *testing.T) {
	t.Parallel()
	for want, args := range map[string][]string{
		"--note has no value, so it took --for":    {"ack", "x", "--note", "--for=2h"},
		"--note has no value, so it took --output": {"ack", "x", "--note", "-oyaml"},
		"--title has no value, so it took --due":   {"create", "y", "--title", "--due=2027-03-01"},
		"so it took --due as its value":            {"create", "y", "--title", "--due=2027-03-01 10:00"},
		"so it took --selector as its value":       {"snooze", "--overdue", "--for", "1h", "--note", "-l=team in (a, b)"},
		"--description has no value":               {"create", "y", "--description", "--due", "2027-03-01"},
		"--title has no value":                     {"create", "y", "--title", "--due", "2027-03-01"},
		"--assignee has no value":                  {"import", "-", "--assignee", "--import-name", "a"},
		"--notify has an empty entry":              {"create", "y", "--due", "1d", "--notify", "a,"},
		`invalid --remind value "1d="`:             {"create", "y", "--due", "2d", "--remind", "1d="},
		`invalid --escalate value "1h= "`:          {"create", "y", "--due", "1d", "--escalate", "1h= "},
		"--selector is repeated":                   {"snooze", "--overdue", "--for", "2d", "-l", "a=1", "-l", "b=2"},
		"--assignee is repeated":                   {"list", "--assignee", "ada", "--assignee=bob"},
		"--from is repeated":                       {"assign", "--from", "ada", "--from", "bob", "--to", "cy"},
		"--to is repeated":                         {"assign", "x", "--to", "ada", "--to", "bob"},
		"--due is repeated":                        {"create", "y", "--due", "2027-03-01", "--due", "2027-09-01"},
		"--dry-run is repeated":                    {"create", "y", "--dry-run", "--dry-run=none"},
		"--context is repeated":                    {"complete", "x", "--context", "test", "--context", "prod"},
		"--url is repeated":                        {"provider", "create", "webhook", "p", "--url", "https://a.test/secret", "--url", "https://b.test"},
		"--column gives both":                      {"import", "-", "--import-name", "a", "--column", "due=Start", "--column", "deadline=End"},
		"--label gives both":                       {"create", "y", "--label", "team=a", "--label", "team=b"},
		"--notify has several lines":               {"create", "y", "--notify", "a\nb"},
		"--to is empty":                            {"provider", "create", "email", "p", "--to", "b@x.test", "--to", ""},
		"--selector is empty":                      {"snooze", "--overdue", "-l", "", "--for", "1h"},
		"--provider is empty":                      {"outbox", "replay", "--provider", "", "--yes"},
		"--namespace is empty":                     {"complete", "x", "-n", ""},
		"--context is empty":                       {"complete", "x", "--context", ""},
		"--kubeconfig is empty":                    {"create", "y", "--kubeconfig="},
		"--notify is empty":                        {"create", "y", "--notify", ","},
		"--remind is empty":                        {"create", "y", "--remind", "1d", "--remind", " "},
	} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil), clitest.MakeOverdueItem("x").Obj())
		before := s.GetItem("x").ResourceVersion
		out, errOut, code := s.RunArgs(args...)
		if code != cmdutil.ExitUsage || !strings.Contains(errOut, want) || strings.Contains(errOut, "secret") {
			t.Errorf("%q: got exit code %d and %q, want a usage error %q that quotes no secret", args, code, errOut, want)
		}
		if out != "" || s.GetItem("x").ResourceVersion != before {
			t.Errorf("%q printed %q or changed the item, want no write", args, out)
		}
	}
}

func TestCorrectFlagsAreAccepted(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{
		{"list", "-n", "other", "-n", "ops", "-o", "yaml", "-o", "name"},
		{"list", "-l", "a=1", "-l", "a=1,b=2"},
		{"list", "--due-from", "-7d", "--sort-by", "-name"},
		{"outbox", "list", "--provider", "a\n", "--provider", "b"},
		{"ack", "x", "--note", "--dry-run looked fine"},
		{"ack", "x", "--note", "-n team\tis next"},
		{"ack", "x", "--note", "-hotfix"},
		{"ack", "x", "--note", "-"},
		{"ack", "x", "--note=-n", "-n", "ops"},
		{"ack", "x", "--note", ""},
		{"create", "y", "--description", "", "--due", "1d", "--due", "1d", "--dry-run"},
		{"list", "-n", "", "--context", ""},
		{"snooze", "--overdue", "--for", "1h"},
		{"provider", "create", "email", "p", "--host", "relay", "--from", "a@x.test", "--to", "b@x.test", "--to", "c@x.test"},
		{"completion", "bash"},
		{cobra.ShellCompRequestCmd, "ack", "x", "--note", "--dry-run", ""},
	} {
		_, errOut, code := clitest.NewShell(t, clitest.FakeOperator(nil), clitest.MakeOverdueItem("x").Obj()).RunArgs(args...)
		if code != cmdutil.ExitOK || strings.Contains(errOut, "Warning") {
			t.Errorf("%q: got exit code %d and %q, want 0 and no warning", args, code, errOut)
		}
	}
}

// listUsage matches the help of a flag that takes several values. A plural between backticks names the flag's value.
var listUsage = regexp.MustCompile("(?i)comma-separated|can be repeated|`selector`|`\\w+[^s]s`|`\\w+sses`")

func TestEveryListFlagAddsUpOrIsRejected(t *testing.T) {
	t.Parallel()
	checked := 0
	for _, path := range listCommandPaths(cli.New(genericiooptions.NewTestIOStreamsDiscard()), nil) {
		cmd, _, err := cli.New(genericiooptions.NewTestIOStreamsDiscard()).Find(path)
		if err != nil {
			t.Fatal(err)
		}
		cmd.LocalFlags().VisitAll(func(flag *pflag.Flag) {
			if !listUsage.MatchString(flag.Usage) {
				return
			}
			checked++
			args := []string{"--" + flag.Name, "first", "--" + flag.Name, "second"}
			if err := cmd.ParseFlags(args); err != nil {
				t.Fatal(err)
			}
			addsUp := strings.Contains(flag.Value.String(), "first,second")
			if err := cmdutil.CheckFlagValues(cmd, args); addsUp != (err == nil) {
				t.Errorf("%s --%s adds up: %t, and gives the error %v; want one of them", cmd.CommandPath(), flag.Name, addsUp, err)
			}
		})
	}
	if checked == 0 {
		t.Error("found no flag that takes a list")
	}
}

// listCommandPaths returns the words that select a command and each of its subcommands.
func listCommandPaths(cmd *cobra.Command, path []string) [][]string {
	paths := [][]string{path}
	for _, child := range cmd.Commands() {
		paths = append(paths, listCommandPaths(child, append(slices.Clone(path), child.Name()))...)
	}
	return paths
}
