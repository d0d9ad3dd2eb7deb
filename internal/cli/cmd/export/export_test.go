// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package export_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
	_ "time/tzdata" // Do not depend on the host's time zone database.

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newItems returns items that are due at 20:00 UTC on 2026-12-31, which is in 2027 in Sydney.
func newItems() []client.Object {
	due := time.Date(2026, 12, 31, 20, 0, 0, 0, time.UTC)
	labeled := wrappers.MakeWorkItem("labeled", "ops").Due(due).Obj()
	labeled.Labels = map[string]string{"team": "sre"}
	return []client.Object{labeled, wrappers.MakeWorkItem("plain", "ops").Due(due).Obj(), wrappers.MakeWorkItem("far", "dev").Due(due).Obj()}
}

// denyList denies listing the kind L.
func denyList[L client.ObjectList]() interceptor.Funcs {
	return interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		if _, isDenied := list.(L); isDenied {
			return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New(
				`User "ada" cannot list resource "workitems" in API group "workitem.dev" in the namespace "ops"`))
		}
		return c.List(ctx, list, opts...)
	}}
}

func TestFlagsSelectItems(t *testing.T) {
	t.Parallel()
	sh := clitest.NewShell(t, interceptor.Funcs{}, newItems()...)
	for flags, want := range map[string]int{
		"": 2, "-A": 3, "-l team=sre": 1, "--period this-quarter": 2, "--period last-quarter": 0,
		"--from 2026-12-31 --to 2026-12-31": 2, "--to 2026-12-30": 0, "--to 2026-12-31T20:00:00Z": 0, "--from 2027-01-01": 0,
		"--to 2026-12-31 --time-zone Australia/Sydney": 0, "--period 2027 --time-zone Australia/Sydney": 2,
	} {
		out, errOut, code := sh.Run("export " + flags)
		if got := strings.Count(out, "\r\n") - 1; got != want || code != 0 || (want == 0) != strings.Contains(errOut, "no work items match") {
			t.Errorf("%s: got %d rows and exit code %d, want %d rows:\n%s%s", flags, got, code, want, out, errOut)
		}
	}
}

func TestInvalidFlagsNameTheRemedy(t *testing.T) {
	t.Parallel()
	sh := clitest.NewShell(t, interceptor.Funcs{})
	for flags, want := range map[string]string{
		"--period Q4":                       "2026-Q4",
		"--period=":                         "--period is empty",
		"--period 2026 --to 2026-12-01":     "[period to]",
		"--from soon":                       "use a date or time",
		"--to 2026-02-30":                   "invalid --to value",
		"--from 2026-12-02 --to 2026-12-01": "the period is empty",
		"--time-zone Berlin":                "use Europe/Berlin",
		"-o report.html":                    "use --output-file",
		"--output-file report.pdf":          "specify -o",
		"--separator |":                     "';'",
		"-l a=b=c":                          "invalid label selector",
	} {
		if out, errOut, code := sh.Run("export " + flags); code != cmdutil.ExitUsage || out != "" || !strings.Contains(errOut, want) {
			t.Errorf("%s: got exit code %d, want a usage error with %q:\n%s%s", flags, code, want, out, errOut)
		}
	}
}

func TestTheExtensionSelectsTheFormat(t *testing.T) {
	t.Parallel()
	sh, dir := clitest.NewShell(t, interceptor.Funcs{}, newItems()...), t.TempDir()
	for args, want := range map[string]string{
		"a.csv": "\ufeffNamespace,", "b.csv --separator ;": "\ufeffNamespace;", "a.json": "{", "a.ics": "BEGIN:VCALENDAR\r\n",
		"a.HTML": "<!DOCTYPE html>", "a.txt -o json": "{", "a.xlsx": "PK",
	} {
		out, errOut, code := sh.Run("export --output-file " + filepath.Join(dir, args))
		content, err := os.ReadFile(filepath.Join(dir, strings.Fields(args)[0]))
		if err != nil || code != 0 || out != "" || !strings.HasPrefix(string(content), want) || !strings.HasPrefix(errOut, "Exported 2 ") {
			t.Errorf("%s: got exit code %d, %v, %q and %.40q; want a file that starts with %q", args, code, err, out+errOut, content, want)
		}
	}
}

