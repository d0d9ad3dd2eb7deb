// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"
)

const (
	// loginCookiePrefix is followed by the state. Each sign-in has its own cookie, so that tabs do not overwrite each other's.
	loginCookiePrefix = "workitem-pending-"
	// loginLifetime is how long a user has to sign in at the identity provider.
	loginLifetime = 15 * time.Minute
	// maxCookies and maxCookieBytes limit this package's cookies in a browser. They leave some of a proxy's 8 KiB to others.
	maxCookies     = 10
	maxCookieBytes = 7500
)

// login is a sign-in that has not finished. The browser keeps it in a cookie while the user is at the identity provider.
type login struct {
	// These random values tie the callback (State), the ID token (Nonce) and the code exchange (Verifier) to this sign-in.
	State, Nonce, Verifier string
	// Next is the path to return to.
	Next string
}

func (s *Server) storeLogin(w http.ResponseWriter, pending login) error {
	return s.writeCookie(w, loginCookiePrefix+pending.State, pending, loginLifetime)
}

// takeLogin returns the sign-in that a callback belongs to, and deletes it from the browser.
func (s *Server) takeLogin(w http.ResponseWriter, req *http.Request) (login, error) {
	state := req.URL.Query().Get("state")
	name := loginCookiePrefix + state
	var pending login
	if err := s.readCookie(req, name, &pending); err != nil || pending.State != state {
		return login{}, errors.New("the browser sent no valid cookie for the callback's state")
	}
	s.deleteCookie(w, name)
	return pending, nil
}

// pruneLogins deletes the oldest unfinished sign-ins until the browser's cookies are within their limits. Otherwise abandoned
// sign-ins could make a proxy reject every request. Call it after setting the response's other cookies.
func (s *Server) pruneLogins(w http.ResponseWriter, req *http.Request) {
	sizes := measureCookies(w, req)
	total := 0
	for _, size := range sizes {
		total += size
	}
	for _, cookie := range req.Cookies() { // Browsers send the oldest cookie first.
		if len(sizes) <= maxCookies && total <= maxCookieBytes {
			return
		}
		_, stateAndPart, isLogin := strings.Cut(cookie.Name, loginCookiePrefix)
		if !isLogin {
			continue
		}
		state, _, _ := strings.Cut(stateAndPart, "-")
		s.deleteCookie(w, loginCookiePrefix+state)
		total -= sizes[cookie.Name]
		delete(sizes, cookie.Name)
	}
}

// measureCookies returns the size of each of this package's cookies that the browser will have after the response, by name.
func measureCookies(w http.ResponseWriter, req *http.Request) map[string]int {
	response := http.Response{Header: w.Header()}
	sizes := map[string]int{}
	for _, cookie := range slices.Concat(req.Cookies(), response.Cookies()) {
		if !strings.Contains(cookie.Name, "workitem-") {
			continue
		}
		if isDeleted := cookie.MaxAge < 0; isDeleted {
			delete(sizes, cookie.Name)
		} else {
			sizes[cookie.Name] = len(cookie.Name + "=" + cookie.Value + "; ")
		}
	}
	return sizes
}
