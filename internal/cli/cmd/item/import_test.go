// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// importInZone is the command line for most tests, whose results must not depend on the machine's time zone.
const importInZone = "import - --import-name stdin --yes --time-zone UTC"

// runImport runs a command with a file as its input, and checks the exit code and parts of the output.
// omitOverridden removes the flags of importInZone that a command gives again, because the plugin rejects a repeated flag.
func omitOverridden(command string) string {
	for flag, given := range map[string]string{"--import-name": "--import-name stdin", "--time-zone": "--time-zone UTC", "--yes": "--yes"} {
		if strings.Count(command, flag) > 1 {
			command = strings.Replace(command, given, "", 1)
		}
	}
	return command
}

func runImport(t *testing.T, s *clitest.Shell, command, file string, wantCode int, parts ...string) {
	t.Helper()
	s.Input = file
	out, errOut, code := s.Run(omitOverridden(command))
	if code != wantCode {
		t.Fatalf("%s: exit code %d, want %d\n%s%s", command, code, wantCode, errOut, out)
	}
	for _, part := range parts {
		if !strings.Contains(errOut+out, part) {
			t.Errorf("%s: the output lacks %q:\n%s%s", command, part, errOut, out)
		}
	}
}

func listItemVersions(t *testing.T, s *clitest.Shell) map[string]string {
	t.Helper()
	list := &v1alpha1.WorkItemList{}
	if err := s.Client.List(t.Context(), list); err != nil {
		t.Fatal(err)
	}
	versions := map[string]string{}
	for i := range list.Items {
		versions[list.Items[i].Name] = list.Items[i].ResourceVersion
	}
	return versions
}

func editItem(t *testing.T, s *clitest.Shell, name string, edit func(*v1alpha1.WorkItemSpec)) {
	t.Helper()
	item := s.GetItem(name)
	edit(&item.Spec)
	if err := s.Client.Update(t.Context(), item); err != nil {
		t.Fatal(err)
	}
}

func TestImport_BuildsItemsFromCellsAndFlags(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeProvider("chat", "ops").Obj())
	const file = "Name,Deadline,Owner,Priority,Notes,Link,Cost,Status\n" +
		"VPN certificate,2026-12-05,ada,high,Serial 4711,https://a.example/vpn,10,\n" +
		"Domain,2026-11-01,,,,,,renewed\nLicense,,,,,,,\nAudit,2026-10-01,,,,,,Done\n"
	runImport(t, s, importInZone+" --notify chat --remind 30d,7d --escalate 1h=pager --assignee sre --label team=a", file, cmdutil.ExitOK,
		"4 to create, 0 to update, 0 unchanged", "Notifications sent immediately: 2 (1 Overdue, 1 Reminder)", `ignored "Cost" (G)`,
		"Warning: row 4: no due date", `Warning: row 3: a status such as "renewed"`, "row 5: completed or cancelled in the file",
		"Warning: notification provider pager does not exist", "workitem.workitem.dev/vpn-certificate created")
	item := s.GetItem("vpn-certificate")
	item.Spec.Escalations = nil
	want := v1alpha1.WorkItemSpec{
		Title: "VPN certificate", Description: "Serial 4711", Assignee: "ada", Priority: v1alpha1.PriorityHigh, TimeZone: "UTC",
		DueDate: "2026-12-05", Links: []v1alpha1.Link{{URL: "https://a.example/vpn"}},
		Notify: makeNotifyTargets("chat"), Reminders: []v1alpha1.Reminder{{Before: "30d"}, {Before: "7d"}},
	}
	if diff := cmp.Diff(want, item.Spec); diff != "" {
		t.Errorf("unexpected spec (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff(map[string]string{"team": "a", v1alpha1.LabelImport: "stdin"}, item.Labels); diff != "" {
		t.Errorf("unexpected labels (-want +got):\n%s", diff)
	}
	if got := s.GetItem("domain"); got.Spec.Assignee != "sre" || deadline.Wanted(got) != v1alpha1.StateActive {
		t.Errorf("want an active item with the default assignee, got %+v", got)
	}
}

