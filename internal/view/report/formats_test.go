// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
)

var hostileTexts = []string{
	"=1+1", "+1+1", "-1+1", "@SUM(1)", "\t=1+1", "\r=1+1", "\n=1+1", "   =1+1", "\u00a0\u200b=1+1", "\ufeff=1+1",
	"＝1+1", "＋1", "－1", "＠SUM(1)", "\u3000﹦1", `"=1+1`, "a;=1+1;b", `a;"=1+1";b`, "a; =1+1", "a,=1+1,b", `a",=1+1`, "a\t=1+1",
	"a\r\n=1+1", "a\u2028=1+1", "a;;@x",
	`<script>alert(1)</script><img src="https://example.com/x">`, `</style></td><a href="javascript:alert(1)">x</a>`, "{{.}}&lt;",
	"x\r\nEND:VEVENT\rBEGIN:VEVENT\nATTENDEE:mailto:eve@example.com", `a\nb\;c, d\`,
	strings.Repeat("証明書🔥", 60), strings.Repeat(" ", 200) + "x", strings.Repeat("<", 200),
}

// newHostileStory has a text in every field that users control.
func newHostileStory(text string) story {
	return newStory("x", "2026-03-01").edit("2026-02-01", func(item *v1alpha1.WorkItem) {
		item.Spec.Title, item.Spec.Description, item.Spec.Assignee = text, text, text
		item.Spec.Links = []v1alpha1.Link{{Title: text, URL: "https://example.com/a;b,c"}}
	}).notify("2026-03-01", func(d *v1alpha1.DeliveryRecord) { d.Recipient = v1alpha1.Recipient(text) }).complete("2026-03-02", text, text)
}

// newSampleReport has the usual outcomes and every kind of gap.
func newSampleReport(t *testing.T) *report.Report {
	t.Helper()
	renewed := newStory("certificate", "2026-10-10").edit("2026-09-01", func(item *v1alpha1.WorkItem) {
		item.Spec.Assignee, item.Labels = "Zoë", map[string]string{"team": "sre"}
	}).complete("2026-10-08", "ada", "Serial 4F:2A").move("2026-10-09", "2026-12-10").notify("2026-12-10", nil).
		notify("2026-12-12", func(d *v1alpha1.DeliveryRecord) { d.Transition, d.Count = v1alpha1.TransitionRepeated, 2 }).
		complete("2026-12-12 15:00", "link:mail", "Waited for the CA")
	truncated := newStory("domain", "2026-11-01").notify("2026-11-01", func(d *v1alpha1.DeliveryRecord) {
		d.ProviderName, d.Recipient, d.Result, d.Reason = "chat", "", v1alpha1.NotificationDeadLettered, "Refused"
	})
	truncated.item.Status.History.DroppedActions = 3
	late := newStory("license", "2026-11-20").loseHistory().cancel("2026-11-02", "bob")
	return newReport(t, "last-quarter", renewed, truncated, late, newStory("contract", "2026-12-31").loseHistory())
}

func render(t *testing.T, write func(io.Writer) error) string {
	t.Helper()
	var out bytes.Buffer
	if err := write(&out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func renderCSV(t *testing.T, r *report.Report, separator rune) (text string, rows [][]string) {
	t.Helper()
	text, hasMark := strings.CutPrefix(render(t, func(w io.Writer) error { return r.WriteCSV(w, separator) }), "\ufeff")
	reader := csv.NewReader(strings.NewReader(text))
	reader.Comma = separator
	rows, err := reader.ReadAll()
	if err != nil || !hasMark {
		t.Fatalf("got %v, byte order mark: %t\n%s", err, hasMark, text)
	}
	return text, rows
}

func TestCSVHasOneRowPerDeadline(t *testing.T) {
	t.Parallel()
	_, rows := renderCSV(t, newSampleReport(t), ',')
	if len(rows) != 6 {
		t.Fatalf("got %d rows, want a header and 5 deadlines", len(rows))
	}
	got := map[string]string{}
	for i, name := range rows[0] {
		got[name] = rows[4][i]
	}
	want := map[string]string{
		"Namespace": "ops", "Name": "certificate", "Title": "Renew certificate", "Assignee": "Zoë", "Priority": "Normal",
		"Due": "2026-12-10 10:00:00", "Outcome": "Completed late", "Outcome time": "2026-12-12 16:00:00",
		"By": "a recipient (via mail link)", "Note": "Waited for the CA", "Days overdue": "2", "New due": "",
		"Notified": "mail (ada@example.com)", "Actions": "2026-12-12 16:00 Completed by a recipient (via mail link): Waited for the CA",
		"Notifications": "2026-12-10 10:00 Overdue notification sent to mail (ada@example.com)\n" +
			"2026-12-12 10:00 Last of 2 repeats sent to mail (ada@example.com)",
		"Description": "", "Labels": "team=sre", "Time zone": "Europe/Berlin", "History gaps": "", "Notice": report.Notice,
		"Current assignee": "Zoë", "Snoozed until": "", "Due day": "", "New due day": "", "Assignee when due": "Zoë", "Moved from": "",
		"Postponed by": "",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if notified := rows[2][slices.Index(rows[0], "Notified")]; notified != "" {
		t.Errorf("a failed notification is listed as %q", notified)
	}
}

func TestNoCSVCellIsAFormula(t *testing.T) {
	t.Parallel()
	formula := regexp.MustCompile(`^[\s\pZ\p{Cf}"]*[-=+@＝＋－＠﹦]`)
	for _, text := range hostileTexts {
		for separator, other := range map[rune]string{',': ";", ';': ","} {
			file, rows := renderCSV(t, newReport(t, "", newHostileStory(text)), separator)
			// A reader with another separator does not recognize the quotes.
			misread := strings.FieldsFunc(file, func(c rune) bool { return strings.ContainsRune(other+"\t\r\n\u2028", c) })
			if cells := slices.Concat(rows[1], misread); slices.ContainsFunc(cells, formula.MatchString) || len(rows) != 2 {
				t.Errorf("%q with separator %c gives %d rows with the cells %q", text, separator, len(rows), cells)
			}
		}
	}
	const harmless = `Renew "a-b", -5 days; 1+1=2 ada@example.com`
	if _, rows := renderCSV(t, newReport(t, "", newHostileStory(harmless)), ','); rows[1][2] != harmless {
		t.Errorf("got %q, want %q", rows[1][2], harmless)
	}
}

func TestEveryFormatStatesTheLimitsOfTheHistory(t *testing.T) {
	t.Parallel()
	r := newSampleReport(t)
	spreadsheet, _ := renderCSV(t, r, ',')
	var calendar strings.Builder
	for _, event := range parseCalendar(t, r) {
		calendar.WriteString(readText(t, event, "DESCRIPTION"))
	}
	for format, text := range map[string]string{"csv": spreadsheet, "ics": calendar.String(), "html": render(t, r.WriteHTML)} {
		for _, want := range []string{
			report.Notice, "History is truncated (older actions dropped: 3", "History starts late, at 2026-11-02 10:00", "No history is recorded",
			"by a recipient (via mail link)",
		} {
			if !strings.Contains(text, want) {
				t.Errorf("%s lacks %q:\n%s", format, want, text)
			}
		}
	}
}

func TestABackdatedActionShowsWhenItWasRecorded(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2026-03-01").edit("2026-03-05", func(item *v1alpha1.WorkItem) {
		item.Spec.State, item.Spec.Completion = v1alpha1.StateCompleted, &v1alpha1.Completion{By: "ada", Time: metaAt("2026-02-01")}
	})
	const want = "2026-02-01 10:00 Completed by ada (recorded 2026-03-05 10:00)"
	if page := render(t, newReport(t, "", s).WriteHTML); !strings.Contains(page, want) {
		t.Errorf("the page lacks %q:\n%s", want, page)
	}
}

