// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package signin authenticates browsers with OpenID Connect, using the code flow with PKCE. The session is an encrypted cookie, so
// it is valid on every replica that has the key. No request header is trusted to name a user.
package signin

import (
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-logr/logr"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	// minKeyLength is the length of a 128-bit key in hexadecimal.
	minKeyLength = 32
	// providerTimeout limits each request to the identity provider.
	providerTimeout = 10 * time.Second
)

// Options configures a Server.
type Options struct {
	// URL is the external URL of the site.
	URL                            string
	Issuer, ClientID, ClientSecret string
	// CA has the PEM certificates that verify the identity provider's certificate. If it is empty, public CAs are trusted.
	CA                         []byte
	UsernameClaim, GroupsClaim string
	// Prefix starts every user and group name, so that none equals a name from another authenticator.
	Prefix     string
	SessionKey []byte
	Clock      clock.PassiveClock
	Log        logr.Logger
}

// Server signs users in and out.
type Server struct {
	Options
	client *http.Client
	key    [sha256.Size]byte
	// provider is discovered on first use, so that sessions survive a restart while the identity provider is down.
	provider atomic.Pointer[oidc.Provider]
}

// New validates the options and returns a Server.
func New(o Options) (*Server, error) {
	o.URL = strings.TrimSuffix(o.URL, "/")
	if site := parseSecureURL(o.URL); site == nil || site.Path != "" {
		return nil, fmt.Errorf("invalid board URL %q: use an https URL without a path, such as https://board.example.com", o.URL)
	}
	if parseSecureURL(o.Issuer) == nil {
		return nil, fmt.Errorf("invalid issuer %q: use an https URL", o.Issuer)
	}
	if o.ClientID == "" || o.ClientSecret == "" || o.UsernameClaim == "" {
		return nil, errors.New("the client ID, the client secret and the username claim must not be empty")
	}
	if overlaps(o.Prefix, systemPrefix) || overlaps(o.Prefix, apiutil.LinkActorPrefix) { // An empty prefix overlaps with both.
		return nil, fmt.Errorf("invalid prefix %q: it must not be empty, or overlap with %q or %q",
			o.Prefix, systemPrefix, apiutil.LinkActorPrefix)
	}
	if len(o.SessionKey) < minKeyLength {
		return nil, errors.New(`the session key is shorter than 32 bytes; generate one with "openssl rand -hex 32"`)
	}
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, IdleConnTimeout: time.Minute}
	if len(o.CA) > 0 {
		transport.TLSClientConfig = &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
		if !transport.TLSClientConfig.RootCAs.AppendCertsFromPEM(o.CA) {
			return nil, errors.New("the identity provider's CA has no PEM certificate")
		}
	}
	client := &http.Client{Transport: transport, Timeout: providerTimeout}
	return &Server{Options: o, client: client, key: sha256.Sum256(o.SessionKey)}, nil
}

// parseSecureURL returns nil unless text is an https URL, or an http URL on the loopback interface.
func parseSecureURL(text string) *url.URL {
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" {
		return nil
	}
	if u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return nil
	}
	isLoopback := u.Hostname() == "localhost" || net.ParseIP(u.Hostname()).IsLoopback()
	if u.Scheme == "https" || (u.Scheme == "http" && isLoopback) {
		return u
	}
	return nil
}

func overlaps(a, b string) bool { return strings.HasPrefix(a, b) || strings.HasPrefix(b, a) }

// Protect serves /login, /callback and /logout, and passes the other requests of signed-in users to next. It rejects forms from other
// sites.
func (s *Server) Protect(next func(http.ResponseWriter, *http.Request, *User)) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /login", s.startLogin)
	mux.HandleFunc("GET "+callbackPath, s.finishLogin)
	mux.HandleFunc("POST /logout", func(w http.ResponseWriter, req *http.Request) {
		s.deleteCookie(w, sessionCookie)
		http.Redirect(w, req, "/", http.StatusSeeOther)
	})
	mux.HandleFunc("/", func(w http.ResponseWriter, req *http.Request) {
		user := &User{}
		if err := s.readCookie(req, sessionCookie, user); err == nil {
			next(w, req, user)
			return
		}
		// A redirect to the identity provider would fail silently for a form, because of the Content-Security-Policy.
		notice := ui.Notice{Title: "Work items", Message: ui.Sentence{Before: "Sign in to see your team's work items."}, IsNeutral: true}
		if req.Method == http.MethodPost {
			notice = ui.Notice{Title: "Action not saved", Message: ui.Sentence{Before: "Your session has ended. Sign in and try again."}}
		}
		offerLogin(w, http.StatusUnauthorized, notice, req.URL.RequestURI())
	})
	protection := http.NewCrossOriginProtection()
	protection.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_ = ui.Respond(w, http.StatusForbidden, ui.Policy, ui.Notice{
			Title: "Action not saved", Message: ui.Sentence{Before: "The form was submitted from another site."}, BoardURL: "/",
		})
	}))
	return protection.Handler(mux)
}

// offerLogin sends a notice with a link that signs the user in and returns to the path next.
func offerLogin(w http.ResponseWriter, status int, notice ui.Notice, next string) {
	notice.Link = &ui.Link{Title: "Sign in", URL: "/login?" + url.Values{"next": {next}}.Encode()}
	_ = ui.Respond(w, status, ui.Policy, notice) // A notice always renders.
}
