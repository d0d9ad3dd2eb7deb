// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/explain"
	"github.com/workitem-operator/workitem-operator/internal/cli/timeline"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestFold_BreaksBetweenWords(t *testing.T) {
	t.Parallel()
	for width, want := range map[int]string{0: "one two three-and-more", 12: "one two\n  three-and-more", 100: "one two three-and-more"} {
		if got := fold("one two three-and-more", width, "  "); got != want {
			t.Errorf("%d: got %q", width, got)
		}
	}
}

func TestFoldMessage_KeepsWhatIsToBeCopied(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"a line that fits\n": "a line that fits\n",
		"error: see more of it with \"kubectl get x -o y\", soon":                                  "error: see more of it with\n  \"kubectl get x -o y\", soon",
		"error: you lack a permission; check it with: kubectl auth can-i list \"all things\" -A\n": "error: you lack a\n  permission; check it with:\n  kubectl auth can-i list \\\n    \"all things\" -A\n",
		"Cancel in namespace ops: one, two, three? [y/N] ":                                         "Cancel in namespace ops:\n  one, two, three? [y/N] ",
		"  a list of things that does not fit":                                                     "  a list of things that does\n    not fit",
	} {
		if diff := cmp.Diff(want, foldMessage(text, 30)); diff != "" {
			t.Errorf("%q (-want +got)\n%s", text, diff)
		}
		if got := foldMessage(text, 0); got != text {
			t.Errorf("in a file, %q becomes %q", text, got)
		}
	}
}

// tooLong are the lines that a terminal of 80 columns would wrap.
func tooLong(text string) []string {
	var long []string
	for line := range strings.Lines(text) {
		if line = strings.TrimSuffix(line, "\n"); utf8.RuneCountInString(line) > 80 {
			long = append(long, line)
		}
	}
	return long
}

func TestEightyColumnsAreEnough(t *testing.T) {
	t.Parallel()
	root := New(genericiooptions.NewTestIOStreamsDiscard())
	var each func(*cobra.Command)
	each = func(cmd *cobra.Command) {
		var help bytes.Buffer
		cmd.SetOut(&help)
		if err := cmd.Help(); err != nil {
			t.Fatal(err)
		}
		if long := tooLong(help.String()); len(long) > 0 && cmd.Name() != "completion" && cmd.Parent() != nil && cmd.Parent().Name() != "completion" {
			t.Errorf("the help of %s has\n%s", cmd.CommandPath(), strings.Join(long, "\n"))
		}
		for _, child := range cmd.Commands() {
			each(child)
		}
	}
	each(root)

	var out bytes.Buffer
	text := strings.Repeat("something that is told ", 9)
	printExplanation(&out, explain.Explanation{Answers: []explain.Answer{{State: "Held", Why: text, Next: text, Do: text}}}, 80)
	facts := []timeline.Fact{{Time: metav1.Time{Time: now}, What: "Held", Notification: "ops-webhook/overdue-1", Detail: text}}
	if err := printTimeline(&out, timeline.Timeline{Facts: facts}, 80); err != nil {
		t.Fatal(err)
	}
	if long := tooLong(out.String()); len(long) > 0 {
		t.Errorf("these are too long:\n%s", strings.Join(long, "\n"))
	}
}

func TestTable_ANarrowTerminalDoesWithoutTheLeastColumns(t *testing.T) {
	t.Parallel()
	table := outboxTable(&factory{})
	rows := []metav1.TableRow{{Cells: []any{strings.Repeat("n", 44), "DeadLettered", "AmbiguousOutcome", "ops-webhook", "1", none, "2m", "", "", ""}}}
	for width, want := range map[int]string{0: "Name Phase Reason Provider Attempts Next Age", 80: "Name Phase Provider", 110: "Name Phase Reason Provider Attempts Age", 20: "Name Phase"} {
		var got []string
		for _, column := range pick(table.columns, table.fitting(rows, false, width)) {
			got = append(got, column.Name)
		}
		if diff := cmp.Diff(want, strings.Join(got, " ")); diff != "" {
			t.Errorf("%d columns (-want +got):\n%s", width, diff)
		}
	}
}

// What people meet every day, and what goes wrong, on a terminal of 80 columns.
func TestMessagesFitIntoEightyColumns(t *testing.T) {
	t.Parallel()
	const name = "renew-ingress-certificate"
	refuse := interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
		if obj.GetName() == "refused" {
			return apierrors.NewForbidden(workitems, "refused", errors.New(
				`User "system:serviceaccount:ops:importer" cannot patch resource "workitems" in API group "workitem.dev" in the namespace "ops"`))
		}
		return c.Patch(ctx, obj, patch, opts...)
	}}
	late := wrappers.MakeWorkItem(name, "ops").Due(now.Add(-26*time.Hour)).Assignee("sre-oncall").Notify("ops-webhook").
		Escalate(time.Hour, "ops-webhook", "pager").Escalate(48*time.Hour, "ops-webhook", "pager")
	refuse.Create = decider(nil).Create
	taken, done := acknowledged("system:serviceaccount:ops:importer", func(*v1alpha1.Acknowledgement) {}), wrappers.MakeWorkItem("done", "ops").State(v1alpha1.StateCompleted).Obj()
	done.Spec.Completion = &v1alpha1.Completion{By: "ada@example.com", Time: timeOf(now.Add(-time.Hour)), Note: "the new certificate has the serial number 4711"}
	s := newShell(t, refuse, late.State(v1alpha1.StateCompleted).Obj(), wrappers.MakeWorkItem("refused", "ops").Obj(), taken, done,
		wrappers.MakeWorkItem("next-year", "ops").Due(now.Add(8760*time.Hour)).Obj())
	s.width = 80
	for _, command := range []string{
		"list", "list -A", "reopen " + name, "snooze " + name + " --for 2h", "snooze next-year --for 1h", "reopen " + name + " --for 2d", "list",
		"complete refused", "complete nob/" + name, "cancel " + name, "create", "delete " + name, "edit " + name, "snooze " + name + " --for 1x",
		"complete done", "complete done --note mine", "ack done", "ack x", "ack next-year", "ack " + name, "explain x", "explain " + name, "timeline x",
		"snooze " + name, "outbox replay", "outbox replay " + name, "outbox list --phase Lost", "complete " + name + " -o xml",
	} {
		out, errOut, _ := s.run(command)
		if long := tooLong(out + errOut); len(long) > 0 {
			t.Errorf("%s shows\n%s", command, strings.Join(long, "\n"))
		}
	}
}
