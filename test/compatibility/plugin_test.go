// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package compatibility

import (
	"maps"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func describeCommands(cmd *cobra.Command) surface {
	s, path := surface{}, cmd.CommandPath()
	for _, name := range append([]string{cmd.Name()}, cmd.Aliases...) {
		s.addf(path, "name %s", name)
	}
	cmd.InitDefaultVersionFlag()
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		subject := path + " --" + f.Name
		s.addf(subject, "type %s", f.Value.Type())
		if f.Name != "cache-dir" { // Its default depends on the home directory.
			s.addf(subject, "default %q", f.DefValue)
		}
		if f.NoOptDefVal != "" {
			s.addf(subject, "without a value %q", f.NoOptDefVal)
		}
		if f.Shorthand != "" {
			s.addf(subject, "shorthand -%s", f.Shorthand)
		}
		if cmd.PersistentFlags().Lookup(f.Name) != nil {
			s.addf(subject, "inherited by subcommands")
		}
		if f.Annotations[cobra.BashCompOneRequiredFlag] != nil {
			s.addf(path, constraintPrefix+"flag --%s", f.Name)
		}
	})
	for _, child := range cmd.Commands() {
		maps.Copy(s, describeCommands(child))
	}
	return s
}

// describePluginTables runs each command that prints a table.
func describePluginTables(t *testing.T) surface {
	t.Helper()
	env := framework.New(t)
	env.Provider("hook", nil)
	env.Item("renew", wrappers.Notify("hook"))
	env.Create(&v1alpha1.WorkItemSchedule{
		Namespace: env.Namespace, Name: "review",
		Spec: v1alpha1.WorkItemScheduleSpec{
			Schedule: "@daily", Template: v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{Title: "Review"}},
		},
	})
	env.Create(&v1alpha1.WorkItemSource{
		Name: "expiries",
		Spec: v1alpha1.WorkItemSourceSpec{
			Resource: v1alpha1.SourceResource{Version: "v1", Resource: "configmaps"}, DueTimeExpression: "object.data.expires",
		},
	})
	env.StartManager(framework.Run(options.WorkItem))
	env.OutboxOf("renew", "hook")
	commands := []string{"timeline renew", "source list", "source list -o wide"}
	for _, list := range []string{"list", "outbox list", "provider list", "schedule list"} {
		commands = append(commands, list, list+" -A", list+" -o wide")
	}
	s, cache := surface{}, t.TempDir()
	for _, command := range commands {
		streams, _, stdout, stderr := genericiooptions.NewTestIOStreams()
		args := append(strings.Fields(command), "--kubeconfig", env.Kubeconfig(), "--cache-dir", cache, "-n", env.Namespace)
		if code := cli.Run(t.Context(), args, streams); code != 0 || stdout.Len() == 0 {
			t.Fatalf("%s printed no table (exit code %d): %s", command, code, stderr)
		}
		maps.Copy(s, describeTable(command, stdout.String()))
	}
	return s
}

func describeTable(command, output string) surface {
	header, _, _ := strings.Cut(output, "\n")
	s := surface{}
	s.addColumns(command, regexp.MustCompile(` {2,}`).Split(header, -1))
	return s
}

func TestPluginColumnChangesAreDetected(t *testing.T) {
	describe := func(_ *testing.T, output string) surface { return describeTable("list", output) }
	checkEdits(t, describe, "NAME   NEXT DUE   AGE\nrenew  in 2d      1h\n", []edit{
		{"appended column", "AGE", "  AGE   FAILED", ""},
		{"inserted column", "AGE", "HAS IT   AGE", "column 03 AGE"},
		{"renamed column", "NEXT DUE", "NEXT", "column 02 NEXT DUE"},
		{"removed column", "   AGE", "", "column 03 AGE"},
	})
}

func TestPluginCommandChangesAreDetected(t *testing.T) {
	for name, c := range map[string]struct {
		change  func(list *cobra.Command)
		finding string
	}{
		"help":            {func(c *cobra.Command) { c.Short, c.Flag("watch").Usage = "New", "New" }, ""},
		"new command":     {func(c *cobra.Command) { c.Parent().AddCommand(&cobra.Command{Use: "example"}) }, ""},
		"new flag":        {func(c *cobra.Command) { c.Flags().Bool("example", false, "") }, ""},
		"removed command": {func(c *cobra.Command) { c.Parent().RemoveCommand(c) }, "name list"},
		"removed alias":   {func(c *cobra.Command) { c.Aliases = nil }, "name ls"},
		"removed flag":    {func(c *cobra.Command) { c.ResetFlags() }, "list --watch"},
		"shorthand":       {func(c *cobra.Command) { c.Flag("watch").Shorthand = "f" }, "shorthand -w"},
		"default":         {func(c *cobra.Command) { c.Flag("watch").DefValue = "true" }, `default "false"`},
		"required flag":   {func(c *cobra.Command) { _ = c.MarkFlagRequired("watch") }, "requires flag --watch"},
	} {
		t.Run(name, func(t *testing.T) {
			plugin := cli.New(genericiooptions.NewTestIOStreamsDiscard())
			released := describeCommands(plugin)
			list, _, err := plugin.Find([]string{"list"})
			if err != nil {
				t.Fatal(err)
			}
			c.change(list)
			checkFindings(t, findBreaks(released, describeCommands(plugin)), c.finding)
		})
	}
}
