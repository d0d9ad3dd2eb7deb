// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui_test

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
)

// accessibilityScript returns the accessibility problems of a page.
//
//go:embed testdata/accessibility.js
var accessibilityScript string

// document is a renderable page.
type document = interface{ Write(w io.Writer) error }

func startBrowser(t *testing.T) *browser.Browser {
	t.Helper()
	path, ok := browser.Find()
	if !ok {
		prerequisite.SkipOrFailf(t, "chromium is not on PATH: run make test-tools")
	}
	window, err := browser.Start(t.Context(), path, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(window.Close)
	return window
}

// Each page is checked at phone width, zoomed and in dark mode.
func TestPagesAreAccessible(t *testing.T) {
	t.Parallel()
	window := startBrowser(t)
	pages := livePages("A long text of the kind that users enter when there is no size limit, with a_word_that_is_longer_than_any_line_of_a_phone_has_room_for")
	for _, success := range []bool{false, true} {
		item := fullItem("Renew the certificate")
		item.IsOverdue, item.Result.IsSuccess = !success, success
		pages[fmt.Sprintf("item, success: %t", success)] = item
		pages[fmt.Sprintf("notice, success: %t", success)] = ui.Notice{Title: "Completed", Message: ui.Sentence{Before: "Completed on", At: noon}, Advice: "Nothing", IsSuccess: success}
	}
	pages["undo"] = ui.Notice{Title: "Completed", Message: ui.Sentence{Before: "Done."}, UndoCommand: "kubectl workitem reopen renew -n ops"}
	pages["confirmation"] = ui.Confirmation{Title: "Renew the certificate", Due: noon}
	for name, page := range pages {
		address, _ := servePage(t, page)
		must(t, window.SetView(browser.View{Width: 1280, Scale: 1, Zone: "Asia/Kolkata"}), window.Open(address))
		for _, view := range []browser.View{{Width: 320, Scale: 1}, {Width: 640, Scale: 2, Dark: true}, {Width: 1280, Scale: 1}} {
			view.Zone = "Asia/Kolkata"
			var found []string
			must(t, window.SetView(view), window.Evaluate(accessibilityScript, &found))
			if len(found) > 0 {
				t.Errorf("%s, %+v:\n%s", name, view, strings.Join(found, "\n"))
			}
		}
	}
}

// servePage serves a page. replace swaps in another page, or stops the server if given nil.
func servePage(t *testing.T, page document) (address string, replace func(document)) {
	t.Helper()
	var mu sync.Mutex
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		w.Header().Set("Content-Security-Policy", ui.LivePolicy)
		_ = page.Write(w)
	}))
	t.Cleanup(server.Close)
	return server.URL, func(next document) {
		if next == nil {
			server.Close()
			return
		}
		mu.Lock()
		defer mu.Unlock()
		page = next
	}
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// Typed text and keyboard focus survive a refresh, and a warning is visible once refreshing stops.
func TestBoardRefreshesInPlace(t *testing.T) {
	t.Parallel()
	window := startBrowser(t)
	board := func(summary string, items ...string) ui.Board {
		list := &ui.List{}
		for _, item := range items {
			list.Rows = append(list.Rows, ui.Row{Link: item, Title: item, DueTime: noon})
		}
		return ui.Board{Summary: summary, List: list, Form: ui.FilterForm{Fields: []ui.Field{{Name: "search", Label: "Search", Type: "search"}}}}
	}
	address, replace := servePage(t, board("1 overdue", "mine"))
	waitFor := func(condition string) {
		t.Helper()
		must(t, window.Evaluate("new Promise(resolve => { const poll = () => "+condition+" ? resolve() : setTimeout(poll, 50); poll(); })", nil))
	}
	must(t, window.SetView(browser.View{Width: 390, Scale: 1, Zone: "Asia/Kolkata"}), window.Open(address), window.Press("Tab"))
	must(t, window.Type("cert"))
	replace(board("2 overdue", "mine", "other"))
	waitFor(`document.querySelector("h1").innerText === "2 overdue"`)
	var typed string
	must(t, window.Type("ificate"), window.Evaluate("document.activeElement.value", &typed))
	if typed != "certificate" {
		t.Errorf("the focused field has %q after a refresh, want certificate", typed)
	}
	must(t, window.Press("Tab"), window.Press("Tab"))
	waitFor(`document.activeElement.id === "mine"`)
	replace(board("40 overdue", append(strings.Split(strings.Repeat("other ", 39), " ")[:39], "mine")...))
	waitFor(`document.querySelector("h1").innerText === "40 overdue" && document.title.startsWith("40")`)
	waitFor(`document.activeElement.id === "mine" && document.activeElement.closest("tr").querySelector("time").innerText.includes("17:30")`)
	must(t, window.Evaluate("scrollTo(0, document.body.scrollHeight)", nil))
	replace(nil)
	waitFor(`(box => box.height > 0 && box.top >= 0 && box.bottom <= innerHeight)(document.getElementById("ended").getBoundingClientRect())`)
}
