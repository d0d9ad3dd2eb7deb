// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// copySession returns another browser that has a visitor's cookies.
func (s *site) copySession(v visitor) visitor {
	host := &url.URL{Scheme: "http", Host: "127.0.0.1"}
	other := s.newVisitor("")
	other.Jar.SetCookies(host, v.Jar.Cookies(host))
	return other
}

func TestSignOutEndsACopiedSessionOnEveryReplica(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	s.start(map[string]idp.Account{})
	second := "http://" + s.FreeAddress()
	s.startReplica(second)
	v, otherDevice := s.signIn("responder"), s.signIn("responder")
	copied := s.copySession(v)
	form := copied.fillForm(s.itemURL("renew"), "done", "note", "A private draft")
	v.expect(s.url+"/logout", url.Values{}, http.StatusUnauthorized, "Sign in to see")

	restarted := "http://" + s.FreeAddress()
	s.startReplica(restarted)
	for _, replica := range []string{second, s.url, restarted} {
		copied.expect(replica, nil, http.StatusUnauthorized, "Sign in to see")
		page := copied.expect(replica+"/items/"+s.Namespace+"/renew", form, http.StatusUnauthorized, "You have signed out")
		if strings.Contains(page, "A private draft") {
			t.Error("the page shows the draft to the next user")
		}
		otherDevice.expect(replica, nil, http.StatusOK, "Signed in as")
	}
	s.expectUnchanged("renew")
}

func TestSignOutDuringAnOutageIsStoredAfterwards(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	s.start(map[string]idp.Account{})
	second := "http://" + s.FreeAddress()
	s.startReplica(second)
	v := s.signIn("responder")
	copied := s.copySession(v)
	outage := s.api.Wire.Inject(wire.Is("get", "configmaps"), 1000, wire.Unreachable())
	v.expect(s.url, nil, http.StatusOK, "Signed in as")
	v.expect(s.url+"/logout", url.Values{}, http.StatusServiceUnavailable, "Sign-out incomplete")
	outage.Remove()
	for _, replica := range []string{s.url, second} {
		copied.expect(replica, nil, http.StatusUnauthorized, "Sign in to see")
	}
}

func TestFormOfAnotherUserIsNotShownAgain(t *testing.T) {
	s := newEditingSite(t)
	s.bind("editor", "User", s.email("viewer"))
	form := s.startAsEditor().openForm(s.url + "/new")
	form.visitor = s.signIn("viewer")
	if page := form.submit("title", "A private draft").want(http.StatusForbidden, "another user"); strings.Contains(page.body, "private") {
		t.Errorf("the next user gets the draft:\n%s", page.body)
	}
}

// awaitText waits until a tab shows a text. The tab may be between two pages.
func (s *site) awaitText(tab context.Context, want string) {
	s.T.Helper()
	s.Eventually("the tab shows "+want, framework.Soon, func() error {
		text, err := chromedp.Run(tab, chromedp.Evaluate[string]("document.body.innerText"))
		if err == nil && !strings.Contains(text, want) {
			err = fmt.Errorf("it shows:\n%s", text)
		}
		return err
	})
}

func TestSignOutEmptiesOpenTabs(t *testing.T) {
	s := newEditingSite(t)
	name := s.previewDeadline(s.startAsEditor()).confirm()
	ada := keyboard{browser.StartForTest(t), t}
	browser.Do(ada.tab, t, chromedp.Navigate(s.url))
	ada.press("Sign in")
	ada.press("editor")
	var tabs []context.Context
	for _, address := range []string{s.url + "/?mine=false", s.itemURL(name), s.editURL(name)} {
		tab, closeTab := chromedp.NewContext(ada.tab)
		t.Cleanup(closeTab)
		browser.Do(tab, t, chromedp.Navigate(address))
		keyboard{tab, t}.expect(s.email("editor"))
		tabs = append(tabs, tab)
	}
	signOut, closeTab := chromedp.NewContext(ada.tab)
	t.Cleanup(closeTab)
	browser.Do(signOut, t, chromedp.Navigate(s.url))
	keyboard{signOut, t}.open(s.email("editor"))
	keyboard{signOut, t}.press("Sign out")
	for _, tab := range tabs {
		s.awaitText(tab, "Sign in to see")
	}
}

func TestBackShowsNoDraftToTheNextUser(t *testing.T) {
	s := newEditingSite(t)
	s.bind("editor", "User", s.email("viewer"))
	name := s.previewDeadline(s.startAsEditor()).confirm()
	k := keyboard{browser.StartForTest(t), t}
	browser.Do(k.tab, t, chromedp.Navigate(s.editURL(name)))
	k.press("Sign in")
	k.press("editor")
	k.fill("Description", "A private draft")
	draftEntry := browser.Evaluate[int](k.tab, t, "history.length")
	k.open(s.email("editor"))
	k.press("Sign out")
	k.press("Sign in")
	k.press("viewer")
	browser.Do(k.tab, t, chromedp.Navigate(s.itemURL(name)))

	back := fmt.Sprintf("history.go(%d - history.length)", draftEntry)
	_, _ = chromedp.Run(k.tab, chromedp.Evaluate[chromedp.Void](back)) // The next page can discard the result.
	s.awaitText(k.tab, "Team deadlines")
}
