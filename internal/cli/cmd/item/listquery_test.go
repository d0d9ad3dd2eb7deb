// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func newQueryShell(t *testing.T, funcs interceptor.Funcs) *clitest.Shell {
	t.Helper()
	critical := clitest.MakeOverdueItem("y").Due(clitest.Now.Add(-time.Minute)).Title("Renew TLS").Assignee("Ada").Obj()
	critical.Spec.Priority = v1alpha1.PriorityCritical
	return clitest.NewShell(t, funcs, critical, clitest.MakeAcknowledgedItem("ben", func(*v1alpha1.Acknowledgement) {}),
		wrappers.MakeWorkItem("open", "ops").Due(clitest.Now.Add(72*time.Hour)).Phase(v1alpha1.PhaseOpen).Obj(),
		wrappers.MakeWorkItem("done", "ops").State(v1alpha1.StateCompleted).Phase(v1alpha1.PhaseCompleted).Obj())
}

func TestList_FiltersSortsAndLimits(t *testing.T) {
	t.Parallel()
	s := newQueryShell(t, interceptor.Funcs{})
	for flags, want := range map[string]struct{ names, message string }{
		"":                                     {names: "x y open done"},
		"--sort-by urgency":                    {names: "y x open done"},
		"--sort-by -name":                      {names: "y x open done"},
		"--search tls":                         {names: "y"},
		"--phase open,completed":               {names: "open done"},
		"--phase open --phase overdue":         {names: "x y open"},
		"--priority critical":                  {names: "y"},
		"--assignee ada":                       {names: "y"},
		"--assignee ada --phase open":          {},
		"--acknowledged":                       {names: "x"},
		"--acknowledged=false --phase overdue": {names: "y"},
		"--due-from now --due-to 7d":           {names: "open"},
		"x open --phase open":                  {names: "open"},
		"--sort-by priority --limit 1":         {names: "y", message: "Showing 1 of 4 items"},
		"--limit 4":                            {names: "x y open done"},
		"--assignee adda":                      {message: `no item is assigned to "adda"`},
	} {
		out, errOut, code := s.Run("list -o jsonpath={.items[*].metadata.name} " + flags)
		if out != want.names || code != cmdutil.ExitOK || !strings.Contains(errOut, want.message) || (want.message == "" && errOut != "") {
			t.Errorf("list %s: got %q, exit code %d and message %q, want %+v", flags, out, code, errOut, want)
		}
	}
}

func TestList_RejectsInvalidFilters(t *testing.T) {
	t.Parallel()
	s := newQueryShell(t, interceptor.Funcs{})
	for flags, want := range map[string]string{
		"--phase overdeu":           `invalid --phase value "overdeu": use Overdue, Open, Completed, Cancelled, Missed, Extended, Skipped, Unknown or All`,
		"--phase scheduled":         `invalid --phase value "scheduled"`,
		"--priority urgent":         `invalid --priority value "urgent"`,
		"--priority=":               "--priority is empty",
		"--assignee=":               "--assignee is empty",
		"--sort-by deadline":        `invalid --sort-by value "deadline"`,
		"--due-to 2027-02-30":       `invalid --due-to value "2027-02-30"`,
		"--due-from 7d --due-to 1d": "before the start",
		"--limit -1":                "--limit",
		"--limit 5 --watch":         "--limit cannot be combined with --watch",
	} {
		if out, errOut, code := s.Run("list " + flags); code != cmdutil.ExitUsage || out != "" || !strings.Contains(errOut, want) {
			t.Errorf("list %s: got exit code %d, want a usage error with %q:\n%s%s", flags, code, want, out, errOut)
		}
	}
}

// Without the row for its completion, the last row of an item would show it as overdue forever.
func TestList_WatchShowsTheChangeThatEndsAMatch(t *testing.T) {
	t.Parallel()
	completed := clitest.MakeOverdueItem("y").ResourceVersion("1000").State(v1alpha1.StateCompleted).Phase(v1alpha1.PhaseCompleted).Obj()
	events := watch.NewFakeWithChanSize(5, false)
	events.Modify(completed)
	events.Modify(completed)
	events.Add(wrappers.MakeWorkItem("undated", "ops").ResourceVersion("1001").Obj())
	events.Add(clitest.MakeOverdueItem("z").ResourceVersion("1002").Obj())
	events.Error(&metav1.Status{Code: 410, Reason: metav1.StatusReasonGone}) // Ends the command.
	out, errOut, _ := newQueryShell(t, interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			defer list.SetResourceVersion("999")
			return c.List(ctx, list, opts...)
		},
		Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
			return events, nil
		},
	}).Run("list --phase overdue --watch -o name")
	if got := strings.Fields(strings.ReplaceAll(out, "workitem.workitem.dev/", "")); strings.Join(got, ",") != "x,y,y,z" {
		t.Errorf("got %q, want x, y, y and z\n%s", got, errOut)
	}
}

func BenchmarkList(b *testing.B) {
	for _, count := range []int{1000, 10_000} {
		items := &v1alpha1.WorkItemList{}
		for i := range count {
			due := clitest.Now.Add(time.Duration(i*7919%count-count/2) * time.Hour)
			items.Items = append(items.Items, *wrappers.MakeWorkItem(fmt.Sprint("item-", i), "ops").Due(due).Notify("chat").Obj())
		}
		c := interceptor.NewClient(nil, interceptor.Funcs{
			List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
				items.DeepCopyInto(list.(*v1alpha1.WorkItemList))
				return nil
			},
		})
		for name, flags := range map[string]string{"default": "", "query": "--search item --acknowledged=false --sort-by title"} {
			b.Run(fmt.Sprintf("%s/%d", name, count), func(b *testing.B) {
				for b.Loop() {
					f := cmdutil.NewFactory(genericiooptions.IOStreams{Out: io.Discard, ErrOut: io.Discard})
					f.Clock = clocktesting.NewFakeClock(clitest.Now)
					f.NewClient = func(*cmdutil.Factory) (client.WithWatch, error) { return c, nil }
					if code := cli.RunWithFactory(b.Context(), f, strings.Fields("list -n ops "+flags)); code != cmdutil.ExitOK {
						b.Fatalf("exit code %d", code)
					}
				}
			})
		}
	}
}
