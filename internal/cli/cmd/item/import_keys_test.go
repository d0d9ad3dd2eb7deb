// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

func TestImport_IdentifiesRowsByTitleIfAnExportsIDsAreUnusable(t *testing.T) {
	t.Parallel()
	const byTitle = "renew-a 2027-03-01, renew-b 2027-04-01"
	cases := map[string]importCase{}
	for _, header := range []string{"Issue key", "Task ID", "Card ID"} {
		start := "Title,Due," + header + "\nRenew A,2027-03-01,OPS-1\nRenew B,2027-04-01,"
		cases["blank "+header] = importOnce("", start+"\n", `Note: row 3: "`+header+`" (C) is empty or repeated`, byTitle)
		cases["repeated "+header] = importOnce("", start+"ops-1\n", "Note: rows 2-3: ", byTitle)
	}
	const blank = "Title,Due,Issue key\nRenew A,2027-03-01,OPS-1\nRenew B,2027-04-01,\n"
	cases["name column"] = importOnce("", "Name,Title,Due,Task ID\na,Renew A,2027-03-01,\nb,Renew B,2027-04-01,7\n", "", "a 2027-03-01, b 2027-04-01")
	cases["titles repeat too"] = importOnce("", blank+"Renew A,2027-05-01,OPS-3\n", "", "ops-1 2027-03-01, ops-3 2027-05-01, renew-b 2027-04-01")
	cases["nothing identifies a row"] = rejectImport("", blank+"Renew B,2027-04-01,\n", `row 4, column C ("Issue key")|row 3 has the same title`)
	cases["chosen column"] = rejectImport("--column id=IssueKey", blank, "row 3, column C|the cell is empty")
	cases["ID column"] = rejectImport("", strings.Replace(blank, "Issue key", "ID", 1), "row 3, column C|the cell is empty")
	cases["no cluster"] = rejectImport("--dry-run=client", blank, "row 3: |no lasting names|--column id=")
	cases["undated row skipped"] = importOnce("--skip-undated", "Title,Due,Task ID\nA,2027-03-01,7\nB,,\n", "!repeated", "7 2027-03-01")
	runImportCases(t, cases)
}

