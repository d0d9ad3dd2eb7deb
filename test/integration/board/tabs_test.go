// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// visit is a new tab of the signed-in editor, who has added a yearly deadline.
type visit struct {
	person

	site *site
	// colleague is another editor, and session the tab's own session.
	colleague, session visitor
	item               string
	hasCache           bool
}

// Without its back/forward cache, a browser loads a page again and restores the visible fields. With it, the whole page returns.
func TestBackAndOpenTabs(t *testing.T) {
	s := newEditingSite(t)
	s.Item("other", wrappers.DueIn(1000*time.Hour), wrappers.Notify("chat"))
	s.bind("editor", "User", s.email("viewer"))
	isCacheable := s.startCachingProxy()
	s.startAsEditor()
	colleague := s.signIn("viewer")

	for mode, hasCache := range map[string]bool{"cache on": true, "cache off": false} {
		t.Run(mode, func(t *testing.T) {
			isCacheable.Store(hasCache)
			window := browser.StartForTest(t, browser.BackForwardCache(hasCache))
			for name, run := range map[string]func(visit){
				"saving keeps a colleague's edit":      visit.saveOverAnEdit,
				"saving keeps a colleague's renewal":   visit.saveOverARenewal,
				"an old due date keeps a renewal":      visit.moveOverARenewal,
				"undoing asks about no untyped date":   visit.undoARenewal,
				"reloading keeps typed text":           visit.reloadADraft,
				"going back keeps typed text":          visit.returnToDrafts,
				"adding again warns":                   visit.addAgain,
				"a copied session ends":                visit.useACopiedSession,
				"signing out empties the tabs":         visit.signOutInAnotherTab,
				"the next user does not see the draft": visit.returnAsTheNextUser,
			} {
				//nolint:contextcheck // window identifies the browser, and does not limit the test.
				t.Run(name, func(t *testing.T) {
					env := *s.Env
					env.T = t
					own := *s
					own.Env = &env
					v := visit{site: &own, colleague: visitor{colleague.Client, t}, session: own.signIn("editor"), hasCache: hasCache}
					v.item = own.previewDeadline(v.colleague).confirm()
					v.keyboard = openTab(window, t)
					cookies := v.session.Jar.Cookies(&url.URL{Scheme: "http", Host: "127.0.0.1"})
					browser.Do(v.tab, t, browser.ClearCookies(), browser.SetCookies(s.url, cookies), browser.CountRestores())
					run(v)
				})
			}
		})
	}
}

// startCachingProxy puts a proxy before the board. While isCacheable is set, it removes no-store from the pages. Chromium never
// restores a page that has no-store and runs a fetch, so only this shows the board in a browser that does.
func (s *site) startCachingProxy() (isCacheable *atomic.Bool) {
	isCacheable = &atomic.Bool{}
	s.backend = s.url
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: strings.TrimPrefix(s.backend, "http://")})
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
	proxy.ModifyResponse = func(resp *http.Response) error {
		if isCacheable.Load() && resp.StatusCode == http.StatusOK && resp.Request.Header.Get("Sec-Fetch-Dest") == "document" {
			resp.Header.Set("Cache-Control", "private, no-cache")
		}
		return nil
	}
	server := httptest.NewServer(proxy)
	s.T.Cleanup(server.Close)
	s.url = server.URL
	return isCacheable
}

func openTab(window context.Context, t *testing.T) keyboard {
	t.Helper()
	tab, closeTab := chromedp.NewContext(window)
	t.Cleanup(closeTab)
	return keyboard{tab, t}
}

func (k keyboard) navigate(address string) {
	k.t.Helper()
	browser.Do(k.tab, k.t, chromedp.Navigate(address))
}

// awaitText waits until a tab shows a text, or lacks it if it starts with "!". The tab may be between two pages.
func (s *site) awaitText(tab context.Context, want string) {
	s.T.Helper()
	part, isAbsent := strings.CutPrefix(want, "!")
	s.Eventually("the tab shows "+want, framework.Soon, func() error {
		text, err := chromedp.Run(tab, chromedp.Evaluate[string]("document.body.innerText"))
		if err == nil && strings.Contains(text, part) == isAbsent {
			err = fmt.Errorf("it shows:\n%s", text)
		}
		return err
	})
}

// expectOneRestore checks that Back has used the cache if it is on, and only then.
func (v visit) expectOneRestore() {
	v.t.Helper()
	want := 0
	if v.hasCache {
		want = 1
	}
	if got := browser.Evaluate[int](v.tab, v.t, "Number(sessionStorage.restores ?? 0)"); got != want {
		v.t.Errorf("got %d pages from the back/forward cache, want %d", got, want)
	}
}

