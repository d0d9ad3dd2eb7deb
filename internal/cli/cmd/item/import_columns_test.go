// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"
)

func TestImport_UsesADomainAsTheLastTitle(t *testing.T) {
	t.Parallel()
	runImportCases(t, map[string]importCase{
		"only title": importOnce("", "Domain,Expiry date\nexample.eu,2027-01-20\n", `title="Domain"`, "example.eu 2027-01-20"),
		"name":       importOnce("", "Domain,Name,Expiry date\nexample.eu,Shop,2027-01-20\n", `title="Name"`, "shop 2027-01-20"),
		"user":       importOnce("", "Domain,User,Expiry date\nCORP,ada,2027-01-20\n", `title="User"`, "ada 2027-01-20"),
		"as a value": importOnce("", "Name,Kind,Expires,Result\nShop,Domain,,Done\n", "", "shop"),
	})
}

func TestImport_WarnsAboutOwnersThatCannotBeRouted(t *testing.T) {
	t.Parallel()
	const warning = "Warning: row 2: an item has one assignee"
	cases := map[string]importCase{}
	for owner, output := range map[string]string{
		"ada@example.com, bob@example.com": warning,
		"ada@example.com bob@example.com":  warning,
		"ada@example.com / Bob":            warning,
		"Ada <ada@example.com>":            warning,
		"Ada; Bob":                         warning,
		"@ada @bob":                        warning,
		"Ada\nBob":                         warning,
		"ada, bob":                         warning,
		"Ada Rossi, Bob Chen":              warning,
		"ada@example.com":                  "!one assignee",
		"Rossi, Ada":                       "!one assignee",
		"Research and Development":         "!one assignee",
		"@platform":                        "!one assignee",
	} {
		cases[owner] = importOnce("", "Title,Due,Owner\nA,2027-03-01,\""+owner+"\"\n", output, "a 2027-03-01")
	}
	runImportCases(t, cases)
}

func TestImport_NamesTheColumnLimit(t *testing.T) {
	t.Parallel()
	const limit = "beyond the limit of 256 columns"
	cases := map[string]importCase{}
	for _, separator := range []string{",", ";", "\t"} {
		wide := strings.Repeat(separator+"x", 300)
		cases["known first with "+separator] = rejectImport("", "Title"+separator+"Due"+wide+"\n", limit)
		cases["known last with "+separator] = rejectImport("", "x"+wide+separator+"Title"+separator+"Due\n", limit)
	}
	cases["unclosed quote"] = rejectImport("", "Title,Due,\"Notes\nA,2027-03-01,\n", "the opening quote is not closed")
	cases["commas in a cell"] = importOnce("", "Title;Due;Tags\nA;2027-03-01;"+strings.Repeat("x,", 300)+"\n", "", "a 2027-03-01")
	runImportCases(t, cases)
}