func TestImport_WritesNothingIfARowIsInvalid(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{})
	file := "title,due,priority\nGood,2027-01-01,\n\nBad date,2027-02-30,\n,2027-01-01,\ngood,2027-01-01,P1\n" +
		strings.Repeat("x", 300) + ",2027-01-01,\nBell\a,2027-01-01,\nOld,1900-01-01,\n"
	runImport(t, s, importInZone, file, cmdutil.ExitUsage,
		`row 4, column B ("due"): "2027-02-30": the day is out of range`, `row 5, column A ("title"): the cell is empty`,
		`row 6, column A ("title"): "good": row 2 gives the same item name`, "--column id=HEADER",
		`row 7, column A ("title")`, `row 8, column A ("title"): "Bell\a": title must not contain control`, `row 9, column B ("due")`)
	const valid = "title,due\nGood,2027-01-01\n"
	for flags, want := range map[string]string{
		"":                          "use --yes",
		"-y --repeat 1m":            "the flags give an invalid spec.repeatEvery",
		"-y --time-zone berlin":     "use Europe/Berlin",
		"-y --date-format iso":      "must be DMY, MDY or YMD",
		"-y --column size=A":        "use FIELD=HEADER",
		"-y --column owner=Team":    `has no column "Team"`,
		"-y --import-name My_List":  "invalid --import-name",
		"-y --sheet A":              "omit --sheet",
		"-y --dry-run=yes":          "must be client, server or none",
		"-y -o xml":                 "invalid output format",
		"-y --encoding nonexistent": "unknown --encoding",
	} {
		runImport(t, s, "import - --import-name stdin "+flags, valid, cmdutil.ExitUsage, want)
	}
	for file, want := range map[string]string{
		"":                              "the file has no rows",
		"title,due\n":                   "no data below the header",
		"Was;Wann\nA;2027-01-01\n":      `(row 1 has "Was", "Wann")`,
		"title,Wann\nA,2027-01-01\n":    "row 1 has no due column",
		"title,due,expires\nA,,\n":      `both "due" (B) and "expires" (C)`,
		"title,due\n" + makeRows(30, 0): "row 22 and later rows were not checked",
	} {
		runImport(t, s, importInZone, file, cmdutil.ExitUsage, want)
	}
	runImport(t, s, "import - --yes", valid, cmdutil.ExitUsage, "requires --import-name")
	runImport(t, s, "import - --import-name stdin --dry-run=server", valid, cmdutil.ExitOK, "good created (server dry run)", "row 2: no providers")
	if versions := listItemVersions(t, s); len(versions) > 0 {
		t.Errorf("items were created: %v", versions)
	}
}

// makeRows returns rows with a title and a date on a day of January.
func makeRows(count, day int) string {
	var rows strings.Builder
	for i := range count {
		fmt.Fprintf(&rows, "Certificate %d,2027-01-%02d\n", i, day)
	}
	return rows.String()
}

func TestImport_RerunKeepsUserActionsAndOmittedFlags(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil))
	runImport(t, s, importInZone+" --notify chat --remind 1d --priority low --label a=b",
		"title,due,owner\nA,2027-01-01,ada\nB,2027-01-02,ada\nC,2027-01-03,ada\nD,2027-01-04,ada\nE,2027-01-05,ada\n", cmdutil.ExitOK)
	for _, action := range []string{"complete a", "cancel b --yes", "snooze c --until 2027-02-01", "ack d", "assign e --to bob"} {
		runImport(t, s, action, "", cmdutil.ExitOK)
	}
	editItem(t, s, "d", func(spec *v1alpha1.WorkItemSpec) { spec.DueDate = v1alpha1.DateOf(clitest.Now.AddDate(1, 0, 0)) })
	before := listItemVersions(t, s)
	// Without --yes, because nothing is left to confirm.
	runImport(t, s, "import - --import-name stdin", "Owner;Due;Title\nada;5 Jan 2027;E\nada;4 Jan 2027;D\nada;3 Jan 2027;C\nada;2 Jan 2027;B\nada;1 Jan 2027;A\n",
		cmdutil.ExitOK, "0 to create, 0 to update, 5 unchanged", "in the cluster to e (assignee), d (dueTime)")
	if diff := cmp.Diff(before, listItemVersions(t, s)); diff != "" {
		t.Errorf("unchanged rows were written (-before +after):\n%s", diff)
	}
	want := map[string]v1alpha1.WorkItemSpec{}
	for name := range before {
		spec := s.GetItem(name).Spec
		spec.Description = "new"
		want[name] = spec
	}
	runImport(t, s, "import - --import-name stdin -y", "title,due,owner,notes\nA,2027-01-01,ada,new\nB,2027-01-02,ada,new\nC,2027-01-03,ada,new\n"+
		"D,2027-01-04,ada,new\nE,2027-01-05,ada,new\n", cmdutil.ExitOK, `a (row 2): description <none> -> "new"`)
	for name, spec := range want {
		if diff := cmp.Diff(spec, s.GetItem(name).Spec); diff != "" || len(spec.Notify) != 1 || s.GetItem(name).Labels["a"] != "b" {
			t.Errorf("%s: want only a new description (-want +got):\n%s", name, diff)
		}
	}
}

