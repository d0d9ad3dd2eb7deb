// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"html"
	"io"
	"maps"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newEditingSite returns a board with the role for editing, and with an item whose settings it can offer.
func newEditingSite(t *testing.T) *site {
	t.Helper()
	s := newSite(t)
	s.setEditing(true)
	s.Item("example", wrappers.DueIn(1000*time.Hour), wrappers.Notify("mail"), func(item *v1alpha1.WorkItem) {
		item.Spec.Assignee = "ada@example.com"
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
	})
	return s
}

func (s *site) startAsEditor() visitor {
	s.T.Helper()
	s.start(map[string]idp.Account{})
	return s.signIn("editor")
}

// formPage is a page after any redirect, with the values that a browser would submit from it.
type formPage struct {
	visitor
	address, body string
	status        int
	values        url.Values
}

var formControlPatterns = []*regexp.Regexp{
	regexp.MustCompile(`<input (?:type="(?:hidden|date)" )?name="([^"]+)"[^>]* value="([^"]*)"`),
	regexp.MustCompile(`<input type="radio" name="([^"]+)" value="([^"]*)"[^>]* checked`),
	regexp.MustCompile(`<select name="([^"]+)".*value="([^"]*)" selected`),
	regexp.MustCompile(`<textarea name="([^"]+)"[^>]*>([^<]*)`),
}

func (v visitor) readFormPage(resp *http.Response, err error) formPage {
	v.t.Helper()
	if err != nil {
		v.t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		v.t.Fatal(err)
	}
	page := formPage{visitor: v, address: resp.Request.URL.String(), status: resp.StatusCode, values: url.Values{}}
	page.body = regexp.MustCompile(`(?s)<main.*</main>`).FindString(string(body))
	for _, pattern := range formControlPatterns {
		for _, match := range pattern.FindAllStringSubmatch(page.body, -1) {
			page.values.Set(match[1], strings.ReplaceAll(html.UnescapeString(match[2]), "\n", "\r\n"))
		}
	}
	return page
}

func (v visitor) openForm(address string) formPage {
	v.t.Helper()
	return v.readFormPage(v.Get(address)) //nolint:bodyclose // readFormPage closes it.
}

// submit posts the form. changes are pairs of a name and a value.
func (p formPage) submit(changes ...string) formPage {
	p.t.Helper()
	values := maps.Clone(p.values)
	for i := 0; i < len(changes); i += 2 {
		values.Set(changes[i], changes[i+1])
	}
	return p.readFormPage(p.PostForm(p.address, values)) //nolint:bodyclose // readFormPage closes it.
}

func (p formPage) want(status int, texts ...string) formPage {
	p.t.Helper()
	for _, text := range texts {
		if p.status != status || !strings.Contains(html.UnescapeString(p.body), text) {
			p.t.Fatalf("got %d, want %d with %q:\n%s", p.status, status, text, p.body)
		}
	}
	return p
}

// confirm submits a preview, and returns the name of the new item.
func (p formPage) confirm() string {
	p.t.Helper()
	return path.Base(p.submit("step", "add").want(http.StatusOK, "Deadline added").address)
}

func formatDayIn(days int) string { return time.Now().AddDate(0, 0, days).Format(time.DateOnly) }

func (s *site) previewDeadline(v visitor, changes ...string) formPage {
	s.T.Helper()
	defaults := []string{"title", "Lease", "date", formatDayIn(100), "owner", "ada@example.com", "renewal", "1y"}
	return v.openForm(s.url + "/new").submit(append(defaults, changes...)...)
}

func (s *site) editURL(name string) string { return s.itemURL(name) + "/edit" }