func (v visit) readDueDay() string {
	item := v.site.GetItem(v.item)
	zone, _ := v1alpha1.LoadZone(item.Spec.TimeZone)
	return deadline.CurrentDueTime(item).In(zone).Format(time.DateOnly)
}

// letColleagueRenew returns the next due day.
func (v visit) letColleagueRenew() string {
	next := formatDayIn(465)
	address := v.site.itemURL(v.item)
	v.colleague.expect(address, v.colleague.fillForm(address, "done", "next", next), http.StatusOK, "Renewed, and next due on")
	return next
}

func (v visit) saveOverAnEdit() {
	address := v.site.editURL(v.item)
	v.navigate(address)
	v.fill("Description", "From ada")
	v.press("Save")
	v.expect("Changes saved")

	earlier := formatDayIn(70)
	v.colleague.openForm(address).submit("date", earlier, "renewal", "2y", "description", "From cy").want(http.StatusOK, changesSaved)
	browser.GoBack(v.tab, v.t)
	v.press("Save")
	v.expect("Not saved yet", "Changed in the meantime to “From cy”")
	v.expectOneRestore()
	spec := v.site.GetItem(v.item).Spec
	if day := v.readDueDay(); day != earlier || spec.Renewal.Every != "2y" || spec.Description != "From cy" {
		v.t.Errorf("got %s and %+v, want the colleague's date, interval and description", day, spec)
	}

	// A new form shows the current values, and saves what its user changes.
	v.navigate(address)
	v.fill("Title", "Office lease")
	v.press("Save")
	v.expect("Changes saved", "From cy")
}

func (v visit) saveOverARenewal() {
	v.navigate(v.site.editURL(v.item))
	v.typeDate("Due date", time.Now().AddDate(0, 0, 105))
	v.press("Team")
	next := v.letColleagueRenew()
	browser.GoBack(v.tab, v.t)
	v.press("Save")
	v.expect("Not saved yet", "Changed in the meantime to “"+next+"”", "The deadline was renewed")
	v.expectOneRestore()
	if day := v.readDueDay(); day != next {
		v.t.Errorf("got the due day %s, want the renewed %s", day, next)
	}
}

func (v visit) moveOverARenewal() {
	v.navigate(v.site.itemURL(v.item))
	v.open("Change the due date")
	v.typeDate("New due date", time.Now().AddDate(0, 0, 105))
	v.press("Team")
	next := v.letColleagueRenew()
	browser.GoBack(v.tab, v.t)
	v.open("Change the due date")
	v.focus("New due date")
	browser.Submit(v.tab, v.t)
	v.expectOneRestore()
	if day := v.readDueDay(); day != next {
		v.t.Errorf("got the due day %s, want the renewed %s:\n%s", day, next, v.read())
	}
}

func (v visit) undoARenewal() {
	v.navigate(v.site.itemURL(v.item))
	v.open("Renew")
	v.press("Renew until")
	v.expect("Renewed, and next due on")
	v.press("Team")
	browser.GoBack(v.tab, v.t) // To the page after the renewal.
	v.expectOneRestore()
	if !v.hasCache {
		browser.GoBack(v.tab, v.t) // To the page before it, which now also offers the undo.
	}
	browser.Evaluate[chromedp.Void](v.tab, v.t, `void (window.confirm = question => sessionStorage.question = question)`)
	v.open("Undo renewal")
	v.press("Undo renewal")
	v.expect("Undone.")
	if question := browser.Evaluate[string](v.tab, v.t, `sessionStorage.question ?? ""`); question != "" {
		v.t.Errorf("got the question %q, want none", question)
	}
}

func (v visit) reloadADraft() {
	address := v.site.editURL(v.item)
	v.navigate(address)
	v.fill("Description", "From ada")
	v.colleague.openForm(address).submit("title", "From cy").want(http.StatusOK, changesSaved)
	browser.Do(v.tab, v.t, chromedp.Reload())
	v.press("Save")
	v.expect("Changes saved", "From ada")
	if title := v.site.GetItem(v.item).Spec.Title; title != "From cy" {
		v.t.Errorf("got the title %q, want the colleague's", title)
	}
}

// forgetFields makes Chromium restore no field of this page after Back, as Firefox does for every page with no-store.
func (v visit) forgetFields() {
	browser.Evaluate[chromedp.Void](v.tab, v.t, `for (const form of document.forms) form.autocomplete = "off"`)
}