func TestImport_RerunAppliesChangedCells(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil))
	const header = "id,title,due,owner,done\n"
	runImport(t, s, importInZone+" --notify chat", header+"a,A,2027-01-01,ada,\nb,B,2027-01-01,ada,\nc,C,2027-01-01,ada,\n"+
		"d,D,2027-01-01,ada,x\ne,E,2027-01-01,ada,x\nf,F,2027-01-01,ada,\ng,G,2027-01-01,ada,\n", cmdutil.ExitOK)
	for _, action := range []string{"complete a", "cancel b --yes", "assign c --to bob"} {
		runImport(t, s, action, "", cmdutil.ExitOK)
	}
	runImport(t, s, importInZone, header+"a,A,2028-01-01,ada,\nb,B,2028-01-01,ada,\nc,New,,eve,\nd,D,2027-01-01,,\n"+
		"e,E,2028-01-01,ada,x\nf,F,2027-01-01,ada,yes\n", cmdutil.ExitOK,
		`a (row 2): dueTime "2027-01-01T09:00:00Z" -> "2028-01-01T09:00:00Z", state "Completed" -> "Active"`,
		`b (row 3): dueTime "2027-01-01T09:00:00Z" -> "2028-01-01T09:00:00Z", state "Cancelled" -> "Active"`,
		`c (row 4): title "C" -> "New", assignee "bob" -> "eve"`+"\n", "Warning: row 4: no due date in the file",
		`d (row 5): assignee "ada" -> <none>, state "Completed" -> "Active"`, "Note: row 6: the date moved later",
		`f (row 7): state "Active" -> "Completed"`, "no longer in the file, but still active: g;")
	for name, want := range map[string]v1alpha1.WorkItemState{
		"a": "Active", "b": "Cancelled", "c": "Active", "d": "Active", "e": "Active", "f": "Completed", "g": "Active",
	} {
		if item := s.GetItem(name); deadline.Wanted(item) != want || deadline.ManifestDueTime(item) == nil {
			t.Errorf("%s: want the state %s and a due time, got %+v", name, want, item.Spec)
		}
	}
}

func TestImport_RemembersTheTimeZone(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil))
	const file = "title,due\nA,2027-01-01\nB,2027-01-01\n"
	runImport(t, s, "import - --import-name stdin -y --time-zone Asia/Tokyo", file, cmdutil.ExitOK)
	runImport(t, s, "import - --import-name stdin -y", file+"C,2027-01-01\n", cmdutil.ExitOK, "Asia/Tokyo, as in an earlier run", "1 to create, 0 to update")
	if got := deadline.ManifestDueTime(s.GetItem("c")).UTC().Hour(); got != 0 {
		t.Errorf("the new item is due at hour %d UTC, want 0", got)
	}
	runImport(t, s, "complete b", "", cmdutil.ExitOK)
	runImport(t, s, importInZone, file, cmdutil.ExitOK, `a (row 2): dueTime "2027-01-01T00:00:00Z" -> "2027-01-01T09:00:00Z"`)
	if got := s.GetItem("b"); deadline.Wanted(got) != v1alpha1.StateCompleted {
		t.Errorf("the new time zone reopened an item: %+v", got)
	}
}

