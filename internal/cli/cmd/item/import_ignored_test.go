// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import "testing"

func TestImport_RefusesIgnoredColumnsThatChangeTheResult(t *testing.T) {
	t.Parallel()
	const rows, want = "\nA,2027-03-01 18:00,America/New_York\n", "a 2027-03-01 18:00"
	const refusal = `the dates would be read in UTC instead of "America/New_York"`
	runImportCases(t, map[string]importCase{
		"time zone":    rejectImport("", "Title,Due,Time zone"+rows, `row 2: `+refusal+`, which "Time zone" (C) states`),
		"abbreviated":  rejectImport("", "Title,Due,TZ"+rows, refusal),
		"of the date":  rejectImport("", "Title,Due,Due timezone"+rows, refusal),
		"same zone":    importOnce("--time-zone America/New_York", "Title,Due,Time zone"+rows, "!is ignored", "a 2027-03-01 23:00"),
		"in the cell":  importOnce("", "Title,Due,Time zone\nA,2027-03-01T18:00:00Z,Asia/Tokyo\n", "!is ignored", want),
		"DNS zone":     importOnce("", "Title,Due,Zone\nA,2027-03-01 18:00,example.com\n", "!is ignored", want),
		"open outcome": importOnce("", "Title,Due,Outcome\nA,2027-03-01 18:00,Open\n", "!is ignored", want),
	})
}
