// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"cmp"
	"context"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// viewReader collects what the views show.
type viewReader struct {
	*session
	oracle.Views

	// itemZone decides the item's days on the board.
	itemZone *time.Location
	// err has the errors of all views so far.
	err error
}

// look reads all views, and the reports for a month in which the item has been due.
func (l *longRun) look(ctx context.Context, s longStep) error {
	item := l.readItem()
	formerDue := l.journal.Entries[s.count%len(l.journal.Entries)].After.Due
	v := &viewReader{session: l.newSession(s.user), itemZone: cmp.Or(l.journal.DayZone, l.journal.Zone, time.UTC)}
	v.Month = time.Date(formerDue.Year(), formerDue.Month(), 1, 0, 0, 0, 0, time.UTC)
	v.readList(ctx)
	v.readExplanation(ctx)
	v.readTimeline(ctx)
	v.readCalendar(ctx)
	v.Export = v.readRows(v.run(ctx, "export"), s.user.zone)
	v.MonthExport = v.readRows(v.run(ctx, "export", "--time-zone", "UTC", "--period", v.Month.Format("2006-01")), time.UTC)
	if link := l.findMessage(0).link; link != "" {
		v.readAnswerPage(ctx, link)
	}
	err := v.visitBoard(ctx, func(b browser) error {
		v.readBoard(b, deadline.CurrentDueTime(item).In(v.itemZone))
		return nil
	})
	if err := errors.Join(v.err, err); err != nil {
		return err
	}
	text := fmt.Sprintf("%s (%s) reads all views, and the reports for %s", s.user.name, s.user.zone, v.Month.Format("2006-01"))
	return l.commit(ctx, oracle.Entry{Kind: oracle.Look, Text: text, Views: &v.Views}, item)
}

func (v *viewReader) run(ctx context.Context, args ...string) string {
	out, errOut, ok := v.runPlugin(ctx, args...)
	if !ok {
		v.err = errors.Join(v.err, fmt.Errorf("%s fails: %s", args[0], errOut))
	}
	return out
}

func (v *viewReader) get(browse browser, path string) string {
	p, err := browse(path, nil)
	if err == nil && p.status != http.StatusOK {
		err = fmt.Errorf("the board responds with %d", p.status)
	}
	v.err = errors.Join(v.err, err)
	return p.html
}

var (
	columnGapPattern = regexp.MustCompile(` {2,}`)
	timestampPattern = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:Z|[+-]\d\d:\d\d)`)
	eventPattern     = regexp.MustCompile(`DTSTART:(\w+)`)
	dayEventPattern  = regexp.MustCompile(`DTSTART;VALUE=DATE:(\d{4})(\d\d)(\d\d)`)
	finishedPattern  = regexp.MustCompile(`(?m)^\S+ +(?:(Completed|Cancelled)|Reopened|Done) (.*for the due time)?`)
	statePattern     = regexp.MustCompile(`<p class="state[^>]*>([^<]*)`)
	duePattern       = regexp.MustCompile(`Due <time datetime="([^"]*)"`)
	upcomingPattern  = regexp.MustCompile(`(?s)<h2>Upcoming notifications</h2>(.*?)</section>`)
	headingPattern   = regexp.MustCompile(`<th scope="rowgroup"[^>]*><h2>([^<]*) <`)
	dateCellPattern  = regexp.MustCompile(`<td class="date">(.*?)</td>`)
	phasePattern     = regexp.MustCompile(`<span class="phase">([^<]*)`)
	relativePattern  = regexp.MustCompile(`<span class="relative">([^<]*)`)
)

func listTimestamps(text string) []time.Time {
	out := []time.Time{}
	for _, match := range timestampPattern.FindAllString(text, -1) {
		out = append(out, parseTimestamp(match))
	}
	return out
}

func (v *viewReader) readList(ctx context.Context) {
	header, row, _ := strings.Cut(v.run(ctx, "list", "-o", "wide"), "\n")
	columns := columnGapPattern.Split(header, -1)
	cells := map[string]string{}
	for i, cell := range columnGapPattern.Split(row, len(columns)) {
		cells[columns[i]] = cell
	}
	v.Items = append(v.Items, oracle.ItemView{
		Name: "list", State: cells["PHASE"], Dates: listTimestamps(cells["DUE TIME"]), RelativeDue: cells["DUE"],
	})
}

func (v *viewReader) readExplanation(ctx context.Context) {
	var explanation struct {
		Findings []map[string]any `json:"answers"`
	}
	err := json.Unmarshal([]byte(v.run(ctx, "explain", longItemName, "-o", "json")), &explanation)
	if err != nil || len(explanation.Findings) == 0 {
		v.err = errors.Join(v.err, err, errors.New("explain has no finding"))
		return
	}
	finding := explanation.Findings[0]
	view := oracle.ItemView{Name: "explain", State: fmt.Sprint(finding["state"]), Text: fmt.Sprint(finding)}
	view.Next = parseTimestamp(fmt.Sprint(finding["time"]))
	view.ShowsNext = true
	// The finding for a finished item names no date.
	if view.State != oracle.Completed && view.State != oracle.Cancelled {
		view.Dates = listTimestamps(view.Text)
	}
	v.Items = append(v.Items, view)
}

