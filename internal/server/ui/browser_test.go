// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
)

// document is a renderable page.
type document = interface{ Write(w io.Writer) error }

// Each page is checked at phone width, zoomed and in dark mode.
func TestPagesAreAccessible(t *testing.T) {
	t.Parallel()
	tab := browser.StartForTest(t)
	pages := livePages("A long text of the kind that users enter when there is no size limit, with a_word_that_is_longer_than_any_line_of_a_phone_has_room_for")
	for _, success := range []bool{false, true} {
		item := fullItem("Renew the certificate")
		item.IsOverdue, item.Result.IsSuccess = !success, success
		pages[fmt.Sprintf("item, success: %t", success)] = item
		pages[fmt.Sprintf("notice, success: %t", success)] = ui.Notice{Title: "Completed", Message: ui.Sentence{Before: "Completed on", At: noon}, Advice: "Nothing", IsSuccess: success}
	}
	pages["undo"] = ui.Notice{Title: "Completed", Message: ui.Sentence{Before: "Done."}, UndoCommand: "kubectl workitem reopen renew -n ops"}
	pages["undo button"] = ui.Notice{Title: "Completed", Message: ui.Sentence{Before: "Done."}, UndoSeal: "1.Open"}
	pages["no access"] = ui.NoAccess{User: "oidc:ada@example.com", Groups: []string{"oidc:/finance"}, Cause: "Overage.", Remedy: "Send fewer."}
	pages["ended session"] = ui.UnsavedForm{Fields: url.Values{"note": {"Asked for a quote"}}, SignInURL: "/login", DiscardURL: "/login"}
	pages["confirmation"] = fullConfirmation("Renew the certificate")
	for name, page := range pages {
		address := servePage(t, page)
		browser.Do(tab, t, browser.SetView(browser.View{Width: 1280, Scale: 1, Zone: "Asia/Kolkata"}), chromedp.Navigate(address))
		isLocal := `[...document.querySelectorAll("body:not([data-zone]) time")].every(t => t.textContent.includes("17:30"))`
		if !browser.Evaluate[bool](tab, t, isLocal) {
			t.Errorf("%s names no time zone, and is not in the browser's", name)
		}
		for _, view := range []browser.View{{Width: 320, Scale: 1}, {Width: 640, Scale: 2, Dark: true}, {Width: 1280, Scale: 1}} {
			view.Zone = "Asia/Kolkata"
			browser.Do(tab, t, browser.SetView(view))
			if found := browser.FindViolations(tab, t); len(found) > 0 {
				t.Errorf("%s, %+v:\n%s", name, view, strings.Join(found, "\n"))
			}
		}
	}
}

func TestDaysAreCountedInTheBrowsersTimeZone(t *testing.T) {
	t.Parallel()
	tab := browser.StartForTest(t)
	now := time.Date(2027, time.January, 5, 2, 56, 0, 0, time.UTC)
	for _, tc := range []struct {
		due        time.Duration
		zone, want string
	}{
		{41 * time.Hour, "America/Los_Angeles", "(in 2 days)"},
		{-30 * time.Hour, "Australia/Sydney", "(1 day late)"},
		{41 * time.Hour, "UTC", "(in 1 day)"},
		{5 * time.Hour, "America/Los_Angeles", "(in 5 hours)"},
	} {
		due := now.Add(tc.due)
		address := servePage(t, ui.Item{Now: now, Due: due, Distance: ui.DescribeDistance(due, now), IsLate: tc.due < 0})
		browser.Do(tab, t, browser.SetView(browser.View{Width: 1280, Scale: 1, Zone: tc.zone}), chromedp.Navigate(address))
		if got := browser.Evaluate[string](tab, t, `document.querySelector(".due").innerText`); !strings.HasSuffix(got, tc.want) {
			t.Errorf("in %s: got %q, want %s", tc.zone, got, tc.want)
		}
	}
}

// servePage serves a page.
func servePage(t *testing.T, page document) (address string) {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Security-Policy", ui.LivePolicy)
		_ = page.Write(w)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestActionKeepsWhatWasTypedInAnotherForm(t *testing.T) {
	t.Parallel()
	tab := browser.StartForTest(t)
	address := servePage(t, fullItem(""))
	browser.Do(tab, t, chromedp.Navigate(address))
	browser.Evaluate[chromedp.Void](tab, t, `document.querySelector("[name=note]").focus()`)
	browser.Do(tab, t, chromedp.KeyEvent("Asked for a quote"))
	got := browser.Evaluate[[]string](tab, t, `(() => {
		let question = "";
		window.confirm = text => { question = text; return false; };
		const [snooze, handOver] = document.forms;
		snooze.until.value = "2027-03-01";
		handOver.closest("details").open = true;
		handOver.requestSubmit();
		return [question, document.activeElement.value, handOver.note.value];
	})()`)
	want := []string{"This action does not save what you entered under “Snooze until”. Continue?", "2027-03-01", "Asked for a quote"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func fullConfirmation(text string) ui.Confirmation {
	return ui.Confirmation{
		Title: text, Label: "snooze", Problems: []ui.Sentence{{Before: "Due", At: noon}}, Consequence: ui.Sentence{Before: "Postponed:"},
		Postponed: []ui.Event{{At: noon, Recipient: "pager", Description: "Overdue notification"}},
	}
}
