// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
	_ "time/tzdata" // The tests need no time zones of the machine.

	"github.com/xuri/excelize/v2"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

func makeOptions() Options {
	return Options{
		Name: "test", Defaults: &v1alpha1.WorkItem{}, Zone: time.UTC, TimeOfDay: 9 * time.Hour,
		Now: time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC),
	}
}

func parseFile(content string, options Options) (*Import, error) {
	table, err := spreadsheet.Read(strings.NewReader(content), spreadsheet.Options{ScoreHeader: options.Mapping.ScoreHeader})
	if err != nil {
		return nil, err
	}
	im, errs := Parse(table, options)
	return im, errors.Join(errs...)
}

// dateSamples has the cells of a column, separated by |, and their due times in Berlin or a part of the error.
var dateSamples = []struct {
	cells string
	order DateOrder
	want  string
}{
	{"2027-03-01|2027/3/1|20270301|1 March 2027|Mar 1, 2027", "", strings.Repeat("2027-03-01 09:00|", 5)},
	{"2027-03-01 14:30|2027-03-01T00:00:00Z|2027-03-01 00:00:00", "", "2027-03-01 14:30|2027-03-01 01:00|2027-03-01 09:00|"},
	{"01/02/2027|13/02/2027", "", "2027-02-01 09:00|2027-02-13 09:00|"},
	{"1/2/2027 2:30 PM|2/13/2027 12:00:00 AM", "", "2027-01-02 14:30|2027-02-13 09:00|"},
	{"01.02.27|15.02.27", "", "2027-02-01 09:00|2027-02-15 09:00|"},
	{"1-Mar-27|30-Mar-27|2-Sept-27", "", "2027-03-01 09:00|2027-03-30 09:00|2027-09-02 09:00|"},
	{"03/03/2027|n/a|-|", "", "2027-03-03 09:00||||"},
	{"01/02/2027", MonthFirst, "2027-01-02 09:00|"},
	{"27-02-01", YearFirst, "2027-02-01 09:00|"},
	{"01/02/2027", "", `use --date-format DMY for "2027-02-01" or MDY for "2027-01-02"`},
	{"01/02/2027|13.02.2027", "", "ambiguous"},
	{"01/02/2027|13/02/2027|02/13/2027", "", "ambiguous"},
	{"27-02-01|28-03-15", "", "ambiguous"},
	{"25/01/19|28/03/27", "", "ambiguous"},
	{"13/02/2027", MonthFirst, "does not fit --date-format MDY"},
	{"31/02/2027", "", "no such date"},
	{"46447", "", "is a number"},
	{"monday", "", "is not a date"},
	{"14d", "", "is not a date"},
	{"March 2027", "", "is not a date"},
}

func TestParseDecidesDatesPerColumn(t *testing.T) {
	t.Parallel()
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range dateSamples {
		var file, got strings.Builder
		for i, cell := range strings.Split(tc.cells, "|") {
			fmt.Fprintf(&file, "Item %d;%s\n", i, cell)
		}
		options := makeOptions()
		options.Zone, options.DateOrder = berlin, tc.order
		im, err := parseFile("title;due\n"+file.String(), options)
		if err != nil {
			if !strings.Contains(err.Error(), tc.want) {
				t.Errorf("%s: got %v, want %s", tc.cells, err, tc.want)
			}
			continue
		}
		for _, e := range im.Entries {
			if due := e.Item.Spec.DueTime; due != nil {
				got.WriteString(due.In(berlin).Format("2006-01-02 15:04"))
			}
			got.WriteString("|")
		}
		if got.String() != tc.want {
			t.Errorf("%s: got %s, want %s", tc.cells, &got, tc.want)
		}
	}
}

func TestParseMapsColumns(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ header, flags, want string }{
		{"Task,DUE_DATE (UTC),Assigned to:", "", `title="Task" due="DUE_DATE (UTC)" assignee="Assigned to:"`},
		{"ID,Name,Expiry date", "", `id="ID" title="Name" due="Expiry date"`},
		{"title,due,owner,assignee", "", `title="title" due="due" assignee="assignee"`},
		{"Was,Ablauf,due,priority", "title=was expires=Ablauf priority=", `title="Was" due="Ablauf"`},
		{"Name,Owner", "due= title=Owner", `name="Name" title="Owner"`},
	} {
		options := makeOptions()
		var err error
		options.Mapping, err = ParseMapping(strings.Fields(tc.flags))
		if err != nil {
			t.Fatal(err)
		}
		im, err := parseFile(tc.header+"\na,2027-01-01\n", options)
		if err != nil {
			t.Errorf("%s: %v", tc.header, err)
		} else if got := strings.Join(im.Columns, " "); got != tc.want {
			t.Errorf("%s: got %s, want %s", tc.header, got, tc.want)
		}
	}
}