func TestAFileIsReplacedOnlyByACompleteExport(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	file, link := filepath.Join(dir, "report.json"), filepath.Join(dir, "latest.json")
	if err := errors.Join(os.WriteFile(file, []byte("previous"), 0o600), os.Symlink(file, link)); err != nil {
		t.Fatal(err)
	}
	_, _, code := clitest.NewShell(t, denyList[*v1alpha1.WorkItemList]()).Run("export --output-file " + link)
	if content, _ := os.ReadFile(file); code != cmdutil.ExitDenied || string(content) != "previous" {
		t.Errorf("a failed export exits with %d and leaves %q", code, content)
	}

	sh := clitest.NewShell(t, interceptor.Funcs{})
	sh.Run("export --output-file " + link)
	content, _ := os.ReadFile(file)
	entries, _ := os.ReadDir(dir)
	info, err := os.Stat(file)
	if err != nil || info.Mode().Perm() != 0o600 || len(entries) != 2 || !strings.Contains(string(content), `"items": []`) {
		t.Errorf("got %v, %v, %v and %s; want the link's target replaced, with its permissions", err, info, entries, content)
	}
	for path, want := range map[string]string{dir: "not a regular file", filepath.Join(dir, "missing", "a"): "no such file or directory"} {
		if _, errOut, code := sh.Run("export -o csv --output-file " + path); code != cmdutil.ExitFailed || !strings.Contains(errOut, want) {
			t.Errorf("%s: got exit code %d and %q, want a failure with %q", path, code, errOut, want)
		}
	}
}

func TestACalendarWithoutAccessToSchedulesHasAWarning(t *testing.T) {
	t.Parallel()
	out, errOut, code := clitest.NewShell(t, denyList[*v1alpha1.WorkItemScheduleList](), newItems()...).Run("export -o ics")
	hasWarnings := strings.Contains(errOut, "lacks upcoming due times") &&
		strings.Contains(strings.ReplaceAll(out, "\r\n ", ""), "schedules are missing")
	if code != 0 || strings.Count(out, "BEGIN:VEVENT") != 2 || !hasWarnings {
		t.Errorf("got exit code %d, want the items and a warning in both streams:\n%s%s", code, out, errOut)
	}
}

func TestEveryPageIsExported(t *testing.T) {
	t.Parallel()
	funcs := interceptor.Funcs{List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		o := (&client.ListOptions{}).ApplyOptions(opts)
		if o.Limit == 0 {
			return errors.New("the request has no limit")
		}
		page, isItems := list.(*v1alpha1.WorkItemList)
		if !isItems {
			return nil
		}
		page.Items = []v1alpha1.WorkItem{*wrappers.MakeWorkItem("item-"+o.Continue, "ops").Obj()}
		page.Continue = map[string]string{"": "b", "b": "c"}[o.Continue]
		return nil
	}}
	out, errOut, _ := clitest.NewShell(t, funcs).Run("export")
	if strings.Count(out, "\r\nops,item-") != 3 || !strings.Contains(out, "item-c") {
		t.Errorf("want the items of three pages, got:\n%s%s", out, errOut)
	}
}

func TestAShortRetentionIsReportedInEveryFormat(t *testing.T) {
	t.Parallel()
	s := &v1alpha1.WorkItemSchedule{}
	s.Namespace, s.Name, s.Spec.Schedule, s.Spec.KeepFinished = "ops", "review", "0 9 1 * *", "30d"
	sh := clitest.NewShell(t, interceptor.Funcs{}, append(newItems(), s)...)
	for flags, want := range map[string]bool{
		"--period this-quarter -o csv": true, "-o json": true, "-o html": true, "-o ics": true, "--period this-month": false, "-l team=sre": false,
	} {
		out, errOut, code := sh.Run("export " + flags)
		const warning = "keepFinished is 30d"
		if code != 0 || strings.Contains(errOut, warning) != want || strings.Contains(strings.ReplaceAll(out, "\r\n ", ""), warning) != want {
			t.Errorf("%s: want a warning: %t, got exit code %d and\n%s%s", flags, want, code, errOut, out)
		}
	}
}

func TestRetentionOfASourceIsReported(t *testing.T) {
	t.Parallel()
	s := &v1alpha1.WorkItemSource{}
	s.Name = "exceptions"
	s.Spec.KeepWithdrawn = "30d"
	sh := clitest.NewShell(t, interceptor.Funcs{}, append(newItems(), s)...)
	for flags, want := range map[string]bool{
		"--period this-quarter": true, "-l workitem.dev/source": true, "--period this-month": false, "-l team=sre": false,
	} {
		_, errOut, code := sh.Run("export " + flags)
		if code != 0 || strings.Contains(errOut, "the source exceptions withdrew before") != want {
			t.Errorf("%s: want a warning: %t, got exit code %d and\n%s", flags, want, code, errOut)
		}
	}
}

func TestCalendarHasNoDayAfterTheYear9999(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("never", "ops").Due(time.Date(9999, 12, 31, 9, 0, 0, 0, time.UTC)).Obj()
	item.Spec.AllDay = true
	out, _, _ := clitest.NewShell(t, interceptor.Funcs{}, item).Run("export -o ics")
	if !strings.Contains(out, "DTSTART;VALUE=DATE:99991231") || strings.Contains(out, "DATE:10000") {
		t.Errorf("want an event on the last day of 9999, without a later date:\n%s", out)
	}
}