func TestHTMLListsTheHistoryInChronologicalOrder(t *testing.T) {
	t.Parallel()
	s := newStory("x", "").move("2026-02-01", "2026-03-01").notify("2026-03-01", nil).complete("2026-03-02", "ada", "")
	page := render(t, newReport(t, "", s).WriteHTML)
	if !regexp.MustCompile(`Rescheduled to .*Overdue notification sent .*Completed by ada`).MatchString(page) {
		t.Errorf("the notification is not between the actions:\n%s", page)
	}
}

func TestSnoozedItemIsShownAsSnoozedAndKeepsItsOutcome(t *testing.T) {
	t.Parallel()
	r := newReport(t, "", newStory("x", "2026-03-01").edit("2026-03-02", func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = metaAt("2099-01-01") }))
	if page := render(t, r.WriteHTML); !strings.Contains(page, `<strong class="snoozed">Snoozed</strong>`) || !strings.Contains(page, "past due") {
		t.Errorf("the page does not show the item as snoozed and late:\n%s", page)
	}
	if out := render(t, r.WriteJSON); !strings.Contains(out, `"outcome": "Overdue"`) || !strings.Contains(out, `"snoozedUntil": "2099-01-01T`) {
		t.Errorf("the JSON lacks the outcome or the end of the snooze:\n%s", out)
	}
}

