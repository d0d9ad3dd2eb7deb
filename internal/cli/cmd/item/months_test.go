// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestRemindersAcceptMonthsAndWarnAboutMinutes(t *testing.T) {
	t.Parallel()
	const warning, file = "Warning: the reminder 3m is in minutes, not months; write 3mo", "Title,Due\nA,2027-06-01\n"
	runImportCases(t, map[string]importCase{
		"import minutes": importOnce("--remind 3m,1m", file, warning, "a 2027-06-01"),
		"import months":  importOnce("--remind 1y,3mo,0h3m,15m", file, "!in minutes", "a 2027-06-01"),
		"same months":    rejectImport("--remind 1y,12mo", file, "lists 12mo twice"),
		"capital M":      rejectImport("--remind 3M", file, "write months as 1mo to 99mo"),
		"repeat":         rejectImport("--repeat 1mo", file, "invalid --repeat"),
		"create": {runs: []importRun{
			{file: "create a --due 2027-06-01 --remind 3m --dry-run=client", output: warning},
			{file: "create a --due 2h --remind 3m --dry-run=client", output: "!in minutes"},
		}},
	})
}

func TestList_ShowsScheduledWorkOnRequest(t *testing.T) {
	t.Parallel()
	schedule := &v1alpha1.WorkItemSchedule{Namespace: "ops", Name: "review", CreationTimestamp: metav1.NewTime(clitest.Now)}
	schedule.Spec.Schedule, schedule.Spec.Template.Spec.Title = "0 9 * * FRI", "Review"
	s := clitest.NewShell(t, interceptor.Funcs{}, schedule)
	runImport(t, s, "list --due-to 14d", "", cmdutil.ExitOK, "schedules and renewals will add 2 more deadlines to this range; add --scheduled")
	runImport(t, s, "list --scheduled", "", cmdutil.ExitOK, "review-20261204t0900   Scheduled")
	runImport(t, s, "list --scheduled --watch", "", cmdutil.ExitUsage, "cannot be combined")
	for flags, want := range map[string]int{"": 1, "--due-to 14d": 2, "--due-to 1d": 0, "--phase Scheduled": 1, "--due-to 14d -l team=a": 0, "--due-to 14d --search other": 0} {
		if out, _, _ := s.Run("list --scheduled -o name " + flags); strings.Count(out, "\n") != want {
			t.Errorf("%s: got %q, want %d items", flags, out, want)
		}
	}
	runImport(t, s, "schedule run-now review", "", cmdutil.ExitOK)
	if out, _, _ := s.Run("list --scheduled --due-to 14d"); strings.Count(out, "review-") != 2 || strings.Count(out, "Scheduled") != 1 {
		t.Errorf("after the first item was created:\n%s", out)
	}
}

func TestCreate_WarnsAboutADueTimeInMinutesBesideDays(t *testing.T) {
	t.Parallel()
	const warning = "Warning: 6m is in minutes, not months; write 6mo for months, or 0h6m to confirm minutes"
	for flags, want := range map[string]string{
		"--due 6m --remind 30d":    warning,
		"--due 6m --remind 1h,1mo": warning,
		"--due 6m --renew 1y":      warning,
		"--due 6m --repeat 1d":     warning,
		"--due 6m":                 "!in minutes",
		"--due 6m --remind 2m":     "!in minutes",
		"--due 0h6m --remind 30d":  "!in minutes",
		"--due 6mo --remind 30d":   "!in minutes|due 2027-06-01T09:00:00Z",
	} {
		runImportCases(t, map[string]importCase{flags: {runs: []importRun{{file: "create a --dry-run=client " + flags, output: want}}}})
	}
}

func TestCreate_WarnsAboutAMistypedYear(t *testing.T) {
	t.Parallel()
	for due, want := range map[string]string{"2207-12-11": "more than 10 years away; check the year", "2027-12-11": "!years away"} {
		runImportCases(t, map[string]importCase{due: {runs: []importRun{{file: "create a --dry-run=client --due " + due, output: want}}}})
	}
}
