// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli_test

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// findLongLines returns the lines that are longer than 80 characters.
func findLongLines(text string) []string {
	var long []string
	for line := range strings.Lines(text) {
		line = strings.TrimSuffix(line, "\n")
		if utf8.RuneCountInString(line) > 80 {
			long = append(long, line)
		}
	}
	return long
}

func TestHelp_FitsEightyColumns(t *testing.T) {
	t.Parallel()
	root := cli.New(genericiooptions.NewTestIOStreamsDiscard())
	var checkCommand func(*cobra.Command)
	checkCommand = func(cmd *cobra.Command) {
		var help bytes.Buffer
		cmd.SetOut(&help)
		if err := cmd.Help(); err != nil {
			t.Fatal(err)
		}
		if long := findLongLines(help.String()); len(long) > 0 && cmd.Name() != "completion" && cmd.Parent() != nil && cmd.Parent().Name() != "completion" {
			t.Errorf("the help of %s has lines over 80 columns:\n%s", cmd.CommandPath(), strings.Join(long, "\n"))
		}
		for _, child := range cmd.Commands() {
			checkCommand(child)
		}
	}
	checkCommand(root)
}

// Covers the common commands and their errors.
func TestMessages_FitEightyColumns(t *testing.T) {
	t.Parallel()
	const name = "renew-ingress-certificate"
	deny := interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
		if obj.GetName() == "denied" {
			return apierrors.NewForbidden(clitest.WorkItemResource, "denied", errors.New(
				`User "system:serviceaccount:ops:importer" cannot patch resource "workitems" in API group "workitem.dev" in the namespace "ops"`))
		}
		return c.Patch(ctx, obj, patch, opts...)
	}}
	late := wrappers.MakeWorkItem(name, "ops").Due(clitest.Now.Add(-26*time.Hour)).Assignee("sre-oncall").Notify("ops-webhook").
		Escalate(time.Hour, "ops-webhook", "pager").Escalate(48*time.Hour, "ops-webhook", "pager")
	deny.Create = clitest.FakeOperator(nil).Create
	acknowledged, done := clitest.MakeAcknowledgedItem("system:serviceaccount:ops:importer", func(*v1alpha1.Acknowledgement) {}), wrappers.MakeWorkItem("done", "ops").State(v1alpha1.StateCompleted).Obj()
	done.Spec.Completion = &v1alpha1.Completion{By: "ada@example.com", Time: clitest.MetaTime(clitest.Now.Add(-time.Hour)), Note: "the new certificate has the serial number 4711"}
	s := clitest.NewShell(t, deny, late.State(v1alpha1.StateCompleted).Obj(), wrappers.MakeWorkItem("denied", "ops").Obj(), acknowledged, done,
		wrappers.MakeWorkItem("next-year", "ops").Due(clitest.Now.Add(8760*time.Hour)).Obj())
	s.Width = 80
	for _, command := range []string{
		"list", "list -A", "reopen " + name, "snooze " + name + " --for 2h", "snooze next-year --for 1h", "reopen " + name + " --for 2d", "list",
		"complete denied", "complete nob/" + name, "cancel " + name, "create", "delete " + name, "edit " + name, "snooze " + name + " --for 1x",
		"complete done", "complete done --note mine", "ack done", "ack x", "ack next-year", "ack " + name, "explain x", "explain " + name, "timeline x",
		"snooze " + name, "outbox replay", "outbox replay " + name, "outbox list --phase Lost", "complete " + name + " -o xml",
	} {
		out, errOut, _ := s.Run(command)
		if long := findLongLines(out + errOut); len(long) > 0 {
			t.Errorf("%s printed lines over 80 columns:\n%s", command, strings.Join(long, "\n"))
		}
	}
}

func TestHelp_GroupsEveryCommand(t *testing.T) {
	t.Parallel()
	for _, cmd := range cli.New(genericiooptions.NewTestIOStreamsDiscard()).Commands() {
		if cmd.IsAvailableCommand() && cmd.GroupID == "" {
			t.Errorf("%s is in no group", cmd.CommandPath())
		}
	}
}
