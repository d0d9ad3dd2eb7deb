// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-ical"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/xuri/excelize/v2"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

var agreementZones = []string{"Pacific/Pago_Pago", "America/Santiago", "UTC", "Europe/Berlin", "Australia/Sydney", "Pacific/Kiritimati"}

func drawZone(t *rapid.T) *time.Location {
	zone, _ := v1alpha1.LoadZone(rapid.SampledFrom(agreementZones).Draw(t, "zone"))
	return zone
}

// drawItem returns an item with a history that ends before auditTime.
func drawItem(t *rapid.T, name string) *v1alpha1.WorkItem {
	hours := func(low, high int) time.Duration {
		return time.Duration(rapid.IntRange(low, high).Draw(t, "hours")) * time.Hour
	}
	item := makeContract(name, day(-80).Add(hours(0, 24*180)))
	if rapid.Bool().Draw(t, "has a zone") {
		item.Spec.TimeZone = drawZone(t).String()
		item.Spec.AllDay = rapid.Bool().Draw(t, "all day")
	}
	if every := rapid.SampledFrom([]string{"", "2w", "1mo", "1y"}).Draw(t, "interval"); every != "" {
		from := rapid.SampledFrom([]v1alpha1.RenewalBase{"", v1alpha1.RenewFromCompletion}).Draw(t, "from")
		item.Spec.Renewal = &v1alpha1.Renewal{Every: every, From: from}
	}
	edit(item, day(-90), func(deadline.Author) {}) // Otherwise the first record would be from before the item had its zone.
	for at := day(-89).Add(hours(1, 24*40)); at.Before(auditTime); at = at.Add(hours(1, 24*40)) {
		action := rapid.SampledFrom([]string{"finish", "finish", "move", "manifest", "undo", "cancel", "assign"}).Draw(t, "action")
		other := clitest.MetaTime(deadline.CurrentDueTime(item).Add(hours(-24*10, 24*40)))
		edit(item, at, func(a deadline.Author) {
			present := deadline.Of(item)
			next := deadline.DefaultNextDueTime(item, at)
			switch {
			case action == "manifest":
				item.Spec.DueTime = other
			case action == "assign":
				item.Spec.Assignee = fmt.Sprint("owner-", at.Day()%3)
			case !present.IsActive():
				deadline.Reopen(item, at)
			case action == "finish" && present.Due.Before(next):
				deadline.Renew(item, next, a)
			case action == "finish":
				deadline.Complete(item, present.Due, a)
			case action == "move":
				deadline.Reschedule(item, other, at)
			case action == "undo" && present.Origin == deadline.Renewed:
				deadline.UndoRenewal(item, at)
			case action == "cancel":
				item.Spec.State = v1alpha1.StateCancelled
			}
		})
	}
	return item
}

// views reads the deadlines of a period from each interface, as the item's name and its day in its own zone.
type views struct {
	t     *rapid.T
	sh    *clitest.Shell
	get   func(path string) string
	zones map[string]*time.Location
}

func (v views) format(name string, due time.Time) string {
	return name + "@" + due.In(v.zones[name]).Format(time.DateOnly)
}

func (v views) run(command string) string {
	out, errOut, code := v.sh.Run(command)
	if code != 0 {
		v.t.Fatalf("%s: %s", command, errOut)
	}
	return out
}

func (v views) check(err error) {
	if err != nil {
		v.t.Fatal(err)
	}
}

var listRowPattern = regexp.MustCompile(`(?s)<tr class="row.*?href="items/ops/([^?"@]*)(.*?)"date"><time datetime="(.*?)"`)

func (v views) readBoard(filters string) (recorded, all []string) {
	for _, row := range listRowPattern.FindAllStringSubmatch(v.get("?"+filters), -1) {
		due, err := time.Parse(time.RFC3339, row[3])
		v.check(err)
		all = append(all, v.format(row[1], due))
		if !strings.Contains(row[2], ">Scheduled<") {
			recorded = append(recorded, v.format(row[1], due))
		}
	}
	return recorded, all
}

func (v views) readTable(table string) (found []string) {
	for _, row := range regexp.MustCompile(`(?m)^(item-\d).*?(\S+T\S+Z) `).FindAllStringSubmatch(table, -1) {
		due, err := time.Parse(time.RFC3339, row[2])
		v.check(err)
		found = append(found, v.format(row[1], due))
	}
	return found
}

func (v views) readJSON(file string) (found []string) {
	var exported struct {
		Items []struct {
			Name      string `json:"name"`
			Deadlines []struct {
				DueTime time.Time `json:"dueTime"`
			} `json:"deadlines"`
		} `json:"items"`
	}
	v.check(json.Unmarshal([]byte(file), &exported))
	for _, item := range exported.Items {
		for _, d := range item.Deadlines {
			found = append(found, v.format(item.Name, d.DueTime))
		}
	}
	return found
}

