// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
)

func listGroups(n int) (groups []string) {
	for range n {
		groups = append(groups, string(uuid.NewUUID()))
	}
	return groups
}

func TestInvalidTokensStartNoSession(t *testing.T) {
	s := newSite(t)
	otherKey, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	const invalid, unnamed = "sent an invalid ID token", "no usable name"
	cases := map[string]struct {
		claim string
		value any
		want  string
	}{
		"wrong issuer": {"iss", "https://other.example.com", invalid}, "wrong audience": {"aud", "other", invalid},
		"wrong nonce": {"nonce", "other", invalid}, "wrong signature": {"sub", "ada", invalid}, "expired": {"exp", 1, invalid},
		"empty name": {"email", " ", unnamed}, "no name": {"email", nil, unnamed}, "name of another type": {"email", 7, unnamed},
		"system name": {"email", "system:admin", unnamed}, "unverified": {"email_verified", false, "not verified"},
		"unverified as text": {"email_verified", "false", "not verified"}, "too many groups": {"groups", listGroups(600), "too many groups"},
	}
	accounts := map[string]idp.Account{}
	for name, tc := range cases {
		claims := map[string]any{"email": s.email("editor")}
		claims[tc.claim] = tc.value
		accounts[name] = idp.Account{Claims: claims}
	}
	accounts["wrong signature"] = idp.Account{Claims: accounts["wrong signature"].Claims, Key: otherKey}
	s.start(accounts)
	for name, tc := range cases {
		t.Log(name)
		v := s.newVisitor(name)
		v.expect(s.url+"/login", nil, http.StatusForbidden, tc.want)
		v.expect(s.url, nil, http.StatusUnauthorized, "Sign in", "X-Forwarded-User", s.email("editor"))
	}
	s.newVisitor("editor").expect(s.url+"/callback?code=x&state=", nil, http.StatusBadRequest, "The sign-in has expired")
}

func TestUserWith200GroupsGetsTheRoleOfTheLastOne(t *testing.T) {
	s := newSite(t)
	groups := listGroups(200)
	s.Item("renew")
	s.bind("responder", rbacv1.GroupKind, groups[199])
	s.start(map[string]idp.Account{"ada": {Claims: map[string]any{"email": s.email("ada"), "groups": groups}}})
	v := s.signIn("ada")
	v.expect(s.itemURL("renew"), v.fillForm(s.itemURL("renew"), "have"), http.StatusOK, "Acknowledged.")
	v.expect(s.url+"/logout", url.Values{}, http.StatusUnauthorized, "Sign in to see")
}

func TestSignInReturnsOnlyToTheBoard(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	s.start(map[string]idp.Account{})
	s.newVisitor("viewer").expect(s.url+"/login?next=/items/"+s.Namespace+"/renew", nil, http.StatusOK, "Upcoming notifications")
	// The visitor fails instead of following a redirect to another host.
	for next, status := range map[string]int{
		"https://other.invalid/": http.StatusOK, "@other.invalid": http.StatusOK, "//other.invalid/": http.StatusNotFound, `/\other.invalid`: http.StatusNotFound,
	} {
		s.newVisitor("viewer").expect(s.url+"/login?next="+url.QueryEscape(next), nil, status, "")
	}
}

func TestExpiredSessionSavesNothingAndLeadsBackToTheItem(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	s.start(map[string]idp.Account{})
	v := s.signIn("responder")
	form := v.fillForm(s.itemURL("renew"), "done")
	earlier, err := signin.New(signin.Options{
		URL: s.url, Issuer: s.issuer, ClientID: idp.ClientID, ClientSecret: idp.ClientSecret, UsernameClaim: "email", Prefix: "oidc:",
		SessionKey: []byte(sessionKey), Clock: framework.OffsetClock{Offset: -8*time.Hour - time.Minute},
	})
	recorder := httptest.NewRecorder()
	if err == nil {
		err = earlier.StartSession(recorder, &signin.User{Name: "oidc:" + s.email("responder")})
	}
	if err != nil {
		t.Fatal(err)
	}
	response := recorder.Result()
	defer func() { _ = response.Body.Close() }()
	v.Jar.SetCookies(&url.URL{Scheme: "http", Host: "127.0.0.1"}, response.Cookies())
	page := v.expect(s.itemURL("renew"), form, http.StatusUnauthorized, "Your session has ended")
	s.expectUnchanged("renew")
	_, link, _ := strings.Cut(page, `id="next" href="`)
	link, _, _ = strings.Cut(link, `"`)
	v.expect(s.url+link, nil, http.StatusOK, "Mark as done")
}

