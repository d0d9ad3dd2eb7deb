// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin_test

import (
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/go-logr/logr/funcr"

	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
)

var siteURL = &url.URL{Scheme: "https", Host: "board.example.com"}

type claims = map[string]any

// site is a protected handler, its identity provider, and the cookies of one browser.
type site struct {
	t        *testing.T
	provider *idp.Provider
	handler  http.Handler
	jar      http.CookieJar
	log      strings.Builder
	// user made the last request that reached the protected handler.
	user *signin.User
}

func newSite(t *testing.T, account idp.Account, configure func(*signin.Options)) *site {
	t.Helper()
	provider, err := idp.Start(map[string]idp.Account{"ada": account})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(provider.Close)
	jar, _ := cookiejar.New(nil) // This cannot fail.
	s := &site{t: t, provider: provider, jar: jar}

	o := makeOptions()
	o.Issuer = provider.URL
	o.ClientSecret = idp.ClientSecret
	o.GroupsClaim = "groups"
	o.Log = funcr.NewJSON(func(line string) { s.log.WriteString(line + "\n") }, funcr.Options{})
	if configure != nil {
		configure(&o)
	}
	server, err := signin.New(o)
	if err != nil {
		t.Fatal(err)
	}
	s.handler = server.Protect(func(_ http.ResponseWriter, _ *http.Request, user *signin.User) { s.user = user })
	return s
}

func (s *site) send(req *http.Request) *httptest.ResponseRecorder {
	s.t.Helper()
	for _, cookie := range s.jar.Cookies(siteURL) {
		req.AddCookie(cookie)
	}
	if size := len(req.Header.Get("Cookie")); size > 8000 {
		s.t.Fatalf("the cookies have %d bytes, want at most the 8000 that proxies accept", size)
	}
	w := httptest.NewRecorder()
	s.handler.ServeHTTP(w, req)
	response := http.Response{Header: w.Header()}
	s.jar.SetCookies(siteURL, response.Cookies())
	return w
}

func (s *site) get(path string) *httptest.ResponseRecorder {
	s.t.Helper()
	return s.send(httptest.NewRequest(http.MethodGet, path, nil))
}

// startLogin returns the URL of the authorization request.
func (s *site) startLogin(next string) *url.URL {
	s.t.Helper()
	w := s.get("/login?next=" + url.QueryEscape(next))
	authorization, err := url.Parse(w.Header().Get("Location"))
	if err != nil {
		s.t.Fatal(err)
	}
	return authorization
}

// finishLogin signs in at the identity provider, and returns the response to the callback.
func (s *site) finishLogin(authorization *url.URL) *httptest.ResponseRecorder {
	s.t.Helper()
	w := httptest.NewRecorder()
	s.provider.Config.Handler.ServeHTTP(w, httptest.NewRequest(http.MethodGet, authorization.String()+"&login_hint=ada", nil))
	return s.get(w.Header().Get("Location"))
}

func (s *site) expectReturn(authorization *url.URL, path string) {
	s.t.Helper()
	w := s.finishLogin(authorization)
	if got := w.Header().Get("Location"); got != siteURL.String()+path {
		s.t.Errorf("got status %d and the location %q, want a redirect to %s", w.Code, got, path)
	}
}

func (s *site) expectLog(want string) {
	s.t.Helper()
	log := s.log.String()
	if !strings.Contains(log, want) {
		s.t.Errorf("want %q in the log:\n%s", want, log)
	}
	if strings.Contains(log, idp.ClientSecret) || strings.Contains(log, idp.AccessTokenPrefix) {
		s.t.Errorf("want no credentials in the log:\n%s", log)
	}
}
