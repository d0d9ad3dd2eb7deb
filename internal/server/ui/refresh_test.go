// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui_test

import (
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
)

func makeListPage(summary string, titles ...string) ui.Board {
	group := ui.Group{Label: "Overdue"}
	for _, title := range titles {
		group.Rows = append(group.Rows, ui.Row{Link: title, ID: title, Title: title})
	}
	return ui.Board{
		Frame:         ui.Frame{User: "Ada", Zone: "UTC"},
		Summary:       summary,
		Toolbar:       ui.Toolbar{Fields: []ui.Field{{Name: "assignee", Label: "Owner", Type: "text"}}},
		List:          &ui.List{Groups: []ui.Group{group}},
		IdleSchedules: []ui.IdleSchedule{{Name: "audit"}},
	}
}

func TestRefreshKeepsMenusTypedTextAndFocus(t *testing.T) {
	t.Parallel()
	tab := browser.StartForTest(t)
	var mu sync.Mutex
	var status int
	var page ui.Page
	respond := func(nextStatus int, next ui.Page) {
		mu.Lock()
		defer mu.Unlock()
		status, page = nextStatus, next
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		_ = ui.Respond(w, status, ui.LivePolicy, page)
	}))
	t.Cleanup(server.Close)
	waitFor := func(condition string) {
		t.Helper()
		poll := chromedp.Poll[chromedp.Void](condition, chromedp.WithPollingInterval(50*time.Millisecond), chromedp.WithPollingTimeout(2*time.Minute))
		if err := chromedp.Do(tab, poll); err != nil {
			t.Fatalf("waiting for %s: %v", condition, err)
		}
	}
	waitForBanner := func(id string) {
		t.Helper()
		waitFor(`(box => box.height > 0 && box.top >= 0 && box.bottom <= innerHeight)(document.getElementById("` + id + `").getBoundingClientRect())`)
	}

	respond(http.StatusOK, makeListPage("1 overdue", "mine"))
	browser.Do(tab, t, browser.SetView(browser.View{Width: 390, Scale: 1, Zone: "UTC"}), chromedp.Navigate(server.URL))
	browser.Evaluate[chromedp.Void](tab, t, `document.querySelector(".idle summary").click(); document.querySelector(".dropdown summary").focus()`)
	browser.Do(tab, t, chromedp.KeyEvent(kb.Enter+kb.Tab+"car"))
	for failure, banner := range map[int]string{
		http.StatusUnauthorized: "signed-out", http.StatusForbidden: "changed", http.StatusServiceUnavailable: "ended",
	} {
		respond(failure, ui.Notice{Title: http.StatusText(failure)})
		waitForBanner(banner)
	}
	respond(http.StatusOK, makeListPage("2 overdue", "mine", "other"))
	waitFor(`document.title.startsWith("2 overdue") && !document.querySelector(".connection:not([hidden])")`)
	browser.Do(tab, t, chromedp.KeyEvent("la"))
	waitFor(`document.activeElement.value === "carla" && document.querySelectorAll("details[open]").length === 2`)

	browser.Do(tab, t, chromedp.KeyEvent(kb.Escape+kb.Tab))
	respond(http.StatusOK, makeListPage("3 overdue", "new", "other", "mine"))
	waitFor(`document.getElementById("summary").innerText.includes("3 overdue") && document.activeElement.id === "mine"`)
	respond(http.StatusOK, makeListPage("1 overdue", "other"))
	waitFor(`document.activeElement.id === "results"`)

	server.Close()
	waitForBanner("ended")
}
