// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestImport_SeparatesListsWithTheSameIDs(t *testing.T) {
	t.Parallel()
	certificates := importRun{flags: "--import-name certs", file: "ID,Title,Due\n101,VPN,2027-03-01\n"}
	licenses := importRun{flags: "--import-name licenses", file: "ID,Title,Due\n101,IDE,2027-09-01\n"}
	again := importRun{licenses.flags, licenses.file, 0, "1 unchanged"}
	const both = "101 2027-03-01, licenses-101 2027-09-01"
	runImportCases(t, map[string]importCase{
		"two lists":    {[]importRun{certificates, licenses, again, certificates}, both},
		"renamed file": {[]importRun{certificates, licenses, {"--import-name copy", licenses.file, cmdutil.ExitFailed, "--import-name licenses"}}, both},
		"adopted":      {[]importRun{certificates, licenses, {"--import-name copy --adopt", licenses.file, 0, "1 to update"}}, both},
		"same name":    {[]importRun{certificates, {certificates.flags, licenses.file, 0, `title "VPN" -> "IDE"|!Warning: row 2`}}, "101 2027-09-01"},
		"row numbers and a shared title": {
			[]importRun{numbered("VPN,2027-03-01"), numbered("IDE,2027-09-01", "VPN,2027-04-01").withFlags("--import-name other")},
			"ide 2027-09-01, other-vpn 2027-04-01, vpn 2027-03-01",
		},
		"row numbers and a renamed file": {
			[]importRun{numbered("VPN,2027-03-01"), {"--import-name copy", numbered("VPN,2027-03-01").file, cmdutil.ExitFailed, "--import-name stdin"}},
			"vpn 2027-03-01",
		},
	})
}

func TestImport_KeepsOrNamesTheItemOfARenamedRow(t *testing.T) {
	t.Parallel()
	first, complete := importRun{file: "Title,Due\nRenw VPN,2026-11-01\n"}, importRun{file: "complete renw-vpn"}
	const corrected, done = "Title,Due\nRenew VPN,2026-11-01\n", "renw-vpn 2026-11-01 Completed 12-01"
	const rename = "--rename renw-vpn=renew-vpn"
	runImportCases(t, map[string]importCase{
		"warning": {
			[]importRun{first, {file: corrected, output: `Warning: row 2 ("Renew VPN")|("Renw VPN", Active)|` + rename}},
			"renew-vpn 2026-11-01, renw-vpn 2026-11-01",
		},
		"refusal": {[]importRun{first, complete, importRun{file: corrected}.refusedWith(rename)}, done},
		"flag":    {[]importRun{first, complete, {rename, corrected, 0, "!gets a new item"}, {rename, corrected, 0, "1 unchanged"}, {file: corrected}}, done},
		"flag after the duplicate": {
			[]importRun{first, {file: corrected}, {rename, corrected, cmdutil.ExitUsage, "delete it"}}, "renew-vpn 2026-11-01, renw-vpn 2026-11-01",
		},
		"flag with typos": {[]importRun{
			first, complete,
			{"--rename renw=renew-vpn", corrected, cmdutil.ExitUsage, "has no item renw"},
			{"--rename renw-vpn=renew", corrected, cmdutil.ExitUsage, "no row has the title renew"},
			{"--rename x", corrected, cmdutil.ExitUsage, "ITEM=NEW"},
		}, done},
		"old title reused": {
			[]importRun{first, complete, {rename, corrected, 0, ""}, {file: corrected + "Renw VPN,2027-01-01\n"}}, done + ", stdin-renw-vpn 2027-01-01",
		},
		"date corrected too": {
			[]importRun{first, complete, {file: "Title,Due\nRenew VPN,2026-10-30\n", output: rename}}, "renew-vpn 2026-10-30, " + done,
		},
		"renamed twice": {[]importRun{
			first, complete,
			{rename, corrected, 0, ""},
			{"--rename renew-vpn=vpn", "Title,Due\nVPN,2026-11-01\n", 0, ""},
			{"--rename renew-vpn=vpn", "Title,Due\nVPN,2026-11-01\n", 0, "1 unchanged"},
		}, done},
		"ID added to a copy": {
			[]importRun{first, complete, {"--import-name copy", "ID,Title,Due\n7,Renw VPN,2026-11-01\n", 0, "use --import-name stdin"}}, "7 2026-11-01, " + done,
		},
		"rotated key": {
			[]importRun{{file: "Title,Due\nKey 1,2027-01-01\n"}, {file: "Title,Due\nKey 2,2027-04-01\n", output: `row 2 ("Key 2")|key-1 ("Key 1"`}},
			"key-1 2027-01-01, key-2 2027-04-01",
		},
		"ID added": {[]importRun{
			first, complete, {file: "ID,Title,Due\n7,Renw VPN,2026-11-01\n", output: "0 to create"}, {file: "ID,Title,Due\n7,Renew VPN,2026-11-01\n"},
		}, done},
		"ID added to equal titles": {
			[]importRun{first, complete, {file: "ID,Title,Due\n6,Renw VPN,2027-11-01\n7,Renw VPN,2026-11-01\n"}}, "6 2027-11-01, " + done,
		},
		"ID of a finished item reused": {[]importRun{
			{file: "ID,Title,Due\n7,A,2027-01-01\n"}, {file: "cancel 7 --yes"}, {file: "ID,Title,Due\n7,B,2027-01-01\n", output: "row 2: the item stays"},
		}, "7 2027-01-01 Cancelled"},
	})
}