func TestImport_TakesOverOnlyOnRequest(t *testing.T) {
	t.Parallel()
	labeled := func(name, label string) client.Object {
		item := wrappers.MakeWorkItem(name, "ops").Obj()
		item.Labels = map[string]string{label: "other"}
		return item
	}
	s := clitest.NewShell(t, interceptor.Funcs{}, labeled("a", "team"), labeled("b", v1alpha1.LabelImport),
		labeled("c", v1alpha1.LabelSchedule), labeled("d", v1alpha1.LabelSource))
	before := listItemVersions(t, s)
	const file = "title,due\nNew,2027-01-01\nA,2027-01-01\nB,2027-01-01\n"
	runImport(t, s, importInZone, file, cmdutil.ExitFailed, "row 3: work item a exists and was not imported", "use --import-name other")
	runImport(t, s, importInZone+" --adopt", file+"C,2027-01-01\nD,2027-01-01\n", cmdutil.ExitFailed,
		"row 5: work item c belongs to the WorkItemSchedule", "row 6: work item d belongs to the WorkItemSource")
	if diff := cmp.Diff(before, listItemVersions(t, s)); diff != "" {
		t.Errorf("items were written (-before +after):\n%s", diff)
	}
	runImport(t, s, importInZone+" --adopt", file, cmdutil.ExitOK, "1 to create, 2 to update")
	runImport(t, s, importInZone, file, cmdutil.ExitOK, "3 unchanged")
}

func TestImport_ContinuesAfterAFailedWrite(t *testing.T) {
	t.Parallel()
	var creates atomic.Int32
	s := clitest.NewShell(t, interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
			if creates.Add(1) == 3 {
				return clitest.ErrStorage
			}
			return c.Create(ctx, obj, opts...)
		},
	})
	file := "title,due\n" + makeRows(25, 1)
	runImport(t, s, importInZone, file, cmdutil.ExitFailed, "storage is unavailable", "run the command again")
	runImport(t, s, importInZone, file, cmdutil.ExitOK, fmt.Sprintf("0 to update, %d unchanged", len(listItemVersions(t, s))))
	runImport(t, s, importInZone, "title,due\n"+makeRows(25, 2), cmdutil.ExitOK, "25 to update", "5 more item(s)")
}

func TestImport_ExplainsAMissingNamespace(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{
		Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
			return apierrors.NewNotFound(corev1.Resource("namespaces"), "nope")
		},
	})
	s.Input = "title,due\n" + makeRows(2, 1)
	_, errOut, code := s.Run(importInZone + " -n nope")
	if code != cmdutil.ExitNotFound || !strings.Contains(errOut, "kubectl create namespace nope") || strings.Contains(errOut, "again") {
		t.Errorf("exit code %d\n%s", code, errOut)
	}
}

func TestImport_ValidatesARowAgainIfItDiffersFromTheLastImport(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{})
	const (
		command = importInZone + " --remind 7d --notify pager"
		header  = "name,title,due,notes\n"
	)
	runImport(t, s, command, header+"a,A,2027-01-01,\n", cmdutil.ExitOK, "1 to create")
	runImport(t, s, command, header+"a,A,2027-01-01,\n", cmdutil.ExitOK, "1 unchanged")
	runImport(t, s, command, header+"a,"+strings.Repeat("A", 2000)+",2027-01-01,\n", cmdutil.ExitUsage, "row 2")
}

func TestImport_KeepsAnActionBetweenPreviewAndWrite(t *testing.T) {
	t.Parallel()
	var s *clitest.Shell
	isEdited := false
	s = clitest.NewShell(t, interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
			if !isEdited {
				isEdited = true
				editItem(t, s, "a", func(spec *v1alpha1.WorkItemSpec) { spec.State = v1alpha1.StateCancelled }) //nolint:contextcheck // It uses t's.
			}
			return c.Patch(ctx, obj, patch, opts...)
		},
	})
	runImport(t, s, importInZone, "title,due\nA,2027-01-01\n", cmdutil.ExitOK)
	runImport(t, s, importInZone, "title,due,notes,status\nA,2027-01-01,new,done\n", cmdutil.ExitOK)
	if got := s.GetItem("a").Spec; got.State != v1alpha1.StateCancelled || got.Description != "new" {
		t.Errorf("want a cancelled item with the new description, got %+v", got)
	}
}

func TestImport_ClientDryRunPrintsManifestsWithoutACluster(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{})
	s.Client = nil
	path := filepath.Join(t.TempDir(), "Expiries(2).csv")
	if err := os.WriteFile(path, []byte("title,due\n"+makeRows(2, 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	out, errOut, code := s.Run("import --dry-run=client -o yaml " + path)
	documents := strings.Split(out, "---\n")
	if code != cmdutil.ExitOK || len(documents) != 2 || !strings.HasPrefix(out, "apiVersion: workitem.dev/v1alpha1\nkind: WorkItem\n") ||
		!strings.Contains(documents[1], "    workitem.dev/import: expiries\n  name: certificate-1\n") {
		t.Errorf("exit code %d\n%s%s", code, errOut, out)
	}
}
