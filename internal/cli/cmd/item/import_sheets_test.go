// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

func TestImport_JoinsATimeToItsDate(t *testing.T) {
	t.Parallel()
	const row, timed, day = "\nA,2027-02-09,07:30\n", "a 2027-02-09 07:30", "a 2027-02-09"
	const file = "Title,Due Date,Time" + row
	withTime := func(cell string) string { return "Title,Due,Time\nA,2027-02-09," + cell + "\n" }
	runImportCases(t, map[string]importCase{
		"Time":              importOnce("", file, `time="Time"`, timed),
		"Due time":          importOnce("", "Title,Due date,Due time"+row, "", timed),
		"End time":          importOnce("", "Title,Start time,End date,End time\nA,06:00,2027-02-09,07:30\n", "", timed),
		"joined":            importOnce("--column due=Tag+Uhrzeit", "Title,Tag,Uhrzeit"+row, "", timed),
		"chosen":            importOnce("--column time=Uhrzeit", "Title,Due,Uhrzeit"+row, "", timed),
		"before the date":   importOnce("", "Title,Time,Due\nA,7:30 AM,2027-02-09\n", "", timed),
		"day first":         importOnce("", "Title,Due,Time\nA,13/02/2027,5pm\n", "", "a 2027-02-13 17:00"),
		"in both":           importOnce("", "Title,Due,Time\nA,2027-02-09 07:30,07:30\n", "", timed),
		"of another date":   importOnce("", "Title,Created,Time,Due\nA,2026-11-01,07:30,2027-02-09\n", "", day),
		"all day":           importOnce("", withTime("All day"), "", day),
		"ignored":           {[]importRun{{flags: "--column time=", file: file}, {file: file, output: "1 unchanged"}}, day},
		"effort":            rejectImport("", withTime("2h"), "no time of day|--column time="),
		"range with spaces": rejectImport("", withTime("10:00 - 11:00"), "no time of day|--column time="),
		"range":             rejectImport("", withTime("10:00-11:00"), "time range"),
		"two times":         rejectImport("", "Title,Due,Time\nA,2027-02-09 08:00,07:30\n", "a second time of day"),
		"of either date":    rejectImport("", "Time,Title,Created,Due\n07:30,A,2026-11-01,2027-02-09\n", "--column time=Time"),
	})
}

func TestImport_AFinishedItemStaysFinishedAtAnotherHour(t *testing.T) {
	t.Parallel()
	file := func(cells string) importRun { return importRun{file: "Title,Due,Time,Status\nA," + cells + "\n"} }
	day, evening := file("2026-11-20,,"), file("2026-11-20,16:00,")
	const completed = "a 2026-11-20 Completed 12-01"
	runImportCases(t, map[string]importCase{
		"completed":       {[]importRun{day, {file: "complete a"}, evening, evening}, completed},
		"cancelled":       {[]importRun{day, {file: "cancel a --yes"}, evening, evening}, "a 2026-11-20 Cancelled"},
		"done in the row": {[]importRun{file("2026-11-20,,done"), file("2026-11-20,16:00,done")}, "a 2026-11-20 Completed"},
		"open again on that day": {[]importRun{
			file("2026-12-02,08:00,"), {file: "complete a --next 2026-12-02T16:00:00Z"}, file("2026-12-02,17:00,"),
		}, "a 2026-12-02 17:00"},
		"open":        {[]importRun{day, evening}, "a 2026-11-20 16:00"},
		"another day": {[]importRun{day, {file: "complete a"}, file("2026-11-21,16:00,")}, "a 2026-11-21 16:00"},
	})
}

func TestImport_RefusesACalendarWhoseEventsLackAnEndDate(t *testing.T) {
	t.Parallel()
	const show = "Subject,Date,Time,End Date\nShow,2027-03-16,10:00,2027-03-19\n"
	const calendar = show + "Tax,2027-04-06,08:00,\n"
	runImportCases(t, map[string]importCase{
		"refused":       rejectImport("", calendar, "--column due=Date"),
		"not skipped":   rejectImport("--skip-undated", calendar, "--column due=Date"),
		"settled":       importOnce("--column due=Date", calendar, "", "show 2027-03-16 10:00, tax 2027-04-06 08:00"),
		"all-day event": rejectImport("", "Start Date,End Time,Subject,End Date\n2027-03-31,12:00:00 AM,Tax,2027-04-01\n", `"due=Start Date"`),
		"all end dates": importOnce("", show, "", "show 2027-03-19"),
		"contracts":     importOnce("", "Title,Start Date,End Date\nA,2026-01-01,2027-03-19\nB,2026-01-01,\n", "", "a 2027-03-19, b"),
	})
}

func TestImport_RefusesAStatusThatMayMeanFinished(t *testing.T) {
	t.Parallel()
	file := func(header, cell string) string { return "Title,Due," + header + "\nA,2026-11-20," + cell + "\n" }
	const open = "a 2026-11-20"
	cases := map[string]importCase{
		"another status":     rejectImport("", file("Event Status", "Cancelled"), `--column "status=Event Status"|--column status=`),
		"another, read":      importOnce("--column status=EventStatus", file("Event Status", "Cancelled"), "", open+" Cancelled"),
		"another, ignored":   importOnce("--column status=", file("Event Status", "Cancelled"), "", open),
		"a second status":    importOnce("", file("Status,Payment status", "Open,Completed"), "", open),
		"unknown":            importOnce("", file("Status", "Waiting for vendor"), "counts as not finished", open),
		"with a check mark":  importOnce("", file("Status", "Done ✅"), "", open+" Completed"),
		"negated":            importOnce("", file("Status", "Not done"), "!Warning: row", open),
		"date beside open":   rejectImport("", file("Status,Closed", "Open,2026-11-19"), "--column completed-at="),
		"impossible date":    rejectImport("", file("Closed", "2026-02-30"), "does not exist"),
		"done in the future": rejectImport("--column status=Done", file("Done", "2027-02-01"), "in the future"),
	}
	for _, cell := range []string{"Cancelled by client", "Done - see notes", "CLOSED_WON"} {
		cases[cell] = rejectImport("--column status=Status", file("Status", cell), `row 2: "Status" (C)|write only`)
	}
	for _, flags := range []string{"", "--strict", "--column completed-at=CompletedOn"} {
		cases["remark "+flags] = rejectImport(flags, file("Completed on", "2026-11-10 failed"), "text after the date")
	}
	runImportCases(t, cases)
}

func TestImport_SkipsOnlyRowsWithoutADate(t *testing.T) {
	t.Parallel()
	const start = "Title,Due\nA,2027-02-09\nB,TBD\nC,\n"
	cases := map[string]importCase{"placeholders": importOnce("--skip-undated", start, "rows 3-4: skipped", "a 2027-02-09")}
	for _, cell := range []string{"9 Febbruary 2027", "2027-02-19 (est.)", "end of March", "46000"} {
		cases[cell] = importCase{runs: []importRun{{"--skip-undated", start + "D," + cell + "\n", cmdutil.ExitUsage, "row 5, column B"}}}
	}
	runImportCases(t, cases)
}
