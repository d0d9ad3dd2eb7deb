// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"fmt"
	"os"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestList_SortsOverdueFirstAndCompletedLast(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, clitest.SampleItems()...)
	for command, want := range map[string]string{
		"list -o name":    "d-very-late c-late e-soon b-later a-done",
		"list -A -o name": "d-very-late c-late e-soon b-later f-elsewhere a-done",
	} {
		out, errOut, code := s.Run(command)
		got := strings.Join(strings.Fields(strings.ReplaceAll(out, "workitem.workitem.dev/", "")), " ")
		if got != want || errOut != "" || code != cmdutil.ExitOK {
			t.Errorf("%s: got %q, want %q (%d, %s)", command, got, want, code, errOut)
		}
	}
}

func TestList_ShowsRelativeDueTime(t *testing.T) {
	t.Parallel()
	out, errOut, code := clitest.NewShell(t, interceptor.Funcs{}, clitest.SampleItems()...).Run("list")
	want := `NAME          PHASE       TITLE                  DUE        ASSIGNEE   NOTIFIED   PROBLEM
d-very-late   Overdue     Title of d-very-late   120m ago   <none>     Nobody     <none>
c-late        Overdue     Title of c-late        60m ago    <none>     Nobody     <none>
e-soon        Open        Title of e-soon        in 60s     <none>     Nobody     <none>
b-later       Open        Title of b-later       in 3h      <none>     Nobody     <none>
a-done        Completed   Title of a-done        2d ago     <none>     Nobody     <none>
`
	if code != cmdutil.ExitOK || errOut != "" || out != want {
		t.Errorf("exit code %d, %s\n%s", code, errOut, cmp.Diff(want, out))
	}
}

func TestListAndExplain_ShowThatAnItemAwaitsItsRestoredStatus(t *testing.T) {
	t.Parallel()
	for age, want := range map[time.Duration]string{30 * time.Second: "AwaitingRestore", 61 * time.Second: "Expected", time.Hour: "NotWatched"} {
		item := wrappers.MakeWorkItem("renew", "ops").Due(clitest.Now.Add(-24 * time.Hour)).Obj()
		item.Labels, item.CreationTimestamp = map[string]string{v1alpha1.LabelRestoreName: "nightly"}, *clitest.MetaTime(clitest.Now.Add(-age))
		shell := clitest.NewShell(t, interceptor.Funcs{}, item)
		if out, _, _ := shell.Run("explain renew -o json"); !strings.Contains(out, `"`+want+`"`) {
			t.Errorf("after %s, explain does not show %s:\n%s", age, want, out)
		}
		if out, _, _ := shell.Run("list"); strings.Contains(out, "AwaitingRestore") != (want == "AwaitingRestore") {
			t.Errorf("after %s, list shows:\n%s", age, out)
		}
	}
}

func TestList_MarksSnoozedItems(t *testing.T) {
	t.Parallel()
	makeSnoozedItem := func(name string, until time.Duration) client.Object {
		item := wrappers.MakeWorkItem(name, "ops").Due(clitest.Now.Add(-time.Hour)).Phase(v1alpha1.PhaseOpen).Obj()
		item.Spec.SnoozedUntil = clitest.MetaTime(clitest.Now.Add(until))
		return item
	}
	out, errOut, code := clitest.NewShell(t, interceptor.Funcs{}, makeSnoozedItem("off", 2*time.Hour), makeSnoozedItem("ended", -time.Minute)).Run("list --no-headers")
	want := `ended   Open   Title of ended   60m ago            <none>     Nobody     <none>
off     Open   Title of off     60m ago, snoozed   <none>     Nobody     <none>
`
	if code != cmdutil.ExitOK || errOut != "" || out != want {
		t.Errorf("exit code %d, %s\n%s", code, errOut, cmp.Diff(want, out))
	}
}

func TestList_ShowsNextNotificationAndAcknowledgement(t *testing.T) {
	t.Parallel()
	soon := wrappers.MakeWorkItem("renew-ingress-certificate", "ops").Due(clitest.Now.Add(48 * time.Hour)).Phase(v1alpha1.PhaseOpen).Notify("chat").Obj()
	soon.Spec.Reminders = []v1alpha1.Reminder{{Before: "1d"}}
	escalating := clitest.MakeOverdueItem("rotate-database-password").Escalate(3*time.Hour, "boss").Notify("chat").Obj()
	escalating.Spec.RepeatEvery = "1d"
	repeating := clitest.MakeOverdueItem("upgrade-cluster").Notify("chat").Obj()
	repeating.Spec.RepeatEvery = "1d"
	acknowledged := clitest.MakeAcknowledgedItem("ada", func(*v1alpha1.Acknowledgement) {})
	acknowledged.Name, acknowledged.Spec.RepeatEvery = "order-disks", "1d"
	s := clitest.NewShell(t, interceptor.Funcs{}, soon, escalating, repeating, acknowledged)
	out, _, _ := s.Run("list -o wide")
	for _, want := range []string{
		`NAME +PHASE +PRIORITY +DUE +NEXT +ASSIGNEE +HAS IT +NOTIFIED `,
		`order-disks +Overdue +Normal +60m ago +<none> +<none> +ada +Nobody `,
		`rotate-database-password +Overdue +Normal +60m ago +step 120m +<none> +<none> +NotDue `,
		`upgrade-cluster +Overdue +Normal +60m ago +repeat 23h +<none> +<none> +NotDue `,
		`renew-ingress-certificate +Open +Normal +in 2d +reminder 24h +<none> +<none> +NotDue `,
	} {
		if !regexp.MustCompile(want).MatchString(out) {
			t.Errorf("want a line like %q:\n%s", want, out)
		}
	}
}