func TestNoteSurvivesAnEndedSessionWithoutJavaScript(t *testing.T) {
	s := newSite(t)
	s.startOIDCProvider()
	s.Item("renew")
	s.bind("responder", rbacv1.UserKind, s.email("ada"))
	s.startReplica(s.url)
	ada := s.openBrowser("ada", 390)
	browser.Do(ada.tab, t, browser.DisableScripts(), chromedp.Navigate(s.itemURL("renew")))
	const note = `Asked "Müller & <b>Söhne</b>"`
	const acknowledge = `document.querySelector('button[value="have"]')`
	browser.Evaluate[string](ada.tab, t, acknowledge+".form.elements.note.value = `"+note+"`")

	secondTab, closeTab := chromedp.NewContext(ada.tab)
	defer closeTab()
	submit := func(tab context.Context, button string) {
		t.Helper()
		browser.Evaluate[chromedp.Void](tab, t, button+".focus()")
		browser.Submit(tab, t)
	}
	browser.Do(secondTab, t, browser.ClearCookies()) // As when the session expires.

	const submitAgain = `document.querySelector("main button")`
	for _, button := range []string{acknowledge, submitAgain} { // Submitting too early loses nothing either.
		submit(ada.tab, button)
		ada.expect("Your session has ended", note)
	}
	signInURL := browser.Evaluate[string](ada.tab, t, `document.querySelector('a[target="_blank"]').href`)
	browser.Do(secondTab, t, chromedp.Navigate(signInURL))
	browser.Evaluate[string](secondTab, t, "document.forms[0].elements.email.value = `"+s.email("ada")+"`")
	submit(secondTab, `document.querySelector("button")`)
	if title := browser.Evaluate[string](secondTab, t, "document.title"); title != "You are signed in" {
		t.Fatalf("got the page %q, want a confirmation of the sign-in", title)
	}
	s.expectUnchanged("renew")

	submit(ada.tab, submitAgain)
	if got := s.GetItem("renew").Spec.Acknowledgement; got == nil || got.Note != note {
		t.Errorf("got the acknowledgement %+v, want the note %q", got, note)
	}
}

func TestUserWhoseGroupsMatchNoRoleIsToldSo(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	s.bind("responder", rbacv1.GroupKind, "finance")
	s.start(map[string]idp.Account{
		"no groups":           {Claims: map[string]any{"email": s.email("ada")}},
		"path":                {Claims: map[string]any{"email": s.email("ada"), "groups": []string{"/finance"}}},
		"overage":             {Claims: map[string]any{"email": s.email("ada"), "hasgroups": true}},
		"viewer with overage": {Claims: map[string]any{"email": s.email("viewer"), "hasgroups": true}},
	})
	for account, want := range map[string]string{"no groups": "No groups arrived", "path": "oidc:/finance", "overage": "too many groups"} {
		v := s.signIn(account)
		page := v.expect(s.url, nil, http.StatusOK, want)
		v.expect(s.url+"/months", nil, http.StatusOK, "No access")
		v.expect(s.url+"/report.csv", nil, http.StatusForbidden, "oidc:"+s.email("ada"))
		for _, item := range []string{"renew", "missing"} {
			v.expect(s.itemURL(item), nil, http.StatusNotFound, page)
		}
	}
	s.signIn("viewer with overage").expect(s.url, nil, http.StatusOK, "Some of your deadlines may be missing")
	s.signIn("viewer").expect(s.url, nil, http.StatusOK, "personal access to: "+s.Namespace)
}

func TestSessionAndFormWorkOnAnotherReplicaWhileTheIdentityProviderIsDown(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	provider, _ := s.start(map[string]idp.Account{})
	v := s.signIn("responder")
	form := v.fillForm(s.itemURL("renew"), "done")
	provider.Close()
	second := "http://" + s.FreeAddress()
	s.startReplica(second)
	s.newVisitor("viewer").expect(second+"/login", nil, http.StatusServiceUnavailable, "The identity provider is unavailable")
	for _, replica := range []string{second, s.url} { // The second submission is a retry.
		v.expect(replica+"/items/"+s.Namespace+"/renew", form, http.StatusOK, "Marked as done.")
	}
	if item := s.GetItem("renew"); item.Generation != 2 {
		t.Errorf("want one write, got the generation %d", item.Generation)
	}
}

func TestBoardDoesNotStartWithMissingOrInvalidSettings(t *testing.T) {
	s := newSite(t)
	const settings = " --url https://board.example.com --oidc-issuer https://login.example.com --oidc-client-id board --secret-dir "
	for _, tc := range []struct{ flags, zone, want string }{
		{"", "", "requires sign-in"},
		{settings + t.TempDir(), "Europe/Berlin", "client-secret"},
		{settings + t.TempDir(), "Europe/Berln", "unknown time zone"},
	} {
		cmd := exec.CommandContext(t.Context(), s.plugin, strings.Fields("team-board --kubeconfig "+s.Kubeconfig()+tc.flags)...)
		cmd.Env = append(cmd.Environ(), "TZ="+tc.zone)
		if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), tc.want) {
			t.Errorf("with %+v: got %v:\n%s", tc, err, out)
		}
	}
}
