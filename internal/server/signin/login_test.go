// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin_test

import (
	"crypto/rand"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
)

var ada = idp.Account{Claims: claims{"email": address}}

func TestScopesReplaceTheDefaultsExceptOpenID(t *testing.T) {
	t.Parallel()
	for want, scopes := range map[string][]string{
		"openid email profile groups": nil,
		"openid email profile":        {"email", "profile"},
		"openid email roles":          {"email openid", " roles", ""},
	} {
		s := newSite(t, ada, func(o *signin.Options) { o.Scopes = scopes })
		if got := s.startLogin("/").Query().Get("scope"); got != want {
			t.Errorf("with %q: got the scopes %q, want %q", scopes, got, want)
		}
	}
}

func TestRejectedScopeIsLoggedWithItsDescriptionAndRemedy(t *testing.T) {
	t.Parallel()
	s := newSite(t, ada, nil)
	state := s.startLogin("/").Query().Get("state")
	s.get("/callback?error=invalid_scope&error_description=Invalid+scopes:+groups&state=" + state)
	s.expectLog("invalid_scope: Invalid scopes: groups")
	s.expectLog("--oidc-scopes")
}

func TestEachTabReturnsToItsOwnPage(t *testing.T) {
	t.Parallel()
	s := newSite(t, ada, nil)
	first := s.startLogin("/?mine=true")
	second := s.startLogin("/months")
	third := s.startLogin("/new")
	s.expectReturn(second, "/months")
	s.expectReturn(first, "/?mine=true")
	s.expectReturn(third, "/new")
	if cookies := s.jar.Cookies(siteURL); len(cookies) != 1 {
		t.Errorf("got %d cookies, want only the session", len(cookies))
	}
	s.expectReturn(third, "/") // This sign-in has finished, but the session is valid.
}

func TestProviderAsksForCredentialsOnlyAfterASignOut(t *testing.T) {
	t.Parallel()
	s := newSite(t, ada, nil)
	expectPrompt := func(want string) *url.URL {
		t.Helper()
		authorization := s.startLogin("/")
		if got := authorization.Query().Get("prompt"); got != want {
			t.Errorf("got the prompt %q, want %q", got, want)
		}
		return authorization
	}
	first := expectPrompt("")
	s.expectReturn(first, "/")
	s.send(httptest.NewRequest(http.MethodPost, "/logout", nil))
	if w := s.finishLogin(first); w.Code != http.StatusBadRequest {
		t.Errorf("got status %d for an old callback without a session, want 400", w.Code)
	}
	expectPrompt("login") // The user abandons this sign-in.
	s.expectReturn(expectPrompt("login"), "/")
	expectPrompt("")
}

func TestTabsThatStartAtTheSameTimeBothSignIn(t *testing.T) {
	t.Parallel()
	s := newSite(t, ada, nil)
	first := s.startLogin("/first")
	delayed := s.jar.Cookies(siteURL)
	s.jar, _ = cookiejar.New(nil) // This cannot fail.
	second := s.startLogin("/second")
	s.jar.SetCookies(siteURL, delayed)
	s.expectReturn(first, "/first")
	s.expectReturn(second, "/second")
}

func listRandomNames(n int) (names []string) {
	for range n {
		names = append(names, rand.Text())
	}
	return names
}

func TestAbandonedSignInsLeaveRoomForALargeSession(t *testing.T) {
	t.Parallel()
	for _, path := range []string{"/", "/?q=" + strings.Join(listRandomNames(70), "")} {
		s := newSite(t, idp.Account{Claims: claims{"email": address, "groups": listRandomNames(200)}}, nil)
		for range 50 {
			s.startLogin(path) // Each request checks the size of its cookies.
		}
		if cookies := s.jar.Cookies(siteURL); len(cookies) > 10 {
			t.Errorf("got %d cookies, want at most 10", len(cookies))
		}
		first := s.startLogin("/first")
		second := s.startLogin("/second")
		s.expectReturn(first, "/first")
		s.expectReturn(second, "/second")
	}
}

func TestFormWithoutASessionIsKeptOnlyIfItIsFromTheBoard(t *testing.T) {
	t.Parallel()
	s := newSite(t, ada, nil)
	for name, tc := range map[string]struct {
		site, description string
		wantKept          bool
	}{
		"long text":    {"same-origin", strings.Repeat("𠮷", 10000), true},
		"too long":     {"same-origin", strings.Repeat("x", 1<<20), false},
		"another site": {"cross-site", "", false},
	} {
		form := url.Values{"any": {`"><b>`}, "description": {tc.description}}
		req := httptest.NewRequest(http.MethodPost, "/new", strings.NewReader(form.Encode()))
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		req.Header.Set("Sec-Fetch-Site", tc.site)
		page := s.send(req).Body.String()
		if isKept := strings.Contains(page, `name="any" value="&#34;&gt;&lt;b&gt;"`); isKept != tc.wantKept {
			t.Errorf("%s: the form is kept: %t, want %t", name, isKept, tc.wantKept)
		}
	}
}
