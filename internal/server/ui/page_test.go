// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui_test

import (
	"crypto/sha256"
	"encoding/base64"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// fullItem returns an item that uses every section of the page, populated with text.
func fullItem(text string) ui.Item {
	return ui.Item{
		Result: &ui.ActionResult{Message: ui.Sentence{Before: text, At: noon, After: text}}, State: text, Title: text, Due: noon, SnoozedUntil: noon,
		Facts: []ui.Fact{{Name: "Assignee", Value: text}}, Description: text + "\n" + text, Links: []ui.Link{{Title: text, URL: "https://wiki.example.com/?a=1&b=" + "2"}},
		Acknowledgement: &ui.Acknowledgement{By: text, Since: noon, Until: noon, Note: text},
		Problems:        []ui.Problem{{Text: text, Cause: text}}, Warnings: []ui.Sentence{{Before: text}}, Origin: text, EditURL: "edit", ListURL: "/",
		Actions: &ui.Actions{Seal: "1.Open", ShouldAskName: true, Name: text, Note: text, Owners: []string{text}, Forms: []ui.Form{
			{
				Title: "Snooze", Effect: text, IsOpen: true, Hints: []ui.Sentence{{Before: text}},
				Input:       &ui.Input{Type: "date", Name: "until", Label: "Snooze until", Value: text},
				Snoozes:     []ui.Snooze{{Value: "tomorrow", Label: "Tomorrow, 09:00", Zone: "UTC"}},
				LateSnoozes: []ui.Snooze{{Value: "week", Label: "1 week"}},
			},
			{Title: "Hand over", Input: &ui.Input{Type: "text", Name: "assignee", Label: "New owner", Value: text}},
		}},
		Handover: &ui.Sentence{Before: text},
		Upcoming: []ui.Event{{Description: text}}, Details: []ui.Fact{{Name: "WorkItem", Value: text}},
		History: []ui.Event{{At: noon, Recipient: text, Description: text, Problem: text}},
	}
}

func renderItem(t *testing.T, item ui.Item) string {
	t.Helper()
	var b strings.Builder
	if err := item.Write(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// The policy allows the page's inline style and script, and the page needs nothing else.
func TestPolicyMatchesItemPage(t *testing.T) {
	t.Parallel()
	text := renderItem(t, fullItem("x"))
	for _, tag := range []string{"style", "script"} {
		found := regexp.MustCompile(`(?s)<`+tag+`>(.*?)</`+tag+`>`).FindAllStringSubmatch(text, -1)
		if len(found) != 1 || len(found[0][1]) < 100 {
			t.Fatalf("the page has %d <%s> elements", len(found), tag)
		}
		sum := sha256.Sum256([]byte(found[0][1]))
		if want := tag + "-src 'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"; !strings.Contains(ui.Policy, want) {
			t.Errorf("the policy %s lacks %s", ui.Policy, want)
		}
	}
	if found := regexp.MustCompile(`(?i)\s(on\w+|style|src)=`).FindString(text); found != "" {
		t.Errorf("the page has %s, which the policy forbids", found)
	}
}

// User input must not add elements or attributes to a page.
func TestItemPageEscapesUserInput(t *testing.T) {
	t.Parallel()
	want := documentStructure(t, renderItem(t, fullItem("x")))
	for _, text := range []string{
		`</style></title><script>alert(1)</script><img src=x onerror=alert(1)>`, `"><b onclick='a'>`, `{{.Form.Seal}} </textarea><form action=//evil.example>`, "&lt;b&gt; \u202e",
	} {
		got := renderItem(t, fullItem(text))
		if structure := documentStructure(t, got); structure != want {
			t.Errorf("%s: the page is\n%s\nwant\n%s", text, structure, want)
		}
	}
	if got := renderItem(t, ui.Item{Title: "a", Links: []ui.Link{{Title: "b", URL: "javascript:alert(1)"}}}); strings.Contains(got, "javascript:") {
		t.Error("a javascript: URL was not sanitized")
	}
}

// documentStructure returns the elements and attribute names of a page, without text and attribute values.
func documentStructure(t *testing.T, text string) string {
	t.Helper()
	root, err := html.Parse(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for node := range root.Descendants() {
		if node.Type == html.ElementNode {
			b.WriteString("<" + node.Data)
			for _, a := range node.Attr {
				b.WriteString(" " + a.Key)
			}
			b.WriteString(">")
		}
	}
	return b.String()
}

// Screen readers and phones need this markup. Without JavaScript, each time shows its zone.
func TestPagesHaveSemanticMarkup(t *testing.T) {
	t.Parallel()
	text := renderItem(t, fullItem("x"))
	for _, part := range []string{
		`<html lang="en">`, `name="viewport"`, `<title>x: x</title>`, `<h1 dir="auto">`, `role="status"`, `<legend>`, `<label>Your name<input`,
		`<time datetime="2026-12-01T12:00:00Z">Tuesday, 1 December 2026, 12:00 UTC</time>`, `<span class="zone"> UTC</span>`,
	} {
		if !strings.Contains(text, part) {
			t.Errorf("the page lacks %s", part)
		}
	}
	var b strings.Builder
	if err := (ui.Notice{Title: "Gone", Message: ui.Sentence{Before: "It was deleted."}, Advice: "Nothing."}).Write(&b); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(b.String(), `role="status">It was deleted.</p>`) || strings.Contains(b.String(), "<form") {
		t.Errorf("got %s", b.String())
	}
}
