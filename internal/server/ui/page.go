// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package ui renders the HTML for the answer page and the board.
//
// Each page is a self-contained document that loads no other resources. It works without JavaScript, which shows the
// answer page in the user's time zone, guards unsaved input and refreshes live pages in place.
// User input is escaped. Serve pages with
// Policy or LivePolicy as the Content-Security-Policy header.
package ui

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

var (
	//go:embed style.css
	style string
	//go:embed zone.js
	zoneScript string
	// actionsScript shares the name and the note between an item's forms, and asks before one form discards the input of another.
	//
	//go:embed actions.js
	actionsScript string
	// sessionScript empties a page of the team board when its user signs out. It keeps typed text for a reload and for Back,
	// because Firefox restores no field of a page with no-store. It also notes who has typed at each URL, because other browsers
	// would restore that text for whoever presses Back.
	//
	//go:embed session.js
	sessionScript string
	script        = zoneScript + actionsScript + sessionScript
	//go:embed layout.html
	layout string
	//go:embed item.html
	itemPage string
	//go:embed notice.html
	noticePage string
	//go:embed confirmation.html
	confirmationPage string

	itemTemplate         = NewTemplate(itemPage)
	noticeTemplate       = NewTemplate(noticePage)
	confirmationTemplate = NewTemplate(confirmationPage)
)

// Policy is the base Content-Security-Policy: no external resources, no framing, and forms submit only to the same
// origin.
var Policy = "default-src 'none'; img-src data:; style-src " + cspHash(style) + "; script-src " + cspHash(script) +
	"; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

// cspHash returns the expression by which a Content-Security-Policy allows an inline style or script.
func cspHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// NewTemplate combines the shared layout with page, which is the template text of one page. The text must define the templates
// "title" and "main". It can use the layout's templates "sentence", "facts", "events" and "description", and these functions:
//
//   - time formats a time in full: Monday, 2 January 2006, 15:04 MST.
//   - day abbreviates the weekday and the month: Mon 2 Jan 2006, 15:04 MST.
//   - due and shortDue are time and day for a due time. Their first argument is the item's calendar.
//   - clock shows only the time of day: 15:04:05 MST.
//   - dated formats the timestamps within a sentence.
//   - known reports whether a time is non-zero.
//   - lines splits text into lines.
func NewTemplate(page string) *template.Template {
	t := template.New("layout").Funcs(template.FuncMap{
		"time":     func(t time.Time) template.HTML { return timeElement(t, "", FormatTime(t)) },
		"day":      func(t time.Time) template.HTML { return timeElement(t, "day", t.Format(shortLayout.Time)) },
		"due":      func(c deadline.Calendar, t time.Time) template.HTML { return dueElement(c, t, "", longLayout) },
		"shortDue": func(c deadline.Calendar, t time.Time) template.HTML { return dueElement(c, t, "day", shortLayout) },
		"clock":    func(t time.Time) template.HTML { return timeElement(t, "clock", t.Format("15:04:05 MST")) },
		"dated":    renderTimestamps,
		"known":    func(t time.Time) bool { return !t.IsZero() },
		"lines":    func(s string) []string { return strings.Split(s, "\n") },
	})
	// layout.html has placeholders for the style sheet and the script, which are inlined so that a page loads no other files.
	inlined := strings.NewReplacer("/*style*/", style, "/*script*/", script).Replace(layout)
	t = template.Must(t.Parse(inlined))
	return template.Must(t.Parse(page))
}

// FormatTime formats t as pages show it without JavaScript.
func FormatTime(t time.Time) string { return t.Format(longLayout.Time) }

// timeElement returns a <time> element for t. A browser without JavaScript shows text. In other browsers, the script zone.js
// replaces text with t in the user's time zone. class selects one of the script's formats, such as "day" or "clock".
func timeElement(t time.Time, class, text string) template.HTML {
	classAttribute := ""
	if class != "" {
		classAttribute = ` class="` + class + `"`
	}
	timestamp := t.UTC().Format(time.RFC3339)
	//nolint:gosec // The text is escaped, and the class is a constant.
	return template.HTML(`<time datetime="` + timestamp + `"` + classAttribute + `>` + template.HTMLEscapeString(text) + `</time>`)
}

// dueElement is timeElement for a due time, which must be in the page's time zone.
func dueElement(c deadline.Calendar, due time.Time, class string, format deadline.Layout) template.HTML {
	if c.IsAllDay {
		class = "all-day" // zone.js does not convert it.
	}
	return timeElement(due, class, c.Format(due, due.Location(), format))
}

// timestampPattern matches the UTC timestamps in messages that are shared with terminal output. It first matches
// backquoted commands and flags with their values, so that the timestamps in them are not matched by themselves.
var timestampPattern = regexp.MustCompile("`[^`]*`|" + `--[a-z]+[ =]\S+|\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`)

// renderTimestamps returns a sentence as escaped HTML. Each timestamp, such as 2026-12-01T12:00:00Z, becomes a <time> element, so
// that the browser can show it in the user's time zone.
func renderTimestamps(sentence string) template.HTML {
	var b strings.Builder
	written := 0 // The length of the part of the sentence that is already in b.
	for _, match := range timestampPattern.FindAllStringIndex(sentence, -1) {
		start, end := match[0], match[1]
		t, err := time.Parse(time.RFC3339, sentence[start:end])
		if err != nil {
			continue // A command stays literal, so that it can be pasted. So does an impossible date, such as one in month 13.
		}
		element := timeElement(t, "moment", t.Local().Format("Mon 2 Jan 2006, 15:04:05 MST"))
		b.WriteString(template.HTMLEscapeString(sentence[written:start]))
		b.WriteString(string(element))
		written = end
	}
	b.WriteString(template.HTMLEscapeString(sentence[written:]))
	return template.HTML(b.String()) //nolint:gosec // All text is escaped.
}

// Sentence is text with an optional embedded time.
type Sentence struct {
	// Before and After surround At. If At is zero, they are concatenated.
	Before string
	At     time.Time
	After  string
	// Next is an optional sentence that follows, with a time of its own.
	Next *Sentence
}

// Notice is a page that shows a single status message.
type Notice struct {
	Frame Frame
	// Title is the heading above Message.
	Title string
	// Failure says that a submission was not saved. It precedes a Message that describes the item.
	Failure string
	Message Sentence
	// Detail is an optional second sentence.
	Detail *Sentence
	// Warnings describe what the user may not expect about the item or the action.
	Warnings []Sentence
	// Advice is an optional suggestion for the user.
	Advice string
	// UndoCommand is an optional command that reopens the item.
	UndoCommand string
	// UndoSeal is set if the page has a form that reopens the item. It has the same purpose as Form.Seal.
	UndoSeal string
	// Name is the name that the user has entered, if any.
	Name string
	// IsSuccess styles the message as a success, and IsNeutral as neutral. With neither, it is styled as an error.
	IsSuccess, IsNeutral bool
	// BoardURL is the URL of the overview page, if there is one.
	BoardURL string
	// RetryFields are those of a form that the user can submit again.
	RetryFields url.Values
	// Link is an optional next step.
	Link *Link
}

// Write renders the page to w.
func (n Notice) Write(w io.Writer) error { return render(w, noticeTemplate, n) }

func render(w io.Writer, t *template.Template, data any) error {
	if err := t.Execute(w, data); err != nil {
		return fmt.Errorf("rendering the page: %w", err)
	}
	return nil
}