// The names are fixed, because a different one makes the next import duplicate the item.
func TestDeriveNameIsStable(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"VPN  certificate (prod)":   "vpn-certificate-prod",
		"API.example.com":           "api.example.com",
		"Café Müller":               "cafe-muller",
		"*.example.com":             "example-com-47287a8f16ec",
		"証明書":                       "item-aa04025262ac",
		strings.Repeat("long ", 20): "long-long-long-long-long-long-long-long-long-long-eb002e0a0a79",
	} {
		if got := deriveName(text); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}

func FuzzParseCell(f *testing.F) {
	for _, tc := range dateSamples {
		cell, _, _ := strings.Cut(tc.cells, "|")
		f.Add(cell)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if name := deriveName(text); len(validation.IsDNS1123Subdomain(name)) > 0 {
			t.Fatalf("invalid name %q", name)
		}
		cell := newDateCell(spreadsheet.Cell{Text: text})
		resolved, _, err := newDateColumn([]dateCell{cell}, "", makeOptions().Now).resolve(cell, "")
		if err != nil {
			return
		}
		if due, err := parseDue(resolved, time.UTC, 0); err == nil && due.Nanosecond() != 0 {
			t.Fatalf("the API cannot store %v", due)
		}
	})
}

// BenchmarkImport measures everything but the requests. The time per row should not depend on the number of rows.
func BenchmarkImport(b *testing.B) {
	for _, rows := range []int{1000, 10_000} {
		for format, content := range makeFiles(b, rows) {
			b.Run(fmt.Sprintf("%s/%d", format, rows), func(b *testing.B) {
				for b.Loop() {
					im, err := parseFile(content, makeOptions())
					if err != nil {
						b.Fatal(err)
					}
					plan, errs := im.NewPlan()
					if len(errs) > 0 || len(plan.Changes) != rows {
						b.Fatal(errs)
					}
					plan.CountNotifications(nil, nil, im.Now)
				}
			})
		}
	}
}

func makeFiles(b *testing.B, rows int) map[string]string {
	b.Helper()
	var text, workbook strings.Builder
	f := excelize.NewFile()
	row := []string{"Name", "Expires", "Owner", "Notes"}
	for i := range rows + 1 {
		text.WriteString(strings.Join(row, ",") + "\n")
		if err := f.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row); err != nil {
			b.Fatal(err)
		}
		row = []string{fmt.Sprint("Certificate ", i), fmt.Sprintf("%d/03/2027", i%28+1), "ada", "Order it early"}
	}
	if err := errors.Join(f.Write(&workbook), f.Close()); err != nil {
		b.Fatal(err)
	}
	return map[string]string{"csv": text.String(), "xlsx": workbook.String()}
}

func TestParseRejectsATableAboveTheHeader(t *testing.T) {
	t.Parallel()
	_, err := parseFile("Name,Expires\na,2027-01-01\n\nName,Expires,Owner\nb,2027-01-02,ada\n", makeOptions())
	if err == nil || !strings.Contains(err.Error(), "row 4 starts a second table") {
		t.Errorf("got %v, want an error instead of skipping the first table", err)
	}
}

func TestParseIgnoresARemarkInTheStatusHeader(t *testing.T) {
	t.Parallel()
	im, err := parseFile("Name,Due,Done (y/n)\na,2020-01-01,yes\n", makeOptions())
	if err != nil {
		t.Fatal(err)
	}
	if got := im.Entries[0].Item.Spec.State; got != v1alpha1.StateCompleted {
		t.Errorf("got the state %q, want Completed", got)
	}
}

func TestParseUsesTheTargetOfALabelledLink(t *testing.T) {
	t.Parallel()
	row := func(cells ...spreadsheet.Cell) spreadsheet.Row { return spreadsheet.Row{Cells: cells} }
	header := row(spreadsheet.Cell{Text: "title"}, spreadsheet.Cell{Text: "due"}, spreadsheet.Cell{Text: "link"})
	for text, want := range map[string]string{"Wiki page": "https://x.test/target", "https://x.test/shown": "https://x.test/shown"} {
		linked := spreadsheet.Cell{Text: text, Link: "https://x.test/target"}
		im, errs := Parse(&spreadsheet.Table{Header: header, Rows: []spreadsheet.Row{row(linked, spreadsheet.Cell{}, linked)}}, makeOptions())
		if len(errs) > 0 {
			t.Fatal(errs)
		}
		if spec := im.Entries[0].Item.Spec; len(spec.Links) != 1 || spec.Links[0].URL != want || spec.Title != text {
			t.Errorf("%s: got the title %q and the links %v, want %s", text, spec.Title, spec.Links, want)
		}
	}
}