func listDays(rows [][]string) (found []string) {
	const name, due = 1, 5
	for _, row := range rows[1:] {
		if row[due] != "" { // A row without a date marks a gap.
			found = append(found, row[name]+"@"+row[due][:len(time.DateOnly)])
		}
	}
	return found
}

func (v views) readCSV(file string) []string {
	rows, err := csv.NewReader(strings.NewReader(file)).ReadAll()
	v.check(err)
	return listDays(rows)
}

func (v views) readWorkbook(file string) []string {
	workbook, err := excelize.OpenReader(strings.NewReader(file))
	v.check(err)
	rows, err := workbook.GetRows("Deadlines")
	v.check(err)
	return listDays(rows)
}

func (v views) readCalendar(file string) (found []string) {
	calendar, err := ical.NewDecoder(strings.NewReader(file)).Decode()
	v.check(err)
	uids := map[string]bool{}
	for _, event := range calendar.Events() {
		name := regexp.MustCompile(`item-\d`).FindString(event.Props.Get(ical.PropSummary).Value)
		start, err := event.DateTimeStart(v.zones[name])
		v.check(err)
		found = append(found, v.format(name, start.Add(allDayMargin(&event))))
		uids[event.Props.Get(ical.PropUID).Value] = true
	}
	if len(uids) != len(found) {
		v.t.Fatalf("%d events have %d UIDs", len(found), len(uids))
	}
	return found
}

// allDayMargin moves the start of an all-day event to noon, because its day may have no midnight.
func allDayMargin(event *ical.Event) time.Duration {
	if event.Props.Get(ical.PropDateTimeStart).ValueType() == ical.ValueDate {
		return 12 * time.Hour
	}
	return 0
}

// readPeriod returns the deadlines from the first to the last day of day's numbering, after checking that all interfaces agree.
func (v views) readPeriod(first, last int) []string {
	from, to := day(first).Format(time.DateOnly), day(last).Format(time.DateOnly)
	filters := "due-from=" + from + "&due-to=" + to
	export := "export --from " + from + " --to " + to + " -o "
	list := "list -o wide --due-from " + from + " --due-to " + to
	recorded, all := v.readBoard(filters)
	for name, got := range map[string][]string{
		"list": v.readTable(v.run(list)), "JSON": v.readJSON(v.run(export + "json")),
		"CSV": v.readCSV(v.run(export + "csv")), "downloaded CSV": v.readCSV(v.get("report.csv?" + filters)),
		"workbook": v.readWorkbook(v.run(export + "xlsx")), "downloaded workbook": v.readWorkbook(v.get("report.xlsx?" + filters)),
	} {
		v.expectSame(name+" for "+filters, recorded, got)
	}
	v.expectSame("list --scheduled for "+filters, all, v.readTable(v.run(list+" --scheduled")))
	v.expectSame("the calendar for "+filters, all, v.readCalendar(v.run(export+"ics")))
	v.expectSame("the downloaded calendar for "+filters, all, v.readCalendar(v.get("calendar.ics?"+filters)))
	for _, found := range all {
		if _, date, _ := strings.Cut(found, "@"); date < from || date > to {
			v.t.Fatalf("%s has %s", filters, found)
		}
	}
	return all
}

func (v views) expectSame(what string, want, got []string) {
	if diff := cmp.Diff(want, got, cmpopts.SortSlices(strings.Compare), cmpopts.EquateEmpty()); diff != "" {
		v.t.Fatalf("%s (-want +got):\n%s", what, diff)
	}
}

func TestEveryInterfaceHasTheSameDeadlinesAndPeriodsAddUp(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(rt *rapid.T) {
		reader := drawZone(rt)
		v := views{t: rt, zones: map[string]*time.Location{}}
		var items []client.Object
		for i := range 3 { // Their deadlines fit on one page of the board.
			item := drawItem(rt, fmt.Sprint("item-", i))
			v.zones[item.Name] = reader
			if zone, ok := v1alpha1.LoadZone(item.Spec.TimeZone); ok {
				v.zones[item.Name] = zone
			}
			items = append(items, item)
		}
		v.sh = clitest.NewShell(t, interceptor.Funcs{}, items...)
		v.sh.Clock.SetTime(auditTime.In(reader))
		v.get = openTeam(t, v.sh)

		first := rapid.IntRange(-90, 90).Draw(rt, "first day")
		middle := first + rapid.IntRange(0, 100).Draw(rt, "first length")
		last := middle + rapid.IntRange(1, 100).Draw(rt, "second length")
		v.expectSame("the union", slices.Concat(v.readPeriod(first, middle), v.readPeriod(middle+1, last)), v.readPeriod(first, last))
	})
}
