// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/email"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

func renderHTML(t *testing.T, event message.Event) string {
	t.Helper()
	body, _ := email.Type{}.Render(nil, event)
	var content struct{ HTML string }
	if err := json.Unmarshal([]byte(body), &content); err != nil {
		t.Fatal(err)
	}
	return content.HTML
}

// A spam filter takes a link for phishing if its text names another host than its URL.
func TestDigestHasNoLinkWhoseTextIsAHostName(t *testing.T) {
	t.Parallel()
	const url = "https://board.example.com/items/ops/renew"
	for title, linkText := range map[string]string{
		"shop.example.org certificate":     "Open",
		"https://shop.example.org/ review": "Open",
		"bücher.example":                   "Open",
		"Certificate of shop.example.org":  "Certificate of shop.example.org",
		"Dr. Ada":                          "Dr. Ada",
	} {
		event := overdue()
		event.Data.Digest = true
		event.Data.Description = "Late\n" + message.Bullet + title + " (ops/renew)"
		page := renderHTML(t, event.WithRowLinks([]message.Link{{Title: title, URL: url}}))
		if want := `<a href="` + url + `">` + linkText + "</a>"; !strings.Contains(page, want) || strings.Count(page, title) != 1 {
			t.Errorf("want the title %q once, and the link %s:\n%s", title, want, page)
		}
	}
}

func TestItemHasNoLinkWhoseTextIsAnotherHostName(t *testing.T) {
	t.Parallel()
	const url = "https://wiki.example.com/shop"
	for title, want := range map[string]string{
		"shop.example.org": `shop.example.org <a href="` + url + `">Open</a>`,
		"Runbook":          `<a href="` + url + `">Runbook</a>`,
		"":                 `<a href="` + url + `">` + url + "</a>",
	} {
		event := overdue()
		event.Data.Links = []message.Link{{Title: title, URL: url}}
		if page := renderHTML(t, event); !strings.Contains(page, want) {
			t.Errorf("the link %q: want %s:\n%s", title, want, page)
		}
	}
}

// Thunderbird's dark theme removes the colors of an element whose contrast is below 3.5. It measures luminance without gamma.
func TestOverdueLabelAndButtonKeepTheirColorsInThunderbirdsDarkTheme(t *testing.T) {
	t.Parallel()
	event := overdue()
	event.Data.AnswerURL = "https://workitems.example.com/a/token"
	backgrounds := regexp.MustCompile(`color:#fff;background:#(\w+)`).FindAllStringSubmatch(renderHTML(t, event), -1)
	if len(backgrounds) != 2 {
		t.Fatalf("got the backgrounds %q, want those of the label and the button", backgrounds)
	}
	for _, background := range backgrounds {
		var red, green, blue int
		if _, err := fmt.Sscanf(background[1], "%2x%2x%2x", &red, &green, &blue); err != nil {
			t.Fatal(err)
		}
		luminance := 0.2125*float64(red) + 0.7154*float64(green) + 0.0721*float64(blue)
		if contrast := 255 / luminance; contrast < 3.5 {
			t.Errorf("white on #%s has a contrast of %.2f, want at least 3.5", background[1], contrast)
		}
	}
}