func TestImport_AdvisesARenameOnlyIfTheTitleOrTheDateMatches(t *testing.T) {
	t.Parallel()
	const jira, sheet = "Issue key,Summary,Due date\n", "Title,Due\n"
	for name, tt := range map[string]struct{ before, after, want string }{
		"unrelated issues": {jira + "OPS-1,Renew VPN,2027-03-01\n", jira + "OPS-2,Audit,2027-04-01\nOPS-3,Renew DNS,2027-05-01\n", "!--rename"},
		"similar issue":    {jira + "OPS-1,Rotate key 1,2027-03-01\n", jira + "OPS-2,Rotate key 2,2027-04-01\n", "!--rename"},
		"moved issue":      {jira + "OPS-1,Renew VPN,2027-03-01\n", jira + "SEC-1,Renew VPN,2027-04-01\n", "--rename ops-1=sec-1"},
		"same date":        {jira + "OPS-1,Renew VPN,2027-03-01\n", jira + "SEC-1,Order VPN,2027-03-01\n", "--rename ops-1=sec-1"},
		"unrelated title":  {sheet + "Renew the firewall licence,2027-03-01\n", sheet + "Renew the office lease,2027-04-01\n", "!--rename"},
		"corrected title":  {sheet + "Renw VPN,2027-03-01\n", sheet + "Renew VPN,2027-04-01\n", "--rename renw-vpn=renew-vpn"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, interceptor.Funcs{})
			runImport(t, s, importInZone, tt.before, cmdutil.ExitOK)
			s.Input = tt.after
			_, output, _ := s.Run(importInZone)
			if text, isAbsent := strings.CutPrefix(tt.want, "!"); strings.Contains(output, text) == isAbsent {
				t.Errorf("want %q, got\n%s", tt.want, output)
			}
		})
	}
}

func TestImport_CancelsMissingItemsOnRequest(t *testing.T) {
	t.Parallel()
	const flag, onlyA = "--cancel-missing", "Title,Due\nA,2027-01-01\n"
	both, active := importRun{file: onlyA + "B,2027-02-01\n"}, "a 2027-01-01, b 2027-02-01"
	runImportCases(t, map[string]importCase{
		"cancelled":                 {[]importRun{both, {flag, onlyA, 0, `1 to cancel|b: "B", due 2027-02-01|/b cancelled`}, {flag, onlyA, 0, "!cancel"}}, active + " Cancelled"},
		"not confirmed":             {[]importRun{both, {flag + " --yes=false", onlyA, cmdutil.ExitUsage, "1 to cancel|use --yes"}}, active},
		"dry run":                   {[]importRun{both, {flag + " --dry-run=server", onlyA, 0, "b cancelled (server dry run)"}}, active},
		"no cluster":                {[]importRun{both, {flag + " --dry-run=client", onlyA, cmdutil.ExitUsage, "--dry-run=server"}}, active},
		"empty file":                {[]importRun{both, {flag, "Title,Due\n", cmdutil.ExitUsage, "no data"}, {flag, "\n", cmdutil.ExitUsage, "no rows"}}, active},
		"skipped row":               {[]importRun{both, {flag + " --skip-undated", onlyA + "B,TBD\n", 0, "!to cancel"}}, active},
		"skipped row with a new ID": {[]importRun{both, {flag + " --skip-undated", "ID,Title,Due\n1,A,2027-01-01\n2,B,TBD\n", 0, "!to cancel"}}, active},
		"row returns":               {[]importRun{both, {flags: flag, file: onlyA}, both}, active},
		"user cancels":              {[]importRun{both, {file: "cancel b --yes"}, {flags: flag, file: onlyA}, both}, active + " Cancelled"},
		"another list":              {[]importRun{both, {flags: flag + " --import-name other", file: "Title,Due\nC,2027-03-01\n"}}, active + ", c 2027-03-01"},
	})
}
