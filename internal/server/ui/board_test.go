// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui_test

import (
	"crypto/sha256"
	"encoding/base64"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/diagram"
)

// livePages returns the self-refreshing pages, populated with text.
func livePages(text string) map[string]interface{ Write(w io.Writer) error } {
	advice := diagram.Advice{Why: text, Next: text, Do: text, Command: text}
	process := diagram.Process{Letter: "A", Color: 1, Name: text}
	notes := []ui.Note{{ID: "invalid", Text: text, LinkText: text, URL: "./"}}
	frame := ui.Frame{HomeURL: "./", User: "Ada", Login: text, Zone: "UTC"}
	choices := []ui.Choice{{Label: text, Value: "./", IsSelected: true}}
	board := ui.Board{
		Frame: frame, Title: text, Scope: text, Summary: text, Warning: text, Alerts: notes, ReloadURL: "./", NewURL: "/new",
		IdleSchedules: []ui.IdleSchedule{{Title: text, Name: text, State: "Stalled", Message: text, HasProblem: true}},
		Toolbar: ui.Toolbar{
			Search: text, ResetURL: "./", Teams: &ui.TeamMenu{Selected: text, Choices: choices},
			Applied: []ui.Link{{Title: text, URL: "./"}}, Hidden: []ui.Field{{Name: "namespace", Value: text}},
			Downloads: []ui.Download{{Label: "Report", Hint: text, URL: "./"}}, DownloadHint: text,
			Fields: []ui.Field{
				{Name: "assignee", Label: "Owner", Type: "text", Value: text},
				{Name: "phase", Label: "Status", Choices: choices, IsInvalid: true},
				{Name: "due-to", Label: "Due to", Type: "date"},
			},
		},
	}
	months := board
	months.Months = &ui.Months{Largest: 10000, Periods: []ui.Period{{Label: "September 2027", URL: "./", Total: 10000}}}
	empty := board
	empty.Empty = &ui.EmptyList{Title: text, Advice: text, Link: &ui.Link{Title: text, URL: "./"}}
	today := ui.NewDay(noon, noon)
	board.List = &ui.List{
		Caption: text, Page: 2, Pages: 3, FirstURL: "./", PreviousURL: "./", NextURL: "./", LastURL: "./",
		Columns: []ui.Column{
			{Label: "Deadline", URL: "./", Order: "ascending"},
			{Label: "Status"},
			{Label: "Due date"},
			{Label: "Team"},
			{Label: "Owner"},
			{Label: "Priority"},
		},
		Groups: []ui.Group{{Label: "Overdue", Total: 2, IsOverdue: true, Rows: []ui.Row{{Title: text, Subject: text, Team: text}, {
			Link: "items/ops/a", Title: text, Distance: "3 hours late", IsOverdue: true, Due: today, SnoozeEnd: today,
			Team: text, Owner: text, Priority: "Critical", AcknowledgedBy: text, Warning: text, Problem: text,
		}}}},
	}
	return map[string]interface{ Write(w io.Writer) error }{
		"board": board, "months": months, "empty": empty,
		"notice": ui.LiveNotice{Title: text, Message: ui.Sentence{Before: text}, Advice: text, BoardURL: "../../"},
		"delivery": ui.Delivery{
			BoardURL: "../../", State: text, IsOverdue: true, Due: noon, RelativeDue: text, Title: text, Name: text, Warning: text, Facts: []ui.Fact{{Name: text, Value: text}}, Advice: advice,
			Description: text, Links: []ui.Link{{Title: text, URL: "https://wiki.example.com/"}},
			History:   ui.History{Limits: text, Records: []ui.Record{{At: noon, Due: noon, Summary: text, Note: text}}},
			Processes: []diagram.Process{process}, Omitted: text, ReadErrors: []string{text}, Steps: []diagram.Step{{Name: text, At: noon, Timelines: []diagram.Timeline{{
				Provider: text, State: text, Style: "good", AltText: text, WasRetried: true, WasTakenOver: true, Claims: []diagram.Claim{{Process: process, X: "3.00%", Width: "9.00%"}},
				Marks: []diagram.Mark{{X: "3.00%", Style: "good", Symbol: "✓"}}, Gaps: []diagram.Gap{{X: "9.00%", Duration: text}},
				Attempts: []diagram.Attempt{{Process: process, Style: "good", Symbol: "✓", At: noon, Description: text}}, Notes: []string{text}, Advice: &advice,
			}}}},
		},
	}
}

func renderLivePage(t *testing.T, name, text string) string {
	t.Helper()
	var b strings.Builder
	if err := livePages(text)[name].Write(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestLivePolicyMatchesLivePages(t *testing.T) {
	t.Parallel()
	for name := range livePages("") {
		text := renderLivePage(t, name, "x")
		for _, tag := range []string{"style", "script"} {
			found := regexp.MustCompile(`(?s)<`+tag+`>(.*?)</`+tag+`>`).FindAllStringSubmatch(text, -1)
			if len(found) != 2 {
				t.Errorf("%s has %d <%s> elements", name, len(found), tag)
			}
			for _, f := range found {
				sum := sha256.Sum256([]byte(f[1]))
				if want := "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"; !strings.Contains(ui.LivePolicy, want) {
					t.Errorf("%s: the policy %s lacks the %s %s", name, ui.LivePolicy, tag, want)
				}
			}
		}
		if found := regexp.MustCompile(`(?i)\s(on\w+|style|src)=`).FindString(text); found != "" {
			t.Errorf("%s has %s, which the policy forbids", name, found)
		}
	}
}

func TestLivePagesEscapeUserInput(t *testing.T) {
	t.Parallel()
	for name := range livePages("") {
		want := documentStructure(t, renderLivePage(t, name, "x"))
		for _, text := range []string{`</style></title><script>alert(1)</script>`, `"><b onclick='a'>`, `{{.Title}}</svg><a href=//evil.example>`, "' x=\"1\""} {
			if got := documentStructure(t, renderLivePage(t, name, text)); got != want {
				t.Errorf("%s with %s is\n%s\nwant\n%s", name, text, got, want)
			}
		}
	}
}

func TestTimestampsInCommandsStayLiteral(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"`kubectl workitem complete x --next 2027-12-01T09:00:00Z`", "use --due 2027-12-01T09:00:00Z"} {
		page := renderLivePage(t, "delivery", command+" before 2026-12-03T09:00:00Z")
		if !strings.Contains(page, command+` before <time datetime="2026-12-03T09:00:00Z"`) {
			t.Errorf("want the literal %q, followed by a formatted time", command)
		}
	}
}
