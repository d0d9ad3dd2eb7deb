// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package ui has the pages that people see in a browser: their layout, their styles, and that of one
// work item.
//
// A page is one HTML document that loads nothing. It works without scripts: the only one shows times in
// the zone of the reader. Whatever users have written is text in it. Serve it with the header
// Content-Security-Policy that Policy gives.
package ui

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"regexp"
	"strings"
	"time"
)

var (
	//go:embed style.css
	style string
	//go:embed zone.js
	script string
	//go:embed layout.html
	layout string
	//go:embed item.html
	itemPage string
	//go:embed notice.html
	noticePage string

	itemTemplate   = NewTemplate(itemPage)
	noticeTemplate = NewTemplate(noticePage)
)

// Policy is the Content-Security-Policy of every page: nothing is loaded, no other page can show it in a frame,
// and forms go to where the page came from.
var Policy = "default-src 'none'; img-src data:; style-src " + cspHash(style) + "; script-src " + cspHash(script) +
	"; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

func cspHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// NewTemplate makes a kind of page from the templates title and main, which page defines. Beside what html/template
// has, there are the functions time, when, day and clock, which show a time in full, in short, with its weekday, and to the second;
// dated, which does so with those in a sentence; known, which tells whether there is a time; and lines,
// which divides a text; and the template sentence for a Sentence. Templates cannot call methods.
func NewTemplate(page string) *template.Template {
	t := template.New("layout").Funcs(template.FuncMap{
		"time":  func(t time.Time) template.HTML { return timeElement(t, "", FormatTime(t)) },
		"when":  func(t time.Time) template.HTML { return timeElement(t, "when", t.Format("2 Jan, 15:04 MST")) },
		"day":   func(t time.Time) template.HTML { return timeElement(t, "day", t.Format("Mon 2 Jan, 15:04 MST")) },
		"clock": func(t time.Time) template.HTML { return timeElement(t, "clock", t.Format("15:04:05 MST")) },
		"dated": renderTimestamps,
		"known": func(t time.Time) bool { return !t.IsZero() },
		"lines": func(s string) []string { return strings.Split(s, "\n") },
	})
	t = template.Must(t.Parse(strings.NewReplacer("/*style*/", style, "/*script*/", script).Replace(layout)))
	return template.Must(t.Parse(page))
}

// FormatTime is a time as pages show it without a script.
func FormatTime(t time.Time) string { return t.Format("Monday, 2 January 2006, 15:04 MST") }

// timeElement is a time that the script shows in the zone of the reader, in the form that it has for the class.
func timeElement(t time.Time, class, text string) template.HTML {
	if class != "" {
		class = ` class="` + class + `"`
	}
	//nolint:gosec // The text is escaped, and the class is a constant.
	return template.HTML(`<time datetime="` + t.UTC().Format(time.RFC3339) + `"` + class + `>` + template.HTMLEscapeString(text) + `</time>`)
}

// timestampPattern is a time as sentences have it that are also for a terminal.
var timestampPattern = regexp.MustCompile(`\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`)

// renderTimestamps is a sentence whose times are shown as all others.
func renderTimestamps(sentence string) template.HTML {
	var b strings.Builder
	rest := 0
	for _, at := range timestampPattern.FindAllStringIndex(sentence, -1) {
		if t, err := time.Parse(time.RFC3339, sentence[at[0]:at[1]]); err == nil {
			b.WriteString(template.HTMLEscapeString(sentence[rest:at[0]]) + string(timeElement(t, "moment", t.Local().Format("Mon 2 Jan, 15:04:05 MST"))))
			rest = at[1]
		}
	}
	return template.HTML(b.String() + template.HTMLEscapeString(sentence[rest:])) //nolint:gosec // All text is escaped.
}

// Sentence is a sentence that may have a time in it.
type Sentence struct {
	// Before stands before the time, and After behind it. Without a time they follow each other.
	Before string
	At     time.Time
	After  string
}

// Notice is a page that says in one sentence what is the case.
type Notice struct {
	// Title is the heading, and Says the sentence.
	Title string
	Says  Sentence
	// Do is what the reader can do; it may be empty.
	Do string
	// Good tells that all is well, and Calm that nothing is wrong.
	Good, Calm bool
	// Board is the address of the page with all items; empty if there is none.
	Board string
}

// Write writes the page.
func (n Notice) Write(w io.Writer) error { return render(w, noticeTemplate, n) }

func render(w io.Writer, t *template.Template, data any) error {
	if err := t.Execute(w, data); err != nil {
		return fmt.Errorf("writing a page: %w", err)
	}
	return nil
}