// The file is a public interface: add fields to it, but change none.
func TestJSONKeepsItsShape(t *testing.T) {
	t.Parallel()
	want, err := os.ReadFile(filepath.Join("testdata", "report.json"))
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), render(t, newSampleReport(t).WriteJSON)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestJSONKeepsTextUnchanged(t *testing.T) {
	t.Parallel()
	for _, text := range hostileTexts {
		var got report.Report
		if err := json.Unmarshal([]byte(render(t, newReport(t, "", newHostileStory(text)).WriteJSON)), &got); err != nil {
			t.Fatal(err)
		}
		if item := got.Items[0]; item.Title != text || item.Deadlines[0].Note != text {
			t.Errorf("%q became %+v", text, item)
		}
	}
}

// parseMarkup returns the elements of a page with their attributes, and its text.
func parseMarkup(t *testing.T, page string) (elements []string, text string) {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	var content strings.Builder
	for node := range root.Descendants() {
		if node.Type == html.TextNode {
			content.WriteString(node.Data)
			continue
		}
		elements = append(elements, node.Data)
		for _, attribute := range node.Attr {
			elements = append(elements, attribute.Key+"="+attribute.Val)
		}
	}
	return elements, content.String()
}

func TestUserTextAddsNoMarkupToHTML(t *testing.T) {
	t.Parallel()
	page := render(t, newReport(t, "", newHostileStory("plain")).WriteHTML)
	if found := regexp.MustCompile(`<script|<link|src=|href=|url\(|@import`).FindString(page); found != "" {
		t.Errorf("the page is not self-contained: it has %s", found)
	}
	want, _ := parseMarkup(t, page)
	if !slices.Contains(want, "http-equiv=Content-Security-Policy") {
		t.Error("the page has no content security policy")
	}
	for _, text := range hostileTexts {
		got, content := parseMarkup(t, render(t, newReport(t, "", newHostileStory(text)).WriteHTML))
		if diff := cmp.Diff(want, got); diff != "" || !strings.Contains(content, strings.Fields(text)[0]) {
			t.Errorf("%q is missing, or changes the markup (-want +got):\n%s", text, diff)
		}
	}
}

func TestHTMLFitsAPhoneAndFollowsTheColorScheme(t *testing.T) {
	t.Parallel()
	tab := browser.StartForTest(t)
	r, file := newSampleReport(t), filepath.Join(t.TempDir(), "report.html")
	r.AddItem(newHostileStory(strings.Repeat("W", 250)).move("2026-11-01", "2027-06-01").item)
	if err := os.WriteFile(file, []byte(render(t, r.WriteHTML)), 0o600); err != nil {
		t.Fatal(err)
	}
	browser.Do(tab, t, chromedp.Navigate("file://"+file))
	for view, want := range map[browser.View]string{
		{Width: 360, Scale: 1, Dark: true}: "0 rgb(16, 19, 26)", {Width: 1280, Scale: 1}: "0 rgb(255, 255, 255)",
	} {
		const script = `(document.documentElement.scrollWidth - document.documentElement.clientWidth) + " " +
			getComputedStyle(document.body).backgroundColor`
		browser.Do(tab, t, browser.SetView(view))
		if got := browser.Evaluate[string](tab, t, script); got != want {
			t.Errorf("%+v: got overflow and background %q, want %q", view, got, want)
		}
	}
}