func (v visit) expectField(name, want string) {
	v.t.Helper()
	if got := browser.Evaluate[string](v.tab, v.t, fmt.Sprintf(`document.querySelector("[name=%s]").value`, name)); got != want {
		v.t.Errorf("the field %s has %q, want %q", name, got, want)
	}
}

func (v visit) returnToDrafts() {
	v.navigate(v.site.itemURL(v.item))
	v.fill("Note", "A note")
	v.forgetFields()
	v.press("Edit")
	v.fill("Description", "An edit")
	v.forgetFields()
	v.navigate(v.site.url + "/new")
	v.fill("Title", "A new deadline")
	v.typeDate("Due date", time.Now().AddDate(0, 0, 100))
	v.fill("Owner", "ada@example.com")
	v.forgetFields()
	v.press("Continue")

	browser.GoBack(v.tab, v.t)
	v.expectField("title", "A new deadline")
	browser.GoBack(v.tab, v.t)
	v.expectField("description", "An edit")
	browser.GoBack(v.tab, v.t)
	v.expectField("note", "A note")

	v.navigate(v.site.editURL(v.item))
	v.expectField("description", "") // A form that is opened anew has no draft.
}

// Chromium keeps neither page in its back/forward cache: the form posts to its own URL, and the preview is the response.
func (v visit) addAgain() {
	title := "Typo in " + v.item
	warning := "This form has already added “" + title + "”"
	v.navigate(v.site.url + "/new")
	v.fill("Title", title)
	v.typeDate("Due date", time.Now().AddDate(0, 0, 100))
	v.fill("Owner", "ada@example.com")
	v.press("Continue")
	v.press("Add deadline")
	v.expect("Deadline added")
	v.site.awaitListed(v.colleague, title)
	count := len(v.site.Items())

	browser.GoBack(v.tab, v.t)
	v.focus("30 days before")
	browser.Do(v.tab, v.t, chromedp.KeyEvent(kb.ArrowDown))
	v.press("Add deadline")
	v.expect("Not saved yet", warning)

	browser.GoBack(v.tab, v.t)
	browser.GoBack(v.tab, v.t)
	v.fill("Title", "Corrected")
	v.press("Continue")
	v.expect("Corrected", warning)
	if got := len(v.site.Items()); got != count {
		v.t.Errorf("got %d items, want the same %d", got, count)
	}
}

func (v visit) useACopiedSession() {
	v.navigate(v.site.itemURL(v.item))
	v.expect("Hand over")
	v.navigate(v.site.url + "/session") // This page has no script that could notice the sign-out before Back.
	v.session.expect(v.site.url+"/logout", url.Values{}, http.StatusUnauthorized, "Sign in to see")
	browser.GoBack(v.tab, v.t)
	v.site.awaitText(v.tab, "Sign in to see")
	v.expectOneRestore()
}

func (v visit) signOutInAnotherTab() {
	var tabs []keyboard
	for _, address := range []string{v.site.url + "/?mine=false", v.site.itemURL(v.item), v.site.editURL(v.item)} {
		k := openTab(v.tab, v.t)
		k.navigate(address)
		k.expect(v.site.email("editor"))
		tabs = append(tabs, k)
	}
	tabs[2].fill("Description", "A private draft")
	v.navigate(v.site.itemURL(v.item))
	v.open(v.site.email("editor"))
	v.press("Sign out")
	browser.GoBack(v.tab, v.t)
	for _, k := range append(tabs, v.keyboard) {
		v.site.awaitText(k.tab, "Sign in to see")
	}
}

func (v visit) returnAsTheNextUser() {
	v.navigate(v.site.editURL(v.item))
	v.fill("Description", "A private draft")
	draftEntry := browser.Evaluate[int](v.tab, v.t, "history.length")
	v.open(v.site.email("editor"))
	v.press("Sign out")
	v.press("Sign in")
	v.press("viewer")
	v.navigate(v.site.itemURL(v.item))
	if stored := browser.Evaluate[string](v.tab, v.t, "JSON.stringify(sessionStorage)"); strings.Contains(stored, "private") {
		v.t.Errorf("the tab stores %s, want no draft of the previous user", stored)
	}

	back := fmt.Sprintf("history.go(%d - history.length)", draftEntry)
	_, _ = chromedp.Run(v.tab, chromedp.Evaluate[chromedp.Void](back)) // The next page can discard the result.
	v.site.awaitText(v.tab, "Team deadlines")
}
