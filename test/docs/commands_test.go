// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

var (
	// pluginCommand matches a command that is quoted in a sentence, or one that ends at a backtick or with its line.
	pluginCommand = regexp.MustCompile(`"kubectl\s+workitem\s([^"]*)"|kubectl workitem ([^\x60\n]*)`)
	shellWord     = regexp.MustCompile(`(?:"[^"]*"|'[^']*'|\$\([^)]*\)|[^\s;)])+|[;)]`)
	commandEnd    = regexp.MustCompile(`^(?:[|&;)#<]|2?>|\.\.\.)`)
	earlyFlag     = regexp.MustCompile(`kubectl(?: +-\S+=\S+| +-[^\s=]+(?: +\S+)?)+ +workitem(?:\s|$)`)
	shortName     = regexp.MustCompile(`kubectl (?:-n \S+ )?(?:annotate|delete|describe|edit|events|get|label|patch|wait)\b.*[ ,](?:wi|wis|wisrc|nob|np)\b`)
)

func TestCommandsInTheManualParse(t *testing.T) {
	t.Parallel()
	for name, page := range openRepository(t, os.DirFS("../..")).pages {
		for _, code := range page.Code {
			if err := checkCommands(code); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}

func TestCommandsInTheHelpParse(t *testing.T) {
	t.Parallel()
	for queue := []*cobra.Command{newPlugin()}; len(queue) > 0; queue = append(queue[1:], queue[0].Commands()...) {
		cmd := queue[0]
		if err := checkCommands(cmd.Long + "\n" + cmd.Example + "\n" + cmd.LocalFlags().FlagUsages()); err != nil {
			t.Errorf("%s: %v", cmd.CommandPath(), err)
		}
	}
}

func TestWrongCommandsAreFound(t *testing.T) {
	t.Parallel()
	for source, want := range map[string]string{
		"`kubectl -n shop workitem list`":                     "flag before",
		"`kubectl --context=prod workitem list`":              "flag before",
		"`kubectl workitem\nfinish renew`":                    "unknown command",
		"`kubectl workitem provider remove`":                  "unknown command",
		"`kubectl workitem explain a b`":                      "expected one",
		"`kubectl workitem list && kubectl workitem ack --x`": "unknown flag",
		"```sh\nkubectl workitem list \\\n  --late\n```":      "unknown flag",
		"`kubectl workitem list -l a=1 -l b=2`":               "is repeated",
		"`kubectl delete wi renew`":                           "short name",
	} {
		page, err := parsePage([]byte(source))
		if err != nil {
			t.Fatal(err)
		}
		if err := checkCommands(strings.Join(page.Code, "\n")); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", source, err, want)
		}
	}
}

func newPlugin() *cobra.Command {
	root := cli.New(genericiooptions.NewTestIOStreamsDiscard())
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	root.InitDefaultVersionFlag()
	return root
}

// checkCommands checks the kubectl commands in a text without running them.
func checkCommands(text string) error {
	text = strings.NewReplacer("\\\n", " ", " && ", "\n", " | ", "\n").Replace(text)
	var errs []error
	for _, command := range earlyFlag.FindAllString(text, -1) {
		errs = append(errs, fmt.Errorf("%s: kubectl accepts no flag before a plugin's name", command))
	}
	for _, command := range shortName.FindAllString(text, -1) {
		errs = append(errs, fmt.Errorf("%s: another CRD can have the same short name", command))
	}
	for _, match := range pluginCommand.FindAllStringSubmatch(text, -1) {
		if err := parseArguments(match[1] + match[2]); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", match[0], err))
		}
	}
	return errors.Join(errs...)
}

// parseArguments parses what follows the plugin's name.
func parseArguments(line string) error {
	var words []string
	for _, word := range shellWord.FindAllString(line, -1) {
		if commandEnd.MatchString(word) {
			break
		}
		words = append(words, strings.Trim(word, `"'`))
	}
	cmd, args, err := newPlugin().Find(words)
	if err != nil || cmd.UseLine() == "kubectl workitem "+line {
		return err
	}
	cmd.InitDefaultHelpFlag()
	if err := cmd.ParseFlags(args); err != nil {
		return err
	}
	if err := cmdutil.CheckFlagValues(cmd, args); err != nil && !cmd.DisableFlagParsing {
		return err
	}
	if cmd.Flags().NArg() == 0 {
		return nil // A sentence may name a command without its arguments.
	}
	return errors.Join(cmd.ValidateArgs(cmd.Flags().Args()), cmd.ValidateFlagGroups())
}