func TestList_ShowsWhenAnAcknowledgementExpires(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		due        time.Duration
		flag, want string
	}{
		{-3 * time.Hour, "", "in 24h"},
		{-3 * time.Hour, "--for 4h", "in 4h"},
		{5 * time.Hour, "", "in 5h"},
		{5 * time.Hour, "--for 24h", "in 5h"},
		{5 * time.Hour, "--for 4h", "in 4h"},
	} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil), makeMovedItem(tc.due))
		s.Run("ack x " + tc.flag)
		out, errOut, _ := s.Run("list --no-headers -o wide")
		if !strings.HasSuffix(out, "   Title of x   "+tc.want+"   <none>   <none>\n") {
			t.Errorf("%+v:\n%s%s", tc, out, errOut)
		}
	}
}

func TestList_ShowsAReminderThatPrecedesQuietHours(t *testing.T) {
	t.Parallel()
	now := clitest.Now.UTC()
	quiet := wrappers.Quiet(now.Add(5*time.Hour).Format("15:04"), now.Add(12*time.Hour).Format("15:04"))
	item := wrappers.MakeWorkItem("renew", "ops").Due(now.Add(10 * time.Hour)).Notify("ops-team").Obj()
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "1h"}}
	s := stage.New(now, item, wrappers.MakeProvider("ops-team", "ops").With(quiet).Obj()).Reconcile()
	if out, errOut, _ := clitest.NewShellFromStage(t, s, interceptor.Funcs{}).Run("list -o wide"); !strings.Contains(out, "reminder 4h") {
		t.Errorf("want a reminder in 4h:\n%s%s", errOut, out)
	}
}

func TestList_ShowsRepeatsToPagerDuty(t *testing.T) {
	t.Parallel()
	pager := wrappers.MakeProvider("ops-team", "ops").With(func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook, p.Spec.PagerDuty = v1alpha1.ProviderPagerDuty, nil, &v1alpha1.PagerDutyProvider{}
	})
	item := wrappers.MakeWorkItem("renew", "ops").Due(clitest.Now).Notify("ops-team").Obj()
	item.Spec.RepeatEvery = "1h"
	out, errOut, code := clitest.NewShellFromStage(t, stage.New(clitest.Now, item, pager.Obj()).Reconcile(), interceptor.Funcs{}).Run("list -o wide")
	if code != cmdutil.ExitOK || errOut != "" || !strings.Contains(out, "repeat 60m") {
		t.Errorf("exit code %d\n%s%s", code, errOut, out)
	}
}

// A shell passes a pipe for -o jsonpath-file=<(...), and it can be read only once.
func TestList_ReadsATemplateFromAPipe(t *testing.T) {
	t.Parallel()
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no /dev/fd")
	}
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = r.Close() })
	fmt.Fprint(w, "{.items[0].metadata.name}")
	_ = w.Close()
	s := clitest.NewShell(t, interceptor.Funcs{}, clitest.SampleItems()...)
	if out, errOut, code := s.Run(fmt.Sprintf("list -o jsonpath-file=/dev/fd/%d", r.Fd())); out != "d-very-late" || code != cmdutil.ExitOK {
		t.Errorf("got %q, %q and exit code %d", out, errOut, code)
	}
}

func TestList_FitsAPipeAndShowsTheTitleEarly(t *testing.T) {
	t.Parallel()
	item := clitest.MakeOverdueItem("renew-the-wildcard-certificate").Assignee("ada.lovelace@example.com").Obj()
	item.Spec.Title = strings.Repeat("Renew the wildcard certificate ", 6)
	s := clitest.NewShell(t, interceptor.Funcs{}, item)
	out, _, _ := s.Run("list -A --due-to 30d")
	for line := range strings.Lines(out) {
		if width := len([]rune(strings.TrimSpace(line))); width > 120 {
			t.Errorf("got a line of %d columns, want at most 120: %s", width, line)
		}
	}
	if at := strings.Index(out, "TITLE"); at < 0 || at > strings.Index(out, "DUE") {
		t.Errorf("want the title before the due time:\n%s", out)
	}
	if wide, _, _ := s.Run("list -o wide"); !strings.Contains(wide, item.Spec.Title) {
		t.Errorf("want the whole title with -o wide:\n%s", wide)
	}
}