func (v *viewReader) readTimeline(ctx context.Context) {
	text := v.run(ctx, "timeline", longItemName)
	view := oracle.ItemView{Name: "timeline", Text: text}
	for _, line := range finishedPattern.FindAllStringSubmatch(text, -1) {
		view.State = line[1] // The last line counts, and a reopening or a completion replaces a cancellation.
		if namesOtherDueTime := line[2] != ""; namesOtherDueTime {
			view.State = ""
		}
	}
	if view.State == "" { // As with explain, a finished item need not have a date.
		view.Dates = listTimestamps(text)
	}
	v.Items = append(v.Items, view)
}

func (v *viewReader) readCalendar(ctx context.Context) {
	text := v.run(ctx, "export", "-o", "ics")
	view := oracle.ItemView{Name: "the calendar"}
	for _, day := range dayEventPattern.FindAllStringSubmatch(text, -1) {
		view.Days = append(view.Days, strings.Join(day[1:], "-"))
	}
	for _, event := range eventPattern.FindAllStringSubmatch(text, -1) {
		start, err := time.Parse("20060102T150405Z", event[1])
		v.err = errors.Join(v.err, err)
		view.Dates = append(view.Dates, start)
	}
	if view.Days == nil && view.Dates == nil {
		v.err = errors.Join(v.err, errors.New("the calendar has no event"))
	}
	v.Items = append(v.Items, view)
}

func (v *viewReader) readAnswerPage(ctx context.Context, link string) {
	p, err := v.browseLinks(ctx)(link, nil)
	v.err = errors.Join(v.err, err)
	if p.status == http.StatusOK { // An obsolete link does not show the item.
		v.readItemPage("the answer page", p.html)
	}
}

func (v *viewReader) readItemPage(name, html string) {
	view := oracle.ItemView{Name: name, State: findGroup(statePattern, html), Dates: listTimestamps(findGroup(duePattern, html))}
	view.Next = parseTimestamp(timestampPattern.FindString(findGroup(upcomingPattern, html)))
	view.ShowsNext = true
	v.Items = append(v.Items, view)
}

func (v *viewReader) readBoard(browse browser, due time.Time) {
	filter := func(first, last time.Time) string {
		return "?phase=All&due-from=" + first.Format(time.DateOnly) + "&due-to=" + last.Format(time.DateOnly)
	}
	v.readItemPage("the board's item page", v.get(browse, boardItemPath))
	list := v.get(browse, "/"+filter(due, due))
	// The day can also have other deadlines of the item, whose links have another ID.
	before, after, _ := strings.Cut(list, ` id="`+strings.TrimPrefix(boardItemPath, "/")+`"`)
	row, _, _ := strings.Cut(after, "</tr>")
	heading := ""
	for _, match := range headingPattern.FindAllStringSubmatch(before, -1) {
		heading = match[1]
	}
	// Only a snoozed or finished row names its state. For the others, the user reads the heading, such as Overdue or Later.
	state := cmp.Or(strings.TrimSuffix(findGroup(phasePattern, row), " late"), heading)
	if row != "" && state == "" {
		v.err = errors.Join(v.err, errors.New("the board's list shows no state"))
	}
	v.Items = append(v.Items, oracle.ItemView{
		Name: "the board's list for the due date", State: state, Dates: listTimestamps(findGroup(dateCellPattern, row)),
		RelativeDue: findGroup(relativePattern, row),
	})
	v.MonthDownload = v.readRows(v.get(browse, "/report.csv"+filter(v.Month, v.Month.AddDate(0, 1, -1))), time.UTC)
}

// readRows parses a CSV report for a reader in a zone.
func (v *viewReader) readRows(text string, zone *time.Location) []oracle.Row {
	records, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || len(records) == 0 {
		v.err = errors.Join(v.err, err, errors.New("a report is not CSV"))
		return nil
	}
	dueColumn := slices.Index(records[0], "Due")
	outcomeColumn := slices.Index(records[0], "Outcome")
	zoneColumn := slices.Index(records[0], "Time zone")
	var rows []oracle.Row
	for _, record := range records[1:] {
		row := oracle.Row{Due: record[dueColumn], Zone: zone, Outcome: record[outcomeColumn]}
		if name := record[zoneColumn]; name != zone.String() {
			row.Zone = v.itemZone
			if name != v.itemZone.String() {
				v.err = errors.Join(v.err, fmt.Errorf("a row has the time zone %s", name))
			}
		}
		rows = append(rows, row)
	}
	return rows
}