func TestImport_KeepsItemsWhenAnExportsIDsBecomeUnusable(t *testing.T) {
	t.Parallel()
	const header, a = "Title,Due,Issue key\n", "Renew A,2027-03-01,OPS-1\n"
	complete := importRun{file: header + a + "Renew B,2027-04-01,OPS-2\n"}
	blank := importRun{flags: "--cancel-missing", file: header + a + "Renew B,2027-04-01,\n", output: "0 to create"}
	retitled := importRun{file: header + "Renew C,2027-05-01,OPS-1\nOrder A,2027-03-01,OPS-1\nRenew B,2027-04-01,OPS-2\n"}
	const byID, byTitle = "ops-1 2027-03-01, ops-2 2027-04-01", "renew-a 2027-03-01, renew-b 2027-04-01"
	runImportCases(t, map[string]importCase{
		"ID removed":      {[]importRun{complete, blank, {file: complete.file, output: "0 to create"}}, byID},
		"all IDs removed": {[]importRun{complete, {file: header + "Renew A,2027-03-01,\nRenew B,2027-04-01,\n", output: "0 to create"}}, byID},
		"row without an ID added": {
			[]importRun{complete, {file: complete.file + "Renew C,2027-05-01,\nRenew D,2027-06-01,OPS-4\n"}},
			byID + ", ops-4 2027-06-01, renew-c 2027-05-01",
		},
		"row copied above its original": {
			[]importRun{complete, {file: header + "Renew C,2027-05-01,OPS-1\n" + a + "Renew B,2027-04-01,OPS-2\n"}}, byID + ", renew-c 2027-05-01",
		},
		"row copied and its original retitled": {
			[]importRun{
				complete, {file: "ack ops-1"}, retitled.refusedWith("--rename ops-1=order-a"), retitled.withFlags("--rename ops-1=order-a"), retitled,
			},
			byID + ", renew-c 2027-05-01",
		},
		"ID removed from one of two equal titles": {[]importRun{
			{file: header + a + "Renew A,2027-04-01,OPS-2\n"}, {file: header + "Renew A,2027-03-01,\nRenew A,2027-04-01,OPS-2\n", output: "0 to create"},
		}, byID},
		"ID removed from a skipped row": {
			[]importRun{complete, {flags: "--skip-undated --cancel-missing", file: header + a + "Renew B,TBD,\n"}}, byID,
		},
		"ID mistyped, then corrected with a new title": {[]importRun{
			complete, {file: header + a + "Renew B,2027-04-01,OPS-1\n"}, {file: header + "Order A,2027-03-01,OPS-1\nOrder B,2027-04-01,OPS-2\n"},
		}, byID},
		"ID restored beside a namesake": {
			[]importRun{complete, blank, {file: header + "Renew B,2027-09-01,\n" + a + "Renew B,2027-04-01,OPS-2\n"}}, byID + ", renew-b 2027-09-01",
		},
		"original of a copied row deleted": {[]importRun{
			complete,
			{file: header + a + "Renew C,2027-05-01,OPS-1\n"},
			{file: header + "Renew C,2027-05-01,OPS-1\n"},
			{file: header + "Renew C,2027-05-01,OPS-1\n", output: "1 unchanged"},
		}, byID + ", renew-c 2027-05-01"},
		"repeated ID alone": {[]importRun{
			complete, {file: "cancel ops-1 --yes"}, {file: header + "Renew B,2027-04-01,OPS-1\nRenew C,2027-05-01,OPS-1\n"},
		}, "ops-1 2027-03-01 Cancelled, ops-2 2027-04-01, renew-c 2027-05-01"},
		"ID of a new row copied, and that row deleted": {[]importRun{
			complete, {file: header + a + "Renew B,2027-04-01,OPS-3\nRenew C,2027-05-01,OPS-3\n"}, {file: header + a + "Renew B,2027-04-01,OPS-3\n"},
		}, byID + ", renew-c 2027-05-01"},
		"ID of a copied row reused": {[]importRun{
			complete,
			{file: header + a + "Renew B,2027-04-01,OPS-1\n"},
			{file: header + "Renew B,2027-04-01,OPS-1\nRenew C,2027-05-01,OPS-2\n"},
			{file: header + "Renew B,2027-04-01,OPS-1\nRenew C,2027-05-01,OPS-2\n", output: "2 unchanged"},
		}, byID + ", stdin-ops-2 2027-05-01"},
		"no ID left in the file has an item": {[]importRun{
			complete, {file: header + "Renew B,2027-04-01,OPS-3\nRenew C,2027-05-01,OPS-3\n"}, {file: header + "Renew B,2027-04-01,OPS-3\n"},
		}, byID + ", renew-c 2027-05-01"},
		"IDs removed from equal titles": {[]importRun{
			{file: header + a + "Renew A,2027-04-01,OPS-2\n"},
			{file: header + "Renew A,2027-05-01,\nRenew A,2027-04-01,\nRenew A,2027-03-01,\n", output: "1 to create, 0 to update"},
			{file: header + "Renew A,2027-03-01,\nRenew A,2027-04-01,\nRenew A,2027-05-01,\n", output: "3 unchanged"},
		}, byID + ", renew-a 2027-05-01"},
		"row cleared except for its ID": {[]importRun{complete, {flags: "--cancel-missing", file: header + a + ",,OPS-2\n"}}, byID},
		"items named after titles":      {[]importRun{{flags: "--column id=", file: complete.file}, blank}, byTitle},
		"IDs filled in and removed again": {
			[]importRun{{file: blank.file}, {file: complete.file, output: "0 to create"}, blank}, byTitle,
		},
		"file renamed": {[]importRun{complete, {"--import-name copy", blank.file, cmdutil.ExitFailed, "--import-name stdin"}}, byID},
	})
}

func TestImport_IsNotRefusedBecauseOfAnOptionalColumn(t *testing.T) {
	t.Parallel()
	const want = "a 2027-03-01"
	runImportCases(t, map[string]importCase{
		"text as a link":                 importOnce("", "Title,Due,Card URL\nA,2027-03-01,see the wiki\n", `Note: row 2: ignored the cell in "Card URL" (C)`, want),
		"long description":               importOnce("", "Title,Due,Card Description\nA,2027-03-01,"+strings.Repeat("x", 20_000)+"\n", "ignored the cell", want),
		"repeated header":                importOnce("", "Title,Due,Task ID,Task ID,Resolved,Resolved\nA,2027-03-01,11,12,,\n", `ignored "Task ID" (D), "Resolved" (E)`, "11 2027-03-01"),
		"row without a title and a date": importOnce("", "Title,Due,Task ID,Closed\nA,2027-03-01,a,\n,,next: 8,0\n", "skipped row 3", want),
		"values that are also headers":   importOnce("", "Name,Expires,Kind,Result\nA,2027-03-01,User,Closed\n", "", want),
		"chosen link":                    rejectImport("--column link=CardURL", "Title,Due,Card URL\nA,2027-03-01,see the wiki\n", "row 2: cannot use the cell"),
		"link column":                    rejectImport("", "Title,Due,Link\nA,2027-03-01,see the wiki\n", "row 2: cannot use the cell"),
		"formula error": importOnce("", editWorkbook(t, "empty-style",
			`</row><row r="2">`, `<c r="C1" t="str"><v>Task ID</v></c><c r="D1" t="str"><v>Closed on</v></c></row><row r="2">`,
			`</row><row r="4">`, `<c r="C3" t="e"><v>#N/A</v></c><c r="D3" t="e"><v>#N/A</v></c></row><row r="4">`),
			`row 3: ignored the cell in "Closed on" (D)`, "domain 2027-04-01, licence 2027-05-01, vpn-certificate 2027-03-01"),
	})
}
